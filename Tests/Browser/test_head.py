"""The head's first page: the parts of four services, and its search."""
import pytest
from conftest import DESK, PHONE, fits
from playwright.sync_api import expect


@pytest.mark.parametrize(("who", "size"), [("director", DESK), ("deputyHead", PHONE)], ids=["director-desk", "deputy-phone"])
def test_the_fragments_come_and_the_search_finds_a_gradebook(visitor, who, size):
    page = visitor(who, size).go("/journal/school")
    expect(page.locator(".unloaded")).to_have_count(0)
    assert page.locator(".decisions li:visible").count() <= 4
    expect(page.get_by_role("link", name="Включить второй шаг входа")).to_have_count(1 if who == "director" else 0)
    fits(page)
    page.get_by_role("searchbox").fill("7б алг")
    page.get_by_role("button", name="Найти").click()
    page.get_by_role("link", name="Алгебра").first.click()
    expect(page.locator("main h1")).to_contain_text("Алгебра")


def test_a_service_that_is_down_leaves_a_link(visitor):
    head = visitor("director")
    head.page.route("**/today/line", lambda route: route.fulfill(status=503, body=""))
    page = head.go("/journal/school")
    expect(page.locator(".figure .unloaded")).to_have_count(2)
    expect(page.locator(".figure .unloaded").first).to_have_css("text-decoration-line", "underline")
    expect(page.get_by_role("heading", name="Журналы")).to_be_visible()
    page.locator(".figure", has_text="Деньги").click()
    expect(page.locator("main h1")).to_have_text("Деньги сегодня")
