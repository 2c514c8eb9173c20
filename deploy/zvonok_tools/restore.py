"""Restores services from their newest backups, with every step.

It checks the dumps, prints the protective acts that they lack, stops the services, and copies what it is about to replace. It then loads
and migrates, raises the epochs, applies those acts again, starts the services, and waits until they have caught up.
A dump that is damaged, too new, another service's or another installation's changes nothing.
With --to, all services go to one moment of the WAL archive instead.
"""

import argparse
import contextlib
import datetime
import os
import urllib.parse
from dataclasses import dataclass
from pathlib import Path

from . import arguments, catching_up, handed_in, management, partner_numbers, protective_acts
from .after_restore import conclude, known_schools, list_lost_payments, read_payments, republications, republish
from .dumps import BackupFolder, Dump, identifiers_in
from .installation import Checkout, Containers, Installation, of_this_machine
from .pitr import archiving, moments
from .pitr.restoring import restore_to_moment, run_setup
from .protective_acts import Act, Review
from .schema import Schema
from .setup import staging
from .setup.command import host_name, require_packages
from .system import Failed, say, write_file


@dataclass
class Target:
    """A service that is being restored."""

    service: str
    schema: Schema
    folder: BackupFolder
    dump: Dump
    #: A dump of what was there before, which can be put back without a private key; none with --no-copy.
    safety_copy: Path | None
    private_key: Path | None
    is_replaced: bool = False
    #: How many handed-in files the backup lacked.
    missing_files: int = 0
    #: What the operator is told of the payments that Ledger has lost.
    lost_payments: str = ""

    @property
    def epoch_file(self) -> Path:
        """Remembers the last epoch for the case that the schema is lost again: two restores must never get the same one."""
        return self.folder.path / "epoch"


def refuse_other_schools(installation: Installation, targets: list[Target]) -> None:
    schools = set().union(*known_schools(installation).values())
    for target in targets:
        if schools and not schools & target.dump.schools:
            raise Failed(
                f"{target.dump.path} knows none of this installation's schools: it is another installation's, or older than they are. "
                "--other-schools restores it all the same")


def refuse_empty_broker(installation: Installation, service: str) -> None:
    virtual_host = urllib.parse.quote(installation.virtual_host(service), safe="")
    url = installation.setting(service, "rabbitmq.management")
    if not management.request(url, f"exchanges/{virtual_host}/school.events/bindings/source"):
        raise Failed("the broker has no queues of Zvonok; zvonok-setup or zvonok-topology makes them")


def copy_present_contents(target: Target) -> None:
    if not target.safety_copy:
        return
    kept = target.folder.new_name("before-restore")
    try:
        target.schema.dump(target.safety_copy)
        target.folder.save(target.safety_copy, kept)
    except Failed as error:
        raise Failed(f"what {target.service} holds now cannot be copied; --no-copy goes on without: {error}") from None
    say(f"{target.service}: what it held is kept in {kept}")


def acts_after(targets: list[Target], review: Review) -> list[Act]:
    """Returns the protective acts that the live schemas have and the dumps lack."""
    return [
        act for target in targets
        for act in review.read(target.schema, identifiers_in(target.dump.plain, target.service, protective_acts.TABLE))]


def load(installation: Installation, target: Target, review: Review) -> None:
    """Replaces the schema. The epoch, the protective acts and the outcomes of backups do not go back with it."""
    schema = target.schema
    epochs = [row[0] for row in schema.rows("owner_epoch", "epoch")]
    with contextlib.suppress(FileNotFoundError, ValueError):
        epochs.append(int(target.epoch_file.read_text()))
    outcomes = schema.rows("backup_outcome", "task, last_failed, succeeded_at, size_bytes, duration_seconds")
    payments = read_payments(installation, target.dump.made_at.astimezone()) if target.service == "ledger" else None
    keep_epoch = f"update {schema.name}.owner_epoch set epoch = greatest(epoch, {max(epochs, default=1)})"
    # The acts arrive with the data, so that a restore that is killed leaves no service without them.
    schema.replace(target.dump.plain, f"{keep_epoch}; {review.insertion(target.service)}")
    target.is_replaced = True
    if target.dump.has_files_apart:
        target.missing_files = handed_in.load(schema, target.dump.path, target.private_key)
    schema.analyze()
    installation.run(target.service, "migrate")
    if target.service == "ledger":
        schema.query(partner_numbers.JUMP)
        target.lost_payments = list_lost_payments(installation, payments)
    for outcome in outcomes:
        schema.query(f"delete from {schema.name}.backup_outcome where task = %s", outcome[0])
        schema.record("values (%s, %s, %s, %s, %s)", *outcome)
    say(f"{target.service}: " + installation.run(target.service, "raise-epoch").strip())
    write_file(target.epoch_file, f"{schema.rows('owner_epoch', 'epoch')[0][0]}\n")
    if review.has_acts_for(target.service):
        # The dump of an earlier release got the table only from the migration.
        schema.query(review.insertion(target.service))
        installation.run(target.service, "apply-protections")


