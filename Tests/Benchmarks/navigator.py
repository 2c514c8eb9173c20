"""The navigator over a region's catalogue (navigator.sql), as a signed-in parent searches it.

The catalogue has 5,000 programmes of 600 providers in 20 towns, with 10,000 groups, a third of them full. Every search filters by the
child's age and sorts by distance. Two searches in three contain words, and each of nine further filters is used in every fourth search.
"""

from __future__ import annotations

import random
import statistics
import subprocess
import sys
import urllib.parse
from collections.abc import Callable
from pathlib import Path

from context import Context, scaled
from installations import EmptySystem
from system import ROOT, System, percentile
from table import Row

sys.path.append(str(ROOT / "Tests" / "Gates"))

import entrance  # noqa: E402, F401  (it makes the modules of deploy known to large_school)
from large_school import LargeSchool  # noqa: E402

RATE, SECONDS, WARM, GOAL = scaled(50, 5), scaled(15), scaled(50), 100
#: Other forms of the catalogue's words, names of organisations, a word of every programme, and one of none.
WORDS = [
    "танцы", "танец", "кружки", "шахматы", "роботы", "плаванием", "рисунки", "английский", "театр", "футбол", "гитара", "игрушек", "коньки",
    "танцы в Маяке", "шахматный кружок", "школа искусств", "занятия", "дельтаплан"]
#: Each is part of every fourth search.
FILTERS = {
    "direction": ["technical", "science", "arts", "sport", "tourism", "social"], "municipality": [f"Район {n}" for n in range(1, 21)],
    "within": [1, 3, 5, 10, 25], "weekday": range(1, 8), "from": ["14:00", "16:00", "18:00"], "until": ["14:00", "18:00"],
    "payment": ["free", "paid", "certificate"], "places": ["free"], "needs": ["special"]}
#: Journal answers it with its page «not found», through the same proxy.
NOTHING = "/journal/nothing"


def navigator(context: Context) -> list[Row]:
    return measure(EmptySystem.running(context), context.rounds)


def measure(system: System, rounds: int) -> list[Row]:
    mother = _prepare(system)
    chance = random.Random(38)
    sides = {"search": (lambda: _search(chance), 200, 'role="search"'), "nothing": (lambda: NOTHING, 404, "<h1")}
    waits: dict[str, list[list[float]]] = {name: [] for name in sides}
    for number in range(rounds):
        for name in [*sides][number % 2:] + [*sides][:number % 2]:
            waits[name].append(_visit(system, mother, *sides[name]))

    def middle(name: str, part: float) -> float:
        return statistics.median(percentile(one, part) for one in waits[name])

    late = middle("search", 0.99)
    return [Row(
        "a search of the navigator, p99", "ms", late, f"under {GOAL} ms", late < GOAL, "do-nothing page", middle("nothing", 0.99),
        f"5,000 programmes of 600 organisations, {RATE} searches a second for {SECONDS} s over HTTPS; p50 {middle('search', 0.5):.1f} ms,"
        f" and {middle('nothing', 0.5):.1f} ms of the do-nothing page")]


def _prepare(system: System) -> str:
    """Fills the catalogue and gives a mother who has said her child's age and her address."""
    demo = system.demo
    school = LargeSchool(demo, 1, random.Random())
    subprocess.run(
        ["psql", demo.facts["postgres"], "-Xq", "-v", "ON_ERROR_STOP=1", "-f", Path(__file__).with_suffix(".sql")], check=True,
        stdout=subprocess.DEVNULL)
    mother, child = demo.signed_in(school.mother), school.pupils[0].id
    born = system.ask(f"select birth_on from identity.person where id = '{child}'")
    demo.send(mother, f"/journal/children/{child}/navigator", {"born": born, "coordinates": "55.75, 37.9"})
    for words, title in (("танцы", "танец"), ("кружки", "кружок")):
        found = demo.send(mother, "/journal/programmes?" + urllib.parse.urlencode({"q": words}))["programmes"]
        if not any(title in row["title"] and row["distance"] for row in found):
            raise RuntimeError(f"«{words}» finds no «{title}» with its distance")
    system.settle()
    return school.mother


def _search(chance: random.Random) -> str:
    """Two of three have words, and one of ten asks for the second page."""
    query = {name: chance.choice(values) for name, values in FILTERS.items() if chance.random() < 1 / 4}
    if chance.random() < 2 / 3:
        query["q"] = chance.choice(WORDS)
    if chance.random() < 1 / 10:
        query["after"] = 30
    return "/journal/programmes?" + urllib.parse.urlencode(query)


def _visit(system: System, who: str, address: Callable[[], str], status: int, text: str) -> list[float]:
    cookies = system.cookies(system.demo.signed_in(who))
    visits = system.visit(RATE, SECONDS, lambda _: (address(), cookies, None), text, warm=WARM)
    if wrong := [visit for visit in visits if visit.status != status or not visit.told]:
        raise RuntimeError(f"{len(wrong)} of {len(visits)} pages are wrong, the first: {wrong[0]}")
    return [visit.wait for visit in visits]


def benchmarks() -> dict[str, Callable[[Context], list[Row]]]:
    return {"navigator": navigator}
