"""A telephone whose browser knows no layers of style sheets."""

import json
import subprocess
import uuid
from pathlib import Path

from conftest import PASSWORD, real_clock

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


def test_a_mother_uses_the_cabinet_in_a_browser_of_2020(demo, guardian):
    """BY-12: she signs in, her pages have their look and their scripts run, and she sets a limit."""
    mother, address = guardian(), demo.facts["address"]
    child = mother.children[0]
    paths = ["/journal/diary", "/journal/results", "/journal/absence", "/canteen/meals", f"/ledger/children/{child.id}/limit"]
    steps = [f"{address}/identity/sign-in", send(login=mother.login, password=PASSWORD), *(address + path for path in paths)]
    with real_clock():
        done = subprocess.run(
            ["/usr/bin/python3", Path(__file__).with_name("old_browser.py"), SEEN], input=json.dumps([*steps, send(limit="777")]),
            stdout=subprocess.PIPE, text=True, check=True, timeout=180)
    pages = [json.loads(line) for line in done.stdout.splitlines()]
    assert len(pages) == len(steps) + 1
    for seen in pages:
        assert (seen["knowsLayers"], seen["paper"], seen["sticksOut"], seen["errors"]) == (False, "rgb(247, 242, 231)", False, [])
        assert uuid.UUID(seen["id"]).version == 4
    for seen in pages[2:]:
        assert seen["bar"] == [0]
    assert child.given in pages[2]["text"] and "777" in pages[-1]["text"]
