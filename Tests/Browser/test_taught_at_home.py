"""A teacher of a pupil at home, on a telephone: from the first lesson to his quarter mark on the class's sheet."""

import datetime
import re
from typing import Any

from conftest import PASSWORD, PHONE, fits, give_login, sign_in, submit
from playwright.sync_api import expect

SUBJECT = "География"
#: The sixth grade's teacher of geography, as whom no other test signs in.
TEACHER = "S014"


def test_from_the_first_lesson_at_home_to_the_sheet_of_the_class(visitor: Any, demo: Any) -> None:
    """HM-7, HM-8: his own teacher gives the marks and the period's result, and the class's lessons have no cell for him."""
    child = demo.facts["taughtAtHome"]
    surname, school_class = demo.ask(
        f"select p.surname, u.class_id from identity.person p join identity.pupil u on u.person_id = p.id where p.id = '{child}'")[0]
    teacher, school = demo.ask(f"select id, school_id from journal.directory_person where roster_number = '{TEACHER}'")[0]
    # On this day the demo's other individual subjects begin; it lies in a term that is open.
    first = demo.ask(f"select min(from_on) from journal.own_subject where person_id = '{child}'")[0][0]
    begun = datetime.date.fromisoformat(first)
    year = begun.year - (begun.month < 9)
    part = demo.ask(
        f"select count(*) from journal.term where school_id = '{school}' and starts_on between '{year}-09-01' and '{first}'")[0][0]

    deputy = visitor("deputyHead", PHONE).go("/journal/groups")
    deputy.get_by_role("link", name="Индивидуальные учебные планы").click()
    deputy.get_by_label("Ученики").select_option(school_class)
    submit(deputy, "Показать")
    deputy.locator(f"main a[href$='{child}']").click()
    fits(deputy)
    deputy.get_by_role("link", name=SUBJECT).click()
    deputy.get_by_label("Как изучает").select_option(label="индивидуально")
    deputy.get_by_label("Учитель").select_option(teacher)
    deputy.locator("[name=times]").fill(", ".join(f"{day} 17.30-18.10" for day in ("пн", "вт", "ср", "чт", "пт")))
    deputy.locator("[name=from]").fill(first)
    fits(deputy)
    submit(deputy, "Сохранить")
    expect(deputy.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()

    page = visitor(size=PHONE).page
    sign_in(page, give_login(demo, TEACHER), PASSWORD)
    page.goto("/journal/gradebook")
    with page.expect_navigation():
        page.get_by_role("region", name="Все журналы").get_by_role("link", name=surname).click()
    book = page.url.split("?")[0]
    page.goto(f"{book}?day={first}")
    fits(page)
    page.goto(page.locator("main a[href*='/keypad']").first.evaluate("link => link.pathname") + "?ahead=1")
    expect(page.locator(".keypad-class label")).to_have_text([re.compile(surname)])
    page.locator(".keypad-class label").click()
    page.locator(".keypad-keys button[value='5']").first.click()
    expect(page.locator(".keypad-last")).to_contain_text("Записано")
    page.locator("[name=topic]").fill("Мировой океан")
    page.locator("[name=homework]").fill("Контурная карта")
    submit(page, "Сохранить", within="#plan")

    page.goto(f"{book}?day={first}")
    page.locator(".book-tabs a[href*='/results']").click()
    page.locator(f"[name='cell-{child}']").fill("5 по работам на дому")
    fits(page)
    with page.expect_navigation():
        page.locator("[data-save]").click()
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()

    # A past lesson still shows him if the demo gave him a mark or an absence there.
    deputy.goto(f"/journal/classes/{school_class}/gradebook?subject={SUBJECT}&day={demo.today + datetime.timedelta(days=7)}")
    expect(deputy.locator("main input[data-cell]").first).to_be_attached()
    expect(deputy.locator(f"[name='cell-{child}']")).to_have_count(0)
    deputy.goto(f"/journal/classes/{school_class}/reports/view?kind=sheet&year={year}&part={part}")
    row = deputy.locator("main tbody tr", has_text=surname).first
    cells = row.evaluate("row => [...row.cells].map((cell, at) => [row.closest('table').rows[0].cells[at].textContent, cell.textContent])")
    assert [mark.strip() for heading, mark in cells if SUBJECT in heading] == ["5"]
