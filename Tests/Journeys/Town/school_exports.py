"""Reads each school's exports from the folder that the command line names, and counts the school's own figures for recount_town.py.

Days are ISO texts, sums are kopecks, a pupil is her surname, and None is a figure that is unknown.
"""

import csv
import io
import json
import re
import sys
import zipfile
from collections import Counter
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from typing import Any

Row = dict[str, Any]
MEALS = ["завтрак", "обед"]
FOLDER = Path(sys.argv[1])


def page(name: str) -> Row:
    return json.loads(re.sub("[\u00a0\u202f]", " ", (FOLDER / f"{name}.json").read_text(encoding="utf-8")))


def plus(day: str, days: int) -> str:
    return (date.fromisoformat(day) + timedelta(days)).isoformat()


def within(day: str, first: str, last: str) -> bool:
    return first <= day <= (last or day)


def kopecks(text: str) -> int:
    return round(float(re.sub(r"[^\d,-]", "", text).replace(",", ".")) * 100)


def surname(name: str) -> str:
    return name.split()[0]


def grade_of(home: str) -> int:
    return int(re.findall(r"\d+", home)[0])


@dataclass
class Meal:
    pupil: str
    day: str
    kind: str
    cost: int


@dataclass
class Part:
    """What a category pays for one pupil's day."""

    pupil: str
    day: str
    category: str
    budget: str
    amount: int


