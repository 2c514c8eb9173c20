"""The steps that bring installed programs into service. Each looks at how things stand, so an interrupted run can be repeated."""

import json
import re
from pathlib import Path

from .. import catching_up
from ..dumps import BackupFolder
from ..installation import Installation
from ..schema import Schema
from ..system import Failed, ProgramFailed, say, write_file
from . import units


def complaints(installation: Installation, service: str) -> dict[str, str]:
    """The faults and warnings of the service's `check`, by the name of what was checked."""
    try:
        printed = installation.run(service, "check")
    except ProgramFailed as error:
        if "\nFAULT " not in error.printed:
            raise
        printed = error.printed
    return dict(re.findall(r"^(?:FAULT|WARN) +([^:]+): (.*)", printed, re.MULTILINE))


def lacks_migrations(installation: Installation, service: str) -> bool:
    """Refuses a database that migrating will not mend, such as one of a later version."""
    fault = complaints(installation, service).get("database")
    if fault and "run the migrate command" not in fault:
        raise Failed(f"{service} cannot work with its database: {fault}")
    return bool(fault)


def back_up(installation: Installation, services: list[str]) -> None:
    """Under a name of its own: a half migrated or still empty schema must not become the newest backup."""
    for service in services:
        schema = Schema(service, installation.setting(service, "postgres.url"))
        if not schema.has_table("migration"):
            continue
        folder = BackupFolder(installation.backups, service, installation.public_keys)
        try:
            with folder.locked(), folder.new_dump(schema, "before-upgrade") as dump:
                say(f"  {service} is backed up in {dump.path}")
        except (Failed, OSError) as error:
            raise Failed(f"{service} cannot be backed up, so nothing is migrated; --no-backup goes on without: {error}") from None


def migrate(installation: Installation, service: str, *options: str, environment: dict[str, str] | None = None) -> None:
    """The operator sees the log, which says what a migration is waiting for."""
    printed = installation.run(service, "migrate", *options, environment={"LOG_FORMAT": "readable", **(environment or {})}, shows_log=True)
    # At once, because the older program may be unable to start from now on.
    units.switch_program(service)
    if applied := printed.partition("applied:\n")[2].splitlines():
        say(f"  {service}: {len(applied)} migrations and functions applied")


def dead_letters(installation: Installation, service: str) -> set[str]:
    queues = json.loads(installation.run(service, "dead-letters", "list", "--json"))
    return {f"{queue} {letter['id']}" for queue, letters in queues.items() for letter in letters}


def earlier_dead_letters(service: str) -> Path:
    """Lies there from before the migration until the check, across interruptions."""
    return units.STARTED / f"zvonok-{service}.dead-letters"


def note_dead_letters(installation: Installation, services: list[str]) -> None:
    for service in services:
        if not earlier_dead_letters(service).exists():
            write_file(earlier_dead_letters(service), "\n".join(sorted(dead_letters(installation, service))))


def check(installation: Installation, service: str) -> list[str]:
    """Returns what is wrong. Trouble with a relay, a bank and their like is only printed: it is no fault of the upgrade."""
    faults = []
    for name, text in complaints(installation, service).items():
        if name in ("database", "broker"):
            faults.append(f"{service}, {name}: {text}")
        else:
            say(f"  {service}, {name}: {text}")
    if parked := dead_letters(installation, service) - set(earlier_dead_letters(service).read_text().splitlines()):
        faults.append(f"{service} has new dead letters ({len(parked)}): see `{service} dead-letters list`")
    return faults


def finish(installation: Installation, services: list[str]) -> None:
    """Waits for restarted services and checks them."""
    for service in services:
        installation.wait_until_ready(service)
    say("catching up")
    faults = catching_up.wait(installation, services)
    say("check")
    for service in services:
        faults += check(installation, service)
    for service in services:
        earlier_dead_letters(service).unlink()
    if faults:
        raise Failed("the services run; this is left to you:\n" + "\n".join(f"- {line}" for line in faults))
