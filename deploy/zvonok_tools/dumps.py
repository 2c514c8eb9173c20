"""Dumps of a service's schema, and the folder that holds them."""

import contextlib
import datetime
import fcntl
import os
import re
import shutil
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from . import encryption, file_store, handed_in
from .programs import flush
from .schema import Schema
from .system import Failed, run, write_file

STAMP = r"\d{8}T\d{6}Z"


def stamp_of(file: Path) -> str:
    """Returns the time in a backup's name. Such texts sort as the times do."""
    return file.name.rpartition("-")[2].partition(".")[0]


def identifiers_in(plain: Path, service: str, table: str) -> set[str]:
    """Returns the identifiers in the first column of a dump's table; none if the dump has no such table."""
    rows = run("pg_restore", "--data-only", "--schema", service, "--table", table, "--file", "-", plain)
    return set(re.findall(r"^([0-9a-f-]{36})\t", rows, re.MULTILINE))


@dataclass
class Dump:
    path: Path
    #: What pg_restore reads: the file itself, or a decrypted copy that lasts while the dump is open.
    plain: Path
    #: By the clock and the zone of the machine that made it.
    made_at: datetime.datetime
    #: Identifiers of the schools that it knows: they tell one installation from another.
    schools: set[str]
    #: Whether the contents of handed-in files were left out, and are in the store beside it.
    has_files_apart: bool

    @staticmethod
    @contextlib.contextmanager
    def opened(path: Path, service: str, private_key: Path | None) -> Iterator["Dump"]:
        with encryption.decrypted(path.absolute(), private_key) as plain:
            yield Dump.read(path.absolute(), plain, service)

    @staticmethod
    def read(path: Path, plain: Path, service: str) -> "Dump":
        """Reads a file to its end, and refuses what is no whole dump of this service."""
        try:
            contents = run("pg_restore", "--list", plain, environment={"LC_ALL": "C"})
            run("pg_restore", "--file", os.devnull, plain)
        except Failed as error:
            if "unsupported version" in str(error):
                raise Failed(f"{path} was made by a newer client of PostgreSQL; install one as new to read it: {error}") from None
            raise Failed(f"{path} is no readable dump: {error}") from None
        schemas = re.findall(r"^\d+; \d+ \d+ SCHEMA - (\S+)", contents, re.MULTILINE)
        if service not in schemas:
            raise Failed(f"{path} is no dump of {service}: it holds {', '.join(schemas) or 'no whole schema'}")
        made = re.search(r"Archive created at (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)", contents)
        if not made or f" TABLE DATA {service} migration " not in contents:
            raise Failed(f"{path} holds no data of {service}")
        schools = identifiers_in(plain, service, "directory_school")
        table = f"{service} {handed_in.CONTENTS} "
        has_files_apart = f" TABLE {table}" in contents and f" TABLE DATA {table}" not in contents
        return Dump(path, plain, datetime.datetime.fromisoformat(made[1]), schools, has_files_apart)


