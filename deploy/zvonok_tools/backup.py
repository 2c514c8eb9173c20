"""Backs up services while they run: one dump of each schema, read through before it counts.

Journal's handed-in files are stored once, beside its dumps.
Encrypted backups include /etc/zvonok, encrypted too.
Where zvonok-setup --backup-remote has named a remote, the encrypted files are then copied there.
"""

import time

from . import arguments, off_site, saved_keys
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

    def task(name: str) -> None:
        if name == saved_keys.FOLDER:
            saved_keys.save(installation, options.folder)
            return
        folder = BackupFolder(options.folder, name, installation.public_keys)
        back_up(installation, folder, options.keep_days)
        off_site.send(installation, folder)

    services = arguments.chosen(options.services, installation)
    try:
        # The keys are saved first, so that no dump is without them, and sent last, so that a slow remote delays no dump.
        arguments.for_each([saved_keys.FOLDER, *services], task)
    finally:
        off_site.send_keys(installation, options.folder)
