"""What stands around the diary: homework that is ticked off, clubs, how the term goes, lessons in another calendar; the class's own day."""

import datetime
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, submit
from icalendar import Calendar
from playwright.sync_api import expect

BOTH = pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])


def expect_to_fit(page, size):
    """Nothing sticks out of the side of the page."""
    fits(page)


@BOTH
def test_a_pupil_ticks_off_his_homework(visitor, family, demo, size):
    """JR-01: it stands under the day for which it is due; his mother sees that it is done."""
    child = family[0]["id"]
    due = demo.today + datetime.timedelta(days=max(1, 8 - demo.today.isoweekday()) if demo.today.isoweekday() > 4 else 1)
    school_class = demo.ask(f"select class_id from journal.directory_pupil where id = '{child}'")[0][0]
    diary = f"/journal/children/{child}/diary?week={due}"
    teacher = visitor("class-teacher").page
    mother = visitor("guardian", size)
    today = next(day for half in ("left", "right") for day in mother.page.request.get(f"/journal/children/{child}/diary.json").json()[half]
                 if day["isToday"])
    number = next(one["number"] for one in today["lessons"] if re.fullmatch(r"l-[\d-]{10}-\d+", one["rowID"]))
    task = f"Задача {uuid.uuid4().hex[:6]}"
    given = teacher.request.post(
        f"/journal/classes/{school_class}/lessons/{demo.today}/{number}", form={"homework": task, "due": str(due)},
        headers={"origin": demo.facts["address"]})
    assert given.ok, given.text()[:300]

    page = visitor("pupil", size).go(diary)
    # A phone folds tomorrow's lessons, because the list at the top has their homework.
    own = page.locator(".next-day .check, section.day .check, section.day .remark", has_text=task).locator("visible=true").last
    box = own.get_by_role("checkbox")
    expect(box).to_have_attribute("aria-checked", "false")
    expect_to_fit(page, size)
    with page.expect_navigation():
        box.click()
    expect(box).to_have_attribute("aria-checked", "true")
    seen = mother.go(diary).locator("section.day", has_text=task)
    expect(seen).to_contain_text("сделано")
    expect(seen.get_by_role("checkbox")).to_have_count(0)
    with page.expect_navigation():
        box.click()
    expect(box).to_have_attribute("aria-checked", "false")


@BOTH
def test_clubs_and_the_term_open_from_the_diary(visitor, family, size):
    """JR-08, JR-19: each figure says how it is found; what nobody knows is «нет данных»."""
    page = visitor("guardian", size).go(f"/journal/children/{family[0]['id']}/diary")
    with page.expect_navigation():
        page.get_by_role("link", name="Кружки и дополнительные занятия").click()
    expect(page.locator("main")).to_contain_text("Шахматы")
    expect(page.locator("main")).to_contain_text("Турнир: первый тур")
    expect_to_fit(page, size)
    page.go_back()
    with page.expect_navigation():
        page.get_by_role("link", name="Как идёт четверть").click()
    figures = page.locator("main dl > div")
    expect(figures).to_have_count(5)
    expect(figures.filter(has_text="Рейтинг в школе")).to_contain_text(re.compile(r"\d+ из \d+"))
    expect(figures.filter(has_text="Готовность к ЕГЭ")).to_have_count(0)
    for place in range(5):
        formula = figures.nth(place).locator("details p").first
        expect(formula).to_be_hidden()
        figures.nth(place).locator("summary").click()
        expect(formula).to_be_visible()
    expect_to_fit(page, size)


@BOTH
def test_another_program_reads_the_lessons_until_the_address_is_taken_back(visitor, family, demo, size):
    """BY-16: the address is shown once and needs no sign-in."""
    home = f"/journal/children/{family[0]['id']}/calendar"
    page = visitor("guardian", size).go(home)
    submit(page, "Получить адрес")
    address = page.locator(".code-shown").inner_text()
    expect_to_fit(page, size)
    program = visitor().page.request
    calendar = Calendar.from_ical(program.get(address).text())
    lessons = [event for event in calendar.walk("VEVENT") if isinstance(event.decoded("dtstart"), datetime.datetime)]
    assert any(event.decoded("dtstart").astimezone(demo.zone).date() == demo.today for event in lessons)
    assert not any(event.errors for event in lessons)
    page.goto(home)
    expect(page.get_by_text(address)).to_have_count(0)
    page.locator("main details.confirm summary").last.click()
    with page.expect_navigation():
        page.get_by_role("dialog").get_by_role("button", name="Отозвать", exact=True).click()
    assert program.get(address).status == 404


@BOTH
def test_a_class_teacher_sees_the_whole_day_of_the_class(visitor, size):
    """Who is here and who is not, who eats, whose marks endanger the term."""
    page = visitor("class-teacher", size).go("/journal/my-class")
    expect(page.get_by_role("region", name="Сегодня едят")).to_contain_text(re.compile(r"Обед: \d+ из \d+"))
    expect(page.locator("main")).to_contain_text(re.compile(r"\d+\sиз\s\d+\sученик\S+\sв\sшколе"))
    # After the lessons everybody has left.
    expect(page.locator("main")).to_contain_text(re.compile("В школе|Ушли|Ещё не отмечены|причина неизвестна"))
    expect_to_fit(page, size)
    if size == PHONE and (gone := page.locator("#left th[scope=row]")).count() > 10:
        expect(gone.last).to_be_hidden()
        page.locator("#left").get_by_role("link", name="Показать все").click()
        expect(gone.last).to_be_visible()
