"""A newcomer's hour: an empty installation gets a school of 800 pupils, its staff, timetable, cards and menu through the browser alone.

Not one of the ordinary tests. By hand, with the Python of the tests:

    deploy/up --empty --detach
    .run-tools/tests/bin/python Tests/Browser/empty_school.py [--pictures FOLDER]

The lists are made here from a seed, as schools write them: windows-1251, Russian columns, people without numbers. A second school gets
another name by `--name`.
"""
import argparse
import csv
import datetime
import io
import random
import re
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from conftest import DESK, PASSWORD, Visitor, reloaded, submit
from playwright.sync_api import Page, expect, sync_playwright
from school import Demo


def words(text: str) -> list[str]:
    return text.split()


SURNAMES = words("""
    Абрамов Акимов Белов Беляев Борисов Власов Воронов Гаврилов Голубев Горшков Данилов Денисов Дроздов Егоров Ершов Жданов Жуков
    Зайцев Захаров Зуев Ильин Калинин Карпов Киселёв Климов Комаров Котов Крылов Кузнецов Лаптев Лебедев Логинов Лосев Макаров
    Маслов Мельников Миронов Назаров Никитин Носов Орлов Панов Петухов Поляков Рогов Родионов Савин Семёнов Сомов Тихонов Ушаков
    Фомин Чернов Шубин Щукин Яшин""")
BOYS = words("Артём Борис Глеб Денис Егор Иван Илья Кирилл Лев Макар Никита Олег Павел Роман Семён Тимур Фёдор")
GIRLS = words("Алёна Анна Вера Дарья Ева Инна Карина Лиза Майя Нина Ольга Полина Рита Софья Тамара Ульяна Юлия")
FATHERS = words("Антон Борис Виктор Глеб Денис Иван Кирилл Леонид Марк Олег Роман Семён Тимур Фёдор Эдуард")
CLASSES = [f"{grade}{letter}" for grade in range(1, 10) for letter in "АБВ"] + ["10А", "10Б", "11А"]
SUBJECTS = [
    "Русский язык", "Математика", "Литература", "История", "Биология", "География", "Английский язык", "Физкультура", "Музыка", "Труд"]
DAYS = ["понедельник", "вторник", "среда", "четверг", "пятница"]
BELLS = ["08:30", "09:25", "10:20", "11:25", "12:30", "13:25"]
COOK = "Зуева Вера Львовна"
DISHES = [("Каша гречневая", "150", "220,5", "16,13"), ("Тефтели", "90", "190", "34,36"), ("Компот", "200", "84", "10,98")]


