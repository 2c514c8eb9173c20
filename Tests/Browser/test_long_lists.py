"""Pasted cells, and the progress bar of a long list."""

import uuid
from collections.abc import Callable

from conftest import PHONE, Visitor, fits
from playwright.sync_api import expect
from school import Demo


def test_a_pasted_list_shows_its_progress_and_then_its_preview(visitor: Callable[..., Visitor], demo: Demo) -> None:
    page = visitor("curator", size=PHONE).go("/identity/people")
    page.get_by_role("link", name="Загрузить списки").first.click()
    page.get_by_text("Вставить список вместо файла").click()
    # Empty lines make it a long list that costs nothing.
    cells = "ФИО\tДата рождения\tКласс\nВставкин Илья Олегович\t14.05.2014\t5А" + "\n" * 2600
    page.get_by_label("Строки, скопированные из таблицы").evaluate("(area, cells) => { area.value = cells; }", cells)
    page.locator("main .btn--main").click()
    expect(page.get_by_text("Вставкин Илья Олегович")).to_be_visible()

    # The test stands in for a replica that is still working on the same preview.
    table, slow = "identity.web_deferred_response", uuid.uuid4()
    ready = f"from {table} where status = 200 order by seen_at desc limit 1"
    demo.ask(f"insert into {table} (id, audience, request, seen_at) select '{slow}', audience, '', now() + interval '10 minutes' {ready}")
    page.goto(f"{page.url.partition('?')[0]}?deferred={slow}")
    expect(page.get_by_text("Список ждёт своей очереди.")).to_be_visible()
    demo.ask(f"update {table} set is_waiting = false, rows_in_all = 9000, rows_done = 3000 where id = '{slow}'")
    expect(page.get_by_role("progressbar")).to_have_attribute("value", "3000")
    fits(page)
    demo.ask(f"update {table} set (status, headers, body) = (select status, headers, body {ready}) where id = '{slow}'")
    expect(page.get_by_text("Вставкин Илья Олегович")).to_be_visible()
