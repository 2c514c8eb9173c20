"""A telephone whose browser knows no layers of style sheets."""

import json
import subprocess
import uuid
from pathlib import Path

from another_clock import for_browsers
from conftest import PASSWORD

SEEN = """({
    knowsLayers: "CSSLayerBlockRule" in window, paper: getComputedStyle(document.body).backgroundColor, id: crypto.randomUUID(),
    sticksOut: document.documentElement.scrollWidth > innerWidth, text: document.querySelector("main").innerText,
    bar: [...document.querySelectorAll(".tabs-foot")].map((bar) => Math.round(innerHeight - bar.getBoundingClientRect().bottom)),
})"""


def send(**fields):
    """A script that fills in the first form that changes something, and sends it."""
    return f"""{{
        const form = document.querySelector("main form[method=post]");
        for (const [name, value] of Object.entries({json.dumps(fields)})) form.elements[name].value = value;
        form.requestSubmit();
    }}"""


def walk(steps):
    """Returns what is seen after each step."""
    with for_browsers():
        done = subprocess.run(
            ["/usr/bin/python3", Path(__file__).with_name("old_browser.py"), SEEN], input=json.dumps(steps),
            stdout=subprocess.PIPE, text=True, check=True, timeout=180)
    return [json.loads(line) for line in done.stdout.splitlines()]


def reload_at(text):
    """A script that waits until the page says this, and then loads it anew."""
    return f"""{{
        const timer = setInterval(() => {{
            if (!document.body.innerText.includes({json.dumps(text)})) return;
            clearInterval(timer);
            location.reload();
        }}, 100);
    }}"""


def test_a_mother_uses_the_cabinet_in_a_browser_of_2020(demo, guardian):
    """BY-12: she signs in, her pages have their look and their scripts run, and she sets a limit."""
    mother, address = guardian(), demo.facts["address"]
    child = mother.children[0]
    paths = ["/journal/diary", "/journal/results", "/journal/absence", "/canteen/meals", f"/ledger/children/{child.id}/limit"]
    steps = [f"{address}/identity/sign-in", send(login=mother.login, password=PASSWORD), *(address + path for path in paths)]
    pages = walk([*steps, send(limit="777")])
    assert len(pages) == len(steps) + 1
    for seen in pages:
        assert (seen["knowsLayers"], seen["paper"], seen["sticksOut"], seen["errors"]) == (False, "rgb(247, 242, 231)", False, [])
        assert uuid.UUID(seen["id"]).version == 4
    for seen in pages[2:]:
        assert seen["bar"] == [0]
    assert child.given in pages[2]["text"] and "777" in pages[-1]["text"]


def test_modules_and_the_worker_run_in_a_browser_of_2020(demo):
    """BY-12: a teacher's keypad names the chosen pupil, and the worker keeps her roll call."""
    teacher, address = next(one for one in demo.facts["signIns"] if one["who"] == "class-teacher"), demo.facts["address"]
    pages = walk([
        f"{address}/identity/sign-in", send(login=teacher["login"], password=teacher["password"]), f"{address}/journal/gradebook",
        """document.querySelector("main a[href*='/keypad']").click()""",
        """document.querySelector("[name=pupil]").click();
        if (document.querySelector(".keypad-whom b").textContent.includes("Выберите")) console.error("no pupil is named");
        location.reload()""",
        f"{address}/access/roll-call", reload_at("Список сохранён на этом устройстве")])
    assert [seen["errors"] for seen in pages] == [[]] * 7
