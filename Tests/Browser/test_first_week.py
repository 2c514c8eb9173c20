"""A new school comes from `found-school` to its first mark, lunch and passage by what its pages offer."""
import datetime
import random
import re
import subprocess
import uuid
from collections.abc import Callable

from conftest import PASSWORD, PHONE, Visitor, fits, reloaded, wait_for
from empty_school import table
from playwright.sync_api import Locator, Page, Route, expect
from school import Demo

MOST_PRESSES = 80
CLASS = "5Я"
PUPILS = ["Агеев Иван Ильич", "Белов Олег Ильич", "Власов Пётр Ильич", "Гусев Лев Ильич"]
TEACHER, COLLEAGUE, COOK = "Громова Анна Ивановна", "Дроздова Нина Ивановна", "Зуева Вера Львовна"
STAFF = [[TEACHER, "Учитель математики"], [COLLEAGUE, "Учитель"], [COOK, "Повар, буфетчик"],
         ["Котова Зоя Львовна", "Уборщик"]]


class Hands:
    """Counts as one press each click, each chosen file, each filled field and each card that is held to a reader."""

    def __init__(self, page: Page) -> None:
        self.presses = 0
        self.page = page

    def click(self, target: Locator) -> None:
        self.presses += 1
        target.click()

    def go(self, target: Locator) -> None:
        with self.page.expect_navigation():
            self.click(target)

    def button(self, name: str) -> None:
        self.go(self.page.locator("main").get_by_role("button", name=name, exact=True).first)

    def link(self, name: str) -> None:
        self.go(self.page.get_by_role("link", name=name, exact=True).first)

    def fill(self, field: Locator, text: str) -> None:
        self.presses += 1
        field.fill(text)

    def touch(self, card: str) -> None:
        """A reader types the number and Enter into the field that has the focus."""
        self.presses += 1
        expect(self.page.locator("main input:focus")).to_be_visible()
        with self.page.expect_navigation():
            self.page.keyboard.type(card + "\n")

    def choose(self, header: str, lines: list[list[str]]) -> None:
        self.presses += 1
        self.page.locator("input[type=file]").set_input_files(
            {"name": "Список.csv", "mimeType": "text/csv", "buffer": table(header, lines)})

    def preview(self, header: str, lines: list[list[str]]) -> None:
        with self.page.expect_navigation():
            self.choose(header, lines)

    def load(self) -> None:
        expect(self.page.locator("#bad")).to_have_count(0)
        self.button("Загрузить")
        expect(self.page.get_by_role("heading", name="Список загружен")).to_be_visible()

    def home(self) -> None:
        self.go(self.page.locator("a.brand"))

    def need(self, title: str) -> None:
        self.go(self.page.locator(".needs-open").get_by_role("link", name=title, exact=True))

    def register(self, page: Page, address: str, email: bool = False) -> None:
        self.page, login = page, f"new-{uuid.uuid4().hex[:8]}"
        page.goto(address)
        fields = {"login": login, "password": PASSWORD, "repeated": PASSWORD}
        for name, text in (fields | ({"email": f"{login}@example.org"} if email else {})).items():
            self.fill(page.locator(f"#{name}"), text)
        for consent in page.locator("input[name$='-consent']").all():
            self.click(consent)
        self.click(page.get_by_role("button", name="Зарегистрироваться"))
        expect(page.get_by_role("heading", name="Регистрация успешно завершена")).to_be_visible()
        self.link("Дальше")

    def wait(self, find: Callable[[Page], object]) -> None:
        """Other services hear of everything a moment later, and a person would not be as fast."""
        assert any(find(page) for page in reloaded(self.page)), self.page.locator("main").inner_text()


def line(page: Page, key: str) -> Locator:
    return page.locator(f".needs > ul > [data-need={key}]")


