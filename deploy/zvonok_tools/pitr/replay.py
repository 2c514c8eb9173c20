"""Recovery in a folder beside the live data, by a private server that no service can reach."""

import contextlib
import datetime
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from ..system import Failed, write_file
from . import health, moments
from .archive import Archive, BaseBackup
from .server import Server, as_postgres, give_to_postgres

RECOVERY_SETTINGS = ["restore_command", "recovery_target_time", "recovery_target_action", "recovery_target_timeline"]


def fetch(archive: Archive, base: BaseBackup, target: float, folder: Path) -> None:
    """Every restore ends with a base backup, so the timeline of the last base before a moment is the one that was live then."""
    options = [f"--pg1-path={folder}", f"--set={base.label}", "--target-timeline=current"]
    if target != moments.LATEST:
        options += ["--type=time", f"--target={datetime.datetime.fromtimestamp(target, datetime.UTC)}", "--target-action=promote"]
    folder.mkdir(mode=0o700)
    give_to_postgres(folder)
    archive.run("restore", *options)


def shut_down(server: Server) -> None:
    if server.is_running():
        as_postgres(server.program("pg_ctl"), "stop", "-D", server.data, "--mode=fast", "--timeout=3600")


def wait_for_promotion(server: Server, log: Path) -> None:
    while server.is_running():
        with contextlib.suppress(Failed):
            if server.sql("select pg_is_in_recovery()") == "f":
                return
        time.sleep(0.5)
    text = log.read_text(errors="replace") if log.exists() else ""
    if "recovery ended before configured recovery target" in text:
        last = text.partition("last completed transaction was at log time ")[2].partition("\n")[0]
        raise Failed("the archive ends or has a gap before that time" + (f": it reaches {last}" if last else ""))
    raise Failed(f"PostgreSQL could not replay the archive:\n{text[-2000:].strip()}")


@contextlib.contextmanager
def recovered(version: str, folder: Path) -> Iterator[Server]:
    """Replays the WAL in a fetched folder, and gives the promoted server."""
    with tempfile.TemporaryDirectory(dir="/tmp", prefix="zvonok-replay-") as name:
        private = Path(name)
        give_to_postgres(private)
        write_file(private / "empty.conf", "", 0o644)
        write_file(private / "hba.conf", "local all postgres trust\n", 0o644)
        server = Server(version, "5432", folder, private)
        settings = {
            "config_file": private / "empty.conf", "ident_file": private / "empty.conf", "hba_file": private / "hba.conf",
            "listen_addresses": "", "port": server.port, "unix_socket_directories": private, "hot_standby": "off", "ssl": "off",
            "lc_messages": "C", "logging_collector": "off", "synchronous_standby_names": "",
            # The new timeline is queued, but reaches the archive only if this folder becomes the live one.
            "archive_mode": "on", "archive_command": "",
        }
        options = " ".join(f"-c {key}={value}" for key, value in settings.items())
        try:
            # pg_ctl also fails when a long recovery outlasts its patience; the log tells the real failures.
            with contextlib.suppress(Failed):
                as_postgres(server.program("pg_ctl"), "start", "-D", folder, "--log", private / "log", "-o", options)
            wait_for_promotion(server, private / "log")
            server.sql("".join(f"alter system reset {setting};" for setting in RECOVERY_SETTINGS))
            yield server
        finally:
            shut_down(server)


def last_commit(server: Server, base: BaseBackup) -> float:
    return float(server.sql("select extract(epoch from pg_last_xact_replay_timestamp())") or base.ended_at)


def stopped_at_gap(server: Server, archive: Archive, base: BaseBackup) -> bool:
    """Whether the archive has WAL beyond the segment in which the replay ended."""
    row = server.sql("select pg_last_wal_replay_lsn() - '0/0', setting from pg_settings where name = 'wal_segment_size'")
    position, size = map(int, row.split("|"))
    return any(health.segment_number(name, size) > position // size for name in archive.segments(base))
