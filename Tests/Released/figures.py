"""The marks, absences, balances and acts that pages show for the whole school: every pupil, class, term, month and supplier."""

from __future__ import annotations

import itertools
import re
from collections.abc import Iterator
from typing import Any

import pages
from installation import Demo

#: «Who address» of each page, and the names of the fields that are compared, at whatever depth they stand.
FIELDS = {
    "director /journal/children/{child}/results?period={year}-{term}": "value weight day average fraction",
    "director /journal/children/{child}/results/all-years": "value",
    "director /journal/children/{child}/results/missed?period={year}-{term}": "number subject sign isWhole total",
    "director /journal/classes/{group}/report?year={year}&part={term}": "value average missed count",
    "director /journal/classes/{group}/missed?span=year": "days illDays lessons illLessons late withoutReason",
    "accountant /ledger/children/{child}/balance": "balance held free spentToday isOpen",
    "accountant /ledger/settlement?month={month}": "amount count opening closing dueToSupplier paidToSupplier owedToSupplier",
    "accountant /ledger/schools/{school}/act?month={month}": "amount count price sides",
    "accountant /ledger/schools/{school}/meal-report?month={month}": "amount childDays children isClosed",
    "accountant /ledger/schools/{school}/supplier": "amount debt supplier",
    "accountant /ledger/schools/{school}/supplier/statement?first={year}-09&last={month}": "amount date opening closing",
    "accountant /ledger/schools/{school}/providers": "amount",
}


def school_of(demo: Demo) -> str:
    return str(demo.ask(f"select school_id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0][0])


def askable(demo: Demo, day: str) -> set[str]:
    """The pages of the school year up to a day."""
    school = school_of(demo)
    pupils = demo.ask(f"select id, class_id from journal.directory_pupil where school_id = '{school}' and not ended")
    terms = demo.ask(f"select starts_on from journal.term where school_id = '{school}' and starts_on <= '{day}' order by 1")
    months = demo.ask(f"select to_char(generate_series(date_trunc('month', date '{terms[0][0]}'), '{day}', '1 month'), 'YYYY-MM')")
    return {
        page.format(school=school, child=child, group=group, year=terms[0][0][:4], term=term + 1, month=month)
        for page, (child, group), term, (month,) in itertools.product(FIELDS, pupils, range(len(terms)), months)}


def places(value: Any, place: str = "") -> Iterator[tuple[str, Any]]:
    """Every value with its path. A list's elements go by their names if all have different ones, and otherwise by their positions."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from places(inner, f"{place}.{key}")
    elif isinstance(value, list):
        named = {inner["name"]: inner for inner in value if isinstance(inner, dict) and isinstance(inner.get("name"), str)}
        for label, inner in named.items() if len(named) == len(value) else enumerate(value):
            yield from places(inner, f"{place}[{label}]")
    else:
        yield place, value


def of(page: str, answer: Any) -> dict[str, Any]:
    """The figures of an answer by their paths. A refusal has only its status."""
    if isinstance(answer, int):
        return {"status": answer}
    (fields,) = (names.split() for form, names in FIELDS.items() if re.fullmatch(re.sub(r"\\{\w+\\}", "[^/]+", re.escape(form)), page))
    return {place: value for place, value in places(answer) if place.rpartition(".")[2] in fields}


def shown(demo: Demo, day: str) -> dict[str, dict[str, Any]]:
    """What is kept of a release. A page that it does not have is left out."""
    return {page: of(page, answer) for page, answer in pages.asked(demo, askable(demo, day)).items() if answer != 404}


def changed(released: dict[str, dict[str, Any]], answers: dict[str, Any]) -> list[str]:
    """The figures that are different, gone or new. Only a field that the release showed nowhere may be new."""
    def field(place: str) -> str:
        return re.sub(r"\[.*?\]", "[]", place)

    known = {field(place) for before in released.values() for place in before}
    differences = []
    for page, before in released.items():
        now = {place: value for place, value in of(page, answers[page]).items() if place == "status" or field(place) in known}
        differences += [
            f"{page}: {place} was {before.get(place)}, is {now.get(place)}"
            for place in before | now if before.get(place) != now.get(place)]
    return differences
