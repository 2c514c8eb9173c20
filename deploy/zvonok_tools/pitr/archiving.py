"""The part of zvonok-setup that switches WAL archiving on and keeps it on."""

import shlex
import shutil
from pathlib import Path

from ..installation import Installation
from ..system import Failed, run, say
from .archive import Archive
from .command import back_up_if_due

#: The files of an archive that was set up by hand, which `--pitr` takes over.
HANDMADE_CONFIG = Path("/etc/pgbackrest.conf")
HANDMADE_SCHEDULE = Path("/etc/cron.d/zvonok-pgbackrest")


def require_pgbackrest() -> None:
    if not shutil.which("pgbackrest"):
        raise Failed("the WAL archive needs a package; install it first: pgbackrest")


def server_settings(archive: Archive) -> str:
    return f"""
        alter system set archive_mode = on;
        alter system set archive_timeout = 60;
        alter system set archive_command = $${shlex.join(archive.command)} archive-push %p$$;"""


def switch_on(archive: Archive, may_begin: bool) -> None:
    """Without `may_begin` only this server's own archive is continued: an empty folder may be a disk that is not mounted."""
    server = archive.server
    with archive.locked():
        archive.write_config()
        if archive.awaits_restore():
            raise Failed("the WAL archive holds the data of another server. To bring them here: zvonok-restore --to latest")
        if (owner := archive.system_id()) != server.system_id():
            if not may_begin:
                found = "belongs to another server" if owner else "is empty, or its disk is not mounted"
                raise Failed(f"the WAL archive {found}. To begin archiving this server there: zvonok-setup --pitr")
            archive.run("stanza-upgrade" if owner else "stanza-create")
        server.sql(server_settings(archive) + "select pg_reload_conf()")
        if server.sql("show archive_mode") == "off":
            say("  PostgreSQL restarts to begin archiving")
            server.stop()
            server.start()
    back_up_if_due(archive)


def prepare(installation: Installation, is_asked: bool) -> str:
    """Returns a warning for the end of the run. Unless `--pitr` was given, a broken archive must not keep the services down."""
    if not is_asked and not installation.archives_wal:
        return ""
    say("WAL archive")
    try:
        require_pgbackrest()
        archive = Archive.of(installation)
        if not archive.settings.exists():
            archive.create_settings(HANDMADE_CONFIG)
            say(f"  wrote {archive.settings} with the archive's passphrase")
            if not installation.public_keys.exists():
                say(f"  backups are not encrypted, so they lack it: copy {installation.configs} to its safe place again")
        switch_on(archive, may_begin=is_asked)
    except Failed as error:
        if is_asked:
            raise
        return f"Archiving is not working: {error}"
    run("systemctl", "enable", "--now", "zvonok-archive.timer")
    HANDMADE_SCHEDULE.unlink(missing_ok=True)
    return ""
