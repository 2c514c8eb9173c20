"""The draft of a timetable: a lesson is moved by hand, and a run is begun and stopped."""

import pytest
from conftest import DESK, PHONE, fits, submit
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_moved_lesson_stays_pinned_through_a_stopped_run(visitor, demo, size):
    """TT-6: the draft reaches the preview, and the timetable stays as it was."""
    school, year = demo.ask("select school_id, year from journal.curriculum_item group by 1, 2 order by count(*) desc, 2 limit 1")[0]
    lines = "select count(*), count(until_on) from journal.timetable_line"
    before = demo.ask(lines)
    page = visitor("director", size).go(f"/journal/schools/{school}/planning/draft?year={year}")
    submit(page, "Начать с действующего расписания")
    with page.expect_navigation():
        page.locator(".draft-grid td a[href]").first.click()
    fits(page)
    # An empty hour always changes the week. It may leave a window: a move without any drawback need not exist.
    with page.expect_navigation():
        page.locator(".draft-grid td:not(:has(a)) button").first.click()
    pinned = page.locator(".draft-grid a", has_text="закреплён").first
    cell = "link => [link.closest('tr').rowIndex, link.closest('td').cellIndex]"
    place = pinned.evaluate(cell)

    page.get_by_text("Первый день и настройки").click()
    page.get_by_label("Цель расчёта").select_option("best")
    with page.expect_navigation():
        page.get_by_role("button", name="Составить").click()
    # Sent beside the page, which must notice the end by itself, whether or not the run has finished first.
    demo.send(demo.signed_in("director"), f"/journal/schools/{school}/planning/draft/stop", {})
    assert pinned.evaluate(cell) == place
    submit(page, "Показать изменения")
    expect(page.get_by_role("link", name="К черновику")).to_be_visible()
    assert demo.ask(lines) == before
