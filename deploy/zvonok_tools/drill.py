"""Restores the newest backup of services into a scratch database, checks it there, and reports to their metrics.

The scratch database is called like the real one, with _drill at the end, and is emptied afterwards. The services go on undisturbed.
An encrypted backup needs --private-key. Without it the drill makes a new backup, and restores the dump that it has just encrypted.
With the key it also proves that the saved copy of /etc/zvonok opens the secrets in the backup.
"""

import contextlib
import time
from pathlib import Path

from psycopg2.extensions import make_dsn

from . import arguments, encryption, handed_in, saved_keys
from .dumps import BackupFolder, Dump
from .installation import Installation, of_this_machine
from .saved_keys import SavedKeys
from .schema import Schema, parsed, query, without_password
from .system import ERRORS, Failed, say

#: A command that fails when a service's data is wrong: books that do not add up, secrets that the configured keys do not open.
DATA_CHECKS = {"ledger": "verify", "identity": "reseal-secrets"}
#: The services that seal secrets, and the settings with which they open them, each with the variable that overrides it.
SEALING_SERVICES = ("identity", "ledger")
SEALING_KEYS = {"secrets.key": "SECRETS_KEY", "secrets.previousKey": "SECRETS_PREVIOUS_KEY"}


def data_checks(service: str) -> list[str]:
    return [check for name, check in DATA_CHECKS.items() if name == service]


def scratch_of(live: Schema) -> Schema:
    database = live.query("select current_database()")[0][0]
    return Schema(live.name, make_dsn(live.conninfo, dbname=f"{database}_drill"))


def create_database(administrator: dict[str, str], name: str) -> None:
    """Makes a database once, in UTF-8 whatever the server's default is."""
    found = query(administrator, "select pg_encoding_to_char(encoding) from pg_database where datname = %s", name)
    if not found:
        quoted = query(administrator, "select quote_ident(%s)", name)[0][0]
        query(administrator, f"create database {quoted} template template0 encoding 'UTF8' locale 'C.UTF-8'")
    elif found[0][0] != "UTF8":
        raise Failed(f"the database {name} exists with the encoding {found[0][0]}; Zvonok needs UTF8")


def prepare_scratch(installation: Installation, service: str, administrator: dict[str, str]) -> None:
    """Makes the scratch database, and the service's schema in it."""
    scratch = scratch_of(Schema(service, installation.setting(service, "postgres.url")))
    database = scratch.parameters["dbname"]
    create_database(administrator, database)
    with contextlib.suppress(*ERRORS):
        if scratch.exists():
            return
    conninfo, environment = without_password(administrator | {"dbname": database})
    installation.run(service, "migrate", "--admin", conninfo, environment=environment | {"POSTGRES_URL": scratch.conninfo})
    scratch.empty()


def dump_to_drill(live: Schema, folder: BackupFolder, private_key: Path | None) -> contextlib.AbstractContextManager[Dump]:
    if private_key or not encryption.is_encrypted(folder.newest()):
        return Dump.opened(folder.newest(), folder.service, private_key)
    say(f"{folder.service}: the newest backup is encrypted, so a new one is made and drilled; only --private-key tests the key")
    return folder.new_dump(live, folder.service)


def prove_saved_keys(installation: Installation, scratch: Schema, root: Path, private_key: Path) -> None:
    """Fails unless the newest saved keys open the secrets in the scratch schema. Keys that open nothing there must be those in use."""
    service = scratch.name
    if not (archives := saved_keys.archives(root)):
        raise Failed(f"{root / saved_keys.FOLDER} has no saved keys, so the machine cannot be rebuilt; zvonok-backup saves them")
    saved = SavedKeys.opened(archives[-1], private_key)
    settings, in_use = saved.settings(installation, service), installation.settings(service)
    if service in SEALING_SERVICES:
        keys = {variable: settings.get(key, "") for key, variable in SEALING_KEYS.items()}
        try:
            installation.run(service, "reseal-secrets", environment=keys | {"POSTGRES_URL": scratch.conninfo})
        except Failed as error:
            raise Failed(f"the keys in {saved.path} do not open the secrets of the backup: {error}") from None
    differing = [str(file) for file in [installation.archive_settings, *saved_keys.named_files(in_use)] if not saved.is_current(file)]
    differing += [key for key in ["gosuslugi.snilsKey"] if settings.get(key) != in_use.get(key)]
    if differing:
        raise Failed(f"{saved.path} lacks today's {', '.join(differing)}; zvonok-backup saves the keys again")
    say(f"{service}: {saved.path} has its keys" + (", and they open its secrets" if service in SEALING_SERVICES else ""))


def drill(installation: Installation, folder: BackupFolder, private_key: Path | None) -> None:
    service = folder.service
    live = Schema(service, installation.setting(service, "postgres.url"))
    with live.recording_failure("drill"), folder.locked(), dump_to_drill(live, folder, private_key) as dump:
        began, scratch = time.monotonic(), scratch_of(live)
        try:
            if not scratch.exists():
                raise Failed(f"no schema {service}")
        except ERRORS as error:
            raise Failed(f"the scratch database is not ready; --admin makes it: {error}") from None
        try:
            scratch.replace(dump.plain)
            if dump.has_files_apart:
                handed_in.verify(scratch, dump.path, private_key)
            scratch.analyze()
            # `migrate` refuses a schema that this program cannot work with.
            installation.run(service, "migrate", environment={"POSTGRES_URL": scratch.conninfo})
            # Before the checks of the data, which seal the secrets again with the key in use.
            if private_key and encryption.is_encrypted(dump.path) and not installation.is_staging:
                prove_saved_keys(installation, scratch, folder.path.parent, private_key)
            for check in data_checks(service):
                installation.run(service, check, environment={"POSTGRES_URL": scratch.conninfo})
        finally:
            scratch.empty()
        seconds = time.monotonic() - began
        live.record_success("drill", dump.path.stat().st_size, seconds)
        say(f"{service}: {dump.path} restores, in {seconds:.1f} s")


def main() -> None:
    installation = of_this_machine()
    parser = arguments.parser_for(__doc__, installation)
    parser.add_argument("--admin", metavar="CONNINFO", help="an administrator of PostgreSQL: makes the scratch database first")
    arguments.add_private_key(parser)
    options = parser.parse_args()

    def task(service: str) -> None:
        if administrator := options.admin or installation.administrator():
            prepare_scratch(installation, service, parsed(administrator))
        drill(installation, BackupFolder(options.folder, service, installation.public_keys), options.private_key)

    arguments.for_each(arguments.chosen(options.services, installation), task)
