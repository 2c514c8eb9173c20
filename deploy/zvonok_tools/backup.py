"""Backs up services while they run: one dump of each schema, read through before it counts.

Journal's handed-in files are stored once, beside its dumps.
Where zvonok-setup --backup-remote has named a remote, the encrypted dumps are then copied there.
"""

import time

from . import arguments, off_site
from .dumps import BackupFolder
from .installation import Installation, of_this_machine
from .schema import Schema
from .system import say


def back_up(installation: Installation, folder: BackupFolder, keep_days: int) -> None:
    service = folder.service
    schema = Schema(service, installation.setting(service, "postgres.url"))
    with schema.recording_failure("backup"), folder.locked():
        began = time.monotonic()
        with folder.new_dump(schema, service) as dump:
            target = dump.path
        folder.prune(keep_days, spared=target)
        schema.record_success("backup", target.stat().st_size, time.monotonic() - began)
        say(f"{service}: {target}, {target.stat().st_size / 1e6:.1f} MB")


def main() -> None:
    installation = of_this_machine()
    parser = arguments.parser_for(__doc__, installation)
    parser.add_argument("--keep-days", type=int, default=14, metavar="N", help="the backups of so many days stay (%(default)s)")
    options = parser.parse_args()
    if options.keep_days < 1:
        parser.error("--keep-days is 1 or more")

    def task(service: str) -> None:
        folder = BackupFolder(options.folder, service, installation.public_keys)
        back_up(installation, folder, options.keep_days)
        off_site.send(installation, folder)

    arguments.for_each(arguments.chosen(options.services, installation), task)
