"""What people typed: nothing is lost on the way, nothing is done twice, and two people do not write over each other unseen."""
import re
import uuid
from typing import Any

from conftest import DESK, PHONE, mean_it, press, submit
from playwright.sync_api import Page, expect

CELLS = "main table input:not([type=hidden])"


def open_lesson(one: Any) -> Page:
    """The first lesson of today in which a class teacher may write."""
    page: Page = one.go("/journal/gradebook")
    page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link").first.click()
    expect(page.locator(CELLS).first).to_be_visible()
    return page


def focused(page: Page) -> str:
    return str(page.evaluate("document.activeElement.name || document.activeElement.textContent.trim()"))


def test_marks_are_typed_down_the_column_and_not_lost(visitor: Any) -> None:
    """Tab or Enter after a mark skips nobody; unsaved minutes are asked about; one key saves; a refused cell is replaced by typing."""
    page = open_lesson(visitor("class-teacher"))
    cells = page.locator(CELLS)
    names = [cells.nth(place).get_attribute("name") for place in range(4)]
    mark = "5" if cells.first.input_value() != "5" else "4"
    minutes = page.locator("[name=minutes]")
    minutes.fill("11" if minutes.input_value() == "10" else "10")
    cells.first.focus()
    for place, key in enumerate(["Tab", "Enter", "Tab"]):
        page.keyboard.press("ControlOrMeta+a")
        page.keyboard.press("Delete")
        page.keyboard.type(mark)
        page.keyboard.press(key)
        assert focused(page) == names[place + 1]
    # To the remarks about the pupil, and back.
    page.keyboard.press("Control+ArrowRight")
    assert focused(page).startswith("написать")
    page.once("dialog", lambda dialog: dialog.dismiss())
    place = page.url
    with page.expect_event("dialog") as asked:
        page.keyboard.press("Enter")
    expect(cells.nth(2)).to_have_value(mark)
    assert page.url == place and asked.value.message == "Введённое не сохранено. Уйти со страницы?"
    page.keyboard.press("ArrowLeft")
    assert focused(page) == names[3]
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.type("7")
    press(page, "ControlOrMeta+Enter")
    # The refused one is where one goes on, and typing replaces it.
    expect(cells.nth(3)).to_be_focused()
    page.keyboard.type("H")
    press(page, "ControlOrMeta+Enter")
    mean_it(page)
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()
    expect(cells.nth(3)).to_have_value("н")
    expect(cells.nth(0)).to_have_value(mark)


LESSONS_IN_SIGHT = """book => {
    const [left, right] = [book.querySelector("thead .who"), book.querySelector("thead .open")]
        .map(one => one.getBoundingClientRect());
    return [...book.querySelectorAll("thead a")].map(one => one.getBoundingClientRect())
        .filter(one => one.left >= left.right - 2 && one.right <= right.left + 2).length;
}"""
# A long name, and a long quarter whatever today's date is.
CROWD = """addEventListener("DOMContentLoaded", () => {
    document.querySelector("[data-lessons] tbody .who")?.append(" Константинопольская-Преображенская Александра");
    for (const name of document.querySelectorAll("[data-lessons] .who")) {
        const cell = name.closest("thead") ? "<th><a href='#'><b>28</b><small>ноя</small></a></th>" : "<td>5</td>";
        name.insertAdjacentHTML("afterend", cell.repeat(20));
    }
})"""


def test_fifteen_lessons_stay_in_sight_beside_a_long_name(visitor: Any) -> None:
    page = open_lesson(visitor("class-teacher"))
    page.add_init_script(CROWD)
    page.reload()
    book = page.locator("[data-lessons]")
    assert book.evaluate(LESSONS_IN_SIGHT) >= 15
    tabs = page.get_by_role("navigation", name="Журнал", exact=True).get_by_role("link")
    for name in tabs.all_inner_texts():
        tabs.filter(has_text=name).click()
        expect(tabs.filter(has_text=name)).to_have_attribute("aria-current", "true")


def test_the_remarks_stand_whole_beside_the_last_lesson(visitor: Any) -> None:
    page = open_lesson(visitor("class-teacher"))
    book = page.locator("[data-lessons]")
    later = book.locator("thead .open ~ th a")
    if later.count():
        page.goto(later.last.evaluate("link => link.href"))
    page.add_init_script(CROWD)
    page.reload()
    assert book.evaluate("book => book.scrollWidth > book.clientWidth")
    expect(book.get_by_role("columnheader", name="Замечания")).to_be_in_viewport(ratio=0.98)


