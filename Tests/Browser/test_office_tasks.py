"""The everyday tasks of a deputy head and a secretary, each from her first page to the answer or the form.

A press is a click or Enter, and typing is not counted. A search therefore takes two before its result: the click into the field
and Enter. The tasks are worded as staff say them. Number 24, a timetable for the notice board, is not among them.
"""

import re
import subprocess
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest
from conftest import LISTS, Demo, rows
from playwright.sync_api import Locator, Page, expect

DEPUTY, SECRETARY = "deputyHead", "secretary"
MOST_PRESSES = 3
#: What a page says on a day without lessons.
FREE_DAY = "уроков нет|Каникулы|Выходной день"
#: How many tasks must keep to `MOST_PRESSES`, for each role that does them.
QUICK_TASKS = 22


@dataclass
class Person:
    number: str
    surname: str
    given: str
    patronymic: str

    @property
    def name(self) -> str:
        return f"{self.surname} {self.given} {self.patronymic}"


@dataclass
class Cast:
    """The people whom the tasks name. The pupils' surnames end in «-ов» and «-ова», so that a task can decline them."""

    boy: Person
    girl: Person
    teacher: Person
    curator: Person
    #: The last ten digits of the telephone of the boy's mother.
    telephone: str
    #: The listed names of the pupils of 5 «Б».
    fifth: list[str]
    #: The numbers of boys and of girls in 5 «Б».
    boys: int
    girls: int


class Desk:
    """A browser that counts its presses. A task acts only through these methods."""

    def __init__(self, page: Page, who: str) -> None:
        self.page, self.who, self.main, self.presses = page, who, page.locator("main"), 0

    def begin(self) -> None:
        self.page.goto("/")
        self.presses = 0

    def click(self, target: Locator) -> None:
        self.presses += 1
        target.click()

    def follow(self, name: str, within: Locator | None = None) -> None:
        self.click((within or self.main).get_by_role("link", name=words(name)).first)

    def search(self, text: str) -> None:
        field = self.page.locator(".top").get_by_role("searchbox")
        self.click(field)
        field.fill(text)
        self.presses += 1
        with self.page.expect_navigation():
            field.press("Enter")

    def sees(self, heading: str) -> None:
        expect(self.main.get_by_role("heading", level=1)).to_have_text(words(heading))

    def form(self, button: str, *labels: str) -> Locator:
        """Returns the form with this button, whose button and fields must be shown without another press."""
        form = self.main.locator("form").filter(has=self.page.get_by_role("button", name=button, exact=True))
        expect(form).to_be_visible()
        for label in labels:
            expect(form.get_by_label(label).first).to_be_editable()
        return form


def words(text: str) -> re.Pattern[str]:
    """Matches a whole text, whatever spaces stand between its words or before a colon."""
    return re.compile(r"^\s*" + r"\s+".join(map(re.escape, text.split())).replace(":", r"\s*:") + r"\s*$")


def choice(field: Locator, text: str) -> Locator:
    return field.locator("option", has_text=re.compile(r"\s".join(text.split())))


Steps = Callable[[Desk, Cast], None]
TASKS: dict[int, tuple[Steps, tuple[str, ...]]] = {}


def task(number: int, *roles: str) -> Callable[[Steps], Steps]:
    def enter(steps: Steps) -> Steps:
        TASKS[number] = steps, roles
        return steps

    return enter


@task(1, SECRETARY)
def certificate_of_study(desk: Desk, cast: Cast) -> None:
    desk.search(f"распечатать справку об обучении {cast.boy.surname}у")
    with desk.page.expect_download() as paper:
        desk.click(desk.main.get_by_role("button", name=words(f"Выдать справку об обучении: {cast.boy.name}")))
    text = subprocess.run(["pdftotext", paper.value.path(), "-"], capture_output=True, text=True, check=True).stdout
    assert "СПРАВКА ОБ ОБУЧЕНИИ" in text and cast.boy.name in " ".join(text.split())


