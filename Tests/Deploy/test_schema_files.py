"""`deploy/schema` carries each comment to its object, changes no quoted text, and prints a shared table once."""

import sys

import pytest
from repository import ROOT

sys.path.append(str(ROOT / "deploy"))

from schema_files import annotations, documents, spelling, statements, supplements  # noqa: E402
from schema_files.catalog import Entry, Part, Schema  # noqa: E402
from schema_files.sources import SourceFile  # noqa: E402
from stack.servers import Failed  # noqa: E402

FIRST = """\
-- compatible with 1.1.0
-- Loans of books.

-- One book in one reader's hands.
create table loan (
    -- Printed on the slip; it isn't secret.
    id uuid primary key,
    note text default '-- ; ,',  -- by the librarian
    state text constraint loan_state_known check (state in (
        'open',  -- not back yet
        'returned')),
    -- In kopecks.
    fine numeric(8, 2)
);
create function forget() returns void language sql as $$ select 1; -- inside a body
$$;
-- For the desk.
create unique index loan_by_state on loan (state);
"""
SECOND = """\
-- Books get lost.
alter table loan drop constraint loan_state_known, drop column fine;
alter table loan add constraint loan_state_known check (state <> ''), add column fine bigint,
    -- The last day.
    add column due_on date;  -- Null for a textbook.
"""


def annotated(folder, *texts):
    files = [SourceFile("access", folder / f"{number}-loans.sql") for number in range(len(texts))]
    for file, text in zip(files, texts, strict=True):
        file.path.write_text(text)
    return annotations.read(files)


def test_comments_follow_their_objects_through_migrations(tmp_path):
    found = annotated(tmp_path, FIRST, SECOND)
    assert list(found.introductions.values()) == [["Loans of books."]]
    assert list(found.origins) == [("table", "loan"), ("function", "forget")]
    assert {name: lines for (_, _, name), lines in found.comments.items() if lines} == {
        "loan": ["One book in one reader's hands."],
        "id": ["Printed on the slip; it isn't secret."],
        "note": ["by the librarian"],
        "state": ["'open': not back yet"],
        "loan_by_state": ["For the desk."],
        "loan_state_known": ["Books get lost."],
        "due_on": ["The last day.", "Null for a textbook."],
    }


def test_a_comment_on_replaces_the_migrations_comment(tmp_path):
    parts = (Part("column", "id", "uuid not null", None), Part("constraint", "loan_pkey", "PRIMARY KEY (id)", None))
    assert statements.statement(Entry("table", "loan", "", "", "One row is a loan.", parts), annotated(tmp_path, FIRST)) == (
        "-- One row is a loan.\ncreate table loan (\n    -- Printed on the slip; it isn't secret.\n    id uuid primary key\n);")


def loans(on_table=None, on_column=None, definition="uuid"):
    return Schema([Entry("table", "loan", "", "", on_table, (Part("column", "id", definition, on_column),))], set())


def test_a_comment_file_adds_what_the_migrations_lack():
    commented = loans("One row is a loan.", "On the slip.")
    assert supplements.checked("access", loans(), commented) == Schema(commented.entries, set(), frozenset({"loan"}))
    assert supplements.checked("access", loans("One row is a loan."), commented) == commented


@pytest.mark.parametrize(("commented", "refusal"), [
    (loans("Other.", "Column."), "its own `comment on` loan:"),
    (loans(None, "Column."), "its own `comment on` loan:"),
    (loans("Table.", "Other."), "its own `comment on` loan.id:"),
    (loans("Table.", "Column.", "bigint"), "they change the schema"),
])
def test_a_comment_file_changes_nothing_that_a_migration_made(commented, refusal):
    with pytest.raises(Failed, match=refusal):
        supplements.checked("access", loans("Table.", "Column."), commented)


def test_quoted_text_is_neither_respelled_nor_wrapped():
    text = "'It''s  = ANY (ARRAY[1])::text" + " Long" * 40 + "'"
    printed = spelling.wrapped(spelling.shortened(f"CHECK (\"Kind\" = ANY (ARRAY['topUp'::text, {text}::text]))"))
    assert printed == f"check (\"Kind\" in ('topUp',\n    {text}))"


def test_a_shared_table_stands_once_and_an_addition_in_its_service():
    column, added = Part("column", "seq", "bigint", None), Part("column", "urgent", "boolean", None)
    schemas = {
        service: Schema([Entry("table", "outbox", "", "", None, parts)], {("messaging", "", ""), (service, "", "")})
        for service, parts in {"access": (column, added), "ledger": (column,)}.items()}
    texts = {path.parent.name: text for path, text in documents.generate(schemas).items()}
    assert [name for name, text in texts.items() if "create table outbox (\n    seq bigint\n);" in text] == ["Shared"]
    assert [name for name, text in texts.items() if "urgent" in text] == ["Access"]
    assert "alter table outbox add column urgent boolean;" in texts["Access"]
