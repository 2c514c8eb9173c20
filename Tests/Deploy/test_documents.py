"""Links between documents, and the names of documents in code, lead somewhere."""

import re
from pathlib import Path

import pytest
from repository import ROOT, anchors, files, prose

MANUAL = ROOT / "deploy" / "manual"


def links(page: Path) -> list[tuple[Path, str]]:
    """The file and the section, if any, of each relative link and picture."""
    found = re.findall(r"\]\((?![a-z]+:)([^)#]*)#?([^)]*)\)", prose(page))
    return [((page.parent / file).resolve() if file else page, section) for file, section in found]


@pytest.mark.parametrize("page", files("*.md"), ids=lambda page: str(page.relative_to(ROOT)))
def test_every_link_resolves(page: Path) -> None:
    for target, section in links(page):
        assert target.exists(), f"there is no {target}"
        assert not section or section in anchors(target), f"{target.name} has no section #{section}"


@pytest.mark.parametrize("page", files("*.md"), ids=lambda page: str(page.relative_to(ROOT)))
def test_every_table_has_its_head_and_rows_of_one_width(page: Path) -> None:
    for table in re.findall(r"(?m)(?:^ *\|.*\n)+", prose(page)):
        rows = table.splitlines()
        assert len(rows) > 1 and re.fullmatch(r"[ |:-]+", rows[1]), f"no head above {rows[0]}"
        assert len({len(re.findall(r"(?<!\\)\|", row)) for row in rows}) == 1, f"rows of several widths below {rows[0]}"


def test_the_manual_lists_all_its_pages() -> None:
    index = MANUAL / "README.md"
    assert set(MANUAL.glob("*.md")) - {index} - {target for target, _ in links(index)} == set()


def test_code_and_units_name_only_documents_that_exist() -> None:
    """A package has the documents of `deploy` in its folder below /usr/share/doc."""
    name = re.compile(r"(?:\bdeploy|/usr/share/doc/[^/\s]+)/([\w/-]+\.md)\b")
    named = {document: file for file in files("deploy", "*.swift") for document in name.findall(file.read_text(errors="replace"))}
    assert "manual/README.md" in named
    assert {document: file for document, file in named.items() if not (ROOT / "deploy" / document).exists()} == {}
