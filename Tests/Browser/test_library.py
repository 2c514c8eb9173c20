"""The school's library: from the counter to the kitchen table and back (AX-06)."""
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, submit
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_book_is_lent_by_card_prolonged_at_home_and_comes_back(visitor, family, size):
    """AX-06: the librarian lends by card, the mother sees it and prolongs it, it comes back by its number."""
    child = family[0]
    number = f"К-{uuid.uuid4().hex[:6]}"
    title = f"Сказка {number}"
    page = visitor("librarian", size).go("/access/library-counter")
    expect(page.get_by_role("heading", level=1)).to_have_text("Выдача книг")
    page.get_by_role("link", name="Каталог библиотеки").click()
    page.get_by_role("heading", name="Новая книга").click()
    form = page.locator("form").filter(has=page.get_by_role("button", name="Внести в каталог"))
    form.get_by_label("Название").fill(title)
    form.get_by_label("Автор").fill("Бажов П. П.")
    form.get_by_label("Вид").select_option(label="художественная")
    form.get_by_label("Инвентарные номера").fill(number)
    submit(page, "Внести в каталог")
    expect(page.get_by_role("heading", level=1)).to_have_text(title)

    # A card reader types the number and presses Enter; so does the scanner with the book's.
    page.goto("/access/library-counter")
    expect(page.get_by_label("Карта, фамилия или класс")).to_be_focused()
    page.keyboard.type(child["card"])
    with page.expect_navigation():
        page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name=re.compile(child["given"]))).to_be_visible()
    expect(page.get_by_label("Книга", exact=True)).to_be_focused()
    page.keyboard.type(number)
    with page.expect_navigation():
        page.keyboard.press("Enter")
    expect(page.get_by_role("status").filter(has_text="Выдано")).to_contain_text(title)
    fits(page)

    mother = visitor("guardian", size).go("/access/library")
    kid = mother.get_by_role("article").filter(has=mother.get_by_role("heading", name=re.compile(child["given"])))
    row = kid.get_by_role("listitem").filter(has_text=title)
    before = row.inner_text()
    with mother.expect_navigation():
        row.get_by_role("button", name=re.compile("Продлить")).click()
    expect(mother.get_by_role("status").filter(has_text="Продлено")).to_be_visible()
    expect(row).to_contain_text("уже продлена")
    expect(row.get_by_role("button")).to_have_count(0)
    assert row.inner_text() != before
    fits(mother)

    # Everybody of the school sees what is free.
    mother.get_by_label("Найти книгу в библиотеке").fill(number)
    submit(mother, "Найти")
    expect(mother.get_by_role("row").filter(has_text=title)).to_contain_text("все на руках")

    back = page.locator("form").filter(has=page.get_by_label("Инвентарный номер"))
    back.get_by_label("Инвентарный номер").fill(number)
    with page.expect_navigation():
        page.keyboard.press("Enter")
    expect(page.get_by_role("status").filter(has_text="Принято")).to_contain_text(title)
    expect(page.get_by_label("Инвентарный номер")).to_be_focused()
    mother.goto("/access/library")
    expect(mother.get_by_text(title)).to_have_count(0)


def test_a_class_has_its_textbooks_and_the_family_what_is_late(visitor, family):
    """AX-06: the demo family sees a book that should be back; the librarian sees it too, and every class's textbooks."""
    mother = visitor("guardian", PHONE).go("/access/library")
    expect(mother.get_by_text("нужно было вернуть до").first).to_be_visible()
    page = visitor("librarian").go("/access/library-counter")
    page.get_by_role("link", name="Просроченные книги").click()
    expect(page.get_by_text("Денискины рассказы").first).to_be_visible()
    page.get_by_role("link", name="Выдача книг").last.click()
    page.get_by_role("navigation", name="Учебники по классам").get_by_role("link").first.click()
    expect(page.get_by_role("button", name="Принять отмеченные")).to_be_visible()
    assert page.locator("input[name=loan]:checked").count() > 10
    page.locator("main summary").first.click()
    expect(page.locator("input[name=loan]").first).to_be_visible()


def test_a_long_list_comes_in_parts(visitor):
    """AX-06: the catalogue shows twelve books, and brings the next at a press."""
    page = visitor("librarian", PHONE).go("/access/library-counter")
    page.get_by_role("link", name="Каталог библиотеки").click()
    rows = page.locator("main tbody tr")
    expect(rows.locator("visible=true")).to_have_count(12)
    page.get_by_role("button", name=f"Показать ещё ({rows.count() - 12})").click()
    expect(rows.locator("visible=true")).to_have_count(24)
    expect(rows.nth(12)).to_be_focused()


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_teacher_finds_her_own_books(visitor, size):
    """AX-06: what staff borrow has a page of its own, in their menu."""
    page = visitor("class-teacher", size).go("/identity/sections")
    with page.expect_navigation():
        page.locator("main").get_by_role("link", name=re.compile("^Мои книги")).click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Мои книги")
    expect(page.locator("main .rows > li").first).to_contain_text(re.compile("до|нужно было вернуть"))
    fits(page)
