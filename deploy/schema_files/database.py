"""Lets the six programs migrate an empty database on a temporary PostgreSQL server, and reads the result."""

import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from stack import secrets_file, servers, services
from stack.layout import ROOT, SERVICES, Layout, Ports
from stack.supervisor import Supervisor

from . import catalog, sources, supplements

#: Moves the server to port `base + 92`, which belongs to the installation at `base` and which that installation does not use.
PORT_SHIFT = 60


def migrated_schemas(base_port: int) -> dict[str, catalog.Schema]:
    """Returns the schema of each service, by the service's name, with the comments of `comments/`."""
    with temporary_server(Ports(base_port + PORT_SHIFT)) as (layout, secrets):
        services.make_database(layout, secrets)
        services.write_configuration(layout, secrets)
        services.migrate(layout, secrets)
        schemas = {}
        for name in SERVICES:
            connection = services.connection(layout, name, secrets[f"postgres.{name}"])
            migrated = catalog.read(connection)
            refuse_stale_program(name, migrated)
            schemas[name] = supplements.apply(name, migrated, connection)
    return schemas


@contextmanager
def temporary_server(ports: Ports) -> Iterator[tuple[Layout, dict[str, str]]]:
    """Starts PostgreSQL in a new folder, yields its layout and secrets, and removes it afterwards."""
    if ports.postgres in ports.taken():
        raise servers.Failed(f"port {ports.postgres} is in use: choose other ports with ZVONOK_PORTS")
    layout = Layout(Path(tempfile.mkdtemp(prefix=".run-schema-", dir=ROOT)), ports)
    supervisor = Supervisor(layout.folder)
    # `Layout.make` makes every later file of this process private, which the generated files must not be.
    umask = os.umask(0o077)
    try:
        layout.make()
        secrets = secrets_file.load(layout.secrets, services.secret_names())
        servers.prepare_postgres(layout, secrets["postgres"], throw_away=True)
        supervisor.start("postgres", servers.postgres_command(layout))
        servers.wait_until("PostgreSQL answers", 60, lambda: servers.postgres_answers(layout), layout.logs / "postgres.log")
        yield layout, secrets
    finally:
        os.umask(umask)
        supervisor.stop()
        # The server's data may lie elsewhere, behind a link.
        shutil.rmtree((layout.folder / "postgres").resolve(), ignore_errors=True)
        shutil.rmtree(layout.folder)


def refuse_stale_program(service: str, schema: catalog.Schema) -> None:
    """The schema comes from the program and its comments from the checkout, so both must have the same SQL files."""
    in_checkout = {(file.series, file.path.stem, file.checksum) for series in schema.series for file in sources.files_of(series)}
    differing = sorted({f"{series}/{name}.sql" for series, name, _ in in_checkout ^ schema.applied})
    if differing:
        raise servers.Failed(
            f"the program {service.capitalize()} and the checkout differ in {', '.join(differing)}: "
            "build the program again, and name every new SQL function in Package.swift")
