"""The curator keeps the school's people: one by one, and by whole lists."""
import re
import uuid

from conftest import DESK, PHONE, fits, submit
from playwright.sync_api import expect


def test_a_pupil_is_entered_moved_dismissed_and_taken_back(visitor):
    """A new pupil takes one form; whoever is dismissed by mistake is taken back."""
    surname = "Пробнов" + "абвгдежзик"[uuid.uuid4().int % 10] * 2
    page = visitor("curator", size=DESK).go("/identity/people")
    page.get_by_role("link", name="Новый ученик").first.click()
    # One may begin to type at once.
    expect(page.get_by_label("Фамилия")).to_be_focused()
    page.keyboard.type(f"{surname} Олег Ильич")
    page.get_by_label("Дата рождения").fill("2014-05-14")
    page.get_by_role("button", name="Внести ученика").click()
    said = page.get_by_role("status").filter(has_text=surname)
    expect(said).to_be_visible()
    said.get_by_role("link", name="Карточка").click()
    page.get_by_role("link", name="Исправить данные").click()
    page.get_by_label("Класс", exact=True).select_option(index=3)
    page.get_by_role("button", name="Сохранить").click()
    expect(page.get_by_text("Сохранено")).to_be_visible()
    page.locator("#leaving summary").click()
    page.get_by_role("button", name="Выбыл", exact=True).click()
    row = page.get_by_role("listitem").filter(has_text=surname)
    row.get_by_role("link", name="Вернуть").click()
    page.get_by_role("button", name="Вернуть").click()
    expect(page.get_by_role("heading", name=re.compile(surname))).to_be_visible()


def test_a_list_is_dropped_looked_at_and_loaded(visitor, tmp_path):
    """A list as a school has it: windows-1251, a title, Russian columns; nothing changes before it is looked at."""
    surname = "Списков" + "абвгдежзик"[uuid.uuid4().int % 10] * 2
    file = tmp_path / "Контингент.csv"
    people = [f"{surname} Илья Олегович;14.05.2014;5А;", f"{surname}а Анна Олеговна;03/04/2014;5А;"]
    file.write_bytes("\n".join(["Список обучающихся;;;", "ФИО;Дата рождения;Класс;Примечание", *people, ""]).encode("cp1251"))
    page = visitor("curator", size=PHONE).go("/identity/people")
    page.get_by_role("link", name="Загрузить списки").first.click()
    # Chosen, it is sent: no second press.
    page.get_by_label(re.compile("Список учеников")).set_input_files(file)
    expect(page.get_by_role("heading", name="Что изменит список")).to_be_visible()
    expect(page.get_by_text("03/04/2014")).to_be_visible()
    expect(page.get_by_text(f"{surname} Илья Олегович")).to_be_visible()
    fits(page)
    page.get_by_role("button", name="Загрузить", exact=True).click()
    expect(page.get_by_role("heading", name="Список загружен")).to_be_visible()
    with page.expect_download() as download:
        page.get_by_role("link", name=re.compile("Скачать эти строки")).click()
    assert download.value.suggested_filename == "not-loaded.xlsx"


def test_a_class_list_gets_its_birthdays_in_the_preview(visitor, tmp_path):
    file = tmp_path / "Класс.csv"
    file.write_text("ФИО;Класс\nБездатов Илья;5А\nИтого: 1;\n", encoding="utf-8")
    page = visitor("curator", size=PHONE).go("/identity/people")
    page.get_by_role("link", name="Загрузить списки").first.click()
    page.get_by_label(re.compile("Список учеников")).set_input_files(file)
    born = page.get_by_label("Бездатов Илья, 5А: дата рождения")
    expect(born).to_be_visible()
    load = page.get_by_role("button", name="Загрузить", exact=True)
    expect(load).to_have_count(0)
    born.fill("2014-05-14")
    fits(page)
    page.get_by_role("button", name="Сохранить и проверить").click()
    expect(page.get_by_text("14 мая 2014")).to_be_visible()
    expect(load).to_be_visible()