class People:
    """Names that nobody has twice."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.given: set[str] = {COOK}

    def one(self) -> str:
        while True:
            is_girl = self.random.random() < 0.5
            surname, father = self.random.choice(SURNAMES), self.random.choice(FATHERS)
            stem = father[:-1] + "е" if father[-1] in "йь" else father + "о"
            name = (f"{surname}а {self.random.choice(GIRLS)} {stem}вна" if is_girl else f"{surname} {self.random.choice(BOYS)} {stem}вич")
            if name not in self.given:
                self.given.add(name)
                return name


def table(header: str, lines: list[list[str]], encoding: str = "cp1251") -> bytes:
    text = io.StringIO()
    writer = csv.writer(text, delimiter=";", lineterminator="\r\n")
    writer.writerow(header.split(";"))
    writer.writerows(lines)
    return text.getvalue().encode(encoding)


class School:
    """The lists of a school, as its office has them."""

    def __init__(self, pupils: int, seed: int) -> None:
        people = People(seed)
        self.pupils = [(people.one(), CLASSES[number % len(CLASSES)]) for number in range(pupils)]
        self.teachers = {(subject, part): people.one() for subject in SUBJECTS for part in range(3)}
        self.director, self.head = people.one(), people.one()
        self.random = people.random

    def pupil_list(self) -> bytes:
        year = datetime.date.today().year
        lines = []
        for number, (name, school_class) in enumerate(sorted(self.pupils, key=lambda one: (len(one[1]), one[1], one[0])), 1):
            born = datetime.date(year - 7 - int(school_class[:-1]), self.random.randint(1, 12), self.random.randint(1, 28))
            lines.append([str(number), name, f"{born:%d.%m.%Y}", f"{school_class[:-1]}-{school_class[-1]}"])
        return table("№ п/п;ФИО обучающегося;Дата рождения;Класс", lines)

    def staff_list(self) -> bytes:
        lines = [[self.director, "Директор", "", ""], [self.head, "Заместитель директора по УВР", "", ""], [COOK, "Повар", "", ""]]
        lines += [[name, "Учитель", subject, CLASSES[place]] for place, ((subject, _), name) in enumerate(self.teachers.items())]
        return table("ФИО;Должность;Предмет;Классное руководство", lines)

    def timetable(self) -> bytes:
        """Six lessons on each day, and nobody in two places: the classes begin the same round of lessons one after another."""
        lines = []
        for place, school_class in enumerate(CLASSES):
            for hour in range(len(DAYS) * 6):
                subject = SUBJECTS[(hour + place) % 30 // 3]
                teacher = self.teachers[subject, place % 3]
                lines.append([school_class, DAYS[hour // 6], str(hour % 6 + 1), subject, teacher, str(101 + place)])
        return table("Класс;День;Урок;Предмет;Учитель;Кабинет", lines)

    @staticmethod
    def bells() -> bytes:
        lines = []
        for number, starts in enumerate(BELLS, 1):
            ends = datetime.datetime.strptime(starts, "%H:%M") + datetime.timedelta(minutes=45)
            lines.append([str(number), f"{starts} – {ends:%H:%M}"])
        return table("Урок;Время", lines)

    def card_list(self) -> bytes:
        lines = [[name, place, f"{4_000_000 + 977 * number:010}"] for number, (name, place) in enumerate(self.pupils)]
        return table("ФИО;Класс;Номер карты", lines)

    @staticmethod
    def menu() -> bytes:
        ahead = (datetime.date.today() + datetime.timedelta(days=days) for days in range(1, 15))
        days = [f"{day:%d.%m.%Y}" for day in ahead if day.weekday() < 5]
        lines = [[day, "" if place else "Завтрак", *dish] for day in days for place, dish in enumerate(DISHES)]
        return table("Дата;Приём пищи;Блюдо;Выход, г;Калорийность;Цена", lines)


class Hour:
    """What the newcomer does, and how long each part takes him."""

    def __init__(self, page: Page, pictures: Path | None) -> None:
        self.page = page
        self.pictures = pictures
        self.steps: list[tuple[str, float]] = []

    @contextmanager
    def step(self, name: str) -> Iterator[None]:
        print(name, flush=True)
        begin = time.monotonic()
        yield
        self.steps.append((name, time.monotonic() - begin))

    def picture(self, name: str) -> None:
        if self.pictures:
            self.page.screenshot(path=str(self.pictures / f"{len(self.steps) + 1:02}-{name}.png"), full_page=True)

    def bring(self, name: str, content: bytes, picture: str) -> None:
        """A list is chosen, looked at and loaded; nothing of it may be left over."""
        with self.page.expect_navigation():
            self.page.locator("input[type=file]").set_input_files({"name": name, "mimeType": "text/csv", "buffer": content})
        expect(self.page.get_by_role("heading", name="Что изменит список")).to_be_visible()
        # Whoever was loaded before is known to all parts of the system a moment later.
        for seen in reloaded(self.page, 60):
            if seen.locator("#bad").count() == 0:
                break
        self.picture(f"{picture}-look")
        submit(self.page, "Загрузить")
        # A long one goes on by itself and says how far it is; then the page loads itself again.
        expect(self.page.get_by_role("heading", name="Список загружен")).to_be_visible(timeout=600_000)
        expect(self.page.locator("#bad")).to_have_count(0)
        self.picture(f"{picture}-done")


def register(page: Page, address: str, name: str, second_step: Callable[[Page], None] | None = None) -> None:
    """Comes in by an invitation, as everybody does; `second_step` sets that up where the school requires it."""
    login = f"{name}-{uuid.uuid4().hex[:4]}"
    page.goto(address)
    for field, text in (("login", login), ("password", PASSWORD), ("repeated", PASSWORD), ("phone", "+7 912 345-67-81"),
                        ("email", f"{login}@example.org")):
        page.fill(f"#{field}", text)
    for consent in page.locator("input[name$='-consent']").all():
        consent.check()
    page.locator("main button").last.click()
    if second_step:
        second_step(page)
    page.wait_for_url(re.compile("/identity/profile/confirmation"))


def need(page: Page, title: str) -> None:
    """Follows a line of «Что ещё нужно школе» on the curator's first page."""
    page.goto("/identity/people")
    with page.expect_navigation():
        page.locator(".needs-open").get_by_role("link", name=title, exact=True).click()


def follow(page: Page, name: str) -> None:
    """A link that stands there as soon as all parts of the system know who is asking."""
    for seen in reloaded(page, 60):
        if link := seen.locator("main").get_by_role("link", name=name, exact=True).all():
            with page.expect_navigation():
                link[0].click()
            return
    raise SystemExit(f"There is no link «{name}» at {page.url}.")


