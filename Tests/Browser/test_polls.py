"""A poll on a telephone."""
import uuid

from conftest import PHONE, fits, submit, unfold
from playwright.sync_api import expect


def test_the_teacher_asks_and_a_mother_answers_from_her_home_page(visitor):
    """PO-4: the poll waits until it is answered, and the teacher sees its totals and closes it."""
    question = f"Куда поедем {uuid.uuid4().hex[:8]}"
    page = visitor("class-teacher", PHONE).go("/notifier/announcements/new")
    page.get_by_role("link", name="Опрос", exact=True).click()
    page.get_by_label("Ваш вопрос").fill(question)
    page.get_by_label("Варианты ответа").fill("В планетарий\nВ зоопарк")
    fits(page)
    submit(page, "Спросить родителей")

    mother = visitor("guardian", PHONE)
    home = unfold(mother.go("/"))
    home.get_by_role("listitem").filter(has_text=question).get_by_role("link", name="Ответить").click()
    home.get_by_label("В зоопарк").first.check()
    fits(home)
    home.get_by_role("button", name="Ответить").first.click()
    expect(home.get_by_text("Ответ семьи: В зоопарк")).to_be_visible()

    page.reload()
    expect(page.locator(".poll-totals li").filter(has_text="В зоопарк")).to_contain_text("100")
    page.get_by_role("link", name="Изменить или продлить").click()
    page.get_by_label("Дополнение").fill("Автобус бесплатный")
    fits(page)
    submit(page, "Сохранить и сообщить родителям")
    expect(page.get_by_text("Автобус бесплатный")).to_be_visible()
    fits(page)
    page.locator("#close > summary").click()
    submit(page, "Завершить опрос")
    expect(page.get_by_text("Ответов: 1")).to_be_visible()
