"""Benchmarks of the canteen: a large school at lunch."""

from __future__ import annotations

import json
import statistics
import subprocess
import time
import urllib.request
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from context import Context, scaled
from installations import SavedSchool
from system import System
from table import Row

CLASSES = [f"{grade}{letter}" for grade in range(1, 11) for letter in "АБВГ"][:scaled(40)]
PUPILS = 30
SCHOOL = "Большая школа"
#: Each round eats another meal of the day: nobody pays one twice.
MEALS = {"breakfast": "Завтрак", "secondBreakfast": "Второй завтрак", "lunch": "Обед", "snack": "Полдник"}


class Tutor(NamedTuple):
    """Somebody who answers for a class, in a browser of his own."""

    opener: urllib.request.OpenerDirector
    school_class: str


def class_meals(context: Context) -> list[Row]:
    """40 tutors of a school of 1,200 open their classes' requests at the same moment, say who has eaten, and read that each has paid."""
    system = SavedSchool.running(context)
    tutors = _large_school(system)
    whole, slowest = [], []
    for meal in list(MEALS)[:context.rounds]:
        with ThreadPoolExecutor(len(tutors)) as pool:
            ordered = list(pool.map(lambda tutor, meal=meal: _order(system, tutor, meal), tutors))
            system.quiet()
            began = time.time()
            waits = list(pool.map(lambda tutor, meal=meal: _confirm(system, tutor, meal), tutors))
            whole.append(time.time() - began)
        slowest.append(max(waits))
        classes = ",".join(f"'{tutor.school_class}'" for tutor in tutors)
        paid, children = system.demo.ask(f"""
            select count(*), count(distinct c.person_id) from ledger.charge c join canteen.sale s on s.id = c.sale_id
            where s.class_id in ({classes}) and s.meal = '{meal}' and c.state = 'posted'""")[0]
        if not int(paid) == int(children) == sum(ordered) == len(CLASSES) * PUPILS:
            raise RuntimeError(f"{sum(ordered)} ordered, {children} paid, by {paid} charges")
        system.quiet()
    seconds = statistics.median(whole)
    return [
        Row(f"{len(tutors)} class requests confirmed at once", "s", seconds, "under 5 minutes", seconds < 300,
            note=f"{len(CLASSES) * PUPILS:,} children, each charged by himself, until the last tutor reads that his whole class has paid;"
                 f" the slowest waited {statistics.median(slowest):.1f} s")]


def _ask(system: System, opener: urllib.request.OpenerDirector, path: str, form: object = None) -> str:
    status, text = system.demo.patient(opener, path, form=form)
    if status >= 400:
        raise RuntimeError(f"{path}: {status} {text[:200]}")
    return text


def _order(system: System, tutor: Tutor, meal: str) -> int:
    """The whole class shall eat; gives for how many is cooked."""
    _ask(system, tutor.opener, f"/canteen/classes/{tutor.school_class}/meals", {"day": system.demo.today, "all": meal})
    return len(_page(system, tutor, meal)["ordered"])


def _page(system: System, tutor: Tutor, meal: str) -> dict:
    path = f"/canteen/classes/{tutor.school_class}/eaten.json?day={system.demo.today}&meal={meal}"
    return json.loads(_ask(system, tutor.opener, path))


def _confirm(system: System, tutor: Tutor, meal: str) -> float:
    """Gives the seconds from opening the page to reading that everybody has paid."""
    began = time.time()
    eaten = [row["id"] for row in _page(system, tutor, meal)["ordered"] if row["isOpen"]]
    form = [("day", system.demo.today), ("meal", meal), *(("eaten", child) for child in eaten)]
    _ask(system, tutor.opener, f"/canteen/classes/{tutor.school_class}/eaten", form)
    # «Оплачено: 30», and nobody else.
    while (_page(system, tutor, meal).get("summary") or "").split(": ")[1:] != [str(len(eaten))]:
        if time.time() - began > 300:
            raise RuntimeError("a class was not paid for within five minutes")
        time.sleep(0.2)
    return time.time() - began


