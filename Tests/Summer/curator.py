"""The curator's part of the change of year, in Chromium at 1280 px, with every press counted."""

import collections
import contextlib
import os
import re
from collections.abc import Iterator
from pathlib import Path

from playwright.sync_api import Locator, Page, expect, sync_playwright
from school import Demo

ROOT = Path(__file__).resolve().parents[2]
#: In milliseconds. The change is one request, and a debug build on a crowded machine is slow.
PATIENCE = 180_000


def russian(english: str, service: str = "Identity") -> str:
    for catalogue in (ROOT / "Services" / service / "Views/ru.po", ROOT / "Shared/Web/Views/ru.po"):
        if found := re.search(f'^msgid "{re.escape(english)}"\nmsgstr "(.+)"', catalogue.read_text(), re.MULTILINE):
            return found.group(1)
    raise SystemExit(f"no page of {service} says «{english}»")


class Curator:
    """A press is a click on a link, button, box or fold; a choice from a list or of a file takes two. Typed fields are counted apart."""

    def __init__(self, page: Page, pictures: Path) -> None:
        self.page, self.pictures = page, pictures
        self.presses: collections.Counter[str] = collections.Counter()
        self.fields, self.step = 0, ""

    def press(self, what: Locator) -> None:
        self.presses[self.step] += 1
        what.first.click()

    def go(self, what: Locator) -> None:
        with self.page.expect_navigation():
            self.press(what)
        if wrong := self.page.locator(".wrong, .notice--alarm").all_inner_texts():
            raise SystemExit(f"{self.page.url}: {wrong}")

    def follow(self, name: str) -> None:
        self.go(self.page.locator("main").get_by_role("link", name=name, exact=True))

    def send(self, name: str, within: Locator | None = None) -> None:
        self.go((within or self.page.locator("main")).get_by_role("button", name=name))

    def type(self, name: str, text: str) -> None:
        self.fields += 1
        self.page.locator(f'[name="{name}"]').fill(text)

    def choose(self, name: str, value: str) -> None:
        self.presses[self.step] += 2
        self.page.locator(f'select[name="{name}"]').select_option(value)

    def unfold(self, field: str) -> Locator:
        part = self.page.locator("details", has=self.page.locator(f'[name="{field}"]'))
        if part.get_attribute("open") is None:
            self.press(part.locator("summary"))
        return part

    def photograph(self, name: str) -> None:
        self.page.screenshot(path=self.pictures / f"{name}.png", full_page=True)

    def open_change(self) -> None:
        section = self.page.get_by_role("link", name=russian("Change of year"), exact=True).filter(visible=True)
        if not section.count():
            self.go(self.page.locator("nav.nav").get_by_role("link", name=russian("People"), exact=True))
        self.go(section)

    def begin(self) -> None:
        self.step = "beginning"
        self.open_change()
        # A stage that has failed is played again from its start.
        if self.page.get_by_role("button", name=russian("Begin preparing")).count():
            self.send(russian("Begin preparing"))

    def arrange(self, finishing: str, teachers: dict[str, str]) -> None:
        """Takes the proposed terms, lets one class finish school, and names the class teachers of the fifth grade."""
        self.step = "calendar and classes"
        self.follow(russian("Next year's calendar and classes"))
        part = self.unfold(f"to-{finishing}")
        self.type(f"to-{finishing}", "")
        self.send(russian("Save"), part)
        part = self.unfold(f"teacher-{next(iter(teachers))}")
        for name, teacher in teachers.items():
            self.choose(f"teacher-{name}", teacher)
        self.send(russian("Save"), part)
        self.take_terms()

    def take_terms(self) -> None:
        self.go(self.page.locator('main a[href$="/school-year/next"]'))
        self.send(russian("Save the terms", "Journal"))
        self.follow(russian("To the change of year", "Journal"))

    def take_calendar(self) -> None:
        self.step = "calendar"
        self.follow(russian("Next year's calendar and classes"))
        self.take_terms()

    def decide(self, decisions: list[tuple[str, str, dict[str, str]]]) -> None:
        """Each is a class, a pupil of it, and what is chosen for him."""
        self.step = "decisions"
        self.follow(russian("A decision for every pupil"))
        for school_class, pupil, choices in decisions:
            self.go(self.page.locator(f'nav a[href*="/classes/{school_class}/"]'))
            self.press(self.page.locator(f"#pupil-{pupil}"))
            for name, value in choices.items():
                self.choose(name, value)
            self.send(russian("Decide for those who are ticked"))
            self.follow(russian("All classes and exceptions"))
        self.photograph("decisions")
        self.follow(russian("Change of year"))

    def bring(self, newcomers: Path) -> None:
        self.step = "newcomers"
        self.follow(russian("Newcomers"))
        self.follow(russian("Bring a list of newcomers"))
        self.presses[self.step] += 2
        with self.page.expect_navigation():
            self.page.locator("input[type=file]").set_input_files(newcomers)
        self.send(russian("Load"))
        expect(self.page.get_by_role("status").first).to_be_visible(timeout=PATIENCE)
        self.open_change()

    def preview(self, papers: dict[str, str]) -> None:
        self.step = "preview and orders"
        self.follow(russian("Preview of the change"))
        for name, text in papers.items():
            self.type(name, text)
        self.photograph("preview")

    def apply(self) -> None:
        self.send(russian("Apply today, at once"))

    def schedule(self) -> None:
        self.send(russian("Schedule for this day"))

    def take_groups(self) -> None:
        self.step = "groups, teachers, timetable"
        self.open_change()
        expect(self.page.locator(".year-parts [data-fragment]:empty")).to_have_count(0, timeout=PATIENCE)
        self.photograph("applied")
        self.follow(russian("Groups, teachers, timetable"))
        self.send(russian("Accept for all classes", "Journal"))
        self.send(russian("Keep last year's week", "Journal"))
        self.photograph("new-year")

    def report(self, pupils: int) -> None:
        print(f"\n  The curator's journey for {pupils} pupils: {self.presses.total()} presses and {self.fields} typed fields")
        for step, presses in self.presses.items():
            print(f"    {step:30}{presses:>4}", flush=True)


@contextlib.contextmanager
def signed_in(demo: Demo) -> Iterator[Curator]:
    """The browser keeps the machine's clock: by another one its waiting threads spin."""
    person = next(one for one in demo.facts["signIns"] if one["who"] == "curator")
    with contextlib.ExitStack() as running:
        libraries = os.environ.pop("LD_PRELOAD")
        driver = running.enter_context(sync_playwright())
        os.environ["LD_PRELOAD"] = libraries
        browser = driver.chromium.launch(executable_path="/usr/bin/chromium-headless-shell", args=["--no-sandbox"])
        running.callback(browser.close)
        page = browser.new_page(
            ignore_https_errors=True, locale="ru-RU", viewport={"width": 1280, "height": 900}, base_url=demo.facts["address"])
        page.set_default_timeout(30_000)
        page.set_default_navigation_timeout(PATIENCE)
        page.goto("/identity/sign-in")
        page.fill("input[name=login]", person["login"])
        page.fill("input[name=password]", person["password"])
        page.keyboard.press("Enter")
        page.wait_for_url(lambda address: "sign-in" not in address)
        curator = Curator(page, Path(demo.facts["folders"]["logs"]))
        running.callback(curator.photograph, "last-page")
        yield curator
