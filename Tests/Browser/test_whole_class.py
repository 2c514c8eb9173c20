"""A class of 28 in one lesson: at a desk without a mouse, and on a telephone with a thumb."""

import re
from typing import Any

import pytest
from conftest import DESK, PHONE, fits, mean_it, press
from playwright.sync_api import Locator, Page, expect

#: Of the lesson's first work: the demo school's have another one.
CELL = "main table input[data-cell]:not([name^='cell-2-'])"
#: Ten marks and two absences, down the register; the others get nothing.
TYPED = ["5", "4", "5", "н", "3", "4", "5", "4 за ответ у доски", "5", "н", "4", "5"]


def open_book(page: Page, subject: str) -> Locator:
    """The gradebook of the teacher's own class in a subject, by keyboard; gives its cells."""
    book = page.get_by_role("region", name="Все журналы").get_by_role("link", name=re.compile(subject)).first
    book.focus()
    press(page, "Enter")
    cells = page.locator(CELL)
    expect(cells).to_have_count(28)
    return cells


def tab_to(page: Page, selector: str) -> None:
    """Tab after Tab, as somebody without a mouse does."""
    for _ in range(60):
        page.keyboard.press("Tab")
        if page.evaluate("wanted => document.activeElement.matches(wanted)", selector):
            return
    raise AssertionError(f"Tab never leads to {selector}")


def replace(page: Page, text: str) -> None:
    page.keyboard.press("ControlOrMeta+a")
    # A mark that is typed straight over an absence keeps it.
    page.keyboard.press("Delete")
    page.keyboard.type(text)


def is_saved(page: Page) -> None:
    mean_it(page)
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()


def place_of(cells: Locator, child: str) -> int:
    names = [cells.nth(place).get_attribute("name") for place in range(28)]
    return names.index(f"cell-{child}")


def test_a_whole_class_is_written_down_without_a_mouse(visitor: Any, family: Any, demo: Any) -> None:
    """Topic, homework, ten marks, two absences; then one mark is corrected, and the mother reads what it was."""
    page: Page = visitor("class-teacher").go("/journal/gradebook")
    cells = open_book(page, "Окружающий мир")
    own = place_of(cells, family[0]["id"])
    typed = dict(enumerate(TYPED)) | {own: "3"}
    tab_to(page, "[name=topic]")
    replace(page, "Горы и равнины")
    page.keyboard.press("Tab")
    replace(page, "Учебник, с. 42–45")
    tab_to(page, CELL)
    for place in range(28):
        expect(cells.nth(place)).to_be_focused()
        if place in typed:
            replace(page, typed[place])
        if place < 27:
            page.keyboard.press("Enter")
    press(page, "ControlOrMeta+Enter")
    is_saved(page)
    expect(page.get_by_label("Тема")).to_have_value("Горы и равнины")
    for place, text in typed.items():
        expect(cells.nth(place)).to_have_value(text)

    # Within ten minutes the 3 would be a slip, which the mother does not read.
    demo.ask(f"update journal.mark set entered_at = entered_at - interval '10 minutes' where person_id = '{family[0]['id']}'")
    page.get_by_role("link", name="К открытому столбцу").press("Enter")
    for _ in range(own):
        page.keyboard.press("ArrowDown")
    expect(cells.nth(own)).to_be_focused()
    replace(page, "4")
    press(page, "ControlOrMeta+Enter")
    is_saved(page)
    expect(cells.nth(own)).to_have_value("4")
    day = re.search(r"/lessons/(\d{4})-(\d\d)-(\d\d)/", page.locator("form[data-typed]").get_attribute("action") or "")
    assert day
    card = visitor("guardian").go(f"/journal/children/{family[0]['id']}/results?period={school_year(day)}")
    subject = card.locator("main details", has_text="Окружающий мир").first
    subject.locator("summary").click()
    expect(subject).to_contain_text("исправлено с 3 на 4")


def test_a_whole_class_is_written_down_with_a_thumb(visitor: Any) -> None:
    """The same at 390 px: every cell is in reach and large enough, and nothing sticks out."""
    phone = visitor("class-teacher", PHONE)
    # Under a finger the register's rows are higher than under a mouse.
    phone.context.new_cdp_session(phone.page).send("Emulation.setTouchEmulationEnabled", {"enabled": True})
    page: Page = phone.go("/journal/gradebook")
    cells = open_book(page, "Музыка")
    page.get_by_label("Тема").click()
    replace(page, "Песни о зиме")
    page.locator("[name=homework]").click()
    replace(page, "Выучить первый куплет")
    for place, text in enumerate(TYPED):
        cell = cells.nth(place)
        cell.scroll_into_view_if_needed()
        box = cell.bounding_box()
        assert box and box["width"] >= 44 and box["height"] >= 40 and box["x"] + box["width"] <= PHONE["width"]
        cell.click()
        replace(page, text)
    save = page.get_by_role("button", name=re.compile("Сохранить")).last
    with page.expect_navigation():
        save.click()
    is_saved(page)
    cells.nth(1).click()
    replace(page, "5")
    with page.expect_navigation():
        save.click()
    is_saved(page)
    for place, text in enumerate(TYPED):
        expect(cells.nth(place)).to_have_value("5" if place == 1 else text)
    fits(page)


@pytest.mark.parametrize("size", [PHONE, DESK])
def test_the_whole_term_stands_beside_the_open_lesson(visitor: Any, size: Any) -> None:
    """Names and the open column stay in view however far one goes back; a press on an earlier cell lets one type there."""
    page: Page = visitor("class-teacher", size).go("/journal/gradebook")
    open_book(page, "Окружающий мир")
    column, name = page.locator("main thead th.open"), page.locator("main tbody th.who").nth(2)
    # On a telephone the lesson's own fields stand above.
    page.locator("main .book").evaluate("book => { book.scrollIntoView(); }")
    expect(column).to_be_in_viewport()
    page.locator("main .book").evaluate("book => { book.scrollLeft = 0; }")
    expect(column).to_be_in_viewport()
    expect(name).to_be_in_viewport()
    earlier = page.locator("main tbody tr").nth(2).locator("td:not(.open, .sum)")
    # On the first days of a term there are none.
    if earlier.count():
        earlier.first.click()
        expect(earlier.first.locator("input")).to_be_focused()
        expect(column).to_be_in_viewport()


def school_year(day: re.Match[str]) -> int:
    """In which the demo's school year of a day began."""
    return int(day[1]) if int(day[2]) >= 9 else int(day[1]) - 1


def test_teachers_names_stay_whole_in_the_days_lessons(visitor: Any) -> None:
    """At 390 px no word of a teacher's name is broken in «Уроки сегодня»."""
    page: Page = visitor("class-teacher", PHONE).go("/")
    page.get_by_role("link", name="Мой класс").first.click()
    expect(page.locator("main .class-pupils")).to_be_visible()
    for fold in page.locator("main .class-lessons summary").all():
        fold.click()
    lines = page.locator("main td.class-teacher").evaluate_all("""cells => cells.flatMap(cell => {
        const texts = document.createTreeWalker(cell, NodeFilter.SHOW_TEXT), counts = [];
        while (texts.nextNode()) {
            for (const word of texts.currentNode.data.matchAll(/[А-Яа-яЁё]+/g)) {
                const range = document.createRange();
                range.setStart(texts.currentNode, word.index);
                range.setEnd(texts.currentNode, word.index + word[0].length);
                counts.push(range.getClientRects().length);
            }
        }
        return counts;
    })""")
    assert all(count == 1 for count in lines)
