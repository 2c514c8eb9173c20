"""`deploy/test` itself: it finds what is named, refuses what is not there, and says what was skipped."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
from testing import names, parts, phases
from testing.phases import Outcome, Phase

SOURCE = """
@Suite("The books", .serialized) struct BooksTests {
    @Test("AC-01: both legs of a movement add up") func legs() {}
    @Test(
        "AC-02: nothing is changed", arguments: [1, 2])
    func legsStay(_ number: Int) {}
}
struct DeskTests {
    @Test func legs() {}
}
"""
LEGS, STAY, DESK = (
    f"LedgerTests.{test}/Money.swift:3:5" for test in ("BooksTests/legs()", "BooksTests/legsStay(_:)", "DeskTests/legs()"))


@pytest.mark.parametrize(("name", "found"), [
    ("BooksTests", [LEGS, STAY]), ("the books", [LEGS, STAY]), ("DeskTests", [DESK]), ("legs", [LEGS, DESK]), ("legsStay", [STAY]),
    ("BooksTests/legs", [LEGS]), ("DeskTests/legs()", [DESK]), ("AC-02", [STAY]), ("Money", [LEGS, STAY, DESK]),
    ("Tests/Ledger/Money.swift", [LEGS, STAY, DESK]),
])
def test_a_swift_test_is_found_by_any_of_its_names(tmp_path, name, found):
    (tmp_path / "Money.swift").write_text(SOURCE)
    pattern = names.swift_filter([tmp_path / "Money.swift"], name)
    assert [test for test in (LEGS, STAY, DESK) if re.search(pattern, test)] == found


def test_a_name_that_nothing_has_is_refused_with_the_nearest(tmp_path):
    (tmp_path / "Money.swift").write_text(SOURCE)
    with pytest.raises(names.Unknown, match="perhaps BooksTests"):
        names.swift_filter([tmp_path / "Money.swift"], "BookTests")
    with pytest.raises(names.Unknown, match="perhaps Ledger"):
        names.modules("Journal,Leger")
    with pytest.raises(names.Unknown, match="perhaps diary"):
        names.pytest_choice("Browser", ["dairy"])
    with pytest.raises(names.Unknown, match="no test of test_diary.py"):
        names.pytest_choice("Browser", ["diary", "no such words"])


@pytest.mark.parametrize(("words", "said"), [
    (["Leger"], "perhaps Ledger"), (["--at", "tomorrow", "Browser"], "is no moment like"), (["All", "Cost,Gate"], "perhaps Gates"),
    (["Year", "july"], "takes no names"), (["--at", "2027-08-16T12:00", "Seeds"], "takes no --at"), (["Cost", "--table"], "goes with All"),
    (["Scripts", "keypda"], "perhaps keypad"), (["Scripts", "keypad", "no such words"], "no test of keypad"),
])
def test_a_slip_is_refused_before_anything_is_built(words, said):
    done = subprocess.run([names.TESTS.parent / "deploy" / "test", *words], capture_output=True, text=True, timeout=120)
    assert done.returncode != 0 and said in done.stderr and done.stdout == ""


@pytest.mark.parametrize("words", [["diary", "ticks off"], ["Tests/Browser/test_diary.py::ticks_off"], ["test_diary", "ticks", "off"]])
def test_a_browser_test_is_found_as_people_name_it(words):
    assert names.pytest_choice("Browser", words) == ["Tests/Browser/test_diary.py", "-k", "ticks_off"]


@pytest.mark.parametrize("file", ["press", "keypad/press", "Tests/Scripts/keypad/press_test.js"])
def test_a_test_of_scripts_is_found_as_people_name_it(file):
    assert names.deno_choice([file, "that", "bounces"]) == ["Tests/Scripts/keypad/press_test.js", "--filter=that bounces"]


@pytest.mark.parametrize(("body", "passed"), [("", 2), ("throw new Error();", 1)])
def test_tests_of_scripts_are_counted_and_fail_the_run(run, tmp_path, body, passed):
    (tmp_path / "a_test.js").write_text(f'Deno.test("one", () => {{}}); Deno.test("two", () => {{ {body} }});')
    parts.scripts(run, [str(tmp_path)])
    assert (run.is_green, run.phases[0].outcome.tests) == (passed == 2, passed)


def test_the_last_line_names_what_failed_and_what_was_skipped():
    said = ['➜ Suite "From outside" skipped: "no folder"', '➜ Test "Its own" skipped: "no folder"', "✔ Test run with 12 tests passed"]
    swift = Phase("Swift tests", 0, 61, Outcome(True, said, seconds=119, tests=12))
    browser = Phase("browser tests", 61, 70, Outcome(False, ["SKIPPED [2] test_a.py:3: no screen", "1 failed, 4 passed, 2 skipped in 9 s"]))
    assert phases.last_line([Phase("build", 0, 1, Outcome(True, []))]) == "all tests passed"
    assert phases.last_line([swift]) == 'all tests that ran passed; skipped: "From outside" (no folder)'
    assert phases.last_line([swift, browser]) == 'failed: browser tests; skipped: "From outside" (no folder); test_a.py:3: no screen'
    assert phases.table([swift], 61).splitlines()[1].split() == ["Swift", "tests", "0:00", "1:01", "1:59", "12"]


@pytest.fixture
def run(monkeypatch):
    """Beside the run that has started these tests."""
    monkeypatch.setenv("ZVONOK_TEST_PORTS", str(100_000 + os.getpid()))
    made = phases.Run()
    yield made
    made.log.unlink()


def test_tests_are_counted_in_colours_too(run):
    assert run.phase("Swift tests", ["printf", r"\033[92m✔\033[0m Test run with 7 tests in 1 suite passed\n"])
    assert run.phases[0].outcome.tests == 7


def test_a_command_that_stays_silent_is_ended_and_fails(run, monkeypatch):
    monkeypatch.setattr(phases, "SILENCE", 0)
    monkeypatch.setattr(phases, "threads", lambda _: "")
    assert not run.phase("asleep", ["sleep", "600"])
    assert "nothing was said" in run.log.read_text()


def test_an_installation_keeps_its_programs_while_a_build_replaces_them(tmp_path):
    built = tmp_path / "built"
    (built / "Zvonok_Web.resources").mkdir(parents=True)
    (built / "Zvonok_Web.resources" / "ru.po").write_text("texts")
    programs = [built / service.capitalize() for service in parts.SERVICES]
    for program in programs:
        program.write_text('#!/bin/sh\ncat "$(dirname "$0")/Zvonok_Web.resources/ru.po"')
        program.chmod(0o755)
    copy = parts.copy_programs(built, tmp_path / "run" / "programs")
    for program in programs:
        program.write_text("")
    assert {subprocess.check_output([copy / program.name]) for program in programs} == {b"texts"}


@pytest.mark.parametrize("has_own_clock", [False, True], ids=["fixed day", "--at"])
def test_the_demo_and_the_browser_tests_share_the_fixed_day_unless_another_is_named(run, monkeypatch, has_own_clock):
    started = []
    monkeypatch.setattr(run, "phase", lambda _, command, environment, *__, **___: started.append((command, environment)) or True)
    monkeypatch.delenv("FAKETIME", raising=False)
    if has_own_clock:
        monkeypatch.setenv("FAKETIME", "+0")
    parts.browser(run, ["Tests/Browser"])
    (_, of_demo), (command, of_tests) = started
    assert of_demo.get("FAKETIME") == of_tests.get("FAKETIME")
    assert "--fresh-demo" in command
    assert ("FAKETIME" in of_tests) == ("--no-skips" in command) == (not has_own_clock)
