"""The committed `schema.sql` files show what today's migrations create, and every new table says what one row is."""

import difflib
import lzma
import os
import re
from pathlib import Path

import pytest
from installation import ROOT
from schema_files import database, documents, supplements
from schema_files.catalog import Entry, Schema

#: Release 1.1.0, whose tables need no `comment on table`.
EXEMPT_RELEASE = Path(__file__).with_name("38ea97fa")


@pytest.fixture(scope="module")
def schemas() -> dict[str, Schema]:
    return database.migrated_schemas(int(os.environ.get("ZVONOK_PORTS", "18900")))


@pytest.fixture(scope="module")
def released_tables() -> set[str]:
    with lzma.open(EXEMPT_RELEASE / "school.sql.xz", "rt", encoding="utf-8") as dump:
        return {found[1].replace('"', "") for line in dump if (found := re.match(r"CREATE TABLE (\S+) \(", line))}


def unexplained_tables(schemas: dict[str, Schema], released_tables: set[str]) -> list[str]:
    tables = {f"{service}.{entry.name}": entry for service, schema in schemas.items() for entry in schema.entries if entry.kind == "table"}
    # A released table of a shared module is not new in a service that begins to use the module.
    shared = set(re.findall(r"(?m)^create table (\w+)", documents.SHARED.read_text()))
    exempt = shared & {name.partition(".")[2] for name in released_tables}
    # Only a migration's comment counts, and not one from deploy/schema_files/comments/.
    supplemented = {f"{service}.{name}" for service, schema in schemas.items() for name in schema.supplemented}
    return [
        name for name, table in tables.items()
        if name not in released_tables and table.name not in exempt and (name in supplemented or not (table.comment or "").strip())]


def test_the_schema_files_are_current(schemas):
    differences = []
    for path, text in documents.generate(schemas).items():
        name, committed = str(path.relative_to(ROOT)), path.read_text() if path.exists() else ""
        differences += list(difflib.unified_diff(committed.splitlines(True), text.splitlines(True), name, "generated", n=1))[:40]
    if differences:
        pytest.fail("A schema.sql is stale: run deploy/schema and commit the result.\n" + "".join(differences), pytrace=False)


def test_every_new_table_says_what_one_row_is(schemas, released_tables):
    assert unexplained_tables(schemas, released_tables) == [], "add to the migration: comment on table … is 'One row is …'"


def test_only_a_new_table_without_a_comment_is_reported(released_tables):
    comments = {"sale": None, "attached_file": None, "visitor": None, "voucher": "One row is a voucher.", "coupon": None}
    canteen = Schema([Entry("table", name, "", "", comment, ()) for name, comment in comments.items()], set())
    assert unexplained_tables({"canteen": canteen}, released_tables) == ["canteen.visitor", "canteen.coupon"]


def test_a_comment_file_does_not_explain_a_new_table(released_tables):
    migrated, commented = (
        Schema([Entry("table", name, "", "", comment, ()) for name in ("sale", "voucher")], set()) for comment in (None, "One row is one."))
    canteen = supplements.checked("canteen", migrated, commented)
    assert unexplained_tables({"canteen": canteen}, released_tables) == ["canteen.voucher"]