# The school


def _word(number: int) -> str:
    """Two letters that no other number has: people are told apart by their names."""
    letters = "абвгдежзиклмнопрстуфхцчшщэюя"
    return letters[number // len(letters)] + letters[number % len(letters)]


def _large_school(system: System) -> list[Tutor]:
    """A second school with its people, a menu for today and money on every account; gives a tutor for each class."""
    demo, folder = system.demo, system.folder / "large"
    folder.mkdir(exist_ok=True)
    pupils = [(place, number) for place in range(len(CLASSES)) for number in range(PUPILS)]
    staff = [("LT" + str(place), "tutor", name) for place, name in enumerate(CLASSES)] + [("LA", "accountant", ""), ("LK", "kitchen", "")]
    lists = {
        "school": ["school,name,time_zone,modules", f"large,{SCHOOL},{demo.facts['zone']},canteen;wallet"],
        "classes": ["school,class", *(f"large,{name}" for name in CLASSES)],
        "pupils": ["school,class,pupil_number,surname,given_name,patronymic,gender,birth_date",
                   *(f"large,{CLASSES[place]},L{place:02d}{number:02d},Уч{_word(place)},Им{_word(number)},,m,2014-05-05"
                     for place, number in pupils)],
        "staff": ["school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email",
                  *(f"large,{number},Вз{_word(place)},Ирина,,f,{role},{name},,," for place, (number, role, name) in enumerate(staff))],
    }
    for name, lines in lists.items():
        (folder / f"{name}.csv").write_text("\n".join(lines) + "\n")
    demo.run("identity", "import-roster", *(folder / f"{name}.csv" for name in lists), "--wait")
    menu = [f"все,,{demo.today},{title},Каша,200,{60 + 10 * place}" for place, title in enumerate(MEALS.values())]
    (folder / "menu.csv").write_text("\n".join(["ration,shift,date,meal,dish,yield_g,price_rub", *menu]) + "\n")
    # The day of the saved school is a public holiday.
    (folder / "calendar.csv").write_text(f"date,works_as,name\n{demo.today},fri,Учебный день\n")
    demo.run("journal", "import-calendar", folder / "calendar.csv", "--school", SCHOOL)
    demo.run("canteen", "import-menu", folder / "menu.csv", "--school", SCHOOL)

    accountant, kitchen = _enter(system, "LA"), _enter(system, "LK")
    _wait(system, "select count(*) from ledger.meals_account a join ledger.directory_pupil p on p.id = a.person_id"
                  " where p.roster_number like 'L____' and a.is_open", len(pupils))
    accounts = [line[0] for line in demo.ask("select id from ledger.directory_pupil where roster_number like 'L____' and not ended")]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda child: _ask(system, accountant, f"/ledger/children/{child}/top-ups", {
            "id": str(uuid.uuid4()), "amount": "1000", "receipt": f"L-{child[-6:]}"}), accounts))
    _ask(system, kitchen, "/canteen/kitchen/orders", {"time": "23:59", "day": "same"})
    classes = {name: number for number, name in demo.ask(
        "select c.id, c.grade || c.letter from canteen.directory_class c join canteen.directory_school s on s.id = c.school_id"
        f" where s.name = '{SCHOOL}' and not c.ended")}
    tutors = [Tutor(_enter(system, number), classes[name]) for number, role, name in staff if role == "tutor"]
    system.quiet()
    return tutors


def _enter(system: System, number: str) -> urllib.request.OpenerDirector:
    """A browser in which somebody of the lists has signed in."""
    return system.demo.sign_in(system.give_login(number), system.password)


def _wait(system: System, sql: str, wanted: int):
    end = time.time() + 180
    while True:
        try:
            if system.number(sql) >= wanted:
                return
        except subprocess.CalledProcessError:
            pass
        if time.time() > end:
            raise RuntimeError(f"{sql}: less than {wanted} after three minutes")
        time.sleep(0.5)


def benchmarks():
    return {"class-meals": class_meals}
