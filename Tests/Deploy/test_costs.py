"""`deploy/test` charges each test with its processor time, and holds the modules against their budgets."""

import os
import re
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
from testing import lanes, names, parts, phases
from testing.costs import BUDGETS, Cost, Costs

#: Works until it has used so much processor time, however slow or crowded the machine is.
WORK = "import time\nwhile time.process_time() < {}: pass"


@pytest.fixture
def run(monkeypatch):
    """Beside the run that has started these tests."""
    monkeypatch.setenv("ZVONOK_TEST_PORTS", str(200_000 + os.getpid()))
    made = phases.Run()
    yield made
    made.log.unlink()


def test_a_test_is_charged_with_what_its_children_and_their_orphans_used(run):
    # The orphan holds the pipe to `cat` until it ends.
    script = f"""
        "$0" -c '{WORK.format(0.2)}'; echo '✔ Test "with a child" passed after 0.2 seconds.'
        ("$0" -c '{WORK.format(0.3)}' &) | cat; echo '✘ Test orphan(_:) with 2 test cases failed after 0.3 seconds with 1 issue.'
        printf 'without the end of a line'"""
    outcome = run.execute(["sh", "-c", script, sys.executable], meter=phases.Meter("Ledger", lanes.TEST_ENDED))
    child, orphan, rest = run.costs.all
    assert [(cost.module, cost.test) for cost in run.costs.all] == [("Ledger", '"with a child"'), ("Ledger", "orphan(_:)"), ("Ledger", "")]
    assert child.seconds >= 0.18 and child.seconds + orphan.seconds + rest.seconds == pytest.approx(outcome.seconds)
    assert outcome.seconds >= 0.46 and outcome.said[-1] == "without the end of a line"


@pytest.mark.parametrize(("command", "said"), [(["sh", "-c", "kill -9 $$"], "ended by SIGKILL"), (["no-such-program"], "no-such-program")])
def test_a_command_that_dies_or_is_missing_fails_with_its_cause(run, command, said):
    outcome = run.execute(command)
    assert not outcome.is_passed and said in outcome.said[-1]


@pytest.mark.parametrize(("pattern", "line", "test"), [
    (lanes.TEST_ENDED, '✔ Test "BY-01: a sale passed after noon" passed after 0.1 seconds.', '"BY-01: a sale passed after noon"'),
    (lanes.TEST_ENDED, "✔ Test run with 12 tests in 2 suites passed after 3.0 seconds.", None),
    (lanes.TEST_ENDED, '✔ Suite "Storm" passed after 3.0 seconds.', None),
    (parts.PYTEST_ENDED, "Tests/Browser/test_diary.py::test_ticks[a phone] PASSED   [ 3%]", "test_diary.py::test_ticks[a phone]"),
    (parts.PYTEST_ENDED, "FAILED Tests/Browser/test_diary.py::test_ticks - assert PASSED", None),
])
def test_the_end_of_a_test_is_recognised(pattern, line, test):
    assert (found[1] if (found := pattern.search(line)) else None) == test


def test_the_table_holds_whole_modules_against_their_budgets_in_units_of_the_reference():
    costs = Costs({"Ledger": 100, "Web": 100, "Mail": 100})
    costs.references, costs.whole = [0.1, 0.2, 0.9], {"Ledger", "Web"}
    costs.all = [Cost("Web", f"page {number}", 1) for number in range(12)]
    costs.all += [Cost("Ledger", "storm", 25), Cost("Ledger", "", 5), Cost("Mail", "letter", 2)]
    rows = [line.split() for line in costs.table().splitlines()]
    assert rows[1:4] == [
        ["Ledger", "1", "30.0", "150", "100", "150%", "OVER", "BUDGET"], ["Web", "12", "12.0", "60", "100", "60%"],
        ["Mail", "1", "2.0", "10"]]
    assert rows[-11][0] == "seconds" and rows[-10:-8] == [["25.0", "Ledger:", "storm"], ["2.0", "Mail:", "letter"]]


def test_a_build_of_everything_is_held_against_its_budget(run, monkeypatch):
    monkeypatch.delenv("FAKETIME", raising=False)
    monkeypatch.setattr(run, "execute", lambda *_: phases.Outcome(True, [], seconds=1e4))
    parts.build(run, ["Ledger"])
    assert run.costs.all == []
    run.costs.whole = set(BUDGETS)
    parts.build(run, [])
    assert re.search(r"(?m)^build of tests +10000\.0 .* OVER BUDGET$", run.costs.table())


def test_every_module_has_a_budget():
    swift = {folder.name for folder in names.TESTS.iterdir() if any(folder.rglob("*Tests.swift"))}
    assert set(BUDGETS) == swift | {"Browser", "Deploy", "Released", parts.SHARED_BROKER, "build of programs", "build of tests"}


def test_every_test_is_in_one_batch_and_no_suite_is_split():
    suites = [f"LedgerTests.{name}" for name in ("Books", "BooksTests", "DeskTests", "StormTests")] + ["WebTests.FormTests"]
    tests = [f"{suite}/{test}" for suite in suites for test in ("first()", "Inner/second(_:)")] + ["WebTests.alone()"]
    left_out = [f"{lanes.LONG_SUITES[0]}/walk()", f"MessagingTests.{lanes.DOOMED}/dies()"]
    batches = lanes.batches(tests + left_out, without=lanes.LONG_SUITES, budgets={"Web": 1, "Ledger": 3 * lanes.BATCH_BUDGET})
    found = [[test for test in tests + left_out if re.search(batch.pattern, f"{test}/File.swift:1:2")] for batch in batches]
    assert [batch.module for batch in batches] == ["Ledger"] * 3 + ["Web"]
    assert sorted(test for batch in found for test in batch) == sorted(tests)
    assert [batch.tests for batch in batches] == [len(batch) for batch in found] == [4, 2, 2, 3]


def test_the_long_walks_of_one_suite_go_to_several_batches():
    tests = [f"JourneysTests.EdgeTests/{service}()" for service in ("access", "journal")]
    batches = lanes.batches(tests, budgets={"Journeys": 2 * lanes.BATCH_BUDGET})
    assert [[test for test in tests if re.search(batch.pattern, f"{test}/File.swift:1:2")] for batch in batches] == [tests[:1], tests[1:]]
