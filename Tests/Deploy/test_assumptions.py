"""The manual's table of assumptions gives each one a source and a test. `test_documents.py` checks that the linked tests exist."""

import re

from repository import ROOT

PAGE = ROOT / "deploy" / "manual" / "assumptions.md"


def test_every_assumption_has_a_source_and_links_a_test_or_says_none() -> None:
    head, _, *rows = [[cell.strip() for cell in line.split("|")[1:-1]] for line in PAGE.read_text().splitlines() if line.startswith("|")]
    assert head[2:] == ["Source", "Test"] and rows
    for system, assumption, source, test in rows:
        assert system and assumption and source, f"a cell is empty: {system}: {assumption}"
        assert test == "none" or re.match(r"\[[^]]+\]\(\.\./\.\./Tests/[^)]+\.(swift|py)\)", test), f"no test is linked: {assumption}"
