"""What the browser tests share: the running demo system, and browsers in which somebody has signed in.

`deploy/test` starts a system of its own and names its demo.json in ZVONOK_DEMO. Waiting is done for what a person would see,
never for a time.
"""
import contextlib
import email
import email.policy
import json
import re
import subprocess
import sys
import time
import types
import uuid
from collections.abc import Generator, Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import ConsoleMessage, Locator, expect, sync_playwright

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "deploy" / "demo"))
sys.path.append(str(ROOT / "Tests" / "Deploy"))
import another_clock  # noqa: E402
from faults import Fault, Faults  # noqa: E402
from guard import Guard, report  # noqa: E402
from letters import inbox  # noqa: E402
from school import Demo, LISTS, rows, write  # noqa: E402

# A crowded machine shows the same page later.
expect.set_options(timeout=20_000)
PHONE = {"width": 390, "height": 844}
DESK = {"width": 1280, "height": 900}
SWITCHED_OFF = [
    # A new frame for every page and a spare process for every visitor cost time, and no page sees them.
    "RenderDocument", "SpareRendererForSitePerProcess",
    # What Playwright switches off in a headless shell; our list takes the place of its own.
    "AvoidUnnecessaryBeforeUnloadCheckSync", "AvoidCorsURLLoaderRestartOnRedirect", "PaintHolding", "ThirdPartyStoragePartitioning",
    "NetworkTimeServiceQuerying", "OptimizationHints",
]


def pytest_addoption(parser):
    parser.addoption("--one-width", action="store_true", help="a journey with the cases `phone` and `desk` is made only in the first")
    parser.addoption("--fresh-demo", action="store_true", help="the demo was started for this run, so the faults of its loading count too")
    parser.addoption("--no-skips", action="store_true", help="a test that skips itself fails")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "provokes(*patterns): the faults that the test causes, as regular expressions for their beginnings")
    config.addinivalue_line("markers", "last: the test runs after all others")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    made = yield
    if made.skipped and item.config.getoption("--no-skips"):
        made.outcome, made.longrepr = "failed", f"no test may skip on the fixed school day: {made.longrepr}"
    return made


def pytest_collection_modifyitems(config, items):
    items.sort(key=lambda item: item.get_closest_marker("last") is not None)
    if not config.getoption("--one-width"):
        return
    first = {}
    repeats = [item for item in items if item.name.endswith(("[phone]", "[desk]")) and first.setdefault(item.function, item) is not item]
    config.hook.pytest_deselected(items=repeats)
    items[:] = [item for item in items if item not in repeats]


@pytest.fixture(scope="session")
def demo():
    return Demo(stays_connected=True)


@pytest.fixture(scope="session")
def faults(demo: Demo, pytestconfig: pytest.Config) -> Faults:
    return Faults(demo, skips_earlier=not pytestconfig.getoption("--fresh-demo"))


@pytest.fixture(scope="session")
def guard(faults: Faults) -> Iterator[Guard]:
    """Fails the run at its end for the faults that no test has failed for."""
    made = Guard()
    yield made
    made.begin("after the last test", [], time.time())
    if found := made.judge(faults.remaining()) + made.late:
        pytest.fail(report(found), pytrace=False)


@pytest.fixture(autouse=True)
def seen_faults(request: pytest.FixtureRequest, guard: Guard, faults: Faults) -> Iterator[list[Fault]]:
    """Fails a test for the undeclared faults that the logs show, or that its browsers add to this list."""
    guard.begin(request.node.nodeid, [pattern for mark in request.node.iter_markers("provokes") for pattern in mark.args], time.time())
    seen: list[Fault] = []
    yield seen
    if found := guard.judge(seen + faults.logged()):
        pytest.fail(report(found), pytrace=False)


@pytest.fixture(autouse=True)
def clicks_wait_for_their_page(monkeypatch: pytest.MonkeyPatch) -> None:
    """Makes a click that leads to another address wait until that page has loaded.

    Playwright returns as soon as the page begins to arrive. A test would then count its rows, or press its buttons, too early.
    """
    click = Locator.click

    def click_and_wait(locator: Locator, **options: object) -> None:
        address = locator.page.url
        click(locator, **options)
        if locator.page.url != address:
            locator.page.wait_for_load_state()

    monkeypatch.setattr(Locator, "click", click_and_wait)


