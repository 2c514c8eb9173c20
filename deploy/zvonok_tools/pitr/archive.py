"""The repository of pgBackRest: base backups of the whole server, and its write-ahead log (WAL)."""

import configparser
import contextlib
import fcntl
import io
import json
import re
import secrets
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..installation import Installation
from ..system import Failed, write_file
from .server import Server, as_postgres, give_to_postgres

STANZA = "zvonok"
#: Retention is by time, so that the base backups made after restores do not push out the one that a second try needs.
LIMITS = {"repo1-retention-full-type": "time", "repo1-retention-full": "14", "archive-push-queue-max": "4GiB"}
DEFAULTS = {
    "repo1-path": "/var/lib/pgbackrest", "repo1-bundle": "y", "repo1-cipher-type": "aes-256-cbc", "compress-type": "zst", "start-fast": "y",
}
#: The status by which `pgbackrest info` reports a repository that it cannot read.
UNREADABLE = 99


@dataclass(frozen=True)
class BaseBackup:
    label: str
    #: Unix time.
    ended_at: int
    #: The name of the first WAL segment that it needs.
    first_segment: str
    #: The folder of the archive that has its server's WAL, such as `15-1`.
    archive_id: str
    system_id: int
    size: int


def read_ini(file: Path) -> configparser.RawConfigParser:
    """A missing file reads as empty."""
    parser = configparser.RawConfigParser(strict=False)
    try:
        parser.read(file, encoding="utf-8")
    except configparser.Error:
        # The parser's own text quotes the line, which may hold the passphrase.
        raise Failed(f"{file} is no configuration of pgBackRest: it takes [sections] and lines like key=value") from None
    return parser


def write_ini(file: Path, about: str, parser: configparser.RawConfigParser) -> None:
    text = io.StringIO()
    parser.write(text, space_around_delimiters=False)
    write_file(file, f"# {about}\n{text.getvalue()}")


@dataclass
class Archive:
    server: Server
    #: The operator's file with the repository's place and passphrase. It travels to a new machine with the other configurations.
    settings: Path
    #: What pgBackRest reads: the settings and this machine's paths.
    config: Path = Path("/etc/pgbackrest/zvonok.conf")

    @staticmethod
    def of(installation: Installation) -> "Archive":
        return Archive(Server.of_debian(), installation.archive_settings)

    def create_settings(self, earlier: Path) -> None:
        """Takes over the repository and the passphrase of `earlier`, if that file has our stanza."""
        parser = read_ini(earlier)
        if not parser.has_section(STANZA):
            parser.clear()
            parser["global"] = DEFAULTS | {"repo1-cipher-pass": secrets.token_hex(32)}
        parser.read_dict({"global": LIMITS})
        write_ini(self.settings, "Yours to edit; run zvonok-setup afterwards. Without this file the archive cannot be decrypted.", parser)

    def write_config(self) -> None:
        parser, server = read_ini(self.settings), self.server
        paths = {"pg1-path": str(server.data), "pg1-port": server.port, "pg1-socket-path": str(server.sockets), "pg1-user": "postgres"}
        parser.read_dict({STANZA: paths})
        write_ini(self.config, f"Written by zvonok-setup from {self.settings}: edit it there.", parser)
        give_to_postgres(self.config)

    @property
    def command(self) -> list[str]:
        return ["pgbackrest", f"--config={self.config}", f"--stanza={STANZA}"]

    def run(self, *words: str) -> str:
        return as_postgres(*self.command, *words)

    @contextlib.contextmanager
    def locked(self) -> Iterator[None]:
        """Setting up, base backups and restores wait for each other."""
        with open(self.settings) as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def info(self) -> dict[str, Any]:
        (stanza,) = json.loads(self.run("info", "--output=json", "--log-level-console=off"))
        if stanza["status"]["code"] == UNREADABLE:
            reason = stanza["repo"][0]["status"]["message"].splitlines()[0]
            raise Failed(f"the WAL archive cannot be read; check its disk, its owner and the passphrase in {self.settings}: {reason}")
        return stanza

    def system_id(self) -> int | None:
        """Identifies the server whose WAL the repository accepts; None for an empty repository."""
        servers = self.info()["db"]
        return max(servers, key=lambda server: server["id"])["system-id"] if servers else None

    def base_backups(self) -> list[BaseBackup]:
        """Those that the installed version of PostgreSQL can start from, oldest first."""
        info = self.info()
        servers = {server["id"]: server for server in info["db"] if server["version"] == self.server.version}
        return [
            BaseBackup(
                backup["label"], backup["timestamp"]["stop"], backup["archive"]["start"], f"{server['version']}-{server['id']}",
                server["system-id"], backup["info"]["size"])
            for backup in info["backup"] if (server := servers.get(backup["database"]["id"]))]

    def segments(self, base: BaseBackup) -> set[str]:
        """The names of the archived WAL segments on the timeline of a base backup."""
        listed = self.run("repo-ls", "--recurse", f"archive/{STANZA}/{base.archive_id}")
        return set(re.findall(rf"/({base.first_segment[:8]}[0-9A-F]{{16}})-", listed))

    def awaits_restore(self) -> bool:
        """Whether this is a new, empty server beside the archive of a lost one."""
        return not self.server.has_schools() and self.system_id() not in (None, self.server.system_id())

    def back_up(self, expires: bool = True) -> None:
        self.run("backup", "--type=full", "--expire-auto" if expires else "--no-expire-auto")

    def flush(self) -> None:
        """Archives everything up to now. The commit makes every earlier moment reachable: recovery stops only at a later one."""
        self.server.sql("select pg_logical_emit_message(true, 'zvonok', '')")
        self.run("check")