def replace_all(installation: Installation, targets: list[Target], review: Review) -> list[str]:
    """Stops the services and loads all dumps or none. Returns the services that this machine has to start again."""
    stopped: list[str] = []
    try:
        for target in targets:
            if installation.stop(target.service):
                stopped.append(target.service)
        for target in targets:
            target.schema.refuse_other_sessions()
        # People may have acted since the operator saw the list.
        review.choose(acts_after(targets, review))
        for target in targets:
            copy_present_contents(target)
        for target in targets:
            load(installation, target, review)
    except BaseException as error:
        # Where putting back fails too, the services stay stopped.
        for target in (target for target in targets if target.is_replaced):
            if not target.safety_copy:
                raise Failed(f"{error}\nwithout a copy nothing is put back, and {', '.join(stopped)} stays stopped") from None
            target.schema.replace(target.safety_copy)
            say(f"{target.service}: what it held is put back")
        for service in stopped:
            installation.start(service)
        raise
    return stopped


def restore(installation: Installation, targets: list[Target], review: Review) -> None:
    services = [target.service for target in targets]
    refuse_empty_broker(installation, services[0])
    stopped = replace_all(installation, targets, review)
    left = [f"start {service} where it runs" for service in services if service not in stopped]
    left += [
        f"{target.service} lacks {target.missing_files} of its handed-in files, as named above: "
        f"fetch them and restore {target.dump.path} again, or tell the school" for target in targets if target.missing_files]
    ready = []
    for service in stopped:
        try:
            installation.start(service)
            installation.wait_until_ready(service)
            ready.append(service)
        except Failed as error:
            left.append(str(error))
    # A day earlier, because the school's day is not the machine's.
    since = min(target.dump.made_at for target in targets).date() - datetime.timedelta(days=1)
    left += republish(installation, republications(services), since)
    left += catching_up.wait(installation, ready)
    restored_to = {target.service: str(target.dump.made_at) for target in targets}
    conclude(installation, review, restored_to, left, "".join(target.lost_payments for target in targets))


def refuse_to_ignore_archive(installation: Installation) -> None:
    """On a new machine, dumps would lose what the lost server archived after them."""
    if installation.archives_wal and not any(known_schools(installation).values()):
        raise Failed(
            "this installation has a WAL archive, which is usually newer than the dumps: restore with `--to latest`. "
            "--ignore-archive takes the dumps all the same")


def open_dump(folder: BackupFolder, options: argparse.Namespace, held: contextlib.ExitStack) -> Dump:
    """A new machine's first and nightly backups are empty: they must neither hide the real dumps nor pass for them."""
    dump = held.enter_context(Dump.opened(options.file or folder.newest(), folder.service, options.private_key))
    if dump.schools or (options.file and options.other_schools):
        return dump
    if not (older := folder.older_with_schools(dump, options.private_key)):
        if options.file or options.other_schools:
            return dump
        raise Failed(
            f"no backup in {folder.path} has a school; zvonok-setup makes the first one of the empty database. "
            "Bring the real backups there. --other-schools restores the empty one all the same")
    if not options.skip_empty:
        raise Failed(f"{dump.path} has no school, but {older.name} has. --skip-empty takes each service's newest dump that has one")
    return held.enter_context(Dump.opened(older, folder.service, options.private_key))


