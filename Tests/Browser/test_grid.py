"""The gradebook's table at a desk: what is typed stays with its pupil, every lesson within reach, and nothing lost without a network."""

import re
import uuid
from typing import Any

import pytest
from conftest import PHONE, press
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


def texts(page: Page) -> list[str]:
    return list(page.locator(CELLS).evaluate_all("cells => cells.map(cell => cell.value)"))


def values(page: Page) -> list[str]:
    """The cells without the absences that their marks were typed over."""
    return [re.sub(r"^(н|б|у/п|н/п|оп( \d\d| [6-9])?) (?=[1-5]\b)", "", text) for text in texts(page)]


def enter_quickly(page: Page) -> None:
    page.get_by_role("switch", name="Быстрый ввод").check()


def type_keys(page: Page, row: int, keys: str) -> None:
    """Clicks a cell and types words: the name of a key, or a text."""
    page.locator(CELLS).nth(row).click()
    for word in keys.split():
        if re.fullmatch(r"[A-Z][A-Za-z+]{2,}", word):
            page.keyboard.press(word)
        else:
            page.keyboard.type(word)


def paste(page: Page, row: int, text: str) -> None:
    page.locator(CELLS).nth(row).evaluate(
        """(cell, text) => {
            const clipboardData = new DataTransfer();
            clipboardData.setData("text/plain", text);
            cell.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
        }""", text)


def drop_refused(page: Page, text: str) -> None:
    refusal, ahead = page.get_by_role("alert").filter(has_text=f"«{text}»"), page.get_by_role("button", name="Да, сохранить за этот")
    expect(refusal.or_(ahead).first).to_be_visible(timeout=60_000)
    if ahead.count():
        ahead.click()
    refusal.get_by_role("button", name="Не записывать").click()


@pytest.mark.parametrize(
    ("slash", "comma", "absent", "not_there"), [("/", ",", "y", "y,"), (".", "б", "н", "нб")], ids=["latin", "russian"])
def test_what_is_typed_stays_with_its_pupil(visitor: Any, slash: str, comma: str, absent: str, not_there: str) -> None:
    """MK-3: the same keys in both layouts. Points, signs, two marks, a typo, a column with arrows, and marks over absences."""
    page = open_book(visitor("class-teacher"), "Труд")
    type_keys(page, 0, f"{'Delete Enter ' * 12} Delete {absent} Enter Delete {absent} Enter")
    type_keys(page, 0, f"23{slash}25 Enter Enter {not_there} Tab 5{comma}4 Enter 4{slash}3 Enter Enter 5 ArrowDown 4 ArrowDown 3 ArrowDown")
    type_keys(page, 11, "5 Enter 4 Enter Delete 3")
    # Neither a pause nor another tab takes a text out of its cell.
    page.evaluate("dispatchEvent(new Event('pagehide'))")
    expect(page.locator(CELLS).nth(13)).to_have_js_property("defaultValue", "н")
    page.locator("main h1").click()
    drop_refused(page, f"5{comma}4")
    settle(page)
    page.reload()
    assert texts(page)[:14] == ["5 23 из 25", "", "н", "", "4/3", "", "5", "4", "3", "", "", "5", "н 4", "3"]


