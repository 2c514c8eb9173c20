"""The whole school's timetable in one grid: the keyboard, the free hours of a lesson, and the printed sheets."""

import re

from conftest import fits
from playwright.sync_api import expect


def test_the_deputy_head_finds_a_free_hour_by_keyboard_and_prints_the_school(visitor):
    """LS-12. Nothing is saved, so the demo's timetable stays as it is."""
    deputy = visitor("deputyHead")
    page = deputy.go("/journal/timetable")
    fits(page)
    classes = page.locator(".school-grid thead a").all_inner_texts()
    assert len(classes) > 10
    expect(page.locator(".school-grid thead th", has_text="4 «А»")).to_contain_text("2-я смена")
    expect(page.locator(".school-grid thead th", has_text="5 «А»")).not_to_contain_text("смена")
    page.locator(".school-grid td a").first.focus()
    column = "document.activeElement.closest('td').cellIndex"
    first = page.evaluate(column)
    page.keyboard.press("ArrowRight")
    assert page.evaluate(column) > first
    with page.expect_navigation():
        page.keyboard.press("Enter")
    expect(page.locator(".school-grid [aria-current]").first).to_be_focused()
    expect(page.locator("[data-grid-back]")).to_be_in_viewport()
    expect(page.locator(".school-grid thead .hour")).to_be_in_viewport()
    with page.expect_navigation():
        page.keyboard.press("Escape")
    expect(page.locator(".school-grid .target")).to_have_count(0)
    with page.expect_navigation():
        page.keyboard.press("Enter")
    free = page.locator(".school-grid .target").first
    number = re.search(r"number=(\d+)", free.get_attribute("href"))[1]
    with page.expect_navigation():
        free.press("Enter")
    expect(page.get_by_label("Урок", exact=True)).to_have_value(number)
    expect(page.get_by_role("button", name="Сохранить", exact=True)).to_be_focused()

    # The sizes are in points.
    for paper, width in [("A3", 842), ("A4", 595)]:
        page = deputy.go("/journal/timetable")
        with page.expect_navigation():
            page.get_by_role("link", name=f"Листы {paper}").click()
        assert page.locator(".school-grid thead a").all_inner_texts() == classes
        page.evaluate("document.fonts.ready.then(() => null)")
        sheets = re.findall(rb"/MediaBox\s*\[0 0 ([\d.]+)", page.pdf(prefer_css_page_size=True))
        assert all(abs(float(one) - width) < 2 for one in sheets)
        tables = page.locator(".school-grid table").count()
        assert len(sheets) == tables
