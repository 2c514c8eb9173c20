"""Tests/rules.md states every rule that the repository cites, and each rule has a test or a mark that says why not."""

import re
from collections import Counter
from pathlib import Path

from repository import ROOT, files

PAGE = ROOT / "Tests" / "rules.md"
ROWS = re.findall(r"(?m)^\| ([A-Z]+-\d+) \| (.+) \|$", PAGE.read_text())
RULES = dict(ROWS)
MARKED = {rule for rule, text in RULES.items() if text.endswith(("(**principle**)", "(**not built**)"))}
#: Any two letters count, so that a new family of rules is noticed. After «%» they are a byte of an address.
CITATION = re.compile(r"(?<![\w%-])([A-Z]{2}|D)-(\d{1,2})(?: to \1-(\d{1,2}))?(?!\w)")


def cited(text: str) -> set[str]:
    """The rules that a text names, with all those of a range."""
    return {
        f"{family}-{number:0{len(first)}}"
        for family, first, last in CITATION.findall(text) for number in range(int(first), int(last or first) + 1)}


def citations(*patterns: str) -> dict[str, str]:
    """Each rule that these files name, with one of the files. This file's examples and binary files do not count."""
    contents = {file: file.read_bytes() for file in files(*patterns) if file != Path(__file__).resolve()}
    return {
        rule: str(file.relative_to(ROOT))
        for file, content in contents.items() if b"\0" not in content for rule in cited(content.decode(errors="replace"))}


def test_numbers_and_ranges_are_read() -> None:
    assert cited("(JR-15, D-05) ID-08 to ID-10, LS-9 to LS-10") == {"JR-15", "D-05", "ID-08", "ID-09", "ID-10", "LS-9", "LS-10"}
    assert cited("UTF-8, SHA-1, P-256, ES-SS-08, %D0%BE-17") == set()


def test_no_rule_is_stated_twice() -> None:
    assert [rule for rule, times in Counter(rule for rule, _ in ROWS).items() if times > 1] == []


def test_every_cited_rule_is_stated() -> None:
    assert {rule: file for rule, file in citations().items() if rule not in RULES} == {}


def test_a_rule_is_either_named_by_a_test_or_marked() -> None:
    named = citations("Tests/*.swift", "Tests/*.py")
    assert sorted(set(RULES) - set(named) - MARKED) == [], "name these in the tests that prove them"
    assert {rule: named[rule] for rule in MARKED & set(named)} == {}, "these have a test now: take their marks away"
