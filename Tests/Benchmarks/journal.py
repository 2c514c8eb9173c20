"""Journal in a school of 1,200 pupils with 900,000 marks (journal.sql): the pages of every day, and the reports of the whole school.

The school has 40 classes and 170 school days. Journal's scheduled job computes its stored totals of marks before the measurement begins.
A school-wide report runs on one core.
"""

from __future__ import annotations

import datetime
import random
import re
import statistics
import subprocess
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

from context import Context, scaled
from installations import EmptySystem
from navigator import NOTHING
from system import System, percentile
from table import Row

from large_school import word  # isort: skip  (navigator has made it known)
from school import write  # isort: skip
from stack.servers import wait_until  # isort: skip

#: Of 30 pupils each.
CLASSES = scaled(40)
RATE, SECONDS, WARM = CLASSES * 5 // 2, scaled(15, 4), CLASSES * 4
#: How many times as long as psql's plain average the slowest report may take.
REPORT_GOALS = {"a quarter": 1.5, "a year": 2.5}
#: Pages a second that leave the cores room: where the full rate queues up, this shows what a page itself takes.
CALM_RATE = CLASSES
#: With their lessons in a week of thirty; the class is divided for the last.
SUBJECTS = {
    "Русский язык": 5, "Математика": 5, "Литература": 3, "История": 2, "Биология": 2, "География": 2, "Физика": 2, "Физкультура": 2,
    "Информатика": 2, "Музыка": 1, "Технология": 1, "Английский язык": 3}
WEEK = [subject for subject, lessons in SUBJECTS.items() for _ in range(lessons)]
#: The month and day on which each quarter begins and ends.
QUARTERS = [((9, 1), (10, 25)), ((11, 5), (12, 25)), ((1, 11), (3, 21)), ((3, 31), (5, 28))]


class Quarter(NamedTuple):
    year: int
    number: int
    starts: datetime.date
    ends: datetime.date


class SchoolClass(NamedTuple):
    """With the logins of its class teacher and of the mother of three of its pupils."""

    id: str
    grade: int
    teacher: str
    mother: str
    children: list[str]


class School(NamedTuple):
    id: str
    classes: list[SchoolClass]
    head: str
    password: str
    #: The last second or fourth quarter that is over: every grade has its results.
    quarter: Quarter


def journal(context: Context) -> Iterator[Row]:
    system = EmptySystem.running(context)
    school = prepare(system)
    yield _pages(system, school, context.rounds, CALM_RATE)
    yield from _reports(system, school, context.rounds)
    # This rate may be more than the machine can answer.
    yield _pages(system, school, context.rounds, RATE)


