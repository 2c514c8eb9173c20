"""Which protective acts a restore keeps, what it prints, and when it asks the operator."""

import argparse
import sys

import pytest
from repository import ROOT

# zvonok_tools imports Debian's psycopg2.
sys.path += [str(ROOT / "deploy"), "/usr/lib/python3/dist-packages"]
from zvonok_tools import protective_acts  # noqa: E402
from zvonok_tools.installation import Installation  # noqa: E402
from zvonok_tools.protective_acts import Act, Review  # noqa: E402
from zvonok_tools.system import Failed  # noqa: E402


def act(number: int, kind: str = "role-ended", person: str | None = "Белов") -> Act:
    at = f"2026-12-26T11:{number:02}:00.5+03:00"
    return Act("identity", {
        "id": f"00000000-0000-4000-8000-0000abcd{number:04}", "at": at, "kind": kind, "summary": f"{kind}; Белов",
        "person_id": person, "school_id": None if kind.startswith("copy-") else "school", "subject": "school",
        "state": "applied", "left_out": False, "ticked": False})


def review(*words: str, version: tuple[int, ...] = (1, 3, 0)) -> Review:
    class Installed(Installation):
        def version(self, service: str) -> list[int]:
            return list(version)

    parser = argparse.ArgumentParser()
    protective_acts.add_options(parser)
    return Review(Installed(), parser.parse_args(words))


def test_single_acts_and_those_from_a_time_are_left_out() -> None:
    chosen = review("--leave-out", "ABCD0002", "--leave-out-from", "26.12.2026 11:04 MSK")
    chosen.begin([act(number) for number in (5, 4, 3, 2, 1)])
    assert [one.name for one in chosen.to_apply] == ["abcd0001", "abcd0003"]


def test_a_copy_is_left_out_with_the_last_act_that_caused_it() -> None:
    left_out = [act(1), act(2, person="Серова"), act(3, "consent-withdrawn", "Серова"), act(4, "school-closed", None)]
    their_copies = [act(5, "copy-of-rights"), act(6, "copy-of-withdrawn-consent", "Серова"), act(7, "copy-of-school", None)]
    kept = [
        act(8, "session-ended"), act(9, "pickup-restricted", "Серова"), act(10, "copy-of-rights", "Серова"),
        act(11, "copy-of-rights", "Чернов")]
    chosen = review(*(f"--leave-out={one.name}" for one in left_out))
    chosen.begin(left_out + their_copies + kept)
    assert chosen.to_apply == kept


def test_a_mistyped_name_is_refused() -> None:
    with pytest.raises(Failed, match="no act is called abcd0009"):
        review("--leave-out", "abcd0009").begin([act(1)])


def test_each_act_is_printed_once_and_a_copy_never(capsys: pytest.CaptureFixture[str]) -> None:
    chosen = review()
    chosen.begin([act(1), act(2, "copy-of-rights")])
    chosen.choose([act(1), act(2, "copy-of-rights"), act(3)])
    printed = capsys.readouterr().out
    assert [printed.count(act(number).name) for number in (1, 2, 3)] == [1, 0, 1]
    assert len(chosen.to_apply) == 3


def test_a_left_out_act_is_printed_before_the_question_and_stays_left_out(
        capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    printed: list[str] = []

    def answer(question: str) -> str:
        printed.append(capsys.readouterr().out)
        return "y"

    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    monkeypatch.setattr("builtins.input", answer)
    first = review("--leave-out-from", "26.12.2026 11:00 MSK")
    first.begin([act(1), act(2, "copy-of-rights")])
    assert act(1).name in printed[0]
    assert first.has_acts_for("identity")
    (row,) = first.rows_for("identity")
    assert row == act(1).row | {"state": "due", "left_out": True}
    second = review()
    second.begin([Act("identity", row | {"state": "failed"})])
    assert (second.to_apply, second.rows_for("identity")) == ([], [row])


def test_a_ticked_act_is_carried_unchanged_and_one_that_only_failed_is_tried_again() -> None:
    ticked = act(1).row | {"state": "checked", "ticked": True, "names": "Белов"}
    chosen = review()
    chosen.begin([Act("identity", ticked), Act("identity", act(2).row | {"state": "checked"})])
    assert chosen.rows_for("identity") == [act(2).row | {"state": "due"}, ticked]


@pytest.mark.parametrize(("kind", "words", "lines"), [
    ("card-blocked", (), 20), ("session-ended", (), 0), ("session-ended", ("--list-acts",), 30),
])
def test_a_common_kind_hides_no_rare_one(kind: str, words: tuple[str, ...], lines: int, capsys: pytest.CaptureFixture[str]) -> None:
    review(*words).begin([*(act(number, kind) for number in range(30)), act(31)])
    printed = capsys.readouterr().out
    assert (printed.count(f"{kind}; Белов"), printed.count("role-ended; Белов")) == (lines, 1)


def test_the_previous_release_is_restored_only_after_a_confirmation(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(Failed, match="--repeat-by-hand"):
        review(version=(1, 2, 0)).begin([act(1)])
    assert act(1).name in capsys.readouterr().out
    review(version=(1, 2, 0)).begin([act(1, "copy-of-rights")])
    confirmed = review("--repeat-by-hand", version=(1, 2, 0))
    confirmed.begin([act(1)])
    assert (confirmed.to_apply, confirmed.to_repeat) == ([], [act(1)])


@pytest.mark.parametrize(("version", "answer", "goes_on"), [
    ((1, 3, 0), "y", True), ((1, 3, 0), "", False), ((1, 2, 0), "", False), ((1, 2, 0), " Yes", True),
])
def test_a_person_at_a_terminal_is_asked(version: tuple[int, ...], answer: str, goes_on: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    monkeypatch.setattr("builtins.input", lambda _: answer)
    if goes_on:
        review(version=version).begin([act(1)])
    else:
        with pytest.raises(Failed, match="nothing is restored"):
            review(version=version).begin([act(1)])
