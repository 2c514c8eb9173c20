"""The command lines that the operators' manual prints."""

import re
from collections.abc import Collection
from pathlib import Path

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
PAGES = sorted((DEPLOY / "manual").glob("*.md"))
#: These need root and a machine of their own: `deploy/test Packages` types their lines, and fails when it has left one out.
OF_A_MACHINE = [DEPLOY / "manual" / f"{page}.md" for page in ("setup", "backup", "going-back", "off-site", "machine")]
#: `deploy/test Containers` types this page block by block.
OF_CONTAINERS = DEPLOY / "manual" / "containers.md"
#: test_manual_api.py runs this page block by block.
OF_PROGRAMS = DEPLOY / "manual" / "api.md"
#: Of the other pages' lines, `deploy/test Operations` runs those that begin with one of these words.
RUNNABLE = ("identity", "ledger", "canteen", "access", "journal", "notifier", "PROGRAM", "zvonok-topology", "openssl", "echo")
#: Beginnings of lines that its installation cannot run, each with what does.
ELSEWHERE = {
    "deploy/cluster": "is a long trial itself, and needs root",
    "deploy/test": "runs tests, and `deploy/test All` runs them all",
    "unzip archive-": "needs a closed year: `deploy/test Summer` types it",
}
BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
#: Within a sentence, a command is a program's name with something after it.
INLINE = re.compile(
    r"(PROGRAM|identity|ledger|canteen|access|journal|notifier|zvonok-[a-z]+|deploy/[a-z]+|openssl|systemctl|apt|promtool|patronictl"
    r"|rabbitmq[a-z-]+|psql|pg_dump|pg_restore) \S")


def blocks(page: Path, language: str) -> list[str]:
    return [text for its, text in BLOCK.findall(page.read_text()) if its == language]


def lines_of(block: str) -> list[str]:
    return [re.sub(r"(^|\s+)#.*", "", line).strip() for line in block.replace("\\\n", " ").splitlines()]


def commands(page: Path) -> list[str]:
    """The lines of the page's `sh` blocks without their comments, then the commands in its sentences; each once."""
    lines = [line for block in blocks(page, "sh") for line in lines_of(block)]
    spans = [" ".join(span.split()) for span in re.findall(r"`([^`]+)`", BLOCK.sub("", page.read_text()))]
    return list(dict.fromkeys([*filter(None, lines), *filter(INLINE.match, spans)]))


def for_operations() -> list[str]:
    """The lines that no other trial has taken upon itself."""
    lines = (line for page in PAGES if page not in (*OF_A_MACHINE, OF_CONTAINERS, OF_PROGRAMS) for line in commands(page))
    return [line for line in dict.fromkeys(lines) if not line.startswith(tuple(ELSEWHERE))]


def for_packages() -> set[str]:
    return {line for page in OF_A_MACHINE for line in commands(page) if not line.startswith("deploy/test")}


def named(beginning: str, lines: Collection[str]) -> str:
    """The line that is this text, or else the only one that begins with it."""
    found = [beginning] if beginning in lines else [line for line in lines if line.startswith(beginning)]
    assert len(found) == 1, f"{len(found)} lines of the manual begin with «{beginning}»"
    return found[0]