@pytest.fixture(scope="session")
def launch():
    """Starts a Chromium by the name of its program, with further switches."""
    with contextlib.ExitStack() as running:
        with another_clock.for_browsers():
            driver = running.enter_context(sync_playwright())

        def start(program, *switches):
            # What a page keeps for the time without a network is fetched by the browser itself, which `ignore_https_errors` does not reach.
            browser = driver.chromium.launch(
                executable_path=f"/usr/bin/{program}", args=["--no-sandbox", "--ignore-certificate-errors", *switches])
            running.callback(browser.close)
            return browser

        yield start


@pytest.fixture(scope="session")
def chromium(launch):
    """The same engine without tabs and address bar, which the whole browser builds anew for every visitor at more cost than our pages."""
    return launch("chromium-headless-shell", "--disable-gpu", "--in-process-gpu", f"--disable-features={','.join(SWITCHED_OFF)}")


@pytest.fixture(scope="session")
def states():
    """Cookies of those who have signed in already, and when they did."""
    return {}


class Visitor:
    """A browser of one person."""

    def __init__(self, demo, chromium, size, state=None, language="ru-RU", agent=None):
        # Whether the certificate is good is tested by the day, whose client trusts the installation's authority alone.
        self.context = chromium.new_context(
            ignore_https_errors=True, locale=language, viewport=size, storage_state=state, base_url=demo.facts["address"],
            user_agent=agent)
        self.context.set_default_timeout(20_000)
        self.complaints = []
        self.faults: list[Fault] = []
        self.context.on("console", self.note_server_error)
        self.page = self.context.new_page()
        self.page.on("console", lambda said: self.complaints.append(said.text) if said.type == "error" else None)
        self.page.on("pageerror", lambda error: self.complaints.append(str(error)))

    def note_server_error(self, said: ConsoleMessage) -> None:
        """The proxy's log lacks polls, and the responses of other servers."""
        if status := re.search(r"the server responded with a status of (5\d\d)", said.text):
            self.faults.append(Fault.now(f"{status[1]} in a browser {urlsplit(said.location['url']).path}"))

    def go(self, path, status=200):
        answer = self.page.goto(path)
        assert answer.status == status, f"{path}: {answer.status}"
        return self.page


@pytest.fixture
def visitor(demo, chromium, states, seen_faults):
    """Makes browsers: `visitor("guardian")` is somebody of demo.json, `visitor()` nobody."""
    made = []

    def make(who=None, size=DESK, language="ru-RU", agent=None):
        # A token of five minutes is renewed once: two browsers that begin with the same old one would end the session.
        person = next((p for p in demo.facts["signIns"] if p["who"] == who), None)
        if person and (who not in states or time.monotonic() - states[who][1] > 200 or states[who][2] != person["login"]):
            states[who] = (signed_in_state(demo, chromium, person), time.monotonic(), person["login"])
        one = Visitor(demo, chromium, size, states[who][0] if who else None, language, agent)
        made.append(one)
        return one

    yield make
    complaints = [text for one in made for text in one.complaints]
    for one in made:
        one.context.close()
        seen_faults.extend(one.faults)
    # A page that breaks its own content security policy, or fails in a script, is broken however it looks. (A browser reports
    # every answer of 400 and more, also where a test asks for one. Those of 500 and more are the guard's to judge.)
    assert [text for text in complaints if "the server responded with a status of" not in text] == []


def signed_in_state(demo, chromium, person):
    """The cookies of somebody who has sent the form for signing in; no page is drawn for it."""
    address = demo.facts["address"]
    with chromium.new_context(ignore_https_errors=True, locale="ru-RU") as context:
        answer = context.request.post(
            f"{address}/identity/sign-in", form={"login": person["login"], "password": person["password"]},
            headers={"origin": address, "accept": "text/html"}, max_redirects=0)
        assert answer.status == 303 and "sign-in" not in answer.headers["location"], f"{person['who']} cannot sign in: {answer.status}"
        return context.storage_state()


