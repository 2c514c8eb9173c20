"""Reads one service's schema from PostgreSQL's catalog. PostgreSQL itself prints every definition (`catalog.sql`)."""

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path

from stack.servers import Failed

QUERY = Path(__file__).with_suffix(".sql")


@dataclass(frozen=True)
class Part:
    """A column, constraint, index or trigger of a table or view, or a field of a type."""

    kind: str
    name: str
    definition: str
    #: The text of its `comment on`.
    comment: str | None


@dataclass(frozen=True)
class Entry:
    """A table, view, type, domain, sequence, function or procedure."""

    kind: str
    name: str
    #: What follows the name in its `create` statement, apart from its parts. For a function, its arguments and result.
    definition: str
    #: What follows the signature of a function, or the query of a view.
    body: str
    #: The text of its `comment on`.
    comment: str | None
    parts: tuple[Part, ...]


@dataclass(frozen=True)
class Schema:
    entries: list[Entry]
    #: The series, name and checksum of every SQL file that the program has applied.
    applied: set[tuple[str, str, str]]
    #: The tables whose own comment comes from `comments/`, and not from a migration.
    supplemented: frozenset[str] = frozenset()

    @property
    def series(self) -> set[str]:
        """The service itself and the shared modules whose migrations it runs, in small letters."""
        return {series for series, _, _ in self.applied}


def run_file(path: Path, connection: str) -> str:
    """Runs a SQL file up to its first error, and returns what it prints."""
    command = ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-c", "set client_encoding = 'UTF8'", "-f", str(path), connection]
    done = subprocess.run(command, capture_output=True, encoding="utf-8")
    if done.returncode != 0:
        raise Failed(f"psql: {done.stderr}")
    return done.stdout


def read(connection: str) -> Schema:
    """Reads the schema on the search path of a service's own role."""
    found = json.loads(run_file(QUERY, connection))
    if found["unsupported"]:
        raise Failed(f"deploy/schema cannot print {', '.join(found['unsupported'])} yet: extend {QUERY}")
    entries = [Entry(**{**entry, "parts": tuple(Part(**part) for part in entry["parts"])}) for entry in found["entries"]]
    return Schema(entries, {(series, name, checksum) for series, name, checksum in found["applied"]})
