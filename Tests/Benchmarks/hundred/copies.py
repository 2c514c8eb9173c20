"""Multiplies the rows of one school, as the text that PostgreSQL's `copy` reads. The tables come from the catalogue."""

from __future__ import annotations

import hashlib
import itertools
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import psycopg
from system import SERVICES

from .identifiers import MARK, UUID, Identifiers, digits, is_constant, marked

#: Tables that belong to the installation, although they hold identifiers.
SHARED = (
    "^(inbox|outbox.*|web_.*|push_.*|.*signing_key|database_.*|needed_state|peer|republi.*|replay.*|books_check|sales_comparison|mail_relay"
    "|partner|session|renewal)$")
#: Tables that fill during a school day, so that the schools' rows lie among each other.
EVENTS = re.compile(
    r"\.(passage|reading|gate_day|gate_passage|notice|alert|lesson|lesson_record|mark|attendance|sale|attempt|booked_charge|budget_part"
    r"|charge|transfer|entry|organisation_entry)$")
CARD = re.compile(r"^access\.(spare_)?card\.value$")
NUMBER = re.compile(r"\.(account_number|pupil_code|meals_account\.number)$")
COLUMNS = """
    select k.oid::regclass::text, a.attname, a.atttypid::regtype::text, a.attidentity <> '' or exists (
        select from pg_index i where i.indrelid = k.oid and i.indisunique and a.attnum = any(i.indkey) and not exists (
            select from pg_attribute where attrelid = k.oid and attnum = any(i.indkey) and atttypid = 'uuid'::regtype))
    from pg_class k join pg_attribute a on a.attrelid = k.oid and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
    where k.relkind = 'r' and k.relnamespace::regnamespace::text = any(%s) and k.relname !~ %s
        and exists (select from pg_attribute where attrelid = k.oid and atttypid = 'uuid'::regtype)
    order by 1, a.attnum"""
#: Each copy's serial numbers are greater by so much than those of the one before.
SERIAL_STEP = 100_000
NULL = b"\\N"
#: Stands in a row where each copy has a value that is computed.
GAP = b"\xff"
ROWS_AT_ONCE = 500


@dataclass(frozen=True)
class Column:
    name: str
    kind: str
    #: In the whole installation: by an index that has no identifier, or as a serial number.
    is_unique: bool


@dataclass
class Table:
    name: str
    columns: list[Column]
    rows: list[bytes]

    @property
    def heading(self) -> str:
        return self.name + " (" + ", ".join(f'"{column.name}"' for column in self.columns) + ")"


def read_tables(connection: psycopg.Connection[Any]) -> list[Table]:
    tables = []
    for name, columns in itertools.groupby(connection.execute(COLUMNS, (SERVICES, SHARED)).fetchall(), lambda column: column[0]):
        table = Table(name, [Column(*column[1:]) for column in columns], [])
        with connection.cursor().copy(f"copy {table.heading} to stdout".encode()) as rows:
            table.rows = list(map(bytes, rows))
        tables.append(table)
    return tables


def identifiers_of(tables: list[Table], copies: int) -> Identifiers:
    known = {one.lower() for table in tables for one in UUID.findall(b"".join(table.rows))}
    owning = ("journal.directory_school", "journal.directory_class", "journal.study_group")
    owners = {row[:36] for table in tables if table.name in owning for row in table.rows}
    dated = b"".join(row for table in tables if re.search(r"\.(class_day|lesson|lesson_change|menu)$", table.name) for row in table.rows)
    days = {day.decode() for day in re.findall(rb"\t(\d{4}-\d\d-\d\d)\t", dated)}
    return Identifiers(known, owners, days, set(map(int, _fields(tables, CARD))), _fields(tables, NUMBER), copies)


def _fields(tables: list[Table], places: re.Pattern[str]) -> set[bytes]:
    return {
        row[:-1].split(b"\t")[index] for table in tables for index, column in enumerate(table.columns)
        if places.search(f"{table.name}.{column.name}") for row in table.rows}


class Copies:
    """All copies of one table."""

    def __init__(self, table: Table, identifiers: Identifiers) -> None:
        self.table, self.identifiers = table, identifiers
        self.names = [column.name for column in table.columns]
        #: Rows that name no school's things, and are written once.
        self.shared = [row for row in table.rows if all(map(is_constant, UUID.findall(row)))]
        own = [row for row in table.rows if not all(map(is_constant, UUID.findall(row)))]
        step = ROWS_AT_ONCE if EVENTS.search(table.name) else len(own) or 1
        self.blocks = [self._block(own[start:start + step]) for start in range(0, len(own), step)]

    def text(self, schools: range) -> Iterator[bytes]:
        if 0 in schools:
            yield b"".join(self.shared)
        for pattern, gaps in self.blocks:
            texts = ((pattern % tuple([gap[school] for gap in gaps])).translate(digits(school)) for school in schools)
            if EVENTS.search(self.table.name):
                yield b"".join(itertools.chain.from_iterable(zip(*(text.splitlines(keepends=True) for text in texts), strict=True)))
            else:
                yield from texts

    def _block(self, rows: list[bytes]) -> tuple[bytes, list[list[bytes]]]:
        """Returns a pattern for `%`, and for each of its gaps the copies' values."""
        def replaced(found: re.Match[bytes]) -> bytes:
            identifier = found[0].lower()
            if identifier not in self.identifiers.origins:
                return found[0] if is_constant(identifier) else marked(found[0])
            values = self.identifiers.of_copies(identifier)
            gaps.append(values if identifier == found[0] else [value.upper() for value in values])
            return GAP

        gaps: list[list[bytes]] = []
        lines = []
        for row in rows:
            fields, line = row[:-1].split(b"\t"), []
            for column, field in zip(self.table.columns, fields, strict=True):
                if field not in (NULL, b"") and (values := self._computed(column, field, fields)):
                    gaps.append(values)
                    line.append(GAP)
                else:
                    line.append(UUID.sub(replaced, field) if len(field) >= 36 else field)
            lines.append(b"\t".join(line) + b"\n")
        return b"".join(lines).replace(b"%", b"%%").replace(GAP, b"%b"), gaps

    def _computed(self, column: Column, field: bytes, fields: list[bytes]) -> list[bytes] | None:
        """Each copy's value of a field that must differ although it is no identifier."""
        identifiers, place = self.identifiers, f"{self.table.name}.{column.name}"
        schools = range(identifiers.copies)
        if "mask" in self.names and column.name in ("value", "low16"):
            mask = 0xFFFF if column.name == "low16" else -1
            return [b"%d" % (card & mask) for card in identifiers.cards(int(fields[self.names.index("value")]))]
        if re.fullmatch(r"access\.(card\.number|spare_card\.number|allow_list_entry\.card)", place):
            return [b"%0*X" % (len(field), card) for card in identifiers.cards(int(field, 16))]
        if NUMBER.search(place):
            return identifiers.numbers(field)
        if column.kind == "text" and column.name.endswith("email"):
            return [b"s" + MARK + b"." + field] * len(schools)
        if column.kind == "text" and (column.is_unique or place.endswith(".directory_school.code")):
            return [field + b"-" + MARK] * len(schools)
        if column.is_unique and column.kind in ("bigint", "integer"):
            return [b"%d" % (int(field) + school * SERIAL_STEP) for school in schools]
        if column.is_unique and column.kind == "bytea":
            return [b"\\\\x" + hashlib.sha256(b"%d" % school + field).hexdigest().encode() for school in schools]
        return None