@task(2, DEPUTY, SECRETARY)
def absent_from_a_class(desk: Desk, cast: Cast) -> None:
    desk.search("кто сегодня не пришёл в 5Б")
    desk.follow("5 «Б»")
    desk.sees("5 «Б»")
    pupils = desk.main.get_by_role("table", name="Ученики")
    expect(pupils.locator("th[scope=row]")).to_have_count(len(cast.fifth))
    # Every pupil stands under a state, such as «В школе: 26».
    states = pupils.locator("th[scope=rowgroup]").all_inner_texts()
    assert sum(int(state.rpartition(":")[2]) for state in states) == len(cast.fifth)


@task(3, DEPUTY, SECRETARY)
def telephone_of_a_mother(desk: Desk, cast: Cast) -> None:
    desk.search(f"телефон мамы {cast.boy.surname}а")
    desk.follow(cast.boy.name)
    mother = desk.main.get_by_role("region", name="Родители").get_by_role("listitem").filter(has_text="мать")
    expect(mother.locator(f"a[href^='tel:'][href$='{cast.telephone}']")).to_be_visible()


@task(4, DEPUTY)
def shortened_lessons(desk: Desk, _: Cast) -> None:
    desk.search("поменять звонки на пятницу, сокращённые уроки")
    desk.follow("Сократить уроки в один из дней")
    desk.form("Добавить сокращённый день", "День", "Расписание звонков")


@task(5, SECRETARY)
def admission(desk: Desk, _: Cast) -> None:
    desk.search("принять нового ученика в 3А с понедельника")
    desk.follow("Принять нового ученика")
    desk.sees("Зачисление")
    form = desk.form("Сохранить приказ", "Фамилия", "С какого дня")
    expect(choice(form.get_by_label("В класс"), "3 «А»")).to_have_count(1)


@task(6, SECRETARY)
def move_to_another_class(desk: Desk, cast: Cast) -> None:
    desk.search(f"перевести {cast.girl.surname[:-1]}у из 7А в 7Б")
    desk.follow(f"Перевести в другой класс: {cast.girl.name}")
    form = desk.form("Сохранить приказ", "С какого дня")
    expect(form.get_by_role("checkbox", name=cast.girl.name)).to_be_checked()
    expect(choice(form.get_by_label("В класс"), "7 «Б»")).to_have_count(1)


@task(7, SECRETARY)
def withdrawal(desk: Desk, cast: Cast) -> None:
    """The statement of marks is offered by the saved order."""
    desk.search(f"отчислить {cast.boy.surname}а и отдать ему ведомость текущих оценок")
    desk.follow(f"Оформить выбытие: {cast.boy.name}")
    form = desk.form("Сохранить приказ", "С какого дня", "Куда выбывает")
    expect(form.get_by_role("checkbox", name=cast.boy.name)).to_be_checked()


@task(8, DEPUTY)
def substitutes(desk: Desk, cast: Cast) -> None:
    desk.search("заболела математичка, поставить замены на три дня")
    desk.follow("Заменить отсутствующего учителя")
    form = desk.form("Записать отсутствие", "С какого дня", "По какой день")
    expect(choice(form.get_by_label("Кого не будет"), cast.teacher.surname)).not_to_have_count(0)


@task(9, DEPUTY)
def place_of_a_teacher(desk: Desk, cast: Cast) -> None:
    desk.search(f"где сейчас {cast.teacher.given} {cast.teacher.patronymic}")
    desk.follow(cast.teacher.name)
    desk.sees(cast.teacher.name)
    place = rf"Сейчас по расписанию:.*\d:\d\d|Сейчас урока нет|Уроки на сегодня закончились|{FREE_DAY}"
    expect(desk.main.locator(".school-top")).to_contain_text(re.compile(place))


@task(10, DEPUTY)
def free_room(desk: Desk, _: Cast) -> None:
    desk.follow("Свободные кабинеты")
    desk.sees("Свободные кабинеты")
    if desk.main.locator(".state").count():
        expect(desk.main.locator(".state")).to_contain_text(re.compile(FREE_DAY))
        return
    third = desk.main.locator("details", has_text=re.compile(r"Урок\s3\s")).first
    desk.click(third.locator("summary"))
    expect(third.locator(".room").first).to_be_visible()


