"""Visitors, and whoever has no card with him (BY-09)."""
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, press, reloaded, submit
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_visitor_is_announced_let_in_by_his_number_and_noted_when_he_goes(visitor, size):
    """BY-09: the teacher makes a pass, the guard's reader types its number, and the teacher is told who stands at the door."""
    name = f"Лосев Фёдор {uuid.uuid4().hex[:6]}"
    teacher = visitor("class-teacher", size)
    page = teacher.go("/access/visitors")
    page.get_by_label("Кто придёт").fill(name)
    page.get_by_label("Цель визита").fill("поговорить о поездке")
    submit(page, "Выписать пропуск")
    number = page.locator(".sheet-number").inner_text().strip()
    fits(page)

    desk = visitor("guard", size).go("/access/inside")
    desk.get_by_role("link", name="Посетители", exact=True).first.click()
    expect(desk.get_by_role("list", name="Ждём сегодня").get_by_role("listitem").filter(has_text=name)).to_have_count(1)
    expect(desk.get_by_label("Пропуск или фамилия")).to_be_focused()
    desk.keyboard.type(number)
    press(desk, "Enter")
    expect(desk.get_by_role("status").filter(has_text=name)).to_be_visible()
    inside = desk.get_by_role("list", name="Сейчас в школе").get_by_role("listitem").filter(has_text=name)
    expect(inside).to_have_count(1)
    fits(desk)

    # Whoever he comes to reads it above everything else.
    for page in reloaded(teacher.go("/notifier/announcements")):
        if page.get_by_text(name).count():
            break
    expect(page.get_by_text(name).first).to_be_visible()
    # When the building is cleared he is on the list.
    desk.goto("/access/inside")
    desk.locator("#visitors summary").click()
    expect(desk.get_by_text(name).first).to_be_visible()
    desk.get_by_role("link", name="Посетители", exact=True).first.click()
    with desk.expect_navigation():
        inside.get_by_role("button", name=re.compile("Вышел")).click()
    expect(inside).to_have_count(0)


def test_somebody_whom_nobody_announced_is_inside_with_one_form(visitor):
    """BY-09: a name, the beginning of the host's surname, Enter."""
    name = f"Курьер {uuid.uuid4().hex[:6]}"
    page = visitor("guard", PHONE).go("/access/inside")
    page.get_by_role("link", name="Посетители", exact=True).first.click()
    page.get_by_label("Кто придёт").fill(name)
    page.get_by_label("К кому").fill("Никтоев")
    press(page, "Enter")
    expect(page.get_by_label("К кому")).to_have_attribute("aria-invalid", "true")
    expect(page.get_by_label("Кто придёт")).to_have_value(name)
    page.get_by_label("К кому").fill("")
    press(page, "Enter")
    expect(page.get_by_role("list", name="Сейчас в школе").get_by_role("listitem").filter(has_text=name)).to_have_count(1)


def test_a_child_without_a_card_is_written_down_and_the_family_reads_it(visitor, demo, family):
    """BY-09: the guard finds him by name; it is the same passage as through the gate."""
    child = family[0]
    surname = demo.ask(f"select surname from access.directory_person where id = '{child['id']}'")[0][0]
    page = visitor("guard", PHONE).go("/access/inside")
    page.get_by_role("link", name="Без карты", exact=True).first.click()
    expect(page.get_by_label("Фамилия или класс")).to_be_focused()
    page.keyboard.type(f"{surname} {child['given']}")
    press(page, "Enter")
    row = page.get_by_role("list", name="Найдено").get_by_role("listitem").filter(has_text=child["given"]).first
    with page.expect_navigation():
        row.get_by_role("button").click()
    expect(page.get_by_role("status").filter(has_text=re.compile("(Вход|Выход) записан"))).to_be_visible()
    mother = visitor("guardian", PHONE).go("/access/attendance")
    expect(mother.get_by_text(re.compile("записала охрана")).first).to_be_visible()
    month = mother.locator("details.calendar").first
    if month.get_attribute("open") is None:
        month.locator("summary").click()
    with mother.expect_navigation():
        month.get_by_role("link", name="Предыдущий месяц").click()
    expect(mother.locator("details.calendar table").first).to_be_visible()
    fits(mother)
