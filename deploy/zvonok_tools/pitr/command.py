"""Lists the base backups of the WAL archive, and fails if the archive could not restore the present."""

import argparse
import os
import time

from ..installation import of_this_machine
from ..system import Failed, say
from . import health, moments
from .archive import Archive


def back_up_if_due(archive: Archive) -> None:
    with archive.locked():
        if health.of_archive(archive).needs_base_backup(time.time()):
            archive.back_up()
            say("  made a base backup")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--back-up", action="store_true", help="first make a base backup, if the newest is a week old or WAL is missing")
    options = parser.parse_args()
    if os.geteuid() != 0:
        raise Failed("run it as root")
    installation = of_this_machine()
    if not installation.archives_wal:
        raise Failed("a staging copy archives no WAL" if installation.is_staging else "there is no WAL archive; see zvonok-setup --pitr")
    archive = Archive.of(installation)
    if options.back_up:
        back_up_if_due(archive)
    for base in archive.base_backups():
        say(f"base backup of {moments.printed(base.ended_at)}, {base.size / 1e6:.0f} MB before compression")
    if faults := health.of_archive(archive).faults():
        raise Failed("\n".join(faults))
    say("archiving works, and no WAL is missing since the newest base backup")