def test_a_small_number_after_a_lateness_is_asked_about_unless_it_is_typed_over_one(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    type_keys(page, 14, "Delete Enter Delete Enter Delete оп Enter")
    type_keys(page, 14, "оп Space 5 Enter оп Space 4 Enter")
    page.locator("main h1").click()
    page.get_by_role("button", name="Опоздание на 5 мин").click()
    page.get_by_role("button", name="Опоздание и оценка 4").click()
    type_keys(page, 16, "3 Enter")
    settle(page)
    assert texts(page)[14:17] == ["оп 5 мин", "оп 4", "оп 3"]
    type_keys(page, 14, "Delete Enter Delete Enter Delete Enter")
    settle(page)


def test_a_column_of_points_is_shifted_by_one_command_and_its_absence_stays(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    page.get_by_label("Максимум баллов").first.fill("25")
    type_keys(page, 24, "Delete Enter Delete Enter Delete н Enter Delete Enter")
    settle(page)
    page.reload()
    expect(page.locator("main thead .open")).to_contain_text("из 25")
    type_keys(page, 24, "23 Enter 5 Enter")
    page.keyboard.press("Alt+ArrowDown")
    first, last = (page.locator(CELLS).nth(row).get_attribute("aria-label") for row in (24, 25))
    expect(page.locator("[data-extent]")).to_contain_text(f"{first} – {last}")
    expect(page.locator("main tbody .who").nth(25)).to_contain_text("23")
    page.keyboard.press("Enter")
    page.get_by_label("Максимум баллов").first.clear()
    page.locator("main h1").click()
    settle(page)
    page.reload()
    assert texts(page)[24:] == ["", "5 23 из 25", "н 2 5 из 25", ""]
    expect(page.locator(".mark-cover.bad small").last).to_have_text("5/25")


def test_quick_entry_skips_nobody_after_an_arrow_and_keeps_points_with_one_pupil(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    type_keys(page, 0, "Delete Enter " * 6)
    enter_quickly(page)
    page.get_by_role("link", name="К открытому столбцу").press("Enter")
    expect(page.locator(CELLS).first).to_be_focused()
    type_keys(page, 0, "5 ArrowDown 4 ArrowDown 3 ArrowDown 23/25 Enter")
    expect(page.locator(CELLS).nth(4)).to_be_focused()
    page.locator("main h1").click()
    settle(page)
    page.reload()
    assert texts(page)[:6] == ["5", "4", "3", "5 23 из 25", "", ""]


def test_27_marks_take_33_presses_in_quick_entry_and_outlast_a_cut_network_and_a_closed_tab(visitor: Any, demo: Any) -> None:
    one = visitor("class-teacher")
    page = open_book(one, "Труд")
    first = "4" if values(page)[0].startswith("5") else "5"
    marks = [f"{first}-", *"45345345345", "4/3", "н", "4+", *"543543543543"]
    keys = "".join(marks).replace("н", "y").replace("4/3", "4/3\n")
    assert len(marks) == 27 and 1 + len(keys) <= 33
    # An absence keeps the mark that it is typed over.
    type_keys(page, marks.index("н"), "Delete Enter")
    enter_quickly(page)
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
    expect(page.get_by_role("switch", name="Быстрый ввод")).to_be_checked()
    settle(page)
    averages = page.locator("main td.first").all_text_contents()
    page.reload()
    assert values(page)[:27] == marks and page.locator("main td.first").all_text_contents() == averages
    expect(page.locator(WAITING)).to_have_count(0)


def test_a_column_at_a_mark_a_second_takes_two_requests_and_a_link_waits_for_the_second(visitor: Any) -> None:
    one = visitor("class-teacher")
    page = open_book(one, "Труд")
    marks = ["4" if value == "5" else "5" for value in values(page)[:27]]
    enter_quickly(page)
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
        expect(other.locator(CELLS).nth(row)).to_have_value(re.compile(f"{marks[row]}$"))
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
    page.keyboard.type(f"{mark}\n")
    settle(page)
    page.route(lambda asked: asked == address, lambda route: route.fulfill(response=stale), times=1)
    answer = page.reload()
    assert answer and answer.text() == stale.text()
    expect(page.locator(CELLS).first).to_have_value(re.compile(f"{mark}$"))


def test_the_state_of_saving_leaves_the_button_beside_the_table_free(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    page.locator(CELLS).first.click()
    state, save = (page.locator(one).bounding_box() for one in (".grid-state", "[data-save]"))
    assert state and save and state["x"] + state["width"] <= save["x"]


def test_an_earlier_lesson_shows_its_links_whole_and_the_move_right_under_the_table(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Математика")
    earlier = page.locator("main thead th[data-id]:has(~ .open) a")
    if earlier.count() < 3:
        pytest.skip("the quarter has had few lessons")
    earlier.nth(-3).click()
    expect(page.locator("main tbody tr").first.get_by_role("link", name="история")).to_be_in_viewport(ratio=1)
    table, move = (page.locator(one).bounding_box() for one in ("main .book", ".column-move"))
    assert table and move and 0 < move["y"] - table["y"] - table["height"] < 80


def test_a_click_selects_the_entry_of_a_cell_to_which_the_keys_have_led(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    cell = page.locator(CELLS).nth(1)
    cell.evaluate("cell => cell.defaultValue = 'б'")
    page.locator(CELLS).first.click()
    page.keyboard.press("ArrowDown")
    cell.click()
    assert cell.evaluate("cell => [cell.selectionStart, cell.selectionEnd]") == [0, 1]


def test_typing_replaces_the_saved_words_for_no_homework(visitor: Any) -> None:
    field = open_book(visitor("class-teacher"), "Труд").locator("textarea[name=homework]")
    field.evaluate("field => field.defaultValue = 'не задано'")
    field.click()
    field.page.keyboard.type("упр. 5")
    expect(field).to_have_value("упр. 5")


@pytest.mark.parametrize("is_keypad", [False, True], ids=["table", "keypad"])
def test_homework_outlives_an_ended_sign_in_and_a_closed_tab(visitor: Any, is_keypad: bool) -> None:
    one = visitor("class-teacher", PHONE) if is_keypad else visitor("class-teacher")
    page = open_book(one, "Труд")
    if is_keypad:
        page.goto(page.locator("thead .open").get_attribute("data-lesson") or "")
    field, address, cookies = page.locator("textarea[name=homework]"), page.url, one.context.cookies()
    task = "Принести ножницы" if "клей" in field.input_value() else "Принести картон и клей"
    one.context.clear_cookies()
    field.fill(task)
    field.blur()
    expect(page.locator("[data-status], .keypad-last").filter(has_text=re.compile("(войти|Войдите) заново"))).to_be_visible()
    page.close()
    one.context.add_cookies(cookies)
    page = one.context.new_page()
    with page.expect_response(lambda answer: answer.request.method == "POST" and answer.url.endswith("/keypad") and answer.ok):
        page.goto(address)
    expect(page.locator(WAITING)).to_have_count(0)
    expect(page.locator("textarea[name=homework]")).to_have_value(task)
    page.reload()
    expect(page.locator("textarea[name=homework]")).to_have_value(task)


def test_another_lesson_is_typed_in_place_and_its_marks_change_only_by_enter(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Математика")
    cell = page.locator("main tbody tr").nth(7).locator("td:has(+ .open)")
    if not cell.count():
        pytest.skip("the quarter has had one lesson")
    loads: list[Page] = []
    page.on("load", lambda loaded: loads.append(loaded))
    page.locator(CELLS).nth(7).click()
    for keys, text in [("ArrowLeft Delete Enter ArrowUp 4 Enter", "4"), ("ArrowUp 2 ArrowDown", "4"), ("ArrowUp 5 Enter", "5")]:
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
        editor.keyboard.type("".join(f"{key}\n" for key in keys))
        if editor is other:
            settle(other)
    questions = page.get_by_role("alert").filter(has_text="уже изменили")
    # The question names no writer of a cell with an absence, and a few of the demo's pupils are absent each day.
    named = sum(text == value for text, value in zip(texts(other)[20:22], values(other)[20:22], strict=True))
    for tab in (page, second_tab):
        expect(tab.get_by_role("alert").filter(has_text="уже изменили")).to_have_count(2)
        expect(tab.get_by_role("alert").filter(has_text="Кто изменил")).to_have_count(named)
    expect(second_tab.locator(".grid-state")).not_to_contain_text("Записываем")
    questions.first.get_by_role("button", name=re.compile(f"Оставить «.*{free[0][0]}»")).click()
    questions.get_by_role("button", name=re.compile(f"Записать «.*{free[1][1]}»")).click()
    settle(page)
    settle(second_tab)
    other.reload()
    assert values(page)[20:23] == values(other)[20:23] == [free[0][0], free[1][1], free[2][1]]


def test_a_pasted_column_stands_beside_the_names_until_it_is_accepted(visitor: Any) -> None:
    """An empty cell of the spreadsheet changes nothing, and a column that is too long or has a heading is not pasted at all.

    With surnames, the order of the lines does not matter.
    """
    one = visitor("class-teacher")
    # Her browser is behind a VPN, and wrongly reports that it has no network.
    one.page.add_init_script("Object.defineProperty(Navigator.prototype, 'onLine', { value: false })")
    page = open_book(one, "Музыка")
    before = values(page)
    first = "4+" if before[20] == "5-" else "5-"

    for misfit in ("2\n" * 9, "Оценка\n5"):
        paste(page, 20, misfit)
        expect(page.locator(".grid-state")).to_contain_text("Ничего не вставлено")
    for answer in ("Escape", "Enter"):
        paste(page, 20, f"{first}\r\n4\r\n\r\n3 за доску\r\n")
        expect(page.locator("main tbody .who").nth(23)).to_contain_text("3 за доску")
        assert values(page) == before
        page.keyboard.press(answer)
    names = [page.locator(CELLS).nth(row).get_attribute("aria-label") for row in (25, 24)]
    paste(page, 0, f"{names[0]}\t4-\nНездешний Иван\t2\n{names[1]}\t3+")
    expect(page.locator("[data-strangers]")).to_contain_text("Нездешний Иван")
    page.keyboard.press("Enter")
    settle(page)
    page.reload()
    assert values(page)[20:26] == [first, "4", before[22], "3 за доску", "3+", "4-"]


def test_a_mark_for_a_lesson_that_is_gone_is_listed_by_name_and_put_into_another(visitor: Any) -> None:
    page = open_book(visitor("class-teacher"), "Труд")
    earlier = page.locator("main thead th[data-id]:has(+ .open) b")
    if not earlier.count():
        pytest.skip("the quarter has had one lesson")
    day = earlier.inner_text()
    type_keys(page, 20, "Delete Enter ArrowUp ArrowLeft Delete Enter")
    page.locator("main h1").click()
    expect(page.locator(WAITING)).to_have_count(0)
    name, head = page.locator(CELLS).nth(20).get_attribute("aria-label"), page.locator("main thead .open")
    own = head.get_attribute("data-id") or ""
    # The server finds no lesson under another identifier, as after a new timetable.
    page.route("**/keypad", lambda route: route.continue_(post_data=route.request.post_data.replace(own, str(uuid.uuid4()))))
    type_keys(page, 20, "б Enter")
    page.locator("main h1").click()
    unsaved = page.locator(".unsaved-list")
    expect(unsaved.get_by_role("listitem")).to_have_text([f"{name}: б"])
    page.unroute("**/keypad")
    with page.expect_navigation():
        unsaved.get_by_role("button", name=re.compile(rf"^{day}\s")).first.click()
    expect(page.locator(CELLS).nth(20)).to_have_value("б")
    expect(page.locator(WAITING)).to_have_count(0)
    expect(head).not_to_have_attribute("data-id", own)
