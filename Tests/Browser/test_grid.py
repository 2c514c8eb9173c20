"""The gradebook's table at a desk: one press for a mark, every lesson within reach, and nothing lost without a network."""

import re
from typing import Any

import pytest
from conftest import press
from playwright.sync_api import Page, expect

CELLS = "main td.open input[data-cell]:first-child"
WAITING = "main .cell-waits"


def open_book(one: Any, subject: str) -> Page:
    page: Page = one.go("/journal/gradebook")
    page.get_by_role("region", name="Все журналы").get_by_role("link", name=re.compile(subject)).first.focus()
    press(page, "Enter")
    return page


def settle(page: Page) -> None:
    """Waits until all cells are saved. At the hour of the test the lesson may not have begun."""
    saved, ahead = page.locator(".grid-state").get_by_text("Все клетки записаны"), page.get_by_role("button", name="Да, сохранить за этот")
    expect(saved.or_(ahead)).to_be_visible(timeout=60_000)
    if ahead.count():
        ahead.click()
    expect(saved).to_be_visible(timeout=60_000)


def values(page: Page) -> list[str]:
    return list(page.locator(CELLS).evaluate_all("cells => cells.map(cell => cell.value)"))


def test_27_marks_take_32_presses_and_outlast_a_cut_network_and_a_closed_tab(visitor: Any, demo: Any) -> None:
    one = visitor("class-teacher")
    page = open_book(one, "Труд")
    first = "4" if values(page)[0].startswith("5") else "5"
    marks = [f"{first}-", *"45345345345", "4/3", "н", "4+", *"543543543543"]
    keys = "".join(marks).replace("н", "y")
    assert len(marks) == 27 and 1 + len(keys) <= 32
    pupil = (page.locator(CELLS).first.get_attribute("name") or "").removeprefix("cell-")
    history = f"select count(*) from journal.mark_change where person_id = '{pupil}'"
    page.locator(CELLS).first.click()
    page.keyboard.type(keys[0])
    # The minus comes after a pause in which the mark was saved.
    settle(page)
    steps = demo.ask(history)
    page.keyboard.type(keys[1:13])
    settle(page)
    assert demo.ask(history) == steps
    one.context.set_offline(True)
    page.keyboard.type(keys[13:])
    expect(page.locator(".grid-state")).to_contain_text(re.compile(f"Нет связи.*клеток: {page.locator(WAITING).count()}"))
    page.get_by_role("button", name="Сохранить урок").click()
    assert values(page)[:27] == marks
    address = page.url
    page.close()
    # A request that was under way when the network was cut is logged as an error.
    one.complaints = [text for text in one.complaints if "ERR_INTERNET_DISCONNECTED" not in text]
    one.context.set_offline(False)
    page = one.context.new_page()
    page.goto(address)
    settle(page)
    averages = page.locator("main td.first").all_text_contents()
    page.reload()
    assert values(page)[:27] == marks and page.locator("main td.first").all_text_contents() == averages
    expect(page.locator(WAITING)).to_have_count(0)


def test_a_column_at_a_mark_a_second_takes_two_requests_and_a_link_waits_for_the_second(visitor: Any) -> None:
    one = visitor("class-teacher")
    page = open_book(one, "Труд")
    marks = ["4" if value == "5" else "5" for value in values(page)[:27]]
    page.locator(CELLS).first.click()
    page.keyboard.type(marks[0])
    page.locator("main h1").click()
    settle(page)
    other = one.context.new_page()
    other.goto(page.url)
    requests: list[str] = []
    one.context.on("request", lambda request: requests.append(request.method) if re.search(r"/keypad($|\?)", request.url) else None)
    page.clock.install(time=0)
    page.clock.pause_at(3600)
    page.locator(CELLS).nth(1).focus()
    page.locator(CELLS).nth(1).select_text()
    for count, mark in enumerate(marks[1:]):
        page.keyboard.type(mark)
        expect(page.locator(WAITING)).to_have_count(count % 20 + 1)
        page.clock.run_for(1000)
    expect(page.locator(".grid-state")).to_contain_text("Записываем клетки: 6")
    with page.expect_navigation():
        page.locator("a[href='/journal/gradebook']").first.dispatch_event("click")
        page.clock.resume()
    for row in (20, 26):
        expect(other.locator(CELLS).nth(row)).to_have_value(marks[row])
    assert values(other)[:27] == marks and sorted(requests) == ["GET", "GET", "POST", "POST"], requests


