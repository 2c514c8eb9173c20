"""A lesson plan, from Word's clipboard to a lesson."""

from typing import Any

from conftest import PHONE, press, submit
from playwright.sync_api import expect

#: As Word puts it on the clipboard: a head of two rows, a merged row for the section, merged hours, paragraphs within cells.
WORD = """<html><head><style>p.MsoNormal { margin: 0 }</style></head><body><!--StartFragment--><table>
<tr><td rowspan=2><p>№</p><p>п/п</p></td><td rowspan=2><p>Тема
 урока</p></td><td colspan=2><p>Дата</p></td><td rowspan=2><p>Кол-во часов</p></td><td rowspan=2><p>Домашнее задание</p></td></tr>
<tr><td><p>план</p></td><td><p>факт</p></td></tr>
<tr><td colspan=6 style='width:400pt'><p>Дроби и проценты</p></td></tr>
<tr><td>1</td><td><p>Доли,</p><p>"части" целого</p></td><td>02.09</td><td>&nbsp;</td><td>1</td><td><p>§ 1,</p><p>№ 4</p></td></tr>
<tr><td>2-299</td><td><p>Проценты</p></td><td></td><td></td><td rowspan=2>299 ч</td><td><p>§ 2</p></td></tr>
<tr><td></td><td><p>Задачи</p></td><td></td><td></td><td></td></tr>
</table><!--EndFragment--></body></html>"""
PASTE = """(field, html) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/html", html);
  field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
}"""


def test_a_class_that_has_a_plan_is_not_ticked(visitor: Any) -> None:
    """KT-3: the fifth classes share a plan, and a new one for 5 «Б» leaves that of 5 «А» alone."""
    page = visitor("subjectTeacher").go("/journal/gradebook")
    page.get_by_role("link", name="Планы уроков").click()
    plan = page.get_by_role("link", name="5 «Б» Математика").first.evaluate("link => link.href")
    page.goto(plan.replace("/plan?", "/plan/new?"))
    page.get_by_label("Таблица из Word").evaluate(PASTE, WORD)
    submit(page, "Проверить план")
    expect(page.get_by_label("вместо прежнего плана").first).not_to_be_checked()


def test_a_table_from_word_is_offered_in_a_lesson_and_one_key_takes_it(visitor: Any) -> None:
    """KT-1, KT-4: from the gradebook to the plan and back, at a desk and on a telephone."""
    page = visitor("subjectTeacher").go("/journal/gradebook")
    page.get_by_role("link", name="Планы уроков").click()
    page.get_by_role("link", name="6 «Б» Математика").click()
    page.get_by_label("Таблица из Word").evaluate(PASTE, WORD)
    submit(page, "Проверить план")
    first = page.locator(".plan-lines li").first
    for text in ("Дроби и проценты", 'Доли, "части" целого', "§ 1, № 4"):
        expect(first).to_contain_text(text)
    expect(page.locator(".plan-lines li")).to_have_count(300)
    expect(page.locator("[data-account]").first).to_contain_text("Дата план")
    page.get_by_label("6 «А»").uncheck()
    submit(page, "Принять план")
    plan = page.url
    try:
        expect(page.locator(".plan-shortage")).to_contain_text("не хватает")
        page.locator("main").get_by_role("link", name="Уроки", exact=True).click()
        while page.locator("[name=topic]").input_value():
            with page.expect_navigation():
                page.locator("a[rel=next]").click()
        keypad = page.locator("a.at-desk").get_attribute("href")
        phone = visitor("subjectTeacher", PHONE).go(keypad)
        expect(phone.get_by_role("button", name="Взять из плана")).to_be_visible()
        press(page, "F2")
        expect(page.locator("[name=topic]")).to_have_value("Проценты")
        expect(page.locator("[name=homework]")).to_have_value("§ 2")
        # Enter only saves: the offer is back, and is not taken.
        page.fill("[name=topic]", "")
        page.fill("[name=homework]", "")
        press(page, "Enter")
        page.focus("[name=topic]")
        press(page, "Enter")
        expect(page.get_by_role("button", name="Взять из плана")).to_be_visible()
        expect(page.locator("[name=topic]")).to_have_value("")
    finally:
        page.goto(plan)
        page.get_by_text("Убрать план", exact=True).first.click()
        submit(page, "Убрать план", within="dialog[open]")
