"""A programme of supplementary education on its way from the organisation's desk to a family (SE-08 to SE-10, DO-2, DO-3)."""
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, submit
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_programme_is_written_published_and_found(visitor, demo, size):
    # Letters alone: they are one word for whoever searches.
    title = f"Клуб воздухоплавания {uuid.uuid4().hex[:8].translate(str.maketrans('0123456789', 'ghijklmnop'))}"
    deputy = visitor("deputyHead", size).go("/journal/groups")
    deputy.get_by_role("link", name="Программы дополнительного образования").click()
    fits(deputy)
    deputy.get_by_role("link", name="Новая программа").click()
    deputy.get_by_label("Название программы").fill(title)
    deputy.get_by_label("Возраст от").fill("3")
    deputy.get_by_label("Возраст до").fill("18")
    fits(deputy)
    submit(deputy, "Сохранить")
    deputy.get_by_role("link", name="Новая группа").click()
    deputy.get_by_label("Название группы").fill("Группа 1")
    deputy.get_by_label("С какого дня").fill(f"{demo.today}")
    deputy.get_by_label("По какой день").fill(f"{demo.today.replace(day=1).replace(year=demo.today.year + 1)}")
    deputy.get_by_label("Сколько мест").fill("9")
    deputy.get_by_label("суббота: начало").fill("10:00")
    deputy.get_by_label("суббота: конец").fill("11:30")
    fits(deputy)
    submit(deputy, "Сохранить")
    submit(deputy, "Опубликовать")

    # By another form of the word, from the menu, and only on the day that suits.
    mother = visitor("guardian", size)
    page = mother.go("/identity/sections")
    page.locator("main").get_by_role("link", name=re.compile("^Каталог кружков")).click()
    fits(page)
    page.get_by_label("Что искать").fill(f"воздухоплаванию {title.split()[-1]}")
    submit(page, "Найти")
    found = page.locator("main .rows a").filter(has_text=title)
    expect(found).to_contain_text("9 свободных мест")
    page.locator("summary", has_text="Расширенный поиск").click()
    page.get_by_label("День недели").select_option(label="воскресенье")
    submit(page, "Найти")
    expect(found).to_have_count(0)
    page.get_by_label("День недели").select_option(label="суббота")
    submit(page, "Найти")
    found.click()
    expect(page.locator("main")).to_contain_text("суббота 10:00–11:30")
    expect(page.get_by_role("link", name=re.compile("^Подать заявку.*Группа 1"))).to_be_visible()
    fits(page)

    # Withdrawn, it is nowhere.
    submit(deputy, "Убрать из навигатора")
    mother.go(page.url.split("?")[0], status=404)


def test_what_is_near_stands_first(visitor):
    """The demo's mother lives near the school: the palace of creativity is two kilometres further."""
    page = visitor("guardian", PHONE).go("/journal/programmes")
    fits(page)
    places = page.locator("main .rows li").all_inner_texts()
    assert "Набережная" in places[0] and "Маяк" in places[-1]
    page.get_by_role("link", name="Организации").click()
    page.get_by_role("link", name="Дворец творчества «Маяк»").click()
    expect(page.locator("main")).to_contain_text("Плавание для начинающих")
    fits(page)
