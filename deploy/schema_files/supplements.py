"""Adds the `comment on` statements of `comments/` to the temporary database.

They describe released tables. A migration could do that too, but would stop operators from going back to the previous release.
"""

from dataclasses import replace
from pathlib import Path

from stack.servers import Failed

from . import catalog
from .catalog import Entry, Schema

FOLDER = Path(__file__).with_name("comments")


def apply(service: str, migrated: Schema, connection: str) -> Schema:
    """Applies the shared file and the service's file to a migrated schema, and returns the result."""
    for name in ("shared", service):
        catalog.run_file(FOLDER / f"{name}.sql", connection)
    return checked(service, migrated, catalog.read(connection))


def checked(service: str, migrated: Schema, commented: Schema) -> Schema:
    """Returns `commented` with a note of the tables that the files describe. Refuses any change other than a new comment."""
    files = f"{service}.sql and shared.sql in {FOLDER}"
    if [bare(entry) for entry in migrated.entries] != [bare(entry) for entry in commented.entries]:
        raise Failed(f"{files} may hold only `comment on` statements, but they change the schema")
    overridden: list[str] = []
    supplemented: set[str] = set()
    for old, new in zip(migrated.entries, commented.entries, strict=True):
        pairs = [(old.name, old.comment, new.comment)]
        pairs += [(f"{old.name}.{was.name}", was.comment, now.comment) for was, now in zip(old.parts, new.parts, strict=True)]
        overridden += [name for name, before, after in pairs if before is not None and before != after]
        if old.kind == "table" and old.comment != new.comment:
            supplemented.add(old.name)
    if overridden:
        raise Failed(f"a migration has its own `comment on` {', '.join(overridden)}: remove the statement from {files}")
    return replace(commented, supplemented=frozenset(supplemented))


def bare(entry: Entry) -> Entry:
    return replace(entry, comment=None, parts=tuple(replace(part, comment=None) for part in entry.parts))
