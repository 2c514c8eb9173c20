"""Finds the tests that somebody names: by type, function or file, or by words of the title that a run prints."""

import difflib
import re
import sys
from collections.abc import Iterable
from pathlib import Path

from stack.layout import ROOT

TESTS = ROOT / "Tests"
#: A suite or a test with its title, if it has one, and the name that is declared next.
DECLARATION = re.compile(r'@(?:Suite|Test)\b(?:\(\s*"((?:[^"\\]|\\.)*)")?.*?\b(struct|class|enum|func) (\w+)', re.DOTALL)
DENO_TITLE = re.compile(r"""Deno\.test\(\s*(["'`])(.*?)\1""")


class Unknown(Exception):
    """Nothing has that name; the text says what has a similar one."""

    def __init__(self, what: str, name: str, known: Iterable[str]) -> None:
        near = difflib.get_close_matches(name, sorted(set(known)), n=3)
        super().__init__(f"no {what} is called «{name}»" + (f"; perhaps {', '.join(near)}" if near else ""))


def modules(names: str, others: Iterable[str] = ()) -> list[str]:
    """The modules of a list with commas, as their folders are spelt. `others` are what else a misspelt name may have meant."""
    known = {folder.name.lower(): folder.name for folder in TESTS.iterdir() if any(folder.rglob("*Tests.swift"))}
    for name in names.split(","):
        if name.lower() not in known:
            raise Unknown("module with tests", name, [*known.values(), *others])
    return [known[name.lower()] for name in names.split(",")]


def trials(names: str, every: Iterable[str]) -> list[str]:
    """The trials of a list with commas; all for none."""
    known = {name.lower(): name for name in every}
    named = [name.strip() for name in names.split(",")] if names else list(known)
    for name in named:
        if name.lower() not in known:
            raise Unknown("trial", name, known.values())
    return list(dict.fromkeys(known[name.lower()] for name in named))


def swift_choice(chosen: list[str], name: str) -> str | None:
    """The pattern for what has this name in these modules; none for no name."""
    return swift_filter(sorted(file for module in chosen for file in (TESTS / module).rglob("*.swift")), name) if name else None


def swift_filter(files: list[Path], name: str) -> str:
    """A pattern for identifiers of tests, which read `Module.Suite/function(labels)/File.swift:line:column`."""
    suite, _, function = name.removesuffix("()").rpartition("/")
    by_name, by_title, known = [], [], []
    for file in files:
        place = rf"/{re.escape(file.name)}:"
        if Path(name).name in (file.name, file.stem) and Path(name).suffix:
            return place
        text = file.read_text()
        if file.stem == name and not re.search(rf"\bstruct {name}\b", text):
            return place
        for title, kind, declared in DECLARATION.findall(text):
            known.append(declared)
            pattern = rf"[./]{declared}\(.*{place}" if kind == "func" else rf"[./]{declared}/"
            if declared == function and not suite:
                by_name.append(pattern)
            elif declared == function and re.search(rf"\b(struct|extension) {re.escape(suite)}\b", text):
                by_name.append(rf"[./]{suite}/{declared}[(/]")
            elif name.casefold() in title.casefold():
                by_title.append(pattern)
        # A suite needs no `@Suite`.
        if re.search(rf"\bstruct {re.escape(name)}\b", text) and "@Test" in text:
            by_name.append(rf"[./]{name}/")
    if not by_name and not by_title:
        raise Unknown("suite or test", name, known)
    return "|".join(dict.fromkeys(by_name or by_title))


def pytest_choice(folder: str, words: list[str]) -> list[str]:
    """What pytest is told for no name, for a file like `diary`, or for a file and words of its tests' names."""
    if not words:
        return [f"Tests/{folder}"]
    file, _, test = words[0].partition("::")
    known = {path.stem.removeprefix("test_"): path for path in (TESTS / folder).glob("test_*.py")}
    stem = Path(file).stem.removeprefix("test_")
    if stem not in known:
        raise Unknown(f"file of Tests/{folder}", file, known)
    chosen = "_".join(" ".join([test, *words[1:]]).split())
    tests = re.findall(r"^def (test_\w+)", known[stem].read_text(), re.MULTILINE)
    if not any(chosen.partition("[")[0].lower() in one.lower() for one in tests):
        print(f"{known[stem].name} has:", *tests, sep="\n  ", file=sys.stderr)
        raise Unknown(f"test of {known[stem].name}", " ".join([test, *words[1:]]).strip(), [])
    return [str(known[stem].relative_to(ROOT)), *(["-k", chosen] if chosen else [])]


def deno_choice(words: list[str]) -> list[str]:
    """What Deno is told for no name, for a folder like `keypad` or a file like `keypad/queue`, and for words of its tests' titles."""
    if not words:
        return ["Tests/Scripts"]
    folder = TESTS / "Scripts"
    known = {str(path.relative_to(folder)).removesuffix("_test.js"): path for path in sorted(folder.rglob("*_test.js"))}
    wanted = words[0].removeprefix("Tests/Scripts/").removesuffix("_test.js").rstrip("/")
    files = [path for name, path in known.items() if wanted in (name, *name.split("/"))]
    if not files:
        raise Unknown("file of Tests/Scripts", words[0], [*known, *(part for name in known for part in name.split("/"))])
    title = " ".join(words[1:])
    # Deno passes when its filter leaves no test.
    if title and not any(title in found[2] for file in files for found in DENO_TITLE.finditer(file.read_text())):
        raise Unknown(f"test of {wanted}", title, [])
    return [*(str(file.relative_to(ROOT)) for file in files), *([f"--filter={title}"] if title else [])]
