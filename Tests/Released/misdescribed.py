"""Inputs that a release described wrongly: the only changes to its OpenAPI documents that `corrected.toml` can excuse.

The table `refused_without` names, by route, the fields without which the release already refused a form. The table `ignored` names the
fields and query parameters that it described and never read.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterable
from pathlib import Path
from typing import Any, NamedTuple

#: For each table, the lines of `Interface.broken_by` that it excuses.
LINES = {
    "refused_without": re.compile(r"demanded now: (POST \S+) needs \S+/\S+ \.(\S+)"),
    "ignored": re.compile(r"gone: (\w+ \S+) (?:takes \S+/\S+ \.|query )(\S+)"),
}


class Excuse(NamedTuple):
    table: str
    #: Such as `POST /ledger/children/{}/limit`.
    route: str
    name: str


def of(released: Path) -> set[Excuse]:
    tables = tomllib.loads((released / "corrected.toml").read_text())
    return {Excuse(table, route, name) for table in LINES for route, names in tables.get(table, {}).items() for name in names}


def needed_for(line: str) -> Excuse | None:
    """The entry that would excuse a changed line; none can excuse a lost route, response field or value."""
    return next((Excuse(table, *found.groups()) for table, pattern in LINES.items() if (found := pattern.fullmatch(line))), None)


def unexcused(broken: list[str], excuses: set[Excuse]) -> list[str]:
    return [line for line in broken if needed_for(line) not in excuses]


def idle(broken: list[str], excuses: set[Excuse]) -> set[Excuse]:
    """The entries that excuse nothing, and would hide a later change."""
    return excuses - set(map(needed_for, broken))


def contradicted(documents: Iterable[dict[str, Any]], excuses: set[Excuse]) -> set[Excuse]:
    """The entries of `refused_without` for fields that the release itself declared as optional."""
    optional = set()
    for path, methods in (item for document in documents for item in document["paths"].items()):
        form = methods.get("post", {}).get("requestBody", {}).get("content", {}).get("application/json", {})
        for name, schema in form.get("schema", {}).get("properties", {}).items():
            # A field that was known only from a template has no description, or only that of its type in HTML.
            said = schema.get("items", schema).get("description", "")
            if said and not said.startswith("as a field of the type") and not said.endswith("; not empty"):
                optional.add(Excuse("refused_without", "POST " + re.sub(r"{\w+}", "{}", path), name))
    return excuses & optional