def test_a_telephone_shows_all_tabs_of_a_gradebook(visitor: Any) -> None:
    page = visitor("class-teacher", PHONE).go(open_lesson(visitor("class-teacher")).url)
    tabs = page.get_by_role("navigation", name="Журнал", exact=True).get_by_role("link")
    expect(tabs).to_have_count(5)
    for tab in tabs.all():
        expect(tab).to_be_in_viewport(ratio=0.99)


def test_two_people_in_one_lesson_see_both_marks(visitor: Any) -> None:
    """Whoever saves over what has changed since he opened the page sees both and decides, also without scripts."""
    teacher, director = visitor("class-teacher"), visitor("director")
    page = open_lesson(teacher)
    other = director.go(page.url.replace("&saved=1", ""))
    name = page.locator(CELLS).nth(5).get_attribute("name")
    cell = f"main table input[name='{name}']"
    before = page.locator(cell).input_value()
    theirs, mine = [mark for mark in "345" if mark != before][:2]
    other.locator(cell).clear()
    other.locator(cell).fill(theirs)
    topic = f"Тема завуча {uuid.uuid4().hex[:6]}"
    other.get_by_label("Тема").fill(topic)
    submit(other, "Сохранить урок")
    mean_it(other)
    page.locator(cell).clear()
    page.locator(cell).fill(mine)
    page.get_by_label("Тема").fill("Тема учителя")
    submit(page, "Сохранить урок")
    mean_it(page)
    expect(page.get_by_role("alert").filter(has_text="этот урок уже изменили")).to_be_visible()
    page.get_by_role("group", name="Тема").get_by_label(f"Оставить «{topic}»").check()
    page.locator(f"fieldset:has([name='take-{name}'])").get_by_label(f"Записать «{mine}»").check()
    submit(page, "Сохранить урок")
    expect(page.locator(cell)).to_have_value(mine)
    expect(page.get_by_label("Тема")).to_have_value(topic)


def test_back_after_a_refused_form_asks_for_nothing(visitor: Any, family: Any) -> None:
    """A refused form leaves no POST in the history: Back and Reload show it again with what was typed."""
    one = visitor("guardian", PHONE)
    for path, wrong in ((f"/ledger/children/{family[0]['id']}/transfers", "много"), (f"/ledger/children/{family[0]['id']}/limit", "-5")):
        page = one.go(path)
        field = page.locator("main form input:not([type=hidden])").first
        field.fill(wrong)
        with page.expect_navigation():
            page.locator("main form button").first.click()
        # A telephone stands at the first error.
        expect(field).to_have_attribute("aria-invalid", "true")
        expect(field).to_be_in_viewport()
        expect(page.locator("main .wrong").first).to_be_in_viewport()
        answer = page.reload()
        assert answer and answer.request.method == "GET"
        expect(field).to_have_value(wrong)
        one.go("/ledger/money")
        answer = page.go_back()
        assert answer and answer.request.method == "GET"
        expect(field).to_have_value(wrong)


def test_money_sent_again_after_back_moves_once(visitor: Any, demo: Any, family: Any) -> None:
    """After Back a browser shows the form anew: with the same in it, it is known to be the same."""
    one = visitor("guardian", DESK)
    giver = demo.ask(f"""select person_id from ledger.meals_account where person_id in ({', '.join(f"'{child['id']}'" for child in family)})
        order by balance - held desc limit 1""")[0][0]
    page = one.go(f"/ledger/children/{giver}/transfers")
    count = f"""select count(*) from ledger.entry e join ledger.meals_account a on a.id = e.account_id
        where a.person_id = '{giver}' and e.amount = -101"""
    before = int(demo.ask(count)[0][0])
    page.get_by_label(re.compile("Сумма")).fill("1,01")
    submit(page, "Перевести")
    page.go_back()
    page.get_by_label(re.compile("Сумма")).fill("1,01")
    submit(page, "Перевести")
    assert int(demo.ask(count)[0][0]) == before + 1


def test_homework_written_after_back_is_another_task(visitor: Any) -> None:
    """Back shows the form of the task that was just given: with another text it gives another, with the same text none twice."""
    page = open_lesson(visitor("class-teacher"))
    with page.expect_navigation():
        page.get_by_role("link", name=re.compile("Задания с файлами и отдельным ученикам")).click()
    word = uuid.uuid4().hex[:6]
    tasks = page.locator("main .rows > li").filter(has_text=word)
    text = page.get_by_label("Что сделать")
    text.fill(f"Рисунок {word}")
    submit(page, "Задать")
    expect(tasks).to_have_count(1)
    for _ in range(2):
        page.go_back()
        text.fill(f"Рассказ {word}")
        submit(page, "Задать")
        expect(tasks).to_have_count(2)
    for task in ("Рисунок", "Рассказ"):
        expect(tasks.filter(has_text=task)).to_have_count(1)
