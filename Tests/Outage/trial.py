"""`deploy/test Outage`: each service is stopped in turn on a school morning. The rest works, and nothing false is said."""

import html
import json
import os
import random
import re
import subprocess
import sys
import time
import urllib.request
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "deploy"), str(ROOT / "deploy" / "demo")]
from chaos import stopped  # noqa: E402
from school import LISTS, Demo, rows  # noqa: E402
from small_school import SmallSchool, publish  # noqa: E402
from stack.layout import SERVICES  # noqa: E402
from waiting import awaited, settled  # noqa: E402

Browser = urllib.request.OpenerDirector
PAGE = {"Accept": "text/html", "Accept-Language": "ru"}
NO_ENTRY = "не было входа в школу"
NO_DATA = "нет данных турникетов с"
MENU = json.loads((ROOT / "Shared" / "Web" / "Views" / "menu.json").read_text())
SHORTCUTS = {entry["childRoute"]: entry["address"] for entry in MENU["family"] if "childRoute" in entry}


@pytest.fixture(scope="module")
def demo() -> Iterator[Demo]:
    """A demo school of its own, unless ZVONOK_DEMO names one in which it is between nine and noon."""
    if "ZVONOK_DEMO" in os.environ:
        yield Demo()
        return
    folder, ports = ROOT / ".run-tests" / "outage", os.environ.get("ZVONOK_TEST_PORTS", "26400")
    os.environ.update(ZVONOK_RUN=str(folder), ZVONOK_PORTS=ports, ZVONOK_DEMO=str(folder / "demo.json"))
    subprocess.run([ROOT / "deploy" / "down", "--wipe"], stdout=subprocess.DEVNULL)
    try:
        subprocess.run([ROOT / "deploy" / "up", "--detach", "--for-tests"], check=True, stdout=subprocess.DEVNULL)
        yield Demo()
    finally:
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], stdout=subprocess.DEVNULL)


def eventually(what: str, is_so: Callable[[], object]) -> None:
    """Waits for what takes the services minutes."""
    end = time.monotonic() + 600
    while not is_so():
        assert time.monotonic() < end, f"{what}: not within ten minutes"
        time.sleep(3)


def page(demo: Demo, browser: Browser, address: str) -> tuple[int, str]:
    """Status and main part of the page at which a link ends."""
    status, text = demo.request(browser, address, headers=PAGE)
    return status, text.partition("<main")[2].partition("</main>")[0]


def words(demo: Demo, browser: Browser, address: str) -> str:
    return " ".join(re.sub(r"<[^>]+>", " ", page(demo, browser, address)[1]).lower().split())


def sections(main: str) -> set[str]:
    """Zvonok's listed addresses, with the section's own in place of a menu's shortcut to one child's page.

    The link to a gradebook on another site is no section, and is never opened.
    """
    found = map(html.unescape, re.findall(r'<li[^>]*><a href="(/[^"]*)"', main))
    return {SHORTCUTS.get(re.sub(r"[0-9a-f-]{36}", "{child}", address), address) for address in found}


def work(demo: Demo, browsers: dict[str, Browser], without: str) -> list[tuple[str, int]]:
    """Does one job in each running service. Gives the rows that must exist afterwards, each kind with its count."""
    token, card_of = uuid.uuid4(), {line["person_number"]: line["number"] for line in rows(LISTS / "cards.csv")}
    child, number = random.choice(demo.ask(
        "select p.id, p.roster_number from journal.directory_pupil p join journal.directory_pupil own using (class_id)"
        f" where own.roster_number = '{demo.facts['family'][0]}' and p.id <> own.id"
        " and (select bool_and(status = 'active') from access.card where person_id = p.id)"
        f" and (select array_agg(direction) from access.passage where person_id = p.id and day = '{demo.today}') = '{{entered}}'"))
    feed = f"notifier.notice where child_id = '{child}' and changed_at > '{demo.ask('select now()')[0][0]}' and not ended and kind ="
    if without != "ledger":
        demo.send(browsers["accountant"], f"/ledger/children/{child}/top-ups", {"id": token, "amount": "200", "receipt": token.hex[:8]})
    if without != "journal":
        demo.send(browsers["class-teacher"], f"/journal/children/{child}/remarks", {"id": token, "text": "Нет тетради.", "for": "parents"})
    if without != "notifier":
        teacher = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "class-teacher")
        [to] = demo.ask("select 'teachers', u.class_id, t.id from notifier.directory_pupil u, notifier.directory_person t"
                        f" where u.id = '{child}' and t.roster_number = '{teacher}'")
        sent = demo.send(browsers["guardian"], "/notifier/messages", {"to": " ".join(to), "subject": "Вопрос", "text": token.hex})
        assert token.hex in words(demo, browsers["class-teacher"], f"/notifier/messages/{sent['id']}")
    is_sold = without not in ("canteen", "ledger")
    if without != "canteen":
        bun = next(item["item"] for item in demo.goods() if item["name"] == "Булочка с маком")
        sale = {"saleID": str(token), "card": card_of[number], "items": [{"item": bun, "quantity": 1}]}
        key = {"Authorization": f"Bearer {demo.facts['till']['key']}"}

        def sell() -> str:
            return json.loads(demo.request(demo.opener(), "/canteen/tills/self/sales", data=sale, headers=key)[1])["state"]

        awaited("the till's answer", lambda: sell() == ("completed" if is_sold else "notPaid"))
    publish(demo, demo.facts["devices"]["gate-1"], card_of[number], "out")
    return [
        (f"{feed} 'left'", 1), (f"{feed} 'topUp'", without != "ledger"), (f"{feed} 'remark'", without != "journal"),
        (f"{feed} 'purchase'", is_sold), (f"ledger.charge where sale_id = '{token}' and state = 'posted'", is_sold),
        (f"{feed} 'refusal' and facts::text like '%notEnoughMoney%'", 0)]


