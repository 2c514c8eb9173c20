"""How each trial of `deploy/test All` has last ended, and on which sources."""

import json
import os
import subprocess
from dataclasses import asdict, dataclass
from pathlib import Path

PASSED, FAILED, INTERRUPTED = "passed", "FAILED", "interrupted"


@dataclass(frozen=True)
class Sources:
    """What is tried."""

    commit: str
    is_clean: bool
    #: The folder of ready programs, which need not be of the commit.
    programs: str

    @staticmethod
    def of(checkout: Path) -> "Sources":
        def git(*words: str) -> str:
            return subprocess.run(["git", *words], cwd=checkout, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()

        changes = git("--no-optional-locks", "status", "--porcelain", "--untracked-files=normal")
        return Sources(git("rev-parse", "HEAD"), not changes, os.environ.get("ZVONOK_BIN", ""))


@dataclass(frozen=True)
class Row:
    sources: Sources
    result: str
    #: Not known of a trial that has not been seen to end.
    seconds: float | None = None

    def holds_for(self, now: Sources) -> bool:
        return self.result == PASSED and self.sources == now and now.is_clean

    def remarks(self, now: Sources) -> list[str]:
        its = self.sources
        return [remark for remark, is_due in [
            ("not of this commit", its.commit != now.commit), ("with uncommitted changes", not its.is_clean),
            (f"with the programs of {its.programs}", bool(its.programs))] if is_due]


class Results:
    """The last row of each trial, kept in a file."""

    def __init__(self, file: Path) -> None:
        self.file = file
        kept = json.loads(file.read_text()) if file.exists() else {}
        self.rows = {name: Row(Sources(**row["sources"]), row["result"], row["seconds"]) for name, row in kept.items()}

    def note(self, name: str, row: Row) -> None:
        self.rows[name] = row
        draft = self.file.with_suffix(".new")
        draft.write_text(json.dumps({name: asdict(row) for name, row in self.rows.items()}, indent=1) + "\n")
        draft.replace(self.file)

    def holds(self, name: str, now: Sources) -> bool:
        return name in self.rows and self.rows[name].holds_for(now)

    def table(self, names: list[str], now: Sources) -> str:
        lines = [("trial", "commit", "result", "minutes", "")]
        for name in names:
            if row := self.rows.get(name):
                minutes = "" if row.seconds is None else f"{row.seconds / 60:.1f}"
                lines.append((name, row.sources.commit[:8], row.result, minutes, ", ".join(row.remarks(now))))
            else:
                lines.append((name, "", "not run", "", ""))
        return "\n".join("{:<18}{:<10}{:<12}{:>7}  {}".format(*line).rstrip() for line in lines)
