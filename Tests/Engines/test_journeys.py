"""`deploy/test Engines`: the main journeys of the gradebook, the till and the home page in Firefox and WebKitGTK."""

import datetime
import json
import subprocess
import sys
import time
import uuid
from collections.abc import Iterator
from pathlib import Path

import drivers
import pytest
from drivers import wait_for
from window import ENTER, F2, Window

ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "deploy" / "demo"), str(ROOT / "Tests" / "Browser")]
from faults import Faults  # noqa: E402
from school import LISTS, Demo, rows  # noqa: E402

CELLS = "main td.open input[data-cell]:first-child"


@pytest.fixture(scope="session")
def demo() -> Demo:
    return Demo()


@pytest.fixture(params=["firefox", "webkit"])
def window(request: pytest.FixtureRequest, demo: Demo, tmp_path: Path) -> Iterator[Window]:
    """A new browser. The test fails if the services log a fault meanwhile."""
    faults = Faults(demo, skips_earlier=True)
    with getattr(drivers, request.param)(tmp_path) as send:
        made = Window(send, demo.facts["address"])
        made.resize(1280, 1000)
        yield made
    assert faults.logged() == []


def sign_in(window: Window, demo: Demo, who: str) -> None:
    person = next(one for one in demo.facts["signIns"] if one["who"] == who)
    window.go("/identity/sign-in")
    for name in ("login", "password"):
        window.click(f"input[name={name}]")
        window.type(person[name])
    window.type(ENTER)
    wait_for(lambda: window.run("return !location.pathname.includes('sign-in')"), f"{who} is signed in")


def test_a_teacher_types_marks_and_a_topic_and_presses_a_key_of_the_keypad(window: Window, demo: Demo) -> None:
    def values() -> list[str]:
        return list(window.run("return [...document.querySelectorAll(arguments[0])].slice(0, 4).map((cell) => cell.value)", CELLS))

    sign_in(window, demo, "class-teacher")
    window.go("/journal/gradebook")
    window.click("[aria-labelledby=today] a.at-desk")
    window.see(CELLS)
    marks = ["4" if "5" in value else "5" for value in values()]
    window.click(CELLS)
    window.type("".join(mark + ENTER for mark in marks))
    window.see(".grid-state", "Все клетки записаны")
    window.reload()
    # A mark that is typed over an absence may stand beside it.
    assert [value[-1:] for value in values()] == marks and window.fits()

    topic = uuid.uuid4().hex[:8]
    window.click("[name=topic]")
    window.type(topic)
    window.click("[data-save]")
    # The topic saves itself before the form is sent, and the form's answer would break off the next navigation.
    window.see(".notice[role=status]", "Сохранено")
    wait_for(lambda: demo.ask(f"select 1 from journal.lesson where topic like '%{topic}%'"), "the topic is saved")

    window.go(wait_for(lambda: window.run("return document.querySelector('thead .open')?.dataset.lesson"), "the table is shown"))
    window.click(".keypad-class label")
    window.click(".keypad-keys button[value='3']")
    window.see(".keypad-last", "Записано")
    window.click(".keypad-last button")
    window.see(".keypad-last", "Отменено")
    window.reload()
    assert marks[0] in window.run("return document.querySelector('.keypad-signs').textContent")


def test_a_cashier_sells_by_card_and_for_coins(window: Window, demo: Demo) -> None:
    [[pupil, surname, card]] = demo.ask(f"""
        select p.id, n.surname, upper(lpad(to_hex(c.value), 10, '0')) from canteen.directory_pupil p
        join canteen.directory_person n on n.id = p.id and not n.ended
        join canteen.directory_class k on k.id = p.class_id and k.grade >= 5
        join canteen.account_hint h on h.person_id = p.id and h.is_open and h.daily_limit_kopecks is null
        join canteen.known_card c on c.person_id = p.id and c.status = 'active' and c.valid_until is null and c.mask = 1099511627775
        where p.school_id = (select id from canteen.directory_school where code = 'demo')
            and not p.ended and h.balance_kopecks - h.held_kopecks > 30000 and to_hex(c.value) ~ '[a-f]'
            and not exists (select from canteen.diet d where d.person_id = p.id)
            and not exists (select from canteen.ban b where b.person_id = p.id)
            and not exists (select from canteen.sale s where s.person_id = p.id and s.day = '{demo.today}')
        order by p.id limit 1""")
    sign_in(window, demo, "cashier")
    window.go("/canteen/till")
    window.see("[data-ready]")
    # A reader types the card's number and Enter.
    window.type(card + ENTER)
    window.see(".buyer h2", surname)
    window.click(".tile", "Чай с лимоном")
    window.click(".pay")
    window.see("[data-paid]", "Оплачено")
    assert demo.ask(f"""
        select c.state from canteen.sale s join ledger.charge c on c.sale_id = s.id
        where s.person_id = '{pupil}' and s.day = '{demo.today}'""") == [["posted"]]

    window.type(F2)
    window.click(".tile", "Чай с лимоном")
    window.type(F2 + "50")
    window.see(".after", "Сдача")
    window.type(ENTER)
    window.see("[data-paid]", "Оплачено наличными")
    assert window.fits()


def test_a_mother_sees_her_children_and_a_passage_without_reloading(window: Window, demo: Demo) -> None:
    def day() -> str:
        return str(window.run("return document.querySelector('.home-lines').textContent"))

    sign_in(window, demo, "guardian")
    window.go("/")
    wait_for(lambda: window.count(".home-lines > div") == len(demo.facts["family"]), "every child is shown")
    window.click("summary", "Как идёт учёба")
    window.see("dt", "Качество знаний")
    assert window.fits()

    number = demo.facts["family"][0]
    [[is_inside]] = demo.ask(f"""
        select coalesce((select is_entering from journal.gate_passage
            where person_id = (select id from journal.directory_person where roster_number = '{number}') and day = '{demo.today}'
            order by passed_at desc limit 1), false)""")
    wait_for(lambda: not window.count(".home-lines [aria-busy]"), "the lines are loaded")
    before = day()
    window.run("document.documentElement.dataset.untouched = 'yes'")
    gate, (host, port) = demo.facts["devices"]["gate-1"], demo.facts["mqtt"].split(":")
    reading = {
        "boot": time.time_ns() // 1000, "seq": 1, "at": datetime.datetime.now(demo.zone).isoformat(timespec="seconds"),
        "card": next(line["number"] for line in rows(LISTS / "cards.csv") if line["person_number"] == number),
        "direction": "out" if is_inside == "t" else "in"}
    subprocess.run(
        ["mosquitto_pub", "-h", host, "-p", port, "-u", gate["user"], "-P", gate["password"], "-i", gate["user"], "-q", "1",
         "-t", gate["mqttTopic"], "-m", json.dumps(reading)], check=True, timeout=30)
    wait_for(lambda: day() != before, "the passage is shown")
    assert window.run("return document.documentElement.dataset.untouched") == "yes"
