"""Dumps of a service's schema, and the folder that holds them."""

import contextlib
import datetime
import fcntl
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from .system import Failed, run

STAMP = r"\d{8}T\d{6}Z"


@dataclass
class Dump:
    path: Path
    #: By the clock and the zone of the machine that made it.
    made_at: datetime.datetime
    #: Identifiers of the schools that it knows: they tell one installation from another.
    schools: set[str]

    @staticmethod
    def read(path: Path, service: str) -> "Dump":
        """Reads a file to its end, and refuses what is no whole dump of this service."""
        path = path.absolute()
        try:
            contents = run("pg_restore", "--list", path, environment={"LC_ALL": "C"})
            run("pg_restore", "--file", os.devnull, path)
        except Failed as error:
            raise Failed(f"{path} is no readable dump: {error}") from None
        schemas = re.findall(r"^\d+; \d+ \d+ SCHEMA - (\S+)", contents, re.MULTILINE)
        if service not in schemas:
            raise Failed(f"{path} is no dump of {service}: it holds {', '.join(schemas) or 'no whole schema'}")
        made = re.search(r"Archive created at (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)", contents)
        if not made or f" TABLE DATA {service} migration " not in contents:
            raise Failed(f"{path} holds no data of {service}")
        rows = run("pg_restore", "--data-only", "--schema", service, "--table", "directory_school", "--file", "-", path)
        return Dump(path, datetime.datetime.fromisoformat(made[1]), set(re.findall(r"^([0-9a-f-]{36})\t", rows, re.MULTILINE)))


class BackupFolder:
    """One service's backups, `ledger-20261226T030000Z.dump`, and the copies that restores made of what they replaced."""

    def __init__(self, root: Path, service: str) -> None:
        self.path = root.absolute() / service
        self.service = service

    @contextlib.contextmanager
    def locked(self) -> Iterator[None]:
        """Backup, drill and restore of one service wait for each other."""
        self.path.mkdir(mode=0o700, parents=True, exist_ok=True)
        with open(self.path / ".lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def named(self, prefix: str) -> list[Path]:
        """Oldest first."""
        return sorted(file for file in self.path.glob("*.dump") if re.fullmatch(rf"{prefix}-{STAMP}\.dump", file.name))

    def backups(self) -> list[Path]:
        return self.named(self.service)

    def newest(self) -> Path:
        if backups := self.backups():
            return backups[-1]
        raise Failed(f"{self.path} holds no backup")

    def new_name(self, prefix: str) -> Path:
        moment = datetime.datetime.now(datetime.UTC)
        while (path := self.path / f"{prefix}-{moment:%Y%m%dT%H%M%SZ}.dump").exists():
            moment += datetime.timedelta(seconds=1)
        return path

    def prune(self, days: int, spared: Path) -> None:
        """Deletes what is older than the last `days` days that have a backup. A time without backups therefore deletes nothing."""
        def day(file: Path) -> str:
            return file.name.rpartition("-")[2][:8]

        first_kept = sorted({day(file) for file in self.backups()})[-days:][0]
        for file in self.backups() + self.named("before-restore"):
            if day(file) < first_kept and file != spared:
                file.unlink()