def test_a_mark_that_is_saved_during_a_reload_shows_on_the_new_page(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    mark = "4" if values(page)[0] == "5" else "5"
    # The server answers the reload with the old mark, and the new one is recorded before that answer is shown.
    # The old page's clock runs ahead, so that the mark is recorded later than the reload begins.
    address = page.url
    stale = page.request.get(address, headers={"accept": "text/html"})
    page.evaluate("() => { const now = Date.now; Date.now = () => now() + 60_000; }")
    page.locator(CELLS).first.click()
    page.keyboard.type(mark)
    settle(page)
    page.route(lambda asked: asked == address, lambda route: route.fulfill(response=stale), times=1)
    answer = page.reload()
    assert answer and answer.text() == stale.text()
    expect(page.locator(CELLS).first).to_have_value(mark)


def test_the_state_of_saving_leaves_the_button_beside_the_table_free(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    page.locator(CELLS).first.click()
    state, save = (page.locator(one).bounding_box() for one in (".grid-state", "[data-save]"))
    assert state and save and state["x"] + state["width"] <= save["x"]


def test_a_click_selects_the_entry_of_a_cell_to_which_the_keys_have_led(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    cell = page.locator(CELLS).nth(1)
    cell.evaluate("cell => cell.defaultValue = 'б'")
    page.locator(CELLS).first.click()
    page.keyboard.press("ArrowDown")
    cell.click()
    assert cell.evaluate("cell => [cell.selectionStart, cell.selectionEnd]") == [0, 1]


def test_typing_replaces_the_saved_words_for_no_homework(visitor: Any) -> None:
    field = open_book(visitor("class-teacher"), "Труд").locator("input[name=homework]")
    field.evaluate("field => field.defaultValue = 'не задано'")
    field.click()
    field.page.keyboard.type("упр. 5")
    expect(field).to_have_value("упр. 5")


def test_homework_restored_after_a_cut_network_is_shown_as_unsaved(visitor: Any) -> None:
    one = visitor("class-teacher")
    page = open_book(one, "Труд")
    notice = page.get_by_text("Тема и задание ещё не сохранены")
    expect(notice).to_be_hidden()
    one.context.set_offline(True)
    page.locator("input[name=homework]").fill("Принести картон и клей")
    expect(page.locator("[data-unsent]")).to_be_visible()
    one.context.set_offline(False)
    page.on("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(page.locator("input[name=homework]")).to_have_value("Принести картон и клей")
    expect(notice).to_be_in_viewport()


def test_another_lesson_is_typed_in_place_and_its_marks_change_only_by_enter(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Математика")
    cell = page.locator("main tbody tr").nth(7).locator("td:has(+ .open)")
    if not cell.count():
        pytest.skip("the quarter has had one lesson")
    loads: list[Page] = []
    page.on("load", lambda loaded: loads.append(loaded))
    page.locator(CELLS).nth(7).click()
    for keys, text in [("ArrowLeft Delete Enter ArrowUp 4", "4"), ("ArrowUp 2 ArrowDown", "4"), ("ArrowUp 5 Enter", "5")]:
        for key in keys.split():
            page.keyboard.press(key)
        expect(cell).to_have_text(text)
    settle(page)
    page.keyboard.press("Control+z")
    settle(page)
    assert not loads
    page.reload()
    expect(cell).to_have_text("4")


def test_two_editors_of_one_cell_choose_while_the_other_cells_are_saved(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Математика")
    other = visitor("director").go(page.url)
    second_tab = page.context.new_page()
    second_tab.goto(page.url)
    free = [[mark for mark in "345" if mark != value] for value in values(page)[20:23]]
    for editor, keys in ((other, free[0][0] + free[1][0]), (page, "".join(marks[1] for marks in free))):
        editor.locator(CELLS).nth(20).click()
        editor.keyboard.type(keys)
        if editor is other:
            settle(other)
    questions = page.get_by_role("alert").filter(has_text="Кто изменил")
    expect(questions).to_have_count(2)
    expect(second_tab.get_by_role("alert").filter(has_text="Кто изменил")).to_have_count(2)
    expect(second_tab.locator(".grid-state")).not_to_contain_text("Записываем")
    questions.first.get_by_role("button", name=f"Оставить «{free[0][0]}»").click()
    questions.get_by_role("button", name=f"Записать «{free[1][1]}»").click()
    settle(page)
    settle(second_tab)
    other.reload()
    assert values(page)[20:23] == values(other)[20:23] == [free[0][0], free[1][1], free[2][1]]


def test_a_mistyped_digit_is_refused_in_its_own_cell_and_the_column_goes_on(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    page.locator(CELLS).nth(2).click()
    page.keyboard.type("54635")
    assert values(page)[2:7] == list("54635")
    refusal, ahead = page.get_by_role("alert").filter(has_text="«6»"), page.get_by_role("button", name="Да, сохранить за этот")
    expect(refusal.or_(ahead).first).to_be_visible(timeout=60_000)
    if ahead.count():
        ahead.click()
    expect(refusal).to_be_visible(timeout=60_000)
    page.locator(CELLS).nth(4).click()
    page.keyboard.type("5")
    settle(page)
    page.reload()
    assert values(page)[2:7] == list("54535")


def test_a_pasted_column_stands_beside_the_names_until_it_is_accepted(visitor: Any) -> None:
    """An empty cell of the spreadsheet changes nothing, and a column that is too long or has a heading is not pasted at all."""
    one = visitor("class-teacher")
    # Her browser is behind a VPN, and wrongly reports that it has no network.
    one.page.add_init_script("Object.defineProperty(Navigator.prototype, 'onLine', { value: false })")
    page = open_book(one, "Музыка")
    before = values(page)
    first = "4+" if before[20] == "5-" else "5-"

    def paste(text: str) -> None:
        page.locator(CELLS).nth(20).evaluate(
            """(cell, text) => {
                const clipboardData = new DataTransfer();
                clipboardData.setData("text/plain", text);
                cell.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
            }""", text)

    for misfit in ("2\n" * 9, "Оценка\n5"):
        paste(misfit)
        expect(page.locator(".grid-state")).to_contain_text("Ничего не вставлено")
    for answer in ("Escape", "Enter"):
        paste(f"{first}\r\n4\r\n\r\n3 за доску\r\n")
        expect(page.locator("main tbody .who").nth(23)).to_contain_text("3 за доску")
        assert values(page) == before
        page.keyboard.press(answer)
    settle(page)
    page.reload()
    assert values(page)[20:24] == [first, "4", before[22], "3 за доску"]
