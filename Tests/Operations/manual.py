"""The command lines that the operators' manual prints."""

import re
from pathlib import Path

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
PAGES = sorted((DEPLOY / "manual").glob("*.md"))
#: These need root and a machine of their own: `deploy/test Packages` types their lines, and fails when it has left one out.
OF_A_MACHINE = [DEPLOY / "manual" / "setup.md", DEPLOY / "manual" / "backup.md"]
BLOCK = re.compile(r"^ *```(\w*)\n(.*?)^ *```", re.MULTILINE | re.DOTALL)
#: Within a sentence, a command is a program's name with something after it.
INLINE = re.compile(
    r"(PROGRAM|identity|ledger|canteen|access|journal|notifier|zvonok-[a-z]+|deploy/[a-z]+|openssl|systemctl|apt|promtool|patronictl"
    r"|rabbitmq[a-z-]+|psql|pg_dump|pg_restore) \S")


def blocks(page: Path, language: str) -> list[str]:
    return [text for its, text in BLOCK.findall(page.read_text()) if its == language]


def commands(page: Path) -> list[str]:
    """The lines of the page's `sh` blocks without their comments, then the commands in its sentences; each once."""
    lines = [re.sub(r"(^|\s+)#.*", "", line).strip() for block in blocks(page, "sh") for line in block.replace("\\\n", " ").splitlines()]
    spans = [" ".join(span.split()) for span in re.findall(r"`([^`]+)`", BLOCK.sub("", page.read_text()))]
    return list(dict.fromkeys([*filter(None, lines), *filter(INLINE.match, spans)]))
