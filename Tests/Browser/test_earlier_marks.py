"""A school that comes in mid-year looks at its earlier marks before it loads them."""

import datetime
from pathlib import Path
from typing import Any

from conftest import PHONE, fits, submit
from playwright.sync_api import expect


def test_a_file_of_marks_is_previewed_with_what_is_left_out(visitor: Any, demo: Any, tmp_path: Path) -> None:
    """The page is found from «Периоды». It asks for the subject; a stranger and a day to come add nothing."""
    day = datetime.date.today() + datetime.timedelta(days=3)
    pupil = demo.ask(
        "select surname || ' ' || given_name || ' (' || roster_number || ')' from journal.directory_person"
        f" where roster_number = '{demo.facts['family'][0]}'"
    )[0][0]
    file = tmp_path / "Журнал.csv"
    file.write_text(f"ФИО;{day:%d.%m.%Y}\n{pupil};5\nНездешний Ким;4\n", encoding="utf-8")
    page = visitor("deputyHead", PHONE).go("/journal/periods")
    page.get_by_role("link", name="Оценки из другого журнала").click()
    page.locator("input[type=file]").set_input_files(file)
    submit(page, "Показать изменения")
    expect(page.locator("main")).to_contain_text("В школе нет ученика с таким именем")
    page.get_by_label("Предмет").select_option("Математика")
    submit(page, "Проверить снова")
    expect(page.locator("main")).to_contain_text("проверьте учебный год")
    expect(page.get_by_role("button", name="Загрузить", exact=True)).to_have_count(0)
    fits(page)
