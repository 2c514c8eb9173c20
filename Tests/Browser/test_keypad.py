"""A lesson on a telephone: a pupil, then a key. No press is lost or doubled, whatever the network does."""

import re
from typing import Any

import pytest
from conftest import DESK, PHONE
from playwright.sync_api import Locator, Page, Route, expect


def open_keypad(one: Any) -> Page:
    """The last lesson of today, with the question about its hour answered."""
    page: Page = one.go("/journal/gradebook")
    with page.expect_navigation():
        page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link").last.click()
    page.goto(page.url + "&ahead=1")
    return page


def pupil(page: Page, place: int) -> Locator:
    return page.locator(".keypad-class label").nth(place)


def give(page: Page, place: int, key: str) -> None:
    pupil(page, place).click()
    page.locator(f".keypad-keys button[value='{key}']").first.click()


def test_the_class_and_its_keys_are_on_one_screen_and_a_press_can_be_undone(visitor: Any) -> None:
    """JR-21: nothing has to be scrolled or saved."""
    page = open_keypad(visitor("class-teacher", PHONE))
    seats = page.locator(".keypad-class label")
    expect(seats).to_have_count(28)
    keys = page.locator(".keypad-keys").bounding_box()
    boxes = seats.evaluate_all("all => all.map(one => one.getBoundingClientRect().toJSON())")
    assert keys and keys["y"] + keys["height"] <= PHONE["height"] + 1
    assert all(box["height"] >= 44 and box["bottom"] <= keys["y"] + 1 and box["right"] <= PHONE["width"] for box in boxes)
    give(page, 20, "4")
    expect(page.locator(".keypad-last")).not_to_contain_text("Записываем")
    give(page, 20, "5")
    expect(page.locator(".keypad-last")).to_contain_text("Записано")
    expect(pupil(page, 20)).to_contain_text("5")
    page.get_by_role("button", name="Отменить").click()
    expect(page.locator(".keypad-last")).to_contain_text("Отменено")
    expect(pupil(page, 20)).to_contain_text("4")
    page.reload()
    expect(pupil(page, 20)).to_contain_text("4")


@pytest.mark.provokes("502 in a browser .*/keypad")
def test_presses_outlive_a_lost_answer_and_a_closed_page(visitor: Any, demo: Any) -> None:
    """The school gets a press and its answer is lost; the next ones wait, and the first page sends them, each once."""
    one = visitor("class-teacher", PHONE)
    page = open_keypad(one)
    address, child = page.url, pupil(page, 21).locator("[name=pupil]").get_attribute("value")
    count = f"select count(*) from journal.lesson_press where person_id = '{child}'"
    before = int(demo.ask(count)[0][0])

    def lose_answer(route: Route) -> None:
        route.fetch()
        route.fulfill(status=502, body="")

    page.route("**/keypad", lose_answer)
    give(page, 21, "3")
    expect(page.locator(".keypad-last")).to_contain_text("Ждут отправки: 1")
    give(page, 21, "4")
    give(page, 21, "2")
    page.get_by_role("button", name="Отменить").click()
    give(page, 22, "оп")
    expect(page.locator(".keypad-last")).to_contain_text("Ждут отправки: 3")
    page.close()
    page = one.context.new_page()
    page.goto("/journal/gradebook")
    page.wait_for_function("() => !Object.keys(localStorage).some(key => key.startsWith('presses '))")
    page.goto(address)
    expect(pupil(page, 21)).to_contain_text("4")
    expect(pupil(page, 22)).to_contain_text("оп")
    assert int(demo.ask(count)[0][0]) == before + 2


def test_two_teachers_and_no_scripts(visitor: Any, chromium: Any) -> None:
    """A colleague without scripts changes a cell; whoever presses over it is asked."""
    page = open_keypad(visitor("class-teacher", PHONE))
    theirs, mine = [mark for mark in "5432" if mark not in pupil(page, 23).inner_text()][:2]
    plain = chromium.new_context(
        ignore_https_errors=True, locale="ru-RU", viewport=PHONE, java_script_enabled=False,
        storage_state=visitor("director").context.storage_state())
    other = plain.new_page()
    other.goto(page.url)
    give(other, 23, theirs)
    expect(other.locator(".keypad-last")).to_contain_text("Записано")
    plain.close()
    give(page, 23, mine)
    expect(page.get_by_role("alert")).to_contain_text("Этот урок уже изменили")
    # The played day may have left an absence or a comment in the cell, and the new mark keeps them.
    page.get_by_role("button", name=re.compile(f"^Записать «.*{mine}")).click()
    expect(page.locator(".keypad-last")).to_contain_text("Записано")
    expect(pupil(page, 23)).to_contain_text(mine)


def test_a_class_of_28_is_on_the_first_screen_at_a_desk(visitor: Any) -> None:
    page: Page = visitor("class-teacher", DESK).go("/journal/gradebook")
    page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link").last.click()
    expect(page.locator("main tbody th").nth(27)).to_be_in_viewport(ratio=1)
    assert page.locator("main .book").evaluate("book => book.scrollHeight <= book.clientHeight")
    last, state = (page.locator(one).last.bounding_box() for one in ("main .book tbody tr", ".grid-state"))
    assert last and state and last["y"] + last["height"] <= state["y"] + 1


def test_the_state_of_saving_leaves_the_focused_cell_free_when_it_has_something_to_say(visitor: Any) -> None:
    page: Page = visitor("class-teacher", {"width": 1280, "height": 600}).go("/journal/gradebook")
    page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link").last.click()
    page.locator("main td.open input[data-cell]:first-child").first.click()
    for _ in range(24):
        page.keyboard.press("ArrowDown")
    page.keyboard.type("7\n")
    expect(page.locator(".grid-state--waits")).to_be_in_viewport()
    cell, state = (page.locator(one).bounding_box() for one in ("[data-cell]:focus", ".grid-state"))
    assert cell and state and cell["y"] + cell["height"] <= state["y"] + 1
    page.get_by_role("button", name="Не записывать").click()
