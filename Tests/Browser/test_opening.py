"""The lines that open a lesson at a desk."""

from typing import Any

import pytest
from conftest import submit
from curriculum import AT_HOME
from playwright.sync_api import expect


def test_one_button_records_who_is_missing_and_a_waiting_mark_is_kept(visitor: Any, demo: Any) -> None:
    # A note would fill the erased cell again, and the gates do not expect the pupil who is taught at home.
    truants = demo.ask(f"""
        select l.class_id, l.number, p.id, p.surname from journal.lesson l
        join journal.directory_class k on k.id = l.class_id and k.grade >= 2
        join journal.attendance a on a.lesson_id = l.id and a.state in ('absent', 'excused')
        join journal.directory_person p on p.id = a.person_id
        where l.day = '{demo.today}' and l.group_id is null and l.all_present_at is null and p.roster_number <> '{AT_HOME}'
            and not exists (select from journal.absence_note n
                where n.person_id = p.id and not n.ended and l.day between n.from_on and n.until_on)
            and not exists (select from journal.gate_passage g where g.person_id = p.id and g.day = l.day)
            and exists (select from journal.gate_card c where c.person_id = p.id and c.is_active)
        order by k.grade desc, l.number, p.id limit 1""")
    if not truants:
        pytest.skip("nobody has missed a written lesson without a note today")
    [[school_class, number, absent, surname]] = truants
    page = visitor("director").go(f"/journal/classes/{school_class}/gradebook?day={demo.today}&number={number}")
    missing = page.locator(f"[name='cell-{absent}']")
    missing.fill("")
    page.keyboard.press("Enter")
    expect(page.locator(".grid-state")).to_contain_text("Все клетки записаны")
    page.reload()
    expect(page.locator(".lesson-opening--asks")).to_contain_text(surname)
    lines, table = (page.locator(one).bounding_box() for one in (".lesson-opening--asks", "main .book"))
    assert lines["x"] >= table["x"] + table["width"]

    name = page.locator(f"td.open [data-cell][value='']:not([name='cell-{absent}'])").first.get_attribute("name")
    page.locator(f"[name='{name}']").click()
    page.keyboard.type("5\n")
    expect(page.locator("main .cell-waits")).to_have_count(1)
    submit(page, page.locator(".lesson-opening--asks [value=absent]").inner_text())
    expect(missing).not_to_have_value("")
    expect(page.locator(f"[name='{name}']")).to_have_value("5")
    expect(page.locator(".lesson-opening--asks")).to_have_count(0)

    # A pupil whose cell is saved leaves the line without a reload.
    missing.fill("")
    page.keyboard.press("Enter")
    expect(page.locator(".grid-state")).to_contain_text("Все клетки записаны")
    page.reload()
    expect(page.locator("[data-missing]")).to_be_visible()
    missing.fill("н")
    page.keyboard.press("Enter")
    expect(page.locator("[data-missing]")).to_be_hidden(timeout=15_000)