def school_year(hour: Hour) -> None:
    """The terms as they are proposed, and the bells as a list."""
    page = hour.page
    hour.picture("year-proposed")
    submit(page, "Сохранить периоды")
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()
    with page.expect_navigation():
        page.locator("#bells").get_by_role("link", name="Загрузить списком").click()
    hour.bring("Звонки.csv", School.bells(), "bells")


def timetable(hour: Hour, school: School) -> None:
    page = hour.page
    page.locator("input[type=file]").set_input_files({"name": "Расписание.csv", "mimeType": "text/csv", "buffer": school.timetable()})
    submit(page, "Показать изменения")
    # Classes and teachers are known here a moment after they were loaded.
    for seen in reloaded(page, 60):
        if seen.locator("#names").count() == 0:
            break
    expect(page.locator("#names")).to_have_count(0)
    expect(page.locator("#clashes")).to_have_count(0)
    hour.picture("timetable")
    submit(page, "Принять расписание")
    expect(page.get_by_role("status").filter(has_text="Расписание принято")).to_be_visible()


def invitation(page: Page, name: str) -> str:
    """The address and code that the curator prints for one member of staff."""
    page.goto("/identity/invitations")
    follow(page, "Сотрудники")
    if page.locator("#invitees[open]").count() == 0:
        page.locator("#invitees > summary").click()
    for box in page.locator("input[name=only]:enabled").all():
        box.set_checked(False)
    page.get_by_label(name).check()
    submit(page, "Создать приглашения")
    return "/identity/registration?code=" + page.locator(".sheet-number").first.inner_text().strip()


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("--pupils", type=int, default=800)
    parser.add_argument("--seed", type=int, default=18)
    parser.add_argument("--name", default="Школа № 5")
    parser.add_argument("--code", default="school", help="a short word, another for each school")
    parser.add_argument("--pictures", type=Path, help="a folder for what was seen at 1280 px")
    arguments = parser.parse_args()
    if arguments.pictures:
        arguments.pictures.mkdir(parents=True, exist_ok=True)
    demo, school = Demo(), School(arguments.pupils, arguments.seed)
    printed = demo.run("identity", "found-school", "--name", arguments.name, "--code", arguments.code, "--curator", "Савина Инна Петровна")
    address = re.search(r"https?://\S+/identity/registration\?code=\S+", printed)
    if address is None:
        raise SystemExit(f"The school is there and its curator has registered: use another --code.\n{printed}")
    with sync_playwright() as driver:
        chromium = driver.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox", "--ignore-certificate-errors"])
        curator = Visitor(demo, chromium, DESK)
        hour = Hour(curator.page, arguments.pictures)
        page = curator.page
        with hour.step("the curator comes in"):
            register(page, address[0], "savina")
            page.goto("/identity/people")
            hour.picture("begin")
            follow(page, "Загрузить списки")
            page.wait_for_url("**/lists")
            lists = page.url
        with hour.step(f"{arguments.pupils} pupils"):
            hour.bring("Контингент.csv", school.pupil_list(), "pupils")
        with hour.step("staff"):
            page.goto(lists)
            hour.bring("Сотрудники.csv", school.staff_list(), "staff")
        with hour.step("terms and bells"):
            need(page, "Учебный год и каникулы")
            school_year(hour)
        with hour.step("timetable"):
            need(page, "Расписание")
            timetable(hour, school)
        with hour.step("cards"):
            need(page, "Карты")
            follow(page, "Загрузить карты")
            hour.bring("Карты.csv", school.card_list(), "cards")
        with hour.step("the cook is invited"):
            code = invitation(page, COOK)
            hour.picture("invitation")
        cook = Visitor(demo, chromium, DESK)
        hour.page = cook.page
        with hour.step("the cook comes in and brings the menu"):
            register(cook.page, code, "zueva")
            cook.page.goto("/canteen/kitchen")
            follow(cook.page, "Загрузить меню")
            hour.bring("Меню.csv", school.menu(), "menu")
        complaints = [text for one in (curator, cook) for text in one.complaints if "the server responded" not in text]
        chromium.close()
    for name, seconds in hour.steps:
        print(f"{seconds:7.1f} s  {name}")
    print(f"{sum(seconds for _, seconds in hour.steps):7.1f} s  in all")
    if complaints:
        raise SystemExit("The pages complained:\n" + "\n".join(complaints))


if __name__ == "__main__":
    main()