def bring_people(hands: Hands) -> None:
    born = f"04.03.{datetime.date.today().year - 11}"
    hands.need("Ученики, родители и сотрудники")
    hands.preview("ФИО;Дата рождения;Класс", [[name, born, CLASS] for name in PUPILS])
    hands.load()
    hands.home()
    hands.need("Ученики, родители и сотрудники")
    hands.preview("ФИО;Должность", STAFF)
    hands.presses += 1
    hands.page.get_by_label("буфетчик", exact=True).select_option("cashier")
    expect(hands.page.get_by_role("button", name="Загрузить", exact=True)).to_be_disabled()
    hands.button("Применить роли")
    hands.load()
    hands.home()


def bring_lessons(hands: Hands, demo: Demo, school: str) -> None:
    page = hands.page
    hands.need("Учебный год и каникулы")
    expect(page.get_by_label(re.compile("^Не учиться в праздники"))).to_be_checked()
    hands.button("Сохранить периоды")
    hands.home()
    hands.need("Звонки")
    hands.button("Сохранить звонки")
    hands.home()
    # The test runs on any day, so today gets Monday's lessons. A school would wait for a school day.
    sent = page.request.post(
        f"/journal/schools/{school}/school-year/days", form={"day": str(demo.today), "works": "1"},
        headers={"origin": demo.facts["address"]})
    assert sent.ok, sent.text()

    hands.need("Расписание")
    lessons = [["1", "Математика", TEACHER, ""], ["2", "Английский язык", TEACHER, "1 группа"],
               ["2", "Английский язык", COLLEAGUE, "2 группа"]]
    hands.choose("Класс;День;Урок;Предмет;Учитель;Группа", [[CLASS, "понедельник", *one] for one in lessons])
    page.locator("input[name=from]").fill(str(demo.today))
    hands.button("Показать изменения")
    hands.wait(lambda seen: not seen.locator("#names").count())
    hands.button("Принять расписание")
    hands.home()
    hands.need("Группы")
    hands.button("Разделить поровну, по алфавиту")
    hands.home()


def invite_staff(hands: Hands) -> dict[str, str]:
    """Returns each one's address for registering."""
    hands.need("Приглашения")
    hands.button("Создать приглашения")
    sheets = hands.page.locator("article.sheet")
    codes = {name: sheets.filter(has_text=name.split()[0]).locator(".sheet-number").inner_text().strip()
             for name in (TEACHER, COOK)}
    hands.home()
    return {name: f"/identity/registration?code={code}" for name, code in codes.items()}


def give_cards(hands: Hands) -> list[str]:
    first = random.randrange(0x100000, 0xF00000)
    cards = [f"0xA7C1{first + number:06X}" for number in range(len(PUPILS))]
    hands.need("Карты")
    for name, card in zip(PUPILS, cards, strict=True):
        expect(hands.page.locator("legend .big")).to_contain_text(name.split()[0])
        hands.touch(card)
    expect(hands.page.get_by_text("Здесь карты есть у всех")).to_be_visible()
    hands.home()
    return cards


def add_gate_and_till(hands: Hands) -> str:
    """Returns the command with which the gate's page says that a card was read."""
    page = hands.page
    hands.need("Турникет")
    hands.fill(page.get_by_label("Название"), f"first-{uuid.uuid4().hex[:6]}")
    hands.fill(page.get_by_label("Место"), "Вход")
    hands.button("Зарегистрировать")
    command = page.locator("pre").first.inner_text()
    hands.home()
    hands.need("Касса")
    hands.fill(page.locator("main input[name=name]"), "Касса 1")
    hands.button("Добавить кассу")
    hands.home()
    return command


def give_a_mark(hands: Hands) -> None:
    page = hands.page
    hands.wait(lambda seen: seen.locator(".own-lesson").count())
    hands.go(page.locator(".own-lesson a.at-desk", has_text="Математика").first)
    hands.fill(page.locator("input[data-cell]").first, "5")
    hands.go(page.locator("[data-save]"))
    if page.locator("button[name=ahead]").count():
        hands.button("Да, сохранить за этот урок")
    expect(page.locator("input[data-cell]").first).to_have_value("5")


