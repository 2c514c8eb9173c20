"""Opens pages as the sign-ins of the demo school, and reads their JSON."""

from __future__ import annotations

import copy
import itertools
import json
import re
import urllib.error
import urllib.request
from collections import defaultdict
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from installation import Demo
from keep_alive import Connections


def askable(demo: Demo, documents: Iterable[dict[str, Any]]) -> list[str]:
    """«Who address» for every sign-in and every page of these OpenAPI documents that needs no more than a child, a class or a school."""
    family = "','".join(demo.facts["family"])
    children = demo.ask(f"select id, class_id, school_id from ledger.directory_pupil where roster_number in ('{family}')")
    addresses = set()
    for document, (child, group, school) in itertools.product(documents, children):
        for path, methods in document["paths"].items():
            address = path.replace("{child}", child).replace("{class}", group).replace("{school}", school)
            answers = methods.get("get", {}).get("responses", {}).get("200", {}).get("content", {})
            if "{" not in address and "/api/v1/" not in address and "application/json" in answers:
                addresses.add(address)
    return [f"{person['who']} {address}" for person in demo.facts["signIns"] for address in addresses]


def one_per_route(answers: dict[str, Any]) -> list[str]:
    """Of the pages that opened, one for each sign-in and route."""
    opened = sorted(page for page, answer in answers.items() if not isinstance(answer, int))
    return list({re.sub(r"[0-9a-f]{8}-[0-9a-f-]{27}", "{}", page): page for page in opened}.values())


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


def answer_of(opener: urllib.request.OpenerDirector, address: str) -> Any:
    """What a program reads there; the status alone of a refusal or a file."""
    try:
        with opener.open(urllib.request.Request(address, headers={"Accept": "application/json"}), timeout=90) as answer:
            return json.load(answer) if answer.headers.get_content_type() == "application/json" else answer.status
    except urllib.error.HTTPError as refusal:
        return refusal.code


def leaves(value: Any, place: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from leaves(inner, f"{place}.{key}")
    elif isinstance(value, list):
        for inner in value:
            yield from leaves(inner, f"{place}[]")
    else:
        yield place, value