def _pages(system: System, school: School, rounds: int, rate: int) -> Row:
    chance = random.Random(41)
    waits: dict[str, list[list[float]]] = {"pages": [], "nothing": []}
    by_page: dict[str, list[float]] = {}
    for number in range(rounds):
        # A token holds for minutes.
        cookies = {who: _cookies(system, school, who) for one in school.classes for who in (one.teacher, one.mother)}
        asked = [_page(school, place, chance) for place in range(WARM + rate * SECONDS)]
        sides = {"pages": ([(address, cookies[who], None) for _, who, address in asked], 200)}
        sides["nothing"] = ([(NOTHING, sent, None) for _, sent, _ in sides["pages"][0][:WARM + rate * SECONDS // 3]], 404)
        for name in [*sides][number % 2:] + [*sides][:number % 2]:
            waits[name].append(_waits(system, *sides[name], rate, WARM))
        for (page, _, _), wait in zip(asked[WARM:], waits["pages"][-1], strict=True):
            by_page.setdefault(page, []).append(wait)
    late, limit = (statistics.median(percentile(one, 0.99) for one in waits[name]) for name in ("pages", "nothing"))
    marks = system.number("select count(*) from journal.mark")
    middles = ", ".join(f"{page} {percentile(own, 0.5):.1f}" for page, own in by_page.items())
    return Row(
        f"diary, gradebook, report card and class report, {rate} a second, p99", "ms", late, "", None,
        "do-nothing page", limit,
        f"{CLASSES * 30:,} pupils, {marks:,} marks, for {SECONDS} s over HTTPS; p50 in ms: {middles}")


def _page(school: School, place: int, chance: random.Random) -> tuple[str, str, str]:
    """The name, reader and address of each of the four pages in turn, for any class and any day of the quarter."""
    one, quarter = chance.choice(school.classes), school.quarter
    child, day = chance.choice(one.children), quarter.starts + datetime.timedelta(chance.randrange((quarter.ends - quarter.starts).days))
    part = quarter.number // 2 if one.grade >= 10 else quarter.number
    subject = urllib.parse.quote(chance.choice([*SUBJECTS][:-1]))
    return [
        ("diary", one.mother, f"/journal/children/{child}/diary?week={day}"),
        ("gradebook", one.teacher, f"/journal/classes/{one.id}/gradebook?subject={subject}&day={day}"),
        ("report card", one.mother, f"/journal/children/{child}/results?period={quarter.year}-{part}"),
        ("class report", one.teacher, f"/journal/classes/{one.id}/report?year={quarter.year}&part={part}"),
    ][place % 4]


def _reports(system: System, school: School, rounds: int) -> list[Row]:
    """The slowest of the hub and its reports, for a quarter and for the last whole year, beside one reading of the period's marks."""
    hub, quarter = f"/journal/schools/{school.id}/reports", school.quarter
    last_year = _quarters(datetime.date.today())[:4]
    periods = {
        "a quarter": (f"year={quarter.year}&part={quarter.number}", quarter.starts, quarter.ends),
        "a year": (f"year={last_year[0].year}&part=year", last_year[0].starts, last_year[-1].ends)}
    rows = []
    for name, (query, first, last) in periods.items():
        opener = system.demo.sign_in(school.head, school.password)
        kinds = _kinds(system, opener, f"{hub}?{query}")
        addresses = {"hub": f"{hub}?{query}"} | {kind: f"{hub}/view?kind={kind}&{query}" for kind in kinds}
        addresses["keeping"] = f"/journal/schools/{school.id}/teachers?{query}"
        times = {}
        for kind, address in addresses.items():
            request = (address, _cookies(system, school, school.head), None)
            # One at a time; the first is not counted.
            times[kind] = statistics.median([_waits(system, [request], 200, 1, 0)[0] for _ in range(rounds + 1)][1:])
        slowest = max(times.values())
        limit = statistics.median(_reading(system, first, last) for _ in range(rounds))
        rows.append(Row(
            f"the school's slowest report of {name}", "ms", slowest, f"at most {REPORT_GOALS[name]:g} times",
            slowest <= REPORT_GOALS[name] * limit, "psql, averages of its marks", limit,
            ", ".join(f"{kind} {wait:,.0f}" for kind, wait in times.items())))
    return rows


def _kinds(system: System, opener: urllib.request.OpenerDirector, hub: str) -> list[str]:
    """The reports that the hub offers."""
    _, page = system.demo.request(opener, hub, headers={"Accept": "text/html"})
    kinds = list(dict.fromkeys(re.findall(r"kind=([\w-]+)", page)))
    if not kinds:
        raise RuntimeError(f"{hub} offers no report: {page[:300]}")
    return kinds


def _reading(system: System, first: datetime.date, last: datetime.date) -> float:
    """Milliseconds in which the database alone averages the marks of some days by pupil and subject."""
    began = time.monotonic()
    system.ask(
        "select count(average) from (select avg(value::integer) as average from journal.mark"
        f" where lesson_day between '{first}' and '{last}' group by person_id, lesson_subject) as averages")
    return (time.monotonic() - began) * 1000


def _cookies(system: System, school: School, login: str) -> str:
    return system.cookies(system.demo.sign_in(login, school.password))


def _waits(system: System, requests: list[tuple[str, str, None]], status: int, rate: int, warm: int) -> list[float]:
    visits = system.visit(rate, (len(requests) - warm) / rate, requests.__getitem__, "<h1", warm=warm)
    answered = zip(requests[warm:], visits, strict=True)
    if wrong := [(request[0], visit) for request, visit in answered if visit.status != status or not visit.told]:
        raise RuntimeError(f"{len(wrong)} of {len(visits)} pages are wrong, the first: {wrong[0]}")
    return [visit.wait for visit in visits]


def prepare(system: System) -> School:
    """People, terms and timetable come through the importers, the past by SQL."""
    demo, quarters = system.demo, _quarters(datetime.date.today())
    folder = demo.file.parent / "lists" / "journal"
    folder.mkdir(parents=True)
    for name, (header, lines) in _roster().items():
        write(folder / f"{name}.csv", header.split(), lines)
    demo.run("identity", "import-roster", folder, "--wait")
    wait_until("Journal knows the pupils", 300, lambda: system.number("select count(*) from journal.directory_pupil") == CLASSES * 30)
    system.quiet()
    bells = [[number, f"{7 + number:02d}:30", f"{8 + number:02d}:15"] for number in range(1, 7)]
    terms = [[f"{one.number} четверть", one.starts, one.ends] for one in quarters]
    for name, header, lines, options in [
            ("bells", "number starts ends", bells, []), ("terms", "name starts ends", terms, []),
            ("timetable", "class day number subject teacher room group", _timetable(), ["--from", quarters[0].starts])]:
        write(folder / f"{name}.csv", header.split(), lines)
        demo.run("journal", f"import-{name}", folder / f"{name}.csv", *options)
    subprocess.run(
        ["psql", demo.facts["postgres"], "-Xq", "-v", "ON_ERROR_STOP=1", "-f", Path(__file__).with_suffix(".sql")], check=True,
        stdout=subprocess.DEVNULL)
    classes, login = [], system.give_login
    for place in range(CLASSES):
        children = demo.ask(
            "select p.id, c.id, c.grade from journal.directory_pupil p join journal.directory_class c on c.id = p.class_id"
            f" where p.roster_number between 'P{place * 30:04d}' and 'P{place * 30 + 2:04d}'")
        _, school_class, grade = children[0]
        classes.append(SchoolClass(school_class, int(grade), login(f"K{place}"), login(f"R{place}"), [line[0] for line in children]))
    head = login("Z0")
    _wait_for_sums(system)
    system.settle()
    quarter = [one for one in quarters if one.number % 2 == 0 and one.ends < datetime.date.today()][-1]
    return School(system.ask("select school_id from journal.term"), classes, head, system.password, quarter)


def _wait_for_sums(system: System) -> None:
    """Journal adds up the loaded marks in the background."""
    def is_done() -> bool:
        time.sleep(1)
        return system.number("select count(*) from journal.stale_mark_sum") == 0

    wait_until("Journal has summed the marks", 300, is_done)
    system.ask("vacuum analyze journal.mark_sum, journal.stale_mark_sum")


def _quarters(today: datetime.date) -> list[Quarter]:
    """Of the last school year and of this one."""
    present = today.year - (today.month < 7)
    return [
        Quarter(year, number, *(datetime.date(year + (month < 7), month, day) for month, day in days))
        for year in (present - 1, present) for number, days in enumerate(QUARTERS, 1)]


def _class_name(place: int) -> str:
    return f"{11 - place % 10}{'АБВГ'[place // 10]}"


def _teacher(place: int, subject: str, group: int = 0) -> str:
    """Each has six classes."""
    return f"T{place // 6 * 13 + [*SUBJECTS].index(subject) + group}"


def _timetable() -> list[list]:
    lines = []
    for place in range(CLASSES):
        for lesson, subject in enumerate(WEEK):
            # The six classes of a teacher have his lessons at different hours.
            number, day = divmod((lesson + place * 5) % 30, 5)
            groups = ["1 группа", "2 группа"] if subject == WEEK[-1] else [""]
            lines += [
                [_class_name(place), ["mon", "tue", "wed", "thu", "fri"][day], number + 1, subject, _teacher(place, subject, half),
                 100 * (half + 1) + place, group] for half, group in enumerate(groups)]
    return lines


def _roster() -> dict[str, tuple[str, list[list]]]:
    places, born = range(CLASSES), f"{datetime.date.today().year - 12}-05-05"
    roles = [("Z0", "deputyHead", ""), *((f"K{place}", "classTeacher", _class_name(place)) for place in places)]
    roles += [(number, "subjectTeacher", "") for number in dict.fromkeys(line[4] for line in _timetable())]
    return {
        "school": ("school name time_zone modules", [["large", "Большая школа", "Europe/Moscow", "management"]]),
        "classes": ("school class", [["large", _class_name(place)] for place in places]),
        "pupils": (
            "school class pupil_number surname given_name patronymic gender birth_date",
            [["large", _class_name(pupil // 30), f"P{pupil:04d}", f"Уч{word(pupil // 30)}", f"Им{word(pupil % 30)}", "", "m", born]
             for pupil in range(CLASSES * 30)]),
        "guardians": (
            "pupil_number guardian_number relation surname given_name patronymic gender phone email",
            [[f"P{place * 30 + child:04d}", f"R{place}", "мать", f"Ма{word(place)}", "Нина", "", "f", "", ""]
             for place in places for child in range(3)]),
        "staff": (
            "school staff_number surname given_name patronymic gender role class subject phone email",
            [["large", number, f"Пед{word(place)}", "Анна", "Петровна", "f", role, name, "", "", ""]
             for place, (number, role, name) in enumerate(roles)]),
    }


def benchmarks() -> dict[str, Callable[[Context], Iterator[Row]]]:
    return {"journal": journal}