def restore_dumps(installation: Installation, services: list[str], options: argparse.Namespace) -> None:
    installation.refuse_too_old(services)
    if not options.ignore_archive:
        refuse_to_ignore_archive(installation)
    with contextlib.ExitStack() as held:
        targets = []
        for service in services:
            folder = BackupFolder(options.folder, service, installation.public_keys)
            schema = installation.schema(service)
            held.enter_context(folder.locked())
            dump = open_dump(folder, options, held)
            if not schema.exists():
                raise Failed(f"the database has no schema {service}; zvonok-setup or `{service} migrate --admin` makes it")
            say(f"{service}: from {dump.path}, made at {dump.made_at}")
            safety_copy = None if options.no_copy else held.enter_context(folder.scratch_file())
            targets.append(Target(service, schema, folder, dump, safety_copy, options.private_key))
        if not options.other_schools:
            refuse_other_schools(installation, targets)
        review = Review(installation, options)
        review.begin(acts_after(targets, review))
        if not options.list_acts:
            restore(installation, targets, review)


def parse_options(installation: Installation) -> argparse.Namespace:
    parser = arguments.parser_for(__doc__, installation, needs_services=False)
    parser.add_argument("--from", dest="file", type=Path, help="this dump instead of the newest; for one service")
    parser.add_argument("--no-copy", action="store_true", help="do not copy what is replaced: for a schema that cannot be read any more")
    parser.add_argument("--other-schools", action="store_true", help="accept a dump that knows none of this installation's schools")
    parser.add_argument("--skip-empty", action="store_true", help="pass over newer dumps that have no school")
    parser.add_argument("--ignore-archive", action="store_true", help="fill a new machine from dumps although there is a WAL archive")
    arguments.add_private_key(parser)
    parser.add_argument("--to", type=moments.parsed, metavar="TIME", help="from the WAL archive: «2026-12-26 11:40+03», or `latest`")
    parser.add_argument("--staging", type=host_name, metavar="HOST", help="make this new machine a copy that calls nobody, under this name")
    protective_acts.add_options(parser)
    options = parser.parse_args()
    if options.staging and options.list_acts:
        parser.error("a staging copy applies no acts, so --staging has none to list")
    if options.to is None and not options.services:
        parser.error("name the services, or `all`, or give --to")
    if (options.to is not None or options.staging) and (options.services not in ([], ["all"]) or options.file):
        parser.error("--to and --staging restore all services together")
    for_dumps = [options.no_copy, options.other_schools, options.skip_empty, options.ignore_archive, options.private_key]
    if options.to is not None and (any(for_dumps) or options.folder != installation.backups):
        parser.error("--to reads no dumps, and takes none of their options")
    if options.file and len(arguments.chosen(options.services, installation)) > 1:
        parser.error("--from goes with one service")
    return options


def main() -> None:
    installation = of_this_machine()
    options = parse_options(installation)
    if (options.to is not None or options.staging) and isinstance(installation, Containers):
        raise Failed("--to and --staging need the services' Debian packages; they do not work on containers")
    if (options.to is not None or options.staging) and (isinstance(installation, Checkout) or os.geteuid() != 0):
        raise Failed("--to and --staging are for root on a machine with the packages")
    # `su` leaves root without the folder of runuser.
    os.environ["PATH"] = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
    if options.to is not None or options.staging or installation.is_staging:
        require_packages(installation)
    if options.to is not None:
        if not installation.archive_settings.exists():
            raise Failed(f"{installation.archive_settings} is missing: --to needs the archive of `zvonok-setup --pitr`")
        archiving.require_pgbackrest()
    if options.staging:
        staging.mark(installation, options.staging)
    # Without the flag too: a fresh copy of the real configurations must not lead a restore to the real servers.
    if installation.is_staging:
        staging.isolate(installation)
    if options.staging and options.to is None:
        # A forgotten key or folder is reported before the minutes that setting up takes.
        with contextlib.ExitStack() as held:
            open_dump(BackupFolder(options.folder, "identity", installation.public_keys), options, held)
    if options.staging and not run_setup("--host", options.staging):
        raise Failed("the staging copy is not set up, so nothing is restored: remove the cause and repeat the command")
    if options.to is not None:
        restore_to_moment(installation, options.to, Review(installation, options))
    else:
        restore_dumps(installation, arguments.chosen(options.services, installation), options)
        if options.ignore_archive and installation.archives_wal and not options.list_acts:
            say("To archive the WAL of this server: zvonok-setup --pitr")