class BackupFolder:
    """One service's backups, `ledger-20261226T030000Z.dump`, and the copies made before restores and upgrades."""

    def __init__(self, root: Path, service: str, public_keys: Path) -> None:
        """What is saved is encrypted if the file `public_keys` exists."""
        self.path = root.absolute() / service
        self.service = service
        # A link that leads nowhere must fail the backup rather than leave it readable.
        self.public_keys = public_keys if os.path.lexists(public_keys) else None

    @contextlib.contextmanager
    def locked(self) -> Iterator[None]:
        """Backup, drill and restore of one service wait for each other."""
        self.path.mkdir(mode=0o700, parents=True, exist_ok=True)
        with open(self.path / ".lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def named(self, prefix: str) -> list[Path]:
        """Oldest first."""
        return sorted(file for file in self.path.glob("*.dump*") if re.fullmatch(rf"{prefix}-{STAMP}\.dump(\.age)?", file.name))

    def backups(self) -> list[Path]:
        return self.named(self.service)

    def newest(self) -> Path:
        if backups := self.backups():
            return backups[-1]
        raise Failed(f"{self.path} holds no backup")

    def older_with_schools(self, dump: Dump, private_key: Path | None) -> Path | None:
        """The newest backup before `dump` that has a school. Fails if there is none but one that cannot be read, which may have some."""
        unreadable = None
        backups = self.backups()
        for path in reversed(backups[:backups.index(dump.path)] if dump.path in backups else backups):
            try:
                with Dump.opened(path, self.service, private_key) as older:
                    if older.schools:
                        return path
            except Failed as error:
                unreadable = unreadable or error
        if unreadable:
            raise Failed(f"{dump.path} has no school, and an older backup cannot be checked: {unreadable}")
        return None

    def new_name(self, prefix: str) -> Path:
        moment = datetime.datetime.now(datetime.UTC)
        while any(self.path.glob(f"{prefix}-{moment:%Y%m%dT%H%M%SZ}.*")):
            moment += datetime.timedelta(seconds=1)
        return self.path / f"{prefix}-{moment:%Y%m%dT%H%M%SZ}.dump{'.age' if self.public_keys else ''}"

    def save(self, plain: Path, target: Path) -> None:
        """The file gets its name when it is whole and on the disk."""
        partial = self.path / ".partial"
        try:
            partial.touch(mode=0o600)
            if self.public_keys:
                encryption.encrypt(plain, partial, self.public_keys)
            else:
                shutil.copyfile(plain, partial)
            with open(partial, "rb") as file:
                os.fsync(file.fileno())
            partial.rename(target)
        finally:
            partial.unlink(missing_ok=True)

    def scratch_file(self) -> contextlib.AbstractContextManager[Path]:
        """For a dump on its way into the folder. One that is to be encrypted stays off the backups' disk."""
        return encryption.nameless_file(None if self.public_keys else self.path)

    def dump_without_files(self, schema: Schema, plain: Path) -> dict[str, str]:
        """Stores the handed-in files that the folder lacks or has with a wrong size, and returns the dump's list."""
        ending = file_store.ending_for(self.public_keys)

        def store(content: bytes) -> str:
            name = file_store.name_for(content, ending)
            if not file_store.is_stored(self.path, name, len(content)):
                target = self.path / name
                target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                with self.scratch_file() as scratch:
                    scratch.write_bytes(content)
                    self.save(scratch, target)
            return name

        earlier = file_store.listed(self.newest()) if self.backups() else {}
        known = {
            file_id: name for file_id, size in handed_in.sizes(schema).items()
            if (name := earlier.get(file_id)) and file_store.ending_of(name) == ending and file_store.is_stored(self.path, name, size)}
        names = handed_in.dump_apart(schema, plain, known, store)
        flush(*self.path.glob(file_store.FOLDER), *self.path.glob(f"{file_store.FOLDER}/*"))
        return names

    @contextlib.contextmanager
    def new_dump(self, schema: Schema, prefix: str) -> Iterator[Dump]:
        """Dumps a schema, reads the dump through and saves it. While it is open it can be loaded without a private key.

        Only a backup under the service's own name leaves the handed-in files out.
        """
        with self.scratch_file() as plain:
            target = self.new_name(prefix)
            if prefix == self.service and schema.has_table(handed_in.CONTENTS):
                # The list comes first, so that no dump is ever without it.
                write_file(file_store.list_beside(target), file_store.list_text(self.dump_without_files(schema, plain)))
            else:
                schema.dump(plain)
            dump = Dump.read(target, plain, self.service)
            self.save(plain, target)
            yield dump

    def prune(self, days: int, spared: Path) -> None:
        """Deletes what is older than the last `days` days that have a backup. A time without backups therefore deletes nothing."""
        def day(file: Path) -> str:
            return stamp_of(file)[:8]

        first_kept = sorted({day(file) for file in self.backups()})[-days:][0]
        for file in self.backups() + self.named("before-(restore|upgrade)"):
            if day(file) < first_kept and file != spared:
                file.unlink()
        # A dump that the operator has renamed in order to keep it keeps its files too, if its list was renamed with it.
        file_store.delete_unnamed(self.path, [*self.path.glob("*.dump"), *self.path.glob("*.dump.age")])
