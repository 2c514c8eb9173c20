"""One word for one thing: the Russian catalogues keep to the glossary in Shared/Web/README.md."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
ENTRY = re.compile(r'^msgid ((?:".*"\n)+)(?:msgid_plural (?:".*"\n)+)?((?:(?:msgstr\S* )?".*"\n?)+)', re.MULTILINE)

#: What the English text is about, the Russian word that is banned there, and the word to use.
RULES = [
    (r"\bmarks?\b(?! as\b)|\bresults\b", r"\bотмет(к|ок)", "оценка"),
    ("", r"оповещени", "уведомление"),
    ("", r"\bаккаунт", "учётная запись"),
    ("", r"пролонг", "продлить"),
    ("", r"часть родителей", "доплата родителей"),
    ("", r"лимита? родителей", "дневной лимит"),
    ("", r"медработник", "медсестра"),
    ("", r"нынешн", "текущий"),
    (r"the books|\bbooked\b", r"\bкниг(и|ах)\b", "учёт"),
    (r"subsid", r"льгот|субсиди", "дотация"),
    (r"transfer", r"просьб", "заявление"),
    (r"request.*activat|activat.*request", r"заявк", "запрос"),
    (r"statement", r"реестр", "выписка"),
    (r"register.*(terminal|partner)|(terminal|partner).*register|page of registers|whose register|register's file", r"реестр", "выписка"),
    (r"control work", r".", "«class test» or «tests and exams» in English"),
]


def entries() -> list[tuple[str, str]]:
    """Every English text with its Russian forms."""
    files = [*ROOT.glob("Services/*/Views/ru.po"), *ROOT.glob("Shared/*/Views/ru.po")]
    found = [entry for file in files for entry in ENTRY.findall(file.read_text())]
    assert len(found) > 5000
    return [(english.replace('"\n"', ""), russian.replace('"\n"', "")) for english, russian in found]


@pytest.mark.parametrize(("about", "banned", "word"), RULES)
def test_one_thing_has_one_word(about, banned, word):
    wrong = [russian for english, russian in entries()
             if re.search(about, english, re.IGNORECASE) and re.search(banned, russian, re.IGNORECASE)]
    assert wrong == [], f"write {word}"


def test_an_abbreviation_is_never_a_whole_label():
    assert [english for english, russian in entries() if re.search(r'"(ИДН|н/п)"', russian)] == []
