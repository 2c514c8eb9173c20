"""A modular course from the deputy head to a pupil's telephone and back into the school's list (TS-06 to TS-09)."""
import datetime
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, submit
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_course_is_offered_and_chosen(visitor, demo, size):
    title = f"Астрономия {uuid.uuid4().hex[:6]}"
    deputy = visitor("deputyHead", size).go("/journal/groups")
    deputy.locator("main").get_by_role("link", name="Модульные курсы", exact=True).click()
    deputy.locator("main").get_by_role("link", name="Новый курс", exact=True).click()
    fits(deputy)
    deputy.get_by_label("Название курса").fill(title)
    deputy.get_by_label("Когда занятия").fill("когда-нибудь")
    deputy.get_by_label("С какого дня", exact=True).fill(str(demo.today + datetime.timedelta(days=30)))
    deputy.get_by_label("По какой день", exact=True).fill(str(demo.today + datetime.timedelta(days=90)))
    deputy.get_by_label("Наименьшее число учеников").fill("1")
    deputy.get_by_label("Наибольшее число учеников").fill("1")
    submit(deputy, "Предложить курс")
    # What cannot be read is said beside its field, and nothing else is lost.
    expect(deputy.locator(".field--wrong")).to_contain_text("Напишите так")
    expect(deputy.get_by_label("Название курса")).to_have_value(title)
    deputy.get_by_label("Когда занятия").fill("вс 9:00–9:45")
    submit(deputy, "Предложить курс")
    expect(deputy.get_by_role("heading", name=title, level=1)).to_be_visible()
    fits(deputy)

    child = visitor("pupil", size)
    page = child.go("/journal/courses")
    fits(page)
    page.locator("main").get_by_role("link", name=title).click()
    fits(page)
    submit(page, "Записаться на курс")
    own = page.get_by_role("listitem").filter(has_text=title)
    expect(own).to_contain_text("записан")
    fits(page)

    deputy.reload()
    expect(deputy.locator("main")).to_contain_text("Занято мест: 1 из 1")
    expect(deputy.get_by_role("listitem").filter(has_text="записан")).to_have_count(1)

    own.locator("summary").click()
    with page.expect_navigation():
        page.get_by_role("dialog").get_by_role("button", name="Отказаться от курса", exact=True).click()
    expect(page.get_by_role("listitem").filter(has_text=title).first).to_contain_text("отказался")

    # His mother has no such section, and finds nothing behind its address.
    mother = visitor("guardian", size)
    expect(mother.go("/identity/sections").locator("main").get_by_role("link", name=re.compile("^Модульные курсы"))).to_have_count(0)
    mother.go("/journal/courses", status=404)


def test_what_the_demo_school_offers(visitor):
    page = visitor("pupil", PHONE).go("/journal/courses")
    expect(page.locator("main")).to_contain_text("Робототехника")
    expect(page.get_by_role("listitem").filter(has_text="Шахматы для начинающих")).to_contain_text("записан")
