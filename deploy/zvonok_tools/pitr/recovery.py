"""Takes the whole database server to a moment. The live data are replaced only after the replay has succeeded."""

import contextlib
import dataclasses
import shutil
import time
from collections.abc import Callable
from datetime import tzinfo
from pathlib import Path

from .. import partner_numbers
from ..installation import Installation
from ..system import ERRORS, Failed, run, say
from . import archiving, health, moments, replay
from .archive import Archive, BaseBackup
from .server import Server, give_to_postgres

STAGING_SETTINGS = "alter system set archive_mode = off; alter system reset archive_command; alter system reset listen_addresses"
#: Bytes for the WAL that a replay holds beside the data.
ROOM_FOR_WAL = 2**30
#: Gets the restored server and the time that it has reached, while the live server can still be read.
CarryOver = Callable[[Server, float], None]


@dataclasses.dataclass
class Outcome:
    #: The Unix time of the last commit that the restored data have.
    reached: float
    #: What the operator has to know besides.
    notes: list[str]


def base_for(target: float, bases: list[BaseBackup], zone: tzinfo | None = None) -> BaseBackup:
    if not bases:
        raise Failed("the WAL archive has no base backup for this version of PostgreSQL; is its disk mounted?")
    if time.time() < target < moments.LATEST:
        raise Failed("that time is in the future; check its offset from UTC, or say `latest`")
    # pgBackRest records whole seconds.
    if usable := [base for base in bases if base.ended_at + 1 <= target]:
        return usable[-1]
    raise Failed(f"the WAL archive begins at {moments.printed(bases[0].ended_at + 1, zone)}")


def live_epochs(installation: Installation) -> dict[str, int]:
    """Refuses while a service is connected. A server that is down has neither sessions nor epochs."""
    epochs = {}
    for service in installation.services():
        schema = installation.schema(service)
        try:
            epochs[service] = max((row[0] for row in schema.rows("owner_epoch", "epoch")), default=1)
        except ERRORS:
            continue
        schema.refuse_other_sessions()
    return epochs


def keep_counters_ahead(server: Server, epochs: dict[str, int]) -> None:
    """A service raises its epoch when it sees the new timeline. It starts from the live one, so that two tries never share an epoch."""
    for service, epoch in epochs.items():
        for table in (f"{service}.owner_epoch", f"{service}.database_history"):
            server.sql(f"update {table} set epoch = greatest(epoch, {epoch})", "zvonok")
    server.sql(partner_numbers.JUMP, "zvonok")


def archive_the_present(archive: Archive) -> int | None:
    """Returns a moment whose restore brings the live data back; None if the archive cannot do that."""
    with contextlib.suppress(Failed):
        if archive.system_id() == archive.server.system_id():
            now = int(time.time()) + 1
            archive.server.sql(f"select pg_sleep_until(to_timestamp({now}))")
            archive.flush()
            if not health.of_archive(archive).faults():
                return now
    return None


def is_empty(server: Server) -> bool:
    """A server that cannot be asked may hold anything."""
    try:
        return not server.has_schools()
    except Failed:
        return False


def swap(live: Path, restored: Path, replaced: Path) -> None:
    if not live.is_mount():
        if live.exists():
            live.rename(replaced)
        restored.rename(live)
        return
    replaced.mkdir(mode=0o700)
    give_to_postgres(replaced)
    for source, destination in ((live, replaced), (restored, live)):
        if entries := list(source.iterdir()):
            run("mv", "--target-directory", destination, *entries)
    restored.rmdir()


def prepare_data(
    installation: Installation, archive: Archive, base: BaseBackup, target: float, folder: Path, carry_over: CarryOver,
) -> Outcome:
    epochs = live_epochs(installation)
    replay.fetch(archive, base, target, folder)
    with replay.recovered(archive.server.version, folder) as server:
        outcome = Outcome(replay.last_commit(server, base), [])
        if target == moments.LATEST and replay.stopped_at_gap(server, archive, base):
            outcome.notes.append("The archive has a gap at that moment, and its later WAL cannot be used. A nightly dump may be newer.")
        keep_counters_ahead(server, epochs)
        carry_over(server, outcome.reached)
        server.sql(STAGING_SETTINGS if installation.is_staging else archiving.server_settings(archive))
    return outcome


def resume_archiving(archive: Archive) -> list[str]:
    """Makes the base backup of the new timeline. It expires nothing, because the operator may want another moment."""
    say("base backup")
    try:
        if archive.system_id() != archive.server.system_id():
            archive.run("stanza-upgrade")
        archive.back_up(expires=False)
    except Failed as error:
        return [f"The closing base backup failed, so check the archive with `zvonok-archive --back-up`: {error}"]
    return []


def recover(installation: Installation, archive: Archive, target: float, zone: tzinfo | None, carry_over: CarryOver) -> Outcome:
    """Leaves the server running and the services stopped. After a refusal or a failed replay they run on their data as before."""
    server, live = archive.server, archive.server.data.resolve()
    restored = live.with_name(f"{live.name}.restoring")
    replaced = live.with_name(f"{live.name}.before-restore-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}")
    with archive.locked():
        archive.write_config()
        base = base_for(target, archive.base_backups(), zone)
        # A killed run may have left its folder and its private server.
        replay.shut_down(dataclasses.replace(server, data=restored))
        shutil.rmtree(restored, ignore_errors=True)
        if shutil.disk_usage(live.parent).free < base.size + ROOM_FOR_WAL:
            raise Failed(f"{live.parent} needs {(base.size + ROOM_FOR_WAL) / 1e9:.1f} GB free for a second copy of the data")
        with contextlib.ExitStack() as undo:
            for service in installation.services():
                if installation.stop(service):
                    undo.callback(installation.start, service)
            undo.callback(shutil.rmtree, restored, ignore_errors=True)
            present = None if installation.is_staging else archive_the_present(archive)
            is_dispensable = installation.is_staging or present is not None or is_empty(server)
            say(f"replaying the archive from the base backup of {moments.printed(base.ended_at, zone)}")
            try:
                outcome = prepare_data(installation, archive, base, target, restored, carry_over)
            except Failed as error:
                raise Failed(f"{error}\nThe live data are unchanged.") from None
            undo.pop_all()
        server.stop()
        swap(live, restored, replaced)
        server.start()
        if not installation.is_staging:
            outcome.notes += resume_archiving(archive)
    if present:
        outcome.notes.append(f'To undo this restore: zvonok-restore --to "{moments.printed(present, zone)}"')
    if is_dispensable:
        shutil.rmtree(replaced)
    elif replaced.exists():
        outcome.notes.append(f"The replaced data may hold more than the archive, and are kept in {replaced} until you delete it.")
    return outcome
