"""A misspelt name in a template draws nothing, so every name must be one that the Swift of its service declares."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
OWNERS = [ROOT / "Shared", *sorted((ROOT / "Services").iterdir())]
#: Values and sections; not partials, layouts, blocks, comments or ends.
TAG = re.compile(r"\{\{[{#^?&]?\s*([\w.]+)\s*\}\}")
#: A property, or the label of a tuple.
DECLARED = re.compile(r"\b(?:let|var) `?(\w+)|[(,] ?(\w+): [A-Z\[]")


def declared(folder: Path) -> set[str]:
    return {one or other for file in folder.rglob("*.swift") for one, other in DECLARED.findall(file.read_text())}


def unknown(template: str, names: set[str]) -> list[str]:
    return [path for path in TAG.findall(template) if not set(filter(None, path.split("."))) <= names]


@pytest.mark.parametrize("owner", OWNERS, ids=lambda folder: folder.name)
def test_every_name_of_a_template_is_declared(owner: Path) -> None:
    # A shared partial may be drawn with any service's values.
    names = set().union(*map(declared, OWNERS if owner == OWNERS[0] else [OWNERS[0], owner]))
    found = {str(file.relative_to(ROOT)): unknown(file.read_text(), names) for file in owner.rglob("*.mustache")}
    assert found and {file: paths for file, paths in found.items() if paths} == {}


def test_a_misspelt_name_is_found() -> None:
    template = "{{?loans}}{{#loans}}{{book.titel}} {{.due}} {{> pager}}{{/loans}}{{/loans}}"
    assert unknown(template, {"loans", "book", "title", "due"}) == ["book.titel"]