def test_columns_are_asked_about_once(visitor, tmp_path):
    """What a school calls its columns is said once; the next list is read without a question."""
    sign = uuid.uuid4().hex[:6]
    page = visitor("curator", size=PHONE).go("/identity/people")
    for attempt in (1, 2):
        surname = "Столбцов" + "абвгдежзик"[uuid.uuid4().int % 10] * 2
        file = tmp_path / f"Дети {attempt}.csv"
        file.write_text(f"Дитя {sign};Появилось {sign};Учится {sign}\n{surname} Илья Олегович;14.05.2014;5А\n", encoding="utf-8")
        page.get_by_role("link", name="Загрузить списки").first.click()
        page.get_by_label(re.compile("Список учеников")).set_input_files(file)
        if attempt == 1:
            expect(page.get_by_role("heading", name="Что в столбцах?")).to_be_visible()
            page.get_by_label(f"Дитя {sign}").select_option("full_name")
            page.get_by_label(f"Появилось {sign}").select_option("birth_date")
            page.get_by_label(f"Учится {sign}").select_option("class")
            fits(page)
            page.get_by_role("button", name="Дальше").click()
        expect(page.get_by_role("heading", name="Что изменит список")).to_be_visible()
        expect(page.get_by_text(f"{surname} Илья Олегович")).to_be_visible()
        page.goto("/identity/people")


def test_a_list_of_cards_says_whom_nobody_knows(visitor, tmp_path):
    """Cards come by name and class; whoever is not at the school comes back as a file."""
    file = tmp_path / "Карты.csv"
    file.write_text("ФИО;Класс;Номер карты\nНиктоев Пётр;5А;0009999123\n", encoding="utf-8")
    page = visitor("curator", size=PHONE).go("/access/cards")
    page.get_by_role("link", name="Загрузить карты").click()
    page.get_by_label("Список карт").set_input_files(file)
    expect(page.get_by_role("heading", name="Что изменит список")).to_be_visible()
    expect(page.get_by_text("нет человека с таким именем")).to_be_visible()
    fits(page)
    with page.expect_download() as download:
        page.get_by_role("link", name=re.compile("Скачать эти строки")).click()
    assert download.value.suggested_filename == "not-loaded.xlsx"


def test_the_deputy_head_loads_bells_as_a_list(visitor, tmp_path):
    """Terms, bells and single days come as the lists that a school has; with a row that cannot be read nothing of a list is loaded."""
    file = tmp_path / "Звонки.csv"
    file.write_text("Урок;Время\n1;8:30 – 9:15\n2;9:00 – 9:45\n", encoding="cp1251")
    page = visitor("deputyHead", size=PHONE).go("/journal/timetable")
    page.get_by_role("link", name="Периоды и звонки").first.click()
    page.locator("#bells summary").click()
    page.locator("#bells").get_by_role("link", name="Загрузить списком").click()
    page.get_by_label("Список звонков").set_input_files(file)
    expect(page.get_by_role("heading", name="Что изменит список")).to_be_visible()
    expect(page.get_by_text("В это время идёт урок 1")).to_be_visible()
    expect(page.get_by_role("button", name="Загрузить", exact=True)).to_have_count(0)
    fits(page)


def test_an_operator_looks_at_a_terminals_log(visitor, tmp_path):
    """A terminal names nobody: whose its numbers are is asked for before its log is loaded."""
    file = tmp_path / "attlog.dat"
    file.write_text("      901\t2026-01-15 08:05:11\t1\t0\t1\t0\n", encoding="ascii")
    page = visitor("operator", size=PHONE).go("/access/devices")
    page.get_by_role("link", name="Журнал терминала").click()
    page.get_by_label("Какой терминал").select_option(index=1)
    page.get_by_label("Файл, который сохранил терминал").set_input_files(file)
    page.get_by_role("button", name="Посмотреть список").click()
    expect(page.get_by_text("Сначала загрузите список его пользователей")).to_be_visible()
    fits(page)


def test_an_accountant_looks_at_a_register(visitor, demo, tmp_path):
    """What differs from the payments that came is seen before a register is loaded."""
    file = tmp_path / "Реестр.csv"
    file.write_text("Номер платежа;Дата;Лицевой счёт;Сумма\n77001;15.01.2026;0999999999;10,00\nИтого;;;11,00\n", encoding="cp1251")
    # Where there are several partners, one says whose register it is.
    name = f"bank-{uuid.uuid4().hex[:6]}"
    demo.run("ledger", "partners", "add", name, "--title", f"Банк {name[-6:]}", "--dialect", "osmp", "--from", "127.0.0.1/32")
    page = visitor("accountant", size=PHONE).go("/ledger/desk/registers")
    page.get_by_role("link", name="Загрузить выписку").click()
    page.get_by_label("Чья выписка").select_option("terminal")
    page.get_by_label("Файл выписки").set_input_files(file)
    submit(page, "Посмотреть выписку")
    expect(page.get_by_text("по строкам получается")).to_be_visible()
    expect(page.get_by_role("button", name="Загрузить", exact=True)).to_have_count(0)
    fits(page)
