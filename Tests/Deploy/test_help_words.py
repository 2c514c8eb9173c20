"""The help names buttons and sections of all six services: whoever renames one hears of it here."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


def test_what_the_help_names_is_called_so_on_the_pages():
    catalogues = [*ROOT.glob("Services/*/Views/ru.po"), ROOT / "Shared/Web/Views/ru.po"]
    pairs = {pair for file in catalogues for pair in re.findall(r'msgid "(.+)"\nmsgstr "(.+)"', file.read_text())}
    written = "".join(file.read_text() for file in ROOT.glob("Services/Notifier/Views/help/**/*.mustache"))
    sentences = set(re.findall(r"\[\[(.+?)\]\]", written))
    # A single letter is a sign of the register.
    names = re.compile("«([^»]{2,})»")
    named = {both for english, russian in pairs if english in sentences
             for both in zip(names.findall(english), names.findall(russian), strict=True)}
    assert len(named) > 50
    assert named - pairs == set()


@pytest.mark.parametrize("guide", ["gradebook", "handing-in", "timetable", "afternoon-groups", "extended-day", "days-at-home",
                                   "own-curricula", "moves", "families", "messages", "moving-in"])
def test_a_page_outside_the_help_links_to_the_guide(guide: str) -> None:
    pages = [file for file in ROOT.glob("Services/*/Views/**/*.mustache") if "help" not in file.relative_to(ROOT).parts]
    assert any(f'href="/notifier/help/guides/{guide}"' in page.read_text() for page in pages)
