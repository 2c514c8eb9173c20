"""What the frame keeps from page to page: the chosen child, and the menu of a parent who works at the school."""

from conftest import DESK, PASSWORD, PHONE, fits, sign_in, submit
from playwright.sync_api import Page, expect


def follow(page: Page, navigation: str, link: str) -> None:
    with page.expect_navigation():
        page.get_by_role("navigation", name=navigation, exact=True).get_by_role("link", name=link).click()


def test_the_diary_begins_high_and_the_bar_hides_no_focus(visitor):
    page = visitor("guardian", PHONE).go("/journal/diary")
    # After lessons the next school day stands first.
    assert page.locator(".spread--ahead .next-day, .day--now tbody tr").first.bounding_box()["y"] < PHONE["height"] / 2
    is_clear = """() => {
        const focused = document.activeElement, bar = document.querySelector(".tabs-foot").getBoundingClientRect();
        return !focused.closest("main") || focused.getBoundingClientRect().bottom <= bar.top + 1;
    }"""
    for _ in range(60):
        page.keyboard.press("Tab")
        assert page.evaluate(is_clear), page.evaluate("document.activeElement.outerHTML")


def test_text_that_a_readers_own_style_enlarges_fits_too(visitor):
    page = visitor("guardian", PHONE).go("/")
    page.evaluate("document.documentElement.style.fontSize = '200%'")
    expect(page.locator("body")).to_have_css("overflow-wrap", "anywhere")
    fits(page)


def test_the_chosen_child_stays_in_every_service(visitor, family):
    """A page of one child opens for the chosen one, and the pages of all keep the order of the home page."""
    one = visitor("guardian", PHONE)
    page = one.go("/journal/diary")
    other = page.locator(".within .kids a:not([aria-current])")
    given = next(child["given"] for child in family if child["given"] in other.inner_text())
    with page.expect_navigation():
        other.click()
    first = next(child["given"] for child in family if child["given"] != given)
    follow(page, "Главные разделы", "Главная")
    expect(page.locator(".kid-head h2").first).to_contain_text(first)
    for path in ["/journal/results", "/journal/timetable", "/journal/absence"]:
        expect(one.go(path).locator(".within .kids [aria-current]")).to_contain_text(given)
    for path in ["/canteen/meals", "/ledger/money", "/ledger/services", "/access/attendance", "/access/security"]:
        expect(one.go(path).locator("main h2").first).to_contain_text(first)


def test_a_mother_who_works_at_the_school_has_two_menus(visitor, guardian):
    mother = guardian()
    roles = visitor("curator").go(f"/identity/people/{mother.id}/roles")
    roles.locator("select[name=role]").select_option("librarian")
    submit(roles, "Дать роль")
    page = visitor(size=DESK).page
    sign_in(page, mother.login, PASSWORD)
    top = page.get_by_role("navigation", name="Разделы", exact=True)
    expect(top.locator("[aria-current]")).to_have_text("Выдача книг")
    page.get_by_role("link", name="Мои дети").click()
    expect(top.locator("[aria-current]")).to_have_text("Главная")
    expect(page.locator("main")).to_contain_text(mother.children[0].given)
    # Messages belong to both menus, and stand in the one that she was in.
    follow(page, "Общение", "Сообщения")
    expect(top).to_contain_text("Учёба")
    page.set_viewport_size(PHONE)
    page.get_by_role("link", name="Моя работа").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Выдача книг")
    follow(page, "Общение", "Сообщения")
    expect(page.get_by_role("navigation", name="Главные разделы").get_by_role("link").first).to_have_text("Выдача книг")
    roles.locator("summary", has_text="Снять").click()
    submit(roles, "Снять роль", within="dialog")
