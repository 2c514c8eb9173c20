"""A test on its way from the teacher to a pupil's telephone and back into the gradebook (TS-01 to TS-05, BY-18)."""
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, submit
from playwright.sync_api import expect

LIST = """1. Какая часть растения образует сахар? (2 балла)
+ лист
- корень

2. Сколько ног у паука?
= 8
= восемь"""


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_test_is_made_taken_and_marked(visitor, demo, size):
    title = f"Растения {uuid.uuid4().hex[:6]}"
    teacher = visitor("class-teacher", size).go("/journal/gradebook")
    teacher.locator("main").get_by_role("link", name="Тесты", exact=True).click()
    teacher.get_by_label("Название теста").fill(title)
    submit(teacher, "Создать тест")
    teacher.get_by_role("link", name="Загрузить вопросы списком").click()
    teacher.get_by_label("Вопросы", exact=True).fill(LIST)
    submit(teacher, "Проверить вопросы")
    expect(teacher.locator("main")).to_contain_text("Будут добавлены 2 вопроса")
    fits(teacher)
    submit(teacher, "Добавить вопросы")
    expect(teacher.locator("main")).to_contain_text("верно: лист")
    fits(teacher)
    teacher.get_by_role("link", name="Назначить ученикам").click()
    # The marks need a lesson that has been, and this subject has one on every school day.
    teacher.locator("main .rows a", has_text="Математика").first.click()
    fits(teacher)
    submit(teacher, "Назначить тест")
    expect(teacher.get_by_role("status").filter(has_text="Тест назначен")).to_be_visible()

    child = visitor("pupil", size)
    page = child.go("/journal/tests")
    fits(page)
    page.get_by_role("listitem").filter(has_text=title).get_by_role("button", name="Начать тест").click()
    saved = page.locator("[data-kept]")
    # By keyboard as with a thumb: what was chosen is there after a reload.
    choice = page.get_by_role("radio", name="лист", exact=True)
    choice.focus()
    page.keyboard.press("Space")
    expect(saved).to_have_text("Сохранено")
    page.reload()
    expect(choice).to_be_checked()
    fits(page)

    # The teacher's minutes reach the open page, which asks for them when it is looked at again.
    for minutes, left in [("5", r"^[45]:"), ("20", r"^(19|20):")]:
        teacher.locator("main summary").last.click()
        teacher.get_by_label("Минут на попытку").fill(minutes)
        teacher.get_by_label("Минут на попытку").press("Enter")
        expect(teacher.locator("main")).to_contain_text(f"{minutes} минут")
        page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
        expect(page.locator("[data-left]")).to_have_text(re.compile(left))

    # Without a connection the answer waits on the device, and goes by itself when there is one.
    child.context.set_offline(True)
    number = page.get_by_role("textbox")
    number.fill("восемь")
    expect(saved).to_contain_text("Нет связи")
    child.context.set_offline(False)
    expect(saved).to_have_text("Сохранено")
    child.complaints[:] = [said for said in child.complaints if "net::ERR" not in said]
    page.reload()
    expect(number).to_have_value("восемь")
    submit(page, "Сдать работу")
    expect(page.locator("main")).to_contain_text("Работа сдана")

    # His mother has no such section, and finds nothing behind its address.
    mother = visitor("guardian", size)
    expect(mother.go("/identity/sections").locator("main").get_by_role("link", name="Тесты", exact=True)).to_have_count(0)
    mother.go("/journal/tests", status=404)

    teacher.locator("main section", has=teacher.get_by_role("heading", name="Назначено ученикам")).get_by_role("link").first.click()
    row = teacher.get_by_role("row").filter(has_text="3 из 3")
    expect(row.get_by_role("textbox")).to_have_value("5")
    fits(teacher)
    results = teacher.url
    row.locator("a[href*='/answers']").click()
    # An answer without a space in it does not widen the page.
    teacher.locator("main form p.said").last.evaluate("answer => answer.append('я'.repeat(300))")
    fits(teacher)
    teacher.goto(results)
    submit(teacher, "Сохранить оценки")
    expect(teacher.get_by_role("status").filter(has_text="Сохранено")).to_contain_text("в журнале её нет")
    submit(teacher, "Выставить в журнал")
    expect(teacher.locator("main")).to_contain_text(re.compile("Оценки стоят в журнале"))
    marks = demo.ask(
        f"select value from journal.mark join journal.further_work using (lesson_id, place) where title like '%{title}' and not ended")
    assert [line[0] for line in marks] == ["5"]


def test_pairs_are_kept_without_a_connection(visitor):
    """A match that was chosen is sent at once, and one that could not be sent comes back after a reload."""
    title = f"Столицы {uuid.uuid4().hex[:6]}"
    teacher = visitor("class-teacher", PHONE).go("/journal/quizzes")
    teacher.get_by_label("Название теста").fill(title)
    submit(teacher, "Создать тест")
    teacher.get_by_role("link", name="Добавить вопрос").click()
    teacher.get_by_role("link", name="Вопрос на соответствие").click()
    teacher.get_by_label("Вопрос", exact=True).fill("Найдите столицы")
    for row, (country, capital) in enumerate([("Перу", "Лима"), ("Чили", "Сантьяго")]):
        teacher.get_by_label(f"Пара {row + 1}").fill(country)
        teacher.get_by_label("Соответствие").nth(row).fill(capital)
    fits(teacher)
    submit(teacher, "Сохранить вопрос")
    teacher.get_by_role("link", name="Назначить ученикам").click()
    teacher.locator("main .rows a", has_text="Математика").first.click()
    submit(teacher, "Назначить тест")

    child = visitor("pupil", PHONE)
    page = child.go("/journal/tests")
    page.get_by_role("listitem").filter(has_text=title).get_by_role("button", name="Начать тест").click()
    saved = page.locator("[data-kept]")
    page.get_by_label("Перу").select_option(label="Лима")
    expect(saved).to_have_text("Сохранено")
    page.route("**/answers", lambda route: route.abort())
    page.get_by_label("Чили").select_option(label="Сантьяго")
    expect(saved).to_contain_text("Нет связи")
    page.reload()
    for country, capital in [("Перу", "Лима"), ("Чили", "Сантьяго")]:
        expect(page.get_by_label(country).locator("option:checked")).to_have_text(capital)
    fits(page)
    page.unroute("**/answers")
    submit(page, "Сдать работу")
    child.complaints[:] = [said for said in child.complaints if "net::ERR" not in said]
    expect(page.locator("main")).to_contain_text("Работа сдана")


def test_what_is_open_and_what_is_over(visitor):
    """The demo school has one of each; right answers stand beside the pupil's own after the end."""
    page = visitor("pupil", PHONE).go("/journal/tests")
    expect(page.get_by_role("listitem").filter(has_text="Солнечная система").get_by_role("button")).to_be_visible()
    page.get_by_role("listitem").filter(has_text="Животные зимой").get_by_role("link", name="Посмотреть ответы").click()
    expect(page.locator("main")).to_contain_text("Верно: ёж; медведь")
    fits(page)
