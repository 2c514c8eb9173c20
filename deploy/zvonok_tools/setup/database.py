"""PostgreSQL as Debian installs it: the database, its owner, each service's role and schema, and who may connect."""

import shutil
from pathlib import Path

from ..drill import create_database, prepare_scratch
from ..installation import SERVICES, Installation
from ..pitr.server import Server
from ..schema import parsed, without_password
from ..system import run, say, wait_for, write_file
from . import limits, upgrade
from .choices import LOOPBACK, Choices

MARK = "# zvonok-setup"


def as_superuser(sql: str) -> str:
    return run("runuser", "-u", "postgres", "--", "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", given=sql).strip()


def start() -> str:
    """Returns the server's port."""
    run("systemctl", "enable", "--now", "postgresql")
    wait_for(lambda: as_superuser("select"), seconds=60)
    return as_superuser("show port")


def services_with_data() -> list[str]:
    if not as_superuser("select 1 from pg_database where datname = 'zvonok'"):
        return []
    schemas = as_superuser("\\connect zvonok\nselect schemaname from pg_tables where tablename = 'migration'").split()
    return [service for service in SERVICES if service in schemas]


def set_password(installation: Installation, service: str) -> None:
    """The operator may have changed it in the service's file, and the backup signs in with it before `migrate --admin` sets it."""
    if password := parsed(installation.setting(service, "postgres.url")).get("password", "").replace("'", "''"):
        as_superuser(f"set log_statement = none; alter role {service} password '{password}'")


def admit_other_machines(choices: Choices) -> None:
    """Each placed service may connect from its own machine, as its own role."""
    rules = Path(as_superuser("show hba_file"))
    before = rules.read_text().splitlines()
    lines = [line for line in before if not line.endswith(MARK)]
    lines += [f"host zvonok {service} {address}/32 scram-sha-256 {MARK}" for service, address in sorted(choices.places.items())]
    if lines != before:
        write_file(rules, "\n".join(lines) + "\n", 0o640, "postgres")
        shutil.chown(rules, "postgres")
    as_superuser("select pg_reload_conf()")
    addresses = f"localhost,{choices.private_address}"
    if choices.private_address and as_superuser("show listen_addresses") != addresses:
        as_superuser(f"alter system set listen_addresses = '{addresses}'")
        run("systemctl", "restart", "postgresql")
        start()


def prepare(installation: Installation, choices: Choices, port: str) -> None:
    """The administrator is no superuser: it owns the two databases and makes the services' roles."""
    if not as_superuser("select 1 from pg_roles where rolname = 'zvonok_admin'"):
        as_superuser("create role zvonok_admin login createrole createdb")
    as_superuser(f"set log_statement = none; alter role zvonok_admin password '{choices.database_password}'")
    if (schools := limits.size(installation)) and limits.write_for_database(schools, as_superuser):
        say("  PostgreSQL restarts with its new limits")
        server = Server.of_debian()
        server.stop()
        server.start()
    admit_other_machines(choices)
    administrator = {"host": LOOPBACK, "port": port, "dbname": "postgres", "user": "zvonok_admin", "password": choices.database_password}
    create_database(administrator, "zvonok")
    conninfo, environment = without_password(administrator | {"dbname": "zvonok"})
    for service in SERVICES:
        upgrade.migrate(installation, service, "--admin", conninfo, environment=environment)
        prepare_scratch(installation, service, administrator)
