"""What pages say about the days that a released database holds, and what of it a later version has lost."""

from __future__ import annotations

import copy
import itertools
import json
import re
import time
import urllib.error
import urllib.request
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from installation import Demo
from keep_alive import Connections

#: Balances, statements and marks: their figures are promised. Of every other page, the names of its fields.
WITH_FIGURES = re.compile(
    r"/ledger/children/[^/]+/(balance|statement)(\?.*)?$|/journal/children/[^/]+/(marks|written-marks|results|results/all-years)$")
#: No gate answers an opened installation, and after a minute it warns of that.
COMES_WITH_TIME = ".devices[].warnings[]"


def askable(demo: Demo, documents: Iterable[dict[str, Any]]) -> list[str]:
    """«Who address» for every sign-in and every page of these OpenAPI documents that needs no more than a child, a class or a school."""
    family = "','".join(demo.facts["family"])
    children = demo.ask(f"select id, class_id, school_id from ledger.directory_pupil where roster_number in ('{family}')")
    addresses = set()
    for document, (child, group, school) in itertools.product(documents, children):
        for path, methods in document["paths"].items():
            address = path.replace("{child}", child).replace("{class}", group).replace("{school}", school)
            if "{" not in address and "application/json" in methods.get("get", {}).get("responses", {}).get("200", {}).get("content", {}):
                addresses.add(address)
    return [f"{person['who']} {address}" for person in demo.facts["signIns"] for address in addresses]


def asked(demo: Demo, pages: Iterable[str]) -> dict[str, Any]:
    """Each «who address» with its answer, or with the status of a refusal. Reading changes what is unread, so the order is fixed."""
    demo = copy.copy(demo)
    demo.connections = Connections()
    wanted = defaultdict(list)
    for page in sorted(pages):
        who, address = page.split(" ", 1)
        wanted[who].append(address)

    def of(who: str) -> dict[str, Any]:
        opener = demo.signed_in(who)
        return {f"{who} {address}": answer_of(opener, demo.facts["address"] + address) for address in wanted[who]}

    with ThreadPoolExecutor(3) as readers:
        return {page: answer for answers in readers.map(of, wanted) for page, answer in answers.items()}


def asked_again(demo: Demo, released: dict[str, Any]) -> dict[str, Any]:
    """What the kept pages say today. One that warned of its gates is asked until it does so again, for up to three minutes."""
    def warns(answer: Any) -> bool:
        return any(place.startswith(COMES_WITH_TIME) for place, _ in leaves(answer))

    deadline = time.monotonic() + 180
    today = asked(demo, released)
    while (early := [page for page in released if warns(released[page]) and not warns(today[page])]) and time.monotonic() < deadline:
        time.sleep(5)
        today |= asked(demo, early)
    return today


def answer_of(opener: urllib.request.OpenerDirector, address: str) -> Any:
    """What a program reads there; the status alone of a refusal or a file."""
    try:
        with opener.open(urllib.request.Request(address, headers={"Accept": "application/json"}), timeout=90) as answer:
            return json.load(answer) if answer.headers.get_content_type() == "application/json" else answer.status
    except urllib.error.HTTPError as refusal:
        return refusal.code


def promised(said: dict[str, Any]) -> dict[str, Any]:
    """What is kept of the answers of a new release."""
    return {page: answer if WITH_FIGURES.search(page) else outline(answer) for page, answer in said.items()}


def outline(value: Any) -> Any:
    """The fields without their values; of a list, each form that its elements have."""
    if isinstance(value, dict):
        return {key: outline(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return list({json.dumps(form, sort_keys=True): form for form in map(outline, value)}.values())
    return None


def steady(first: Any, second: Any) -> Any:
    """What two answers have in common: identifiers made for a form or a moment are nobody's promise."""
    if isinstance(first, dict) and isinstance(second, dict):
        return {key: steady(value, second[key]) for key, value in first.items() if key in second}
    if isinstance(first, list) and isinstance(second, list):
        return [steady(*both) for both in zip(first, second, strict=False)]
    return first if first == second else None


def leaves(value: Any, place: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from leaves(inner, f"{place}.{key}")
    elif isinstance(value, list):
        for inner in value:
            yield from leaves(inner, f"{place}[]")
    else:
        yield place, value


def figures(value: Any) -> set[str]:
    """Sums, marks, times, dates and identifiers, wherever they stand: words may be put better, these may not change."""
    return {number for _, leaf in leaves(value) if isinstance(leaf, str) and "<svg" not in leaf
            for number in re.findall(r"[0-9a-f]{8}-[0-9a-f-]{27}|\d[\d\xa0\u202f:.,-]*\d|\d", leaf.lower())}


def amounts(value: Any) -> Counter[tuple[str, Any]]:
    """How often each sum and mark stands in each field: that a «5» stands somewhere does not say that none was lost."""
    return Counter(
        (place, leaf) for place, leaf in leaves(value)
        if type(leaf) is int or (isinstance(leaf, str) and re.fullmatch(r"[+−]?\d[\d\s,]*₽?", leaf)))


def lost(released: dict[str, Any], today: dict[str, Any]) -> list[str]:
    """What pages said, or let programs read, and do so no more."""
    missing = []
    for address, before in released.items():
        now = today[address]
        if isinstance(before, int) or isinstance(now, int):
            # Only a refusal is kept as a number.
            if before != now:
                answers = [value if isinstance(value, int) else 200 for value in (before, now)]
                missing.append(f"{address}: answered {answers[0]}, now {answers[1]}")
            continue
        known = {place for place, _ in leaves(now)}
        wanted = {place for place, _ in leaves(before)}
        missing += [f"{address}: no field {place}" for place in sorted(wanted - known)]
        missing += [f"{address}: does not say {figure}" for figure in sorted(figures(before) - figures(now))]
        if WITH_FIGURES.search(address):
            missing += [f"{address}: {place} is no longer {amount}" for place, amount in amounts(before) - amounts(now)]
    return missing
