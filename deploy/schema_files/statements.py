"""Prints one table, view, type or function, with everything that belongs to it."""

import re
from collections.abc import Sequence

from .annotations import Annotations
from .catalog import Entry, Part
from .spelling import commented, shortened, wrapped

INDENT = "    "
#: The kinds of parts that stand between the parentheses of `create table`.
ELEMENTS = ("column", "constraint")
#: A key of one column, which can stand on that column's line.
COLUMN_KEY = re.compile(r"(primary key|unique) \((\w+)\)|foreign key \((\w+)\) (references .*)")


def statement(entry: Entry, annotations: Annotations) -> str:
    lines = comment(entry, entry, annotations)
    opening = f"create {entry.kind} {entry.name}"
    if entry.kind in ("function", "procedure"):
        lines.append(function(entry, annotations))
    elif entry.kind == "view":
        lines += [f"{opening} as", shortened(entry.body).strip()]
    elif entry.definition or entry.kind == "sequence":
        lines.append(wrapped(f"{opening} {shortened(entry.definition)}".strip() + ";"))
    else:
        lines += [opening + (" as (" if entry.kind == "type" else " ("), ",\n".join(elements(entry, annotations)), ");"]
    return "\n".join(lines + additions(entry, [part for part in entry.parts if part.kind not in ELEMENTS], annotations))


def function(entry: Entry, annotations: Annotations) -> str:
    """Prints the signature, and also the body unless the function has a file of its own."""
    origin = annotations.origins.get((entry.kind, entry.name))
    signature = shortened(f"create {entry.kind} {entry.name}{entry.definition}")
    if origin and not origin.is_migration:
        return wrapped(signature + ";")
    options, separator, body = entry.body.strip().partition("\nAS ")
    if "$$" not in body:
        body = body.replace(f"${entry.kind}$", "$$")
    return wrapped(f"{signature} {shortened(options)}") + (f" as {body};" if separator else ";")


def additions(entry: Entry, parts: Sequence[Part], annotations: Annotations) -> list[str]:
    """Prints each part as a statement of its own."""
    lines: list[str] = []
    for part in parts:
        sql = shortened(part.definition)
        if part.kind in ELEMENTS:
            sql = f"alter table {entry.name} add {part.kind} {part.name} {sql}"
        lines += [*comment(entry, part, annotations), wrapped(sql + ";")]
    return lines


def elements(entry: Entry, annotations: Annotations) -> list[str]:
    """Prints the columns and constraints between the parentheses of `create table`."""
    sql = {part: f"{part.name} {shortened(part.definition)}" for part in entry.parts if part.kind == "column"}
    columns = {part.name: part for part in sql}
    for part in (part for part in entry.parts if part.kind == "constraint"):
        definition = shortened(part.definition)
        key = COLUMN_KEY.fullmatch(definition)
        if not re.fullmatch(rf"{entry.name}_(\w+_)?(pkey|key|fkey|check|excl)\d*", part.name):
            # Code may catch a violation by this name. The names that PostgreSQL makes up are left out.
            sql[part] = f"constraint {part.name} {definition}"
        elif key and (column := columns.get(key[2] or key[3])) and not comment(entry, part, annotations):
            sql[column] = (sql[column].replace(" not null", "", 1) if key[1] == "primary key" else sql[column]) + f" {key[1] or key[4]}"
        else:
            sql[part] = definition
    return ["\n".join([*comment(entry, part, annotations, INDENT), wrapped(text, INDENT)]) for part, text in sql.items()]


def comment(entry: Entry, subject: Entry | Part, annotations: Annotations, indent: str = "") -> list[str]:
    """A `comment on` replaces the comment in the SQL file, because an applied migration cannot be corrected."""
    lines = subject.comment.splitlines() if subject.comment else annotations.comments.get((entry.name, subject.kind, subject.name), [])
    return commented(lines, indent)
