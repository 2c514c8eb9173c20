"""The head's first page: the parts of four services, and the way to a gradebook."""
import pytest
from conftest import DESK, PHONE, fits
from playwright.sync_api import expect


@pytest.mark.parametrize(("who", "size"), [("director", DESK), ("deputyHead", PHONE)], ids=["director-desk", "deputy-phone"])
def test_the_fragments_come_and_the_search_finds_a_gradebook(visitor, who, size):
    page = visitor(who, size).go("/journal/school")
    expect(page.locator(".unloaded")).to_have_count(0)
    assert page.locator(".decisions li:visible").count() <= 4
    expect(page.locator(".decisions").get_by_text("Включить второй шаг входа")).to_have_count(1 if who == "director" else 0)
    fits(page)
    page.get_by_role("searchbox").fill("7б алг")
    page.get_by_role("searchbox").press("Enter")
    page.get_by_role("link", name="Журналы: 7б алг").click()
    page.get_by_role("link", name="Алгебра").first.click()
    expect(page.locator("main h1")).to_contain_text("Алгебра")


def test_one_warning_stands_above_the_answer_and_the_rest_join_the_decisions(visitor):
    head = visitor("director")
    warnings = "".join(f'<p class="school-warning">Счёт {number} изменён. <a href="/identity/audit">Кто</a></p>' for number in range(6))
    head.page.route("**/warnings", lambda route: route.fulfill(content_type="text/html; charset=utf-8", body=warnings))
    page = head.go("/journal/school")
    expect(page.locator("[data-fragment][aria-busy]")).to_have_count(0)
    expect(page.locator(".school-warning")).to_have_count(1)
    assert page.locator(".board").bounding_box()["y"] < DESK["height"] / 3
    lines = page.locator(".decisions li:not([data-need]):visible")
    expect(lines).to_have_count(4)
    page.set_viewport_size(PHONE)
    expect(lines).to_have_count(2)
    answer, decisions = page.locator("#presence").bounding_box(), page.locator(".decisions").bounding_box()
    assert answer["y"] < min(decisions["y"], PHONE["height"] * 0.4)
    assert decisions["y"] + decisions["height"] < PHONE["height"]
    page.get_by_role("button", name="Весь список").click()
    expect(lines.filter(has_text="изменён.")).to_have_count(5)


def test_the_notices_of_two_services_are_one_list(visitor):
    curator = visitor("curator", PHONE)
    notice = '<div class="strip"><ul><li>Дело</li><li><details><summary>Ещё</summary><ul><li>Дело</li></ul></details></li></ul></div>'
    curator.page.route("**/waiting", lambda route: route.fulfill(content_type="text/html; charset=utf-8", body=notice))
    page = curator.go("/identity/people")
    expect(page.get_by_role("heading", name="Ждут вашего решения 4")).to_be_visible()
    expect(page.locator(".pending li:visible")).to_have_count(2)
    page.get_by_role("button", name="Весь список").click()
    expect(page.locator(".pending li:visible")).to_have_text(["Дело"] * 4)


@pytest.mark.provokes("503 in a browser .*/today/line")
def test_a_service_that_is_down_leaves_a_link(visitor):
    head = visitor("director")
    head.page.route("**/today/line", lambda route: route.fulfill(status=503, body=""))
    page = head.go("/journal/school")
    expect(page.locator(".figure .unloaded")).to_have_count(2)
    expect(page.locator(".figure .unloaded").first).to_have_css("text-decoration-line", "underline")
    gradebooks = page.get_by_role("link", name="Все журналы").or_(page.get_by_role("heading", name="Журналы"))
    expect(gradebooks).to_be_visible()
    page.locator(".figure", has_text="Деньги").click()
    expect(page.locator("main h1")).to_have_text("Деньги сегодня")