@pytest.mark.parametrize("service", SERVICES)
def test_everybody_works_without(demo: Demo, service: str) -> None:
    """Every role is led to all its other sections, and they open. What is done meanwhile reaches the family once."""
    browsers = {person["who"]: demo.signed_in(person["who"]) for person in demo.facts["signIns"]}
    menus = {who: sections(page(demo, browser, "/identity/sections")[1]) for who, browser in browsers.items()}
    given_up = demo.queued()[1]
    refused: dict[tuple[str, str], int] = {}
    with stopped(demo, service):
        expected = work(demo, browsers, service)
        status, entrance = page(demo, demo.opener(), "/")
        assert ("Служба входа не отвечает" if service == "identity" else 'name="password"') in entrance, status
        for who, browser in browsers.items():
            status, main = page(demo, browser, f"/{service}/page")
            offered = sections(main)
            assert status == 503 and offered >= {one for one in menus[who] if not one.startswith(f"/{service}/")}, who
            refused |= {(who, address): status for address in offered if (status := page(demo, browser, address)[0]) != 200}
            status, main = page(demo, browser, "/")
            assert status == 200 or sections(main) == offered, who
    assert not refused
    assert settled(demo) and demo.queued()[1] == given_up
    assert [(found, int(demo.ask(f"select count(*) from {found}")[0][0])) for found, _ in expected] == expected
    demo.run("ledger", "verify")


def test_readings_that_wait_make_nobody_absent(demo: Demo, tmp_path: Path) -> None:
    """Access stops after the day's first passage. Three pupils enter meanwhile, and the fifth stays away."""
    school = SmallSchool(demo, tmp_path)
    teacher, mother, truants_mother = school.signed_in("T"), school.mother(1), school.mother(4)
    today, meal = f"/journal/classes/{school.class_id}/today", f"/canteen/classes/{school.class_id}/eaten?meal=lunch"
    suspected = f"journal.discrepancy where class_id = '{school.class_id}'"

    def run_journals_round() -> None:
        """It runs at every start, and then every five minutes."""
        with stopped(demo, "journal"):
            pass
        metrics = demo.facts["services"]["journal"]["health"] + "/metrics"
        ended = rb'zvonok_round_ended_timestamp_seconds\{[^}]*"gate and register"[^}]*\} [1-9]'
        awaited("Journal's round", lambda: re.search(ended, urllib.request.urlopen(metrics, timeout=30).read()))

    school.enter(0)
    eventually("the passages are confirmed", lambda: re.search(r"до [\d:]+ вход в школу не отмечен", words(demo, mother, "/")))
    with stopped(demo, "access"):
        for pupil in (1, 2, 3):
            school.enter(pupil)
        for browser, address in ((teacher, today), (teacher, meal), (mother, "/")):
            eventually(f"{address} misses the data", lambda one=(browser, address): NO_DATA in words(demo, *one))
            said = words(demo, browser, address)
            assert not re.search("отсутствуют|поставить им|не входил|входа в школу|школу не отмеч", said), address
        run_journals_round()
        # The hour after which parents are alerted is over.
        demo.ask(f"update journal.discrepancy set found_at = now() - interval '1 hour' where id in (select id from {suspected})")
        run_journals_round()
        assert demo.ask(f"select count(*), max(version) from {suspected}") == [["4", "0"]]
    eventually("the true alert is mailed", lambda: NO_ENTRY in school.letters(4).lower())
    assert settled(demo)
    assert demo.ask(f"select child_id from notifier.notice where school_id = '{school.id}' and kind = 'absence'") == [[school.pupils[4]]]
    assert NO_ENTRY not in school.letters(1).lower()
    assert "в школе с" in words(demo, mother, "/") and "вход в школу не отмечен" in words(demo, truants_mother, "/")
    assert words(demo, teacher, meal).count("не входил") == 1 and NO_DATA not in words(demo, teacher, today)
