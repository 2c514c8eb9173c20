"""Writes the limits of `sizes` for nginx, systemd and PostgreSQL, and leaves alone what the operator has set."""

import argparse
import hashlib
import json
import os
import re
from collections.abc import Callable
from pathlib import Path

from ..installation import Installation
from ..system import Failed, say, succeeds, write_file
from . import sizes

UNITS = Path("/etc/systemd/system")
#: It sorts before the drop-ins of `systemctl edit` and `systemctl set-property`, so that those win.
DROP_IN = "10-size.conf"
DATABASE_FILE = "10-zvonok-size.conf"


def school_count(text: str) -> int:
    if not text.isdecimal() or not 1 <= int(text) <= sizes.MOST_SCHOOLS:
        raise argparse.ArgumentTypeError(f"«{text}» is no number of schools from 1 to {sizes.MOST_SCHOOLS}")
    return int(text)


def size_file(installation: Installation) -> Path:
    """Apart from setup.json, which a machine with `--only` does not have."""
    return installation.configs / "size"


def save_size(installation: Installation, schools: int | None) -> None:
    if schools:
        write_file(size_file(installation), f"{schools}\n")


def size(installation: Installation) -> int | None:
    """The number of schools that `--size` has last named."""
    file = size_file(installation)
    try:
        return school_count(file.read_text().strip()) if file.exists() else None
    except argparse.ArgumentTypeError as error:
        raise Failed(f"{file}: {error}; give --size again") from None


def with_heading(body: str) -> str:
    checksum = hashlib.sha256(body.encode()).hexdigest()[:16]
    return f"# Written by zvonok-setup --size, which leaves this file alone once you have edited it. Checksum: {checksum}\n{body}"


def write_unless_edited(file: Path, lines: list[str]) -> None:
    if file.exists() and (present := file.read_text()) != with_heading(present.partition("\n")[2]):
        say(f"  {file} stays as you have edited it")
    else:
        write_file(file, with_heading("".join(f"{line}\n" for line in lines)), 0o644)


def write_for_service(installation: Installation, service: str) -> list[Path]:
    """Returns the files whose change needs a restart."""
    if not (schools := size(installation)):
        return []
    own_unit = UNITS / f"zvonok-{service}.service"
    limits = sizes.of_service(service, schools)
    # A drop-in would override the operator's copy of the whole unit.
    if own_unit.exists():
        lines, packaged = own_unit.read_text().splitlines(), sizes.of_service(service, 1)
        limits = {key: value for key, value in limits.items() if f"{key}={packaged[key]}" in lines}
    file = UNITS / f"{own_unit.name}.d" / DROP_IN
    write_unless_edited(file, ["[Service]", *(f"{key}={value}" for key, value in limits.items())])
    return [file]


def write_for_database(schools: int, ask: Callable[[str], str]) -> bool:
    """`ask` runs SQL as the superuser. Returns whether the server needs a restart."""
    file = Path(ask("show config_file")).with_name("conf.d") / DATABASE_FILE
    settings = sizes.of_database(schools, os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 20)
    names = ", ".join(f"'{name}'" for name in settings)

    def entries() -> list[dict[str, str]]:
        return json.loads(ask("select coalesce(json_agg(one), '[]') from pg_file_settings one"))

    for entry in entries():
        name, source = (entry["name"] or "").lower(), Path(entry["sourcefile"] or "")
        is_debians = source.name == "postgresql.conf" and entry["setting"] == sizes.DEBIANS.get(name)
        if name in settings and source != file and not is_debians:
            say(f"  your {name} in {source} stays; --size would set {settings.pop(name)}")
    write_unless_edited(file, [f"{name} = {value}" for name, value in settings.items()])
    if settings and not any(entry["sourcefile"] == str(file) for entry in entries()):
        say(f"  PostgreSQL takes no setting from {file}: postgresql.conf needs include_dir = 'conf.d'")
    return reload_database(ask, names)


def reload_database(ask: Callable[[str], str], names: str) -> bool:
    """Returns whether one of the named settings awaits a restart. Refuses files with which the server would not start again."""
    # Reading the files marks the waiting settings on this connection at once, whereas a reload takes a moment.
    faults, is_waiting = json.loads(ask(f"""
        create temporary table fault as select * from pg_file_settings where error is not null and sourcefile is not null;
        select json_build_array(
            array(select concat(sourcefile, ':', sourceline, ': ', error) from fault
                where not exists (select from pg_settings where pending_restart and name = lower(fault.name))),
            exists (select from pg_settings where pending_restart and name in ({names})))"""))
    if faults:
        raise Failed(f"PostgreSQL's configuration has a fault, so its limits are not applied: {'; '.join(faults)}")
    ask("select pg_reload_conf()")
    return is_waiting


def write_for_proxy(config: Path, schools: int) -> None:
    """nginx takes these directives only once and outside of a site, so its main file is edited."""
    file = config.resolve()
    before, mode = file.read_text(encoding="utf-8"), file.stat().st_mode & 0o777
    raised, warnings = sizes.with_proxy_limits(before, schools)

    def is_accepted(text: str) -> bool:
        write_file(file, text, mode)
        return succeeds("nginx", "-t", "-c", config)

    # A file that the operator includes may have one of the directives already.
    if raised != before and not is_accepted(raised):
        if not is_accepted(re.sub(rf"worker_rlimit_nofile \d+; {sizes.NGINX_MARK} \d+\n", "", raised)):
            write_file(file, before, mode)
        least = sizes.proxy_connections(schools)
        warnings = [f"nginx refuses a raised limit; see that worker_connections and worker_rlimit_nofile are at least {least}"]
    for warning in warnings:
        say(f"  {config}: {warning}")