@task(11, DEPUTY, SECRETARY)
def list_with_birthdays(desk: Desk, cast: Cast) -> None:
    desk.search("распечатать список 5Б с датами рождения")
    desk.follow("Список класса с датами рождения: 5 «Б»")
    desk.sees("Список класса 5 «Б»")
    expect(desk.main.get_by_role("listitem").filter(has_text=min(cast.fifth))).to_contain_text(re.compile(r"\d\s[а-я]+\s20\d\d"))
    expect(desk.main.get_by_role("link", name="PDF")).to_be_visible()


@task(12, DEPUTY)
def unfilled_gradebooks(desk: Desk, _: Cast) -> None:
    desk.search("кто из учителей не заполнил журнал")
    desk.follow("Кто не заполнил журнал")
    desk.sees("Контроль ведения журнала")
    expect(desk.main.get_by_role("heading", level=2).first).to_contain_text(re.compile(r"Отстают учителя:\s\d|Отстающих учителей нет"))


@task(13, DEPUTY)
def likely_failures(desk: Desk, _: Cast) -> None:
    desk.follow("У кого выходит двойка")
    nobody = desk.main.get_by_role("heading", name="Двоек и неаттестаций не ожидается")
    expect(desk.main.locator(".failing summary").or_(nobody).first).to_be_visible()


@task(14, DEPUTY)
def quarantine(desk: Desk, _: Cast) -> None:
    desk.follow("Классы", within=desk.page.locator(".top"))
    desk.click(desk.main.get_by_role("link", name=re.compile(r"^2\s«А»")).first)
    desk.follow("Карантин и дни дома")
    form = desk.form("Показать, что изменится", "С какого дня", "По какой день")
    expect(form.get_by_role("checkbox", name=words("2 «А»"))).to_be_checked()


@task(15, SECRETARY)
def lost_card(desk: Desk, cast: Cast) -> None:
    desk.search(f"{cast.boy.surname} потерял карту, выдать новую")
    desk.follow(f"Заблокировать или заменить карту: {cast.boy.name}")
    desk.sees(f"{cast.boy.surname} {cast.boy.given}")
    expect(desk.main.get_by_role("button", name="Заблокировать").first).to_be_visible()
    desk.form("Выдать", "Номер")


@task(16, SECRETARY)
def forgotten_password(desk: Desk, cast: Cast) -> None:
    """The secretary may not reset a password, so the name of who may is the answer."""
    desk.search("мама забыла пароль")
    answer = desk.main.get_by_role("listitem").filter(has_text="Забытый пароль")
    expect(answer).to_contain_text(re.compile(f"Кто может помочь:.*{cast.curator.surname}"), use_inner_text=True)


@task(17, DEPUTY)
def lunches(desk: Desk, _: Cast) -> None:
    desk.search("сколько детей сегодня обедает")
    desk.follow("Сколько детей сегодня питается")
    desk.sees("Питание сегодня")
    total = desk.main.get_by_role("row", name=re.compile(r"^Вся школа\s+\d+"))
    expect(total.or_(desk.main.get_by_text("Сегодня в школе не кормят."))).to_be_visible()


@task(18, DEPUTY)
def free_meals(desk: Desk, cast: Cast) -> None:
    desk.search(f"сделать {cast.boy.surname}у бесплатное питание")
    desk.follow(cast.boy.name)
    desk.follow("Дети из многодетных семей")
    desk.sees("Дети из многодетных семей")
    expect(desk.form("Назначить категорию").locator("option:checked").first).to_contain_text(cast.boy.surname)


@task(19, DEPUTY)
def announcement(desk: Desk, _: Cast) -> None:
    desk.search("объявление всем родителям о собрании")
    desk.follow("Написать объявление")
    expect(desk.form("Опубликовать", "Заголовок", "Текст").get_by_role("checkbox", name="Родители", exact=True)).to_be_checked()