class School:
    def __init__(self, told: Row) -> None:
        self.name: str = told["name"]
        self.closes: bool = told["closes"]
        self.recounts: bool = told["recounts"]
        self.caterers: dict[str, list[str]] = {caterer: days for caterer, *days in told["caterers"]}
        # Each of these changes has the day of its entry and its first day.
        self.replacement: list[str] = told["replacement"]
        self.move: list[str] = told["move"]
        self.closing: list[str] = told["closing"]
        self.has_canteen = (FOLDER / self.name / "canteen.zip").exists()
        self.has_calendar = bool(self.table("journal", "calendar"))
        self.has_timetable = bool(self.table("journal", "timetable"))
        self.periods = self.table("journal", "home-periods")
        self.past = self.table("identity", "past-classes")
        self.pupils = self.table("identity", "pupils")
        self.passages = {(row["Дата"], surname(row["ФИО"])) for row in self.table("access", "passages")}
        self.menus = self.table("canteen", "menus") if self.has_canteen else []
        self.meals = [
            Meal(surname(line["title"]), plus(FIRST, int(line["what"].split()[0]) - 1), line["what"].split(", ")[1].lower(), line["cost"])
            for sheet in sorted((FOLDER / self.name).glob("sheet-*.json"))
            for line in page(f"{self.name}/{sheet.stem}")["lines"]
            if line["cost"]
        ]

    def table(self, archive: str, name: str) -> list[Row]:
        with zipfile.ZipFile(FOLDER / self.name / f"{archive}.zip") as files:
            (found,) = (one for one in files.namelist() if re.fullmatch(name + r"(-\d.*)?\.csv", one))
            return list(csv.DictReader(io.StringIO(files.read(found).decode("utf-8-sig")), delimiter=";"))

    def is_in_town(self, day: str) -> bool:
        return not self.move or day < self.move[1]

    def is_open(self, day: str, today: str) -> bool:
        """A change is entered in the evening, so the pages of that day's morning do not know it."""
        return not self.closing or day < self.closing[1] or today <= self.closing[0]

    def caterer(self, day: str, today: str) -> str | None:
        """Returns who feeds the school on a day, as it is known today."""
        if self.replacement and today <= self.replacement[0]:
            return next(iter(self.caterers))
        return next((name for name, term in self.caterers.items() if within(day, *term)), None)

    def roll(self, day: str) -> dict[str, str]:
        """Returns the class of each pupil of a day. A pupil has come when her stays at other schools have ended."""
        elsewhere = {surname(row["Ученик"]) for other in SCHOOLS for row in other.past if day <= row["По"]}
        former = {surname(row["Ученик"]): row["Класс"] for row in self.past if within(day, row["С"], row["По"])}
        return former | {row["surname"]: row["class"] for row in self.pupils if row["surname"] not in elsewhere}

    def is_at_home(self, home: str, day: str) -> bool:
        return any(re.sub(r"\W", "", row["Классы"]) == home and within(day, row["Начало"], row["Конец"]) for row in self.periods)

    def attendance(self, day: str) -> Counter[str] | None:
        if not self.has_calendar:
            return None
        roll = self.roll(day)
        came = {pupil for when, pupil in self.passages if when == day}
        ill = {note["pupil"] for note in STORY["notes"] if note["day"] == day} & roll.keys()
        count = Counter(pupils=len(roll), ill=len(ill - came))
        for home in set(roll.values()):
            if self.is_at_home(home, day):
                count["at home"] += 1
                continue
            members = {pupil for pupil in roll if roll[pupil] == home}
            # Working gates show who has not come only where it is known when lessons begin.
            known = members if came and self.has_timetable else members & (came | ill)
            count["expected"] += len(members)
            if 2 * len(known) > len(members) and (members & came or known == members):
                count.update(recorded=len(known), present=len(known & came))
        # Notes alone do not make a school's day known.
        if not came and count["recorded"] < count["expected"]:
            count["recorded"] = 0
        return count

    def portions(self, day: str, today: str) -> list[tuple[str, list[Row]]] | None:
        """Returns the meal and the dishes of each portion of a day, as it is known today."""
        menu = [dish for dish in self.menus if dish["Дата"] == day]
        if not menu:
            return None
        away = {note["pupil"] for note in STORY["notes"] if note["day"] == day == today and note["isInTime"]}
        roll = self.roll(day)
        portions = []
        for pupil, meal in STORY["orders"]:
            if pupil in roll and pupil not in away and not self.is_at_home(roll[pupil], day):
                ration = "1-4" if grade_of(roll[pupil]) <= 4 else "5-11"
                portions.append((meal, [dish for dish in menu if dish["Приём пищи"] == meal and dish["Рацион"].startswith(ration)]))
        return portions

    def entitlement(self, pupil: str, day: str, rates: list[Row], documents: list[Row]) -> Row | None:
        """Returns the rate of the pupil's category on a day. Nobody in this town has two categories."""
        home = self.roll(day).get(pupil)
        held = {row["Категория"] for row in documents if surname(row["ФИО"]) == pupil and within(day, row["С"], row["По"])}
        fitting = [
            rate
            for rate in rates
            if home and int(rate["С класса"]) <= grade_of(home) <= int(rate["По класс"]) and rate["Ставка с"] <= day
            if rate["Основание"] == "по классу" or rate["Категория"] in held
        ]
        return max(fitting, key=lambda rate: rate["Ставка с"], default=None)

    def parts(self, archive: str) -> list[Part]:
        """Returns what the budgets owe for the month's meals by the rates of one export."""
        rates, documents = self.table(archive, "categories"), self.table(archive, "free-meals")
        parts = []
        for pupil, day in sorted({(meal.pupil, meal.day) for meal in self.meals}):
            if rate := self.entitlement(pupil, day, rates, documents):
                cost = sum(one.cost for one in self.meals if (one.pupil, one.day) == (pupil, day) and one.kind in rate["Приёмы пищи"])
                parts.append(Part(pupil, day, rate["Категория"], rate["Бюджет"], min(cost, kopecks(rate["Ставка"]))))
        return [part for part in parts if part.amount]

    def booked(self) -> tuple[list[Part], list[Part]]:
        """Returns the month's own parts and the next month's corrections. The late rate counts only after a recount."""
        if not self.meals:
            return [], []
        before = self.parts("canteen-before")
        if not self.recounts:
            return before, []
        after = self.parts("canteen")
        if not self.closes:
            return after, []
        pairs = zip(before, after, strict=True)
        return before, [Part(a.pupil, a.day, a.category, a.budget, b.amount - a.amount) for a, b in pairs if a.amount != b.amount]

    def coverage(self) -> list[tuple[int, list[int]]]:
        """Returns the grade of each pupil of the month's last day, with 0 or 1 for «enrolled» and the form's five columns."""
        rates, documents = self.table("canteen", "categories"), self.table("canteen", "free-meals")
        rows = []
        for pupil, home in self.roll(LAST).items():
            kinds = {meal.kind for meal in self.meals if meal.pupil == pupil}
            is_free = bool(kinds) and any(self.entitlement(pupil, day, rates, documents) for day in DAYS)
            marks = [True, bool(kinds), is_free, kinds == {"завтрак"}, kinds == {"обед"}, kinds == set(MEALS)]
            rows.append((grade_of(home), [int(mark) for mark in marks]))
        return rows


STORY = page("story")
FIRST, LAST = STORY["first"], STORY["last"]
DAYS = [plus(FIRST, number) for number in range(int(LAST[-2:]))]
SCHOOLS = [School(told) for told in STORY["schools"]]
BOOKED = {school.name: school.booked() for school in SCHOOLS}
