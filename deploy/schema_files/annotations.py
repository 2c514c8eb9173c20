"""Collects what the database does not know from the SQL files: which file creates an object, and the `--` comment beside it.

No definition is taken from here. A statement that this module does not recognise only loses its comment and its place in the order.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from .sources import SourceFile

TOKEN = re.compile(r"--[^\n]*|'[^']*'|\"[^\"]*\"|(\$\w*\$).*?\1|\w+|\s+|.", re.DOTALL)
#: Comments that are read by programs.
DIRECTIVE = re.compile(r"(?m)^-- (revision \d+|compatible with \S+)\n")
INTRODUCTION = re.compile(r"\s*((?:--.*\n)+)\n")
CREATE = re.compile(r"create (?:or replace )?(table|view|type|domain|sequence|function|procedure) (?:if not exists )?(\w+)")
CREATE_PART = re.compile(r"create (?:or replace |unique |constraint )*(index|trigger) (?:if not exists )?(\w+) .*?\bon (\w+)")
ALTER = re.compile(r"alter (?:table|type) (?:if exists )?(\w+) ")
ACTION = re.compile(r"(add|alter|drop) (column|attribute|constraint) (?:if (?:not )?exists )?(\w+)\b(?! set storage)")
ELEMENT = re.compile(r"(constraint )?(\w+)")


@dataclass
class Clause:
    """A statement, or one of the comma-separated items of a statement."""

    code: str = ""
    comment: list[str] = field(default_factory=list)


@dataclass
class Annotations:
    #: The file that holds the current text of each object, by kind and name, in the order of the files' statements.
    origins: dict[tuple[str, str], SourceFile] = field(default_factory=dict)
    #: The lines of comments, by the table or other object, the kind and the name. An object's own comment repeats its name.
    comments: dict[tuple[str, str, str], list[str]] = field(default_factory=dict)
    #: The comment at the top of a file, where an empty line separates it from the first statement.
    introductions: dict[SourceFile, list[str]] = field(default_factory=dict)


def read(files: list[SourceFile]) -> Annotations:
    found = Annotations()
    for file in files:
        text = DIRECTIVE.sub("", file.path.read_text())
        if introduction := INTRODUCTION.match(text):
            found.introductions[file] = [without_dashes(line) for line in introduction[1].splitlines()]
            text = text[introduction.end():]
        for statement in statements(text):
            annotate(statement, file, found)
    return found


def annotate(statement: str, file: SourceFile, found: Annotations) -> None:
    comment = leading_comment(statement)
    items = clauses(statement, depth=0)
    code = items[0].code
    if created := CREATE.match(code):
        kind, name = created.groups()
        found.origins.pop((kind, name), None)
        found.origins[kind, name] = file
        found.comments[name, kind, name] = comment
        for item in clauses(statement, depth=1) if kind in ("table", "type") else []:
            if element := ELEMENT.match(item.code):
                found.comments[name, "constraint" if element[1] else "column", element[2]] = item.comment
    elif part := CREATE_PART.match(code):
        found.comments[part[3], part[1], part[2]] = comment
    elif altered := ALTER.match(code):
        for item in items:
            if action := ACTION.match(item.code.removeprefix(altered[0])):
                key = (altered[1], "constraint" if action[2] == "constraint" else "column", action[3])
                # Comments add up. A constraint keeps them when it is dropped, because it is changed by dropping and adding it.
                is_gone = action[1] == "drop" and action[2] != "constraint"
                found.comments[key] = [] if is_gone else found.comments.get(key, []) + item.comment


def statements(text: str) -> Iterator[str]:
    """Splits a file at its semicolons. A comment on the line of the semicolon stays with its statement."""
    start = 0
    for token in TOKEN.finditer(text):
        if token[0] == ";":
            trailing = re.match(r" *--.*", text[token.end():])
            end = token.end() + (trailing.end() if trailing else 0)
            yield text[start:end]
            start = end


def leading_comment(statement: str) -> list[str]:
    lines = re.match(r"(?:\s*--.*)*", statement)
    return [without_dashes(line) for line in lines[0].splitlines() if line.strip()] if lines else []


def clauses(statement: str, depth: int) -> list[Clause]:
    """Splits a statement at the commas within `depth` pairs of parentheses.

    A comment on a line of its own belongs to the code after it, and a comment at the end of a line to the code before it.
    """
    found = [Clause()]
    level, line, previous = 0, "", found[0]
    for token in (match[0] for match in TOKEN.finditer(statement)):
        level -= token == ")"
        if token.startswith("--"):
            # Within a list of allowed values, a comment explains the values on its line.
            values = re.findall(r"'[^']*'", line) if line.lstrip().startswith("'") else []
            prefix = ", ".join(values) + ": " if values else ""
            if level >= depth or line.strip():
                (previous if line.strip() else found[-1]).comment.append(prefix + without_dashes(token))
        elif token.isspace():
            line = "" if "\n" in token else line + token
            found[-1].code += " "
        else:
            line += token
            if token == "," and level == depth:
                found.append(Clause())
            elif level >= depth:
                found[-1].code += token
                previous = found[-1]
        level += token == "("
    return [Clause(" ".join(clause.code.lower().split()), clause.comment) for clause in found]


def without_dashes(comment: str) -> str:
    return comment.strip().removeprefix("--").removeprefix(" ")