def sell_a_lunch(hands: Hands, demo: Demo, card: str) -> None:
    page = hands.page
    hands.wait(lambda seen: seen.get_by_role("link", name="Меню", exact=True).count())
    hands.link("Меню")
    hands.link("Загрузить меню")
    dish = [f"{demo.today:%d.%m.%Y}", "Обед", "Суп", "200", "150", "80,00"]
    hands.preview("Дата;Приём пищи;Блюдо;Выход, г;Калорийность;Цена", [dish])
    hands.load()
    hands.link("Касса")
    hands.touch(card)
    hands.click(page.locator("[data-goods]").get_by_role("button", name=re.compile("Обед")).first)
    hands.click(page.get_by_role("button", name="Наличными", exact=True))
    expect(page.get_by_text("Оплачено наличными").first).to_be_visible()


def test_a_new_school_is_led_to_its_first_mark_lunch_and_passage(visitor: Callable[..., Visitor], demo: Demo) -> None:
    code = f"week-{uuid.uuid4().hex[:6]}"
    printed = demo.run(
        "identity", "found-school", "--name", f"Школа {code}", "--code", code, "--zone", demo.facts["zone"],
        "--curator", "Савина Инна Петровна")
    school = demo.ask(f"select id from identity.school where code = '{code}'")[0][0]
    curator = visitor().page
    hands = Hands(curator)
    hands.register(curator, re.findall(r"/identity/registration\?code=\S+", printed)[0], email=True)
    # The demo's own shop takes the payments of every school.
    expect(curator.locator(".needs-open > li")).to_have_count(13)
    for later in ("/identity/mergings", "/identity/year-change", "/access/visitors"):
        expect(curator.locator(f"a[href='{later}']")).to_have_count(0)

    bring_people(hands)
    bring_lessons(hands, demo, school)
    invitations = invite_staff(hands)
    cards = give_cards(hands)
    command = add_gate_and_till(hands)
    expect(line(curator, "gate")).to_contain_text("не вышло на связь")
    # The menu is the kitchen's work, and its page is closed to the curator.
    expect(line(curator, "menu")).to_contain_text("Кто это делает")
    expect(line(curator, "menu").get_by_role("link")).to_have_count(0)

    reading = re.sub(r'"card":"\w+"', f'"card":"{cards[0][2:]}"', command)
    subprocess.run(["sh", "-c", reading], check=True, timeout=30)
    hands.register(visitor().page, invitations[TEACHER])
    give_a_mark(hands)
    hands.register(visitor().page, invitations[COOK])
    sell_a_lunch(hands, demo, cards[0])
    wait_for(lambda: demo.ask(f"select 1 from access.passage where school_id = '{school}'"), "the first passage")
    # The first sale takes the offer of opening balances off the list.
    wait_for(lambda: demo.ask(f"select 1 from ledger.cash_movement where school_id = '{school}'"), "the first sale in the books")
    print(f"{hands.presses} presses")
    assert hands.presses <= MOST_PRESSES

    # The curator's page was open all the time.
    curator.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(curator.locator(".needs-open > li > :first-child")).to_have_text(
        ["Ученики, родители и сотрудники", "Приглашения", "Защита входа", "Персональные данные"])
    expect(line(curator, "people")).to_contain_text("Нет классного руководителя")
    curator.set_viewport_size(PHONE)
    fits(curator)


def test_the_list_is_gone_when_all_is_done_and_back_when_something_breaks(visitor: Callable[..., Visitor]) -> None:
    answers = {"done": " data-done"}

    def answer(route: Route) -> None:
        body = f'<ul data-filled><li data-need="gate" data-place="7"{answers["done"]}><b>Турникет</b></li></ul>'
        route.fulfill(content_type="text/html; charset=utf-8", body=body)

    director = visitor("director")
    director.page.route("**/schools/*/needs", answer)
    page = director.go("/journal/school")
    expect(page.locator(".needs-done > li")).to_have_count(5)
    expect(page.get_by_role("heading", name="Что ещё нужно школе")).to_be_hidden()
    answers["done"] = ""
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    expect(page.get_by_role("heading", name="Что ещё нужно школе")).to_be_visible()
