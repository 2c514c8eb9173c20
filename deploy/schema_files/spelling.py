"""Rewrites the SQL that PostgreSQL prints in the shorter spelling that the migrations use, and wraps long lines."""

import re
import textwrap
from collections.abc import Callable

WIDTH = 140
QUOTED = re.compile(r"'(?:[^']|'')*'|\"[^\"]*\"|(\$\w*\$).*?\1", re.DOTALL)
#: Stands for a quoted text while the code around it is rewritten. PostgreSQL allows this character in no text.
MASK = "\0"
MAIN_CLAUSE = re.compile(r" (?=check |references |referencing |for each |where |returns )")
SHORTER = [
    (r"timestamp with time zone", "timestamptz"),
    (r"(timestamp|time) without time zone", r"\1"),
    (r" using btree ", " "),
    (r"(?<=\0)::(text|date|time|timestamptz|jsonb|uuid)\b(\[\])?(?!::)", ""),
    (r"= any \(array\[([^][()]*)\]\)", r"in (\1)"),
    (r"<> all \(array\[([^][()]*)\]\)", r"not in (\1)"),
    (r"(references \w+)\(", r"\1 ("),
]


def outside_quotes(sql: str, rewrite: Callable[[str], str]) -> str:
    """Applies a rewrite that must not touch strings, quoted names or function bodies. Each is masked by as many characters."""
    quoted = iter("".join(match[0] for match in QUOTED.finditer(sql)))
    masked = QUOTED.sub(lambda match: MASK * len(match[0]), sql)
    return re.sub(MASK, lambda _: next(quoted), rewrite(masked))


def shortened(sql: str) -> str:
    def rewrite(code: str) -> str:
        code = code.lower()
        for pattern, replacement in SHORTER:
            code = re.sub(pattern, replacement, code)
        return code

    return outside_quotes(sql, rewrite)


def wrapped(sql: str, indent: str = "") -> str:
    """Lays a definition out within the width, leaving room for a comma. A long one is first broken before its main clause."""
    def rewrite(code: str) -> str:
        code = " ".join(code.split())
        pieces = [code] if len(indent + code) < WIDTH else MAIN_CLAUSE.split(code, maxsplit=1)
        further = indent + "    "
        return "\n".join(
            textwrap.fill(
                piece, WIDTH - 1, initial_indent=further if number else indent, subsequent_indent=further,
                break_long_words=False, break_on_hyphens=False)
            for number, piece in enumerate(pieces))

    return outside_quotes(sql, rewrite)


def commented(lines: list[str], indent: str = "") -> list[str]:
    """Returns the lines as a SQL comment. If one is too long, its paragraph is wrapped anew."""
    width = WIDTH - len(indent) - len("-- ")
    result: list[str] = []
    for paragraph in "\n".join(lines).split("\n\n") if lines else []:
        own = paragraph.splitlines()
        result += ["", *(own if all(len(line) <= width for line in own) else textwrap.wrap(paragraph, width, break_on_hyphens=False))]
    return [f"{indent}-- {line}".rstrip() for line in result[1:]]
