"""A fault fails the browser tests unless a test has declared it."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from faults import Fault, Log, of_proxy, of_service
from guard import Guard

HERE = Path(__file__).parent
STAMP = "2026-12-09T12:00:00"


def entry(level):
    return json.dumps({"time": f"{STAMP}.250Z", "level": level, "message": "a request failed", "path": "/a"})


@pytest.mark.parametrize(("fault", "text"), [
    (of_proxy(f"{STAMP}+00:00 GET /a b 500 12 0.003 127.0.0.1:1"), "500 GET /a b"),
    (of_proxy(f"{STAMP}+00:00 POST /a 503 12 0.003 127.0.0.1:1 : 127.0.0.1:2"), "503 POST /a"),
    (of_proxy(f"{STAMP}+00:00 GET /a 404 500 0.003 -"), None),
    (of_proxy("GET /a 200"), "the proxy logged in an unknown format: GET /a 200"),
    (of_service("ledger", entry("error")), 'ledger logged: a request failed {"path": "/a"}'),
    (of_service("ledger", entry("critical")), 'ledger logged: a request failed {"path": "/a"}'),
    (of_service("ledger", entry("warning")), None),
    (of_service("ledger", "Fatal error: Index out of range"), "ledger printed: Fatal error: Index out of range"),
], ids=["500", "503", "404", "another format", "error", "critical", "warning", "crash"])
def test_which_lines_are_faults(fault, text):
    assert (fault and fault.text) == text


def test_a_line_is_read_once_and_only_when_it_is_whole(tmp_path):
    file = tmp_path / "log"
    file.write_text("earlier\n")
    whole, recent = Log(file, skips_earlier=False), Log(file, skips_earlier=True)
    file.write_text("earlier\nfirst\nsec")
    assert (whole.new_lines(), recent.new_lines()) == (["earlier", "first"], ["first"])
    file.write_text("earlier\nfirst\nsecond\n")
    assert (recent.new_lines(), recent.new_lines()) == (["second"], [])


def test_a_declaration_covers_only_its_own_faults_during_its_own_test():
    guard = Guard()
    guard.begin("first", ["503 "], 10)
    guard.begin("second", [], 20.5)
    seen = [("503 loading", 5), ("503 declared", 15), ("500 undeclared", 15), ("503 in between", 20), ("500 in between", 20), ("503", 25)]
    assert guard.judge(Fault(text, moment, moment + 1) for text, moment in seen) == ["503"]
    assert guard.late == ["before the first test: 503 loading", "first: 500 undeclared", "first or second: 500 in between"]


@pytest.mark.provokes("503 GET /access/offline", "journal logged: a message was parked", "dead letter in journal.menus")
def test_real_faults_and_a_skip_fail_a_run(demo):
    command = [sys.executable, "-m", "pytest", "-q", "-rA", "-p", "no:cacheprovider", "--no-skips", HERE / "faulty_run.py"]
    try:
        done = subprocess.run(command, capture_output=True, text=True, env=os.environ | {"COLUMNS": "200"})
    finally:
        demo.run("journal", "dead-letters", "drop", "--queue", "journal.menus", "unreadable-menu")
    said = done.stdout
    failed = {line.split()[1].partition("::")[2] for line in said.splitlines() if line.startswith(("ERROR ", "FAILED "))}
    assert done.returncode == 1, said
    # The proxy's buffered line may or may not be read in time to fail its own test.
    assert failed - {"test_service_is_down"} == {"test_browser_sees_500", "test_message_is_parked", "test_skips", "test_last"}, said
    for text in ("500 in a browser /undeclared", "journal logged: a message was parked", "503 GET /access/offline",
                 "dead letter in journal.menus", "no test may skip"):
        assert text in said, said
