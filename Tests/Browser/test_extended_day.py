"""An afternoon in an extended-day group, on a telephone at the door."""

import time
import uuid
from collections.abc import Iterator
from typing import Any

import pytest
from conftest import PASSWORD, PHONE, fits, sign_in, submit, wait_for
from playwright.sync_api import expect
from school import LISTS, derived, rows


@pytest.fixture
def mother(demo: Any, guardian: Any) -> Iterator[Any]:
    """A mother whose child is in a group that meets all day and every day, so that the test holds at any hour."""
    parent = guardian(where="not exists (select from identity.guardianship g join journal.door_press d on d.person_id = g.child_id"
                            " where g.guardian_id = p.id)")
    number = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "carer")
    teacher = demo.ask(f"select id from journal.directory_person where roster_number = '{number}'")[0][0]
    school = demo.ask(f"select school_id from journal.directory_pupil where id = '{parent.children[0].id}'")[0][0]
    token, start, deputy = uuid.uuid4(), {"from": str(demo.today)}, demo.signed_in("deputyHead")
    group = f"/journal/groups/{derived(school, f'group of form {token}')}"
    demo.send(deputy, f"/journal/schools/{school}/groups", {"id": token, "kind": "extendedDay", "title": "Дежурная ГПД", "subject": "ГПД"})
    demo.send(deputy, f"{group}/teachers", start | {"teacher": teacher})
    demo.send(deputy, f"{group}/pupils", start | {"pupil": parent.children[0].id})
    hours = ", ".join(f"{day} 0:00-23:59" for day in ("пн", "вт", "ср", "чт", "пт", "сб", "вс"))
    demo.send(deputy, f"{group}/hours", start | {"times": hours})
    yield parent
    demo.send(deputy, f"{group}/end", {})


@pytest.mark.provokes("502 in a browser .*/extended-day/")
def test_an_afternoon_at_the_door(demo: Any, visitor: Any, mother: Any, gate: Any) -> None:
    """AF-5 to AF-9: a pickup outlives a lost network, its undo reaches the mother, and an exit without one alarms the teacher."""
    child, family = mother.children[0], visitor(size=PHONE)
    sign_in(family.page, mother.login, PASSWORD)
    home = family.go(f"/journal/children/{child.id}/diary")
    home.get_by_role("link", name="Кто забирает ребёнка").click()
    home.get_by_text("Добавить человека").click()
    for label, text in (("Фамилия, имя", "Нина Петровна"), ("Кем приходится", "бабушка"), ("Телефон этого", "8 916 123 45 67")):
        home.get_by_label(label).fill(text)
    submit(home, "Разрешить забирать")
    fits(home)
    family.go("/")

    page = visitor("carer", PHONE).go("/journal/gradebook")
    with page.expect_navigation():
        page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link", name="Дежурная ГПД").click()
    tile, last = page.locator(".care-child > summary"), page.locator("#care-last")
    tile.click()
    page.get_by_role("button", name="В группе", exact=True).click()
    expect(page.locator("#care-counts")).to_contain_text("1 в группе")
    seen_at = time.time()

    page.route("**/extended-day/**", lambda route: route.fulfill(status=502) if route.request.method == "POST" else route.continue_())
    tile.click()
    key = page.get_by_role("button", name="бабушка")
    box = key.bounding_box()
    assert box and box["height"] >= 44 and PHONE["height"] / 2 < box["y"] < PHONE["height"] - box["height"]
    key.click()
    expect(last).to_contain_text("Ждут отправки: 1")
    page.unroute("**/extended-day/**")
    page.reload()
    expect(tile).to_contain_text("Нина Петровна (бабушка)")
    expect(home.locator("main")).to_contain_text("Забрали с продлёнки")
    last.get_by_role("button", name="Отменить").click()
    expect(last).to_contain_text("Запись отменена")
    expect(home.locator("main")).to_contain_text("сделана по ошибке")

    number = demo.ask(f"select roster_number from journal.directory_pupil where id = '{child.id}'")[0][0]
    wait_for(lambda: time.time() > seen_at + 1, "the next second of the gate's clock")
    gate(next(line["number"] for line in rows(LISTS / "cards.csv") if line["person_number"] == number), "out")
    wait_for(lambda: demo.ask(f"select 1 from notifier.staff_errand where child_id = '{child.id}' and kind = 'exitAlarm'"), "the alarm")
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(page.locator("#care-alarms")).to_contain_text("+7 916 123-45-67")
    fits(page)

    tile.click()
    page.get_by_text("Другой человек или без разрешения").click()
    page.locator(".care-other").get_by_label("Причина").fill("Мама позвонила")
    page.get_by_role("button", name="Отпустить с этим человеком").click()
    page.locator("#care-question").get_by_label("Кто забрал").fill("Соседка")
    page.get_by_role("button", name="Записать уход").click()
    expect(tile).to_contain_text("Соседка — Мама позвонила")
    assert tile.evaluate("one => one.offsetWidth === one.closest('li').offsetWidth"), "a long record stays in its own place"
    expect(page.locator("#care-alarms")).to_be_empty()
    page.get_by_role("link", name="Табель за месяц").click()
    expect(page.get_by_role("row").filter(has_text=child.surname)).to_contain_text("+")
    fits(page)