@task(20, DEPUTY)
def entry_and_exit(desk: Desk, cast: Cast) -> None:
    desk.search(f"во сколько {cast.boy.surname} сегодня вошёл и вышел")
    desk.follow(cast.boy.name)
    passages = desk.main.get_by_role("region", name="Входы и выходы сегодня")
    expect(passages).to_contain_text(re.compile(r"\d:\d\d\s*Вошёл в школу|вход не отмечен|нет данных турникетов"))


@task(21, SECRETARY)
def boys_and_girls(desk: Desk, cast: Cast) -> None:
    desk.follow("Классы")
    counts = re.compile(rf"(?<!\d){cast.boys}\sмальчик\S*\s{cast.girls}\sдевоч")
    expect(desk.main.get_by_role("row", name=re.compile(r"^5\s«Б»"))).to_contain_text(counts)


@task(22, DEPUTY, SECRETARY)
def new_teacher(desk: Desk, _: Cast) -> None:
    desk.follow("Новый учитель")
    desk.form("Внести сотрудника", "Фамилия", "Предметы")
    if desk.who == DEPUTY:
        expect(desk.main.get_by_role("link", name="Дать учителю группы и часы")).to_be_visible()


@task(23, SECRETARY)
def changed_surname(desk: Desk, cast: Cast) -> None:
    desk.search(f"{cast.girl.surname} сменила фамилию, исправить")
    desk.follow(f"Исправить имя или дату рождения: {cast.girl.name}")
    expect(desk.form("Сохранить", "Фамилия").get_by_label("Фамилия")).to_have_value(cast.girl.surname)


@task(25, DEPUTY)
def hours_of_substitutions(desk: Desk, cast: Cast) -> None:
    desk.search(f"сколько часов замен у {cast.teacher.surname[:-1]}ой за месяц")
    desk.follow(cast.teacher.name)
    month = desk.main.locator("section").filter(has=desk.page.locator("a[href*='/substitution-hours']"))
    expect(month).to_contain_text(re.compile(r"Проведено замен:\s\d"))


@pytest.fixture
def cast(demo: Demo) -> Cast:
    def people(condition: str) -> list[Person]:
        return [Person(*line) for line in demo.ask(
            f"select roster_number, surname, given_name, patronymic from identity.person p where not ended and {condition} order by 1")]

    def pupils(name: str, condition: str = "true") -> list[Person]:
        return people(f"""{condition} and id in (
            select u.person_id from identity.pupil u
                join identity.class c on c.id = u.class_id join identity.school s on s.id = c.school_id
            where s.code = 'demo' and c.grade || c.letter = '{name}' and not u.ended)""")

    def signing_in(who: str) -> Person:
        return people(f"roster_number = '{next(one['number'] for one in demo.facts['signIns'] if one['who'] == who)}'")[0]

    telephones = {line["pupil_number"]: line["phone"] for line in rows(LISTS / "guardians.csv") if line["relation"] == "мать"}
    without_free_meals = "not exists (select from canteen.meal_entitlement e where e.person_id = p.id)"
    boy = next(one for one in pupils("7А", f"surname like '%ов' and {without_free_meals}") if telephones.get(one.number))
    fifth, girls = pupils("5Б"), len(pupils("5Б", "gender = 'female'"))
    return Cast(
        boy=boy, girl=pupils("7А", "surname like '%ова'")[0], teacher=signing_in("subjectTeacher"), curator=signing_in("curator"),
        telephone=re.sub(r"\D", "", telephones[boy.number])[-10:], fifth=[one.name for one in fifth], boys=len(fifth) - girls, girls=girls)


def test_every_task_is_done_and_nearly_all_in_three_presses(visitor: Any, cast: Cast) -> None:
    desks = {who: Desk(visitor(who).page, who) for who in (DEPUTY, SECRETARY)}
    presses: dict[int, int] = {}
    for number, (steps, roles) in TASKS.items():
        for who in roles:
            desks[who].begin()
            steps(desks[who], cast)
            presses[number] = max(presses.get(number, 0), desks[who].presses)
    assert set(presses) == set(range(1, 26)) - {24}
    assert sum(count <= MOST_PRESSES for count in presses.values()) >= QUICK_TASKS, presses