def sign_in(page, login, password):
    page.goto("/identity/sign-in")
    page.fill("input[name=login]", login)
    page.fill("input[name=password]", password)
    page.keyboard.press("Enter")
    page.wait_for_url(lambda address: "sign-in" not in address)


def press(page, key):
    """Presses a key that leads to another page."""
    with page.expect_navigation():
        page.keyboard.press(key)


def submit(page, name, within="main"):
    """Presses a button that leads to another page."""
    with page.expect_navigation():
        page.locator(within).get_by_role("button", name=name, exact=True).first.click()


def fits(page):
    """Nothing sticks out at the side. A click on a link returns before the style sheets have come, and without them a page is wide."""
    page.wait_for_load_state()
    width, room = page.evaluate("[document.documentElement.scrollWidth, document.documentElement.clientWidth]")
    assert width <= room, f"{page.url} is {width} px wide"


def open_part(page, title):
    """Opens the folded part of a page that has this heading, and gives it."""
    part = page.locator("details", has=page.locator("summary").get_by_role("heading", name=title, exact=True)).last
    if part.get_attribute("open") is None:
        part.locator("summary").first.click()
    return part


def unfold(page):
    """Opens what the home page has folded: each child's whole day, and the rest of what waits."""
    for fold in page.locator("main summary", has_text=re.compile(r"^(Весь день|Ещё \d)")).or_(page.locator(".awaited summary")).all():
        if fold.evaluate("summary => !summary.parentElement.open"):
            fold.click()
    return page


def mean_it(page):
    """Confirms marks if the gradebook asks: at the hour of the test the lesson may not have begun."""
    if page.locator("button[name=ahead]").count():
        submit(page, "Да, сохранить за этот урок")


def reloaded(page, seconds=30):
    """The page again and again, until whoever looks at it finds what he waits for; the others hear of everything a moment later."""
    end = time.time() + seconds
    yield page
    while time.time() < end:
        time.sleep(0.2)
        page.reload()
        yield page


#: Good by ID-08 and in no list of common ones.
PASSWORD = "Sirenevyj4Tuman9"


def give_login(demo, number):
    """Lets somebody of the lists sign in, by a login of his own; as often as one likes."""
    login = f"browser-{number.lower()}-{uuid.uuid4().hex[:4]}"
    demo.run("identity", "set-password", "--number", number, "--login", login, "--password-stdin", given=PASSWORD + "\n")
    # Somebody of demo.json comes in by the new one from now on.
    for person in demo.facts["signIns"]:
        if person["number"] == number:
            person.update(login=login, password=PASSWORD)
    return login


@pytest.fixture
def guardian(demo):
    """Makes guardians of the demo school whom no other test has: `guardian(2)` is the first parent of two children and signs in by her login.

    `where` is a further condition in SQL about her, `p`.
    """
    def make(children=1, younger_than=100, where="true"):
        number, person = demo.ask(f"""
            select p.roster_number, p.id from identity.person p where p.kind = 'guardian' and not p.ended and p.roster_number ~ '^R[0-9]+$'
                and not exists (select from identity.login l where l.person_id = p.id)
                and (select count(*) filter (where is_primary) = {children} and count(*) = {children}
                     from identity.guardianship g where g.guardian_id = p.id and not g.ended)
                and not exists (select from identity.guardianship g join identity.person c on c.id = g.child_id
                     where g.guardian_id = p.id and age(c.birth_on) >= interval '{younger_than} years')
                and {where}
            order by p.roster_number limit 1""")[0]
        login = give_login(demo, number)
        kids = demo.ask(f"""
            select c.id, c.given_name, c.surname, u.class_id, u.account_number, u.pupil_code from identity.guardianship g
                join identity.person c on c.id = g.child_id join identity.pupil u on u.person_id = c.id
            where g.guardian_id = '{person}' and not g.ended order by c.birth_on""")
        names = "id given surname school_class account code".split()
        return types.SimpleNamespace(
            number=number, id=person, login=login, children=[types.SimpleNamespace(**dict(zip(names, line))) for line in kids])

    return make


