"""Finds the pages that the demo's people get, and what each costs."""

from __future__ import annotations

import html
import itertools
import json
import re
import urllib.error
import urllib.parse
import urllib.request
from collections import Counter, deque
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path

from meter import Bill, Meter, common
from school import Demo

FAMILY = ["guardian", "pupil"]
#: They open all that they may. The rest of the staff opens what nobody before them got.
THOROUGH = [*FAMILY, "class-teacher"]
#: Streams, scripts, and ways out of a session or to another system.
NO_PAGE = re.compile(r"/live$|\.js$|sign-out|renewal|gosuslugi|unsubscribe")
IDENTIFIER = re.compile(r"[0-9a-fA-F-]{36}")
SEARCH_FIELDS = {"q", "search", "words", "name", "who", "reader"}


@dataclass(frozen=True, order=True)
class Page:
    who: str
    route: str
    address: str

    @property
    def service(self) -> str:
        return self.route.split("/")[1]

    def __str__(self) -> str:
        return f"{self.route} ({self.who})"


def opened(demo: Demo, browser: urllib.request.OpenerDirector, address: str) -> tuple[str, str] | None:
    """Where the browser arrives, and what it reads there; nothing for a refusal."""
    request = urllib.request.Request(demo.facts["address"] + address, headers={"Accept": "text/html"})
    try:
        with browser.open(request, timeout=90) as answer:
            return answer.url.removeprefix(demo.facts["address"]), answer.read().decode(errors="replace")
    except urllib.error.HTTPError as refusal:
        if refusal.code >= 500:
            raise RuntimeError(f"{address} answered {refusal.code}\n{last_errors(demo, address.split('/')[1])}") from None
        return None


def last_errors(demo: Demo, service: str) -> str:
    """The installation's logs are deleted with it, so a failure has to quote them."""
    lines = (Path(demo.facts["folders"]["logs"]) / f"{service}.log").read_text(errors="replace").splitlines()
    return "\n".join([line for line in lines if '"level":"error"' in line][-3:])


class Walk:
    """Starts from each route that needs no more than a child, a class or a school, and follows the links that it is shown."""

    def __init__(self, demo: Demo) -> None:
        self.demo = demo
        child, school_class, school, surname = demo.ask(
            "select u.person_id, u.class_id, u.school_id, p.surname from identity.pupil u join identity.person p on p.id = u.person_id"
            f" where p.roster_number = '{demo.facts['family'][0]}'")[0]
        documents = [json.loads(demo.request(demo.opener(), f"/{service}/openapi.json?all=1")[1]) for service in demo.facts["services"]]
        paths = {path: methods["get"] for document in documents
                 for path, methods in document["paths"].items() if "get" in methods and "/api/v1/" not in path}
        # A word in a path outranks a value.
        self.routes = [(route, re.compile(re.sub(r"\\\{\w+\\\}", "[^/]+", re.escape(route))))
                       for route in sorted(paths, key=lambda route: route.count("{"))]
        self.known: dict[str, str | None] = {}
        self.starts = []
        for route, operation in paths.items():
            address = route.replace("{child}", child).replace("{class}", school_class).replace("{school}", school)
            searches = SEARCH_FIELDS & {field["name"] for field in operation.get("parameters", []) if field["in"] == "query"}
            if "{" not in address:
                self.starts += [address, *(f"{address}?{field}={urllib.parse.quote(surname)}" for field in sorted(searches))]

    def route_of(self, address: str) -> str | None:
        shape = IDENTIFIER.sub("0", urllib.parse.urlsplit(address).path)
        if shape not in self.known:
            route = next((route for route, pattern in self.routes if pattern.fullmatch(shape)), None)
            self.known[shape] = route if route and not NO_PAGE.search(route) else None
        return self.known[shape]

    def kind_of(self, address: str) -> tuple[str | None, frozenset[str]]:
        """A route is another page with other fields in its query."""
        return self.route_of(address), frozenset(urllib.parse.parse_qs(urllib.parse.urlsplit(address).query))

    def pages(self) -> list[Page]:
        others = [one["who"] for one in self.demo.facts["signIns"] if one["who"] not in THOROUGH and "guardian" not in one["who"]]
        found: list[Page] = []
        for who in THOROUGH + others:
            found += self.pages_of(who, without=[page for page in found if who in others and page.who not in FAMILY])
            print(f"{len(found)} pages found, with those of {who}", flush=True)
        return sorted(found)

    def pages_of(self, who: str, without: list[Page]) -> list[Page]:
        browser, found = self.demo.signed_in(who), list[Page]()
        done, tries = {self.kind_of(page.address) for page in without}, Counter[object]()
        waiting, seen = deque(self.starts), set(self.starts)
        while waiting:
            address = waiting.popleft()
            route, _ = kind = self.kind_of(address)
            tries[kind] += 1
            if not route or kind in done or tries[kind] > 2 or not (answer := opened(self.demo, browser, address)):
                continue
            arrived, text = answer
            if arrived == address:
                done.add(kind)
                found.append(Page(who, route, address))
            for link in [arrived, *re.findall(r'(?:href|action|data-fragment)="([/?][^"#]*)', text)]:
                link = urllib.parse.quote(urllib.parse.urljoin(arrived, html.unescape(link)), safe="/?&=%+:,")
                if link not in seen:
                    seen.add(link)
                    waiting.append(link)
        return found


def bills(
    demo: Demo, meter: Meter, pages: Iterable[Page], warming: int = 0, is_plausible: Callable[[Page, Bill], bool] = lambda *_: False,
) -> dict[Page, Bill]:
    """What each page costs its service. A bill is what three openings have in common, unless fewer give a plausible one."""
    found = {}
    for who, own in itertools.groupby(pages, key=lambda page: page.who):
        for number, page in enumerate(own):
            # A token holds for minutes, and a page with an old one is a way through Identity.
            if number % 40 == 0:
                browser = demo.signed_in(who)

            def open_it(page: Page = page, browser: urllib.request.OpenerDirector = browser) -> None:
                if opened(demo, browser, page.address) is None:
                    raise RuntimeError(f"{page} is refused now")

            for _ in range(warming):
                open_it()
            bill = meter.bill(open_it, [page.service])
            for _ in range(2):
                if not is_plausible(page, bill):
                    bill = common(bill, meter.bill(open_it, [page.service]))
            found[page] = bill
        print(f"{len(found)} pages counted, with those of {who}", flush=True)
    return found
