"""A small school, and generated lists of any length for its imports."""

import datetime
from collections.abc import Callable
from dataclasses import dataclass, field

CLASSES = [f"{grade}{letter}" for grade in range(5, 10) for letter in "АБ"]
PUPILS = 200
CLERKS = ["S1", "S2", "S3"]
ROLES = ["curator", "deputyHead", "accountant", "kitchen", "librarian"]
TODAY = datetime.date.today()


def word(number: int) -> str:
    """Returns another word for each number."""
    return "".join("бвгдклмнрт"[int(digit)] + "аоеиу"[place] for place, digit in enumerate(f"{number:05}")).capitalize()


def person(number: int) -> str:
    return f"{word(number)}нов Фёдор Ильич"


def class_of(number: int) -> str:
    return CLASSES[number % len(CLASSES)]


def day(offset: int) -> str:
    return f"{TODAY + datetime.timedelta(offset):%d.%m.%Y}"


SCHOOL = {
    "school.csv": "school,name,time_zone,modules\nfive,Школа № 5,Europe/Moscow,canteen;entrance;wallet\n",
    "classes.csv": "school,class\n" + "".join(f"five,{name}\n" for name in CLASSES),
    "pupils.csv": "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n"
    + "".join(f"five,{class_of(n)},P{n},{person(n).replace(' ', ',')},m,{day(-4500)}\n" for n in range(PUPILS)),
    "staff.csv": "school,staff_number,surname,given_name,patronymic,gender,role\n"
    + "".join(f"five,{clerk},{word(n)}ва,Вера,Ильинична,f,{role}\n" for n, clerk in enumerate(CLERKS) for role in ROLES),
}


@dataclass(frozen=True)
class Import:
    service: str
    #: The last part of the upload page's address.
    name: str
    header: str
    row: Callable[[int], str]
    fields: dict[str, str] = field(default_factory=dict)
    #: Nearly the most rows that it takes.
    longest: int = 49_900

    def __str__(self) -> str:
        return f"{self.service}-{self.name}"

    def file(self, rows: int) -> bytes:
        return "\n".join([self.header, *map(self.row, range(rows)), ""]).encode()


IMPORTS = [
    Import("identity", "lists", "Номер;ФИО;Класс;Дата рождения",
           lambda n: f"P{n + PUPILS};{person(n + PUPILS)};{class_of(n)};{day(-4500)}"),
    Import("identity", "book-lists", "Номер личного дела;ФИО;Дата рождения", lambda n: f"Л-{n + 1};{person(n)};{day(-4500)}"),
    Import("ledger", "register-lists", "Номер платежа;Дата;Лицевой счёт;Сумма", lambda n: f"{100000 + n};{day(-2)};{n + 1:010};1250,00",
           {"about": "bank"}),
    Import("canteen", "menu-lists", "Рацион;Дата;Приём пищи;Блюдо;Выход;Калорийность;Цена",
           lambda n: f"Рацион {n // 10 % 20};{day(2 + n // 200)};Завтрак;Каша {word(n)};200;220,5;16,13"),
    Import("canteen", "price-lists", "Название;Цена;Группа", lambda n: f"Булочка {word(n)};35,00;Выпечка"),
    Import("access", "book-lists", "Название;Автор;Год издания;Инвентарные номера",
           lambda n: f"Повесть {word(n)};{person(n)};2023;{n + 1}"),
    Import("access", "card-lists", "ФИО;Класс;Номер карты", lambda n: f"{person(n)};{class_of(n)};{1000000 + n:010}"),
    Import("journal", "timetable-files", "Класс;День;Урок;Предмет;Кабинет",
           lambda n: f"{class_of(n)};{n // 10 % 5 + 1};{n // 50 % 7 + 1};Курс {word(n // 350)};{n % 50}", {"from": day(2)}),
    Import("journal", "mark-lists", f"Биология, 5А класс\nФИО;{day(-9)};{day(-8)}", lambda n: f"{person(n)};5;4", longest=14_900),
    Import("journal", "group-lists", "Предмет;Группа;Классы;Вид группы;Номер;ФИО",
           lambda n: f"Курс {word(n // PUPILS)};1 группа;{class_of(n)};подгруппа;P{n % PUPILS};{person(n % PUPILS)}"),
]