@pytest.fixture
def teacher_of(demo, visitor):
    """A browser of the class teacher of a class."""

    def make(school_class, size):
        number = demo.ask(
            "select p.roster_number from identity.role_held r join identity.person p on p.id = r.person_id"
            f" where r.role = 'classTeacher' and r.class_id = '{school_class}' and not r.ended"
        )[0][0]
        known = next((person["who"] for person in demo.facts["signIns"] if person.get("number") == number), None)
        if known:
            return visitor(known, size)
        one = visitor(size=size)
        sign_in(one.page, give_login(demo, number), PASSWORD)
        return one

    return make


@pytest.fixture(scope="session")
def second_school(demo):
    """Another school in the same system, and the login of its curator."""
    folder = demo.file.parent / "lists" / "second"
    folder.mkdir(exist_ok=True)
    name = "Лицей «Заречный»"
    write(folder / "school.csv", ["school", "name", "time_zone", "modules"], [["second", name, demo.facts["zone"], "canteen;entrance;wallet"]])
    write(folder / "classes.csv", ["school", "class"], [["second", f"{grade}З"] for grade in range(1, 12)])
    write(folder / "staff.csv", "school staff_number surname given_name patronymic gender role class subject phone email".split(),
          [["second", "Z001", "Лебедева", "Анна", "Ильинична", "f", "curator", "", "", "", ""],
           ["second", "Z002", "Счётова", "Вера", "Львовна", "f", "accountant", "", "", "", ""],
           ["second", "Z003", "Добрая", "Ольга", "Львовна", "f", "socialPedagogue", "", "", "", ""]])
    demo.run("identity", "import-roster", folder, "--wait")
    return types.SimpleNamespace(name=name, curator=give_login(demo, "Z001"))


@pytest.fixture
def family(demo):
    """The children of the demo mother: number, identifier, given name, card."""
    cards = {line["person_number"]: line["number"] for line in rows(LISTS / "cards.csv")}
    found = []
    for number in demo.facts["family"]:
        child, given = demo.ask(f"select id, given_name from journal.directory_person where roster_number = '{number}'")[0]
        found.append({"number": number, "id": child, "given": given, "card": cards[number]})
    return found


@pytest.fixture
def gate(demo):
    """Publishes one reading of a card over MQTT with QoS 1, as a turnstile does."""
    device = demo.facts["devices"]["gate-1"]
    count = iter(range(1, 1000))
    boot = time.time_ns() // 1000

    def read(card, way):
        import datetime
        host, port = demo.facts["mqtt"].split(":")
        body = {"boot": boot, "seq": next(count), "at": datetime.datetime.now(demo.zone).isoformat(timespec="seconds"), "card": card, "direction": way}
        subprocess.run(
            ["mosquitto_pub", "-h", host, "-p", port, "-u", device["user"], "-P", device["password"], "-i", device["user"], "-q", "1",
             "-t", device["mqttTopic"], "-m", json.dumps(body)], check=True, timeout=30)

    return read


def wait_for(find, what, seconds=90):
    """What `find` gives, as soon as it gives something; it fails with the words of `what` when that is too long."""
    end = time.time() + seconds
    while True:
        if found := find():
            return found
        assert time.time() < end, f"{what}: not within {seconds} s"
        time.sleep(0.1)


def mentions(text: str, given: str) -> bool:
    """Whether a Russian text has a given name in any grammatical case."""
    return given in text or {"Павел": "Павл", "Лев": "Льв", "Пётр": "Петр"}.get(given, given.rstrip("аяйь")) in text


def letters_to(demo, address):
    """The letters to an address, the newest first."""
    for message in reversed(json.loads(inbox(demo))["messages"]):
        if address in message["recipients"]["to"]:
            yield email.message_from_string(inbox(demo, f"/messages/{message['id']}.source"), policy=email.policy.default)


def letter_to(demo, address):
    """The newest letter to an address, as soon as there is one."""
    return wait_for(lambda: next(letters_to(demo, address), None), f"a letter to {address}")


def link_to(demo, address, path):
    """The link to a path in the newest letter to an address that has one, as soon as there is one."""
    def find():
        found = (re.search(rf"https://\S+{path}\S+", body(letter, "plain")) for letter in letters_to(demo, address))
        return next((link.group(0) for link in found if link), None)

    return wait_for(find, f"a letter to {address} with a link to {path}")


def body(letter, kind):
    return letter.get_body((kind,)).get_content()
