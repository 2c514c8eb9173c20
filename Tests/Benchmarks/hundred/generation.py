"""Turns the database of one school into that of the city. The tables are filled without their indexes, triggers and references."""

from __future__ import annotations

import multiprocessing
import subprocess
from concurrent.futures import ThreadPoolExecutor

import psycopg
from system import SERVICES

from . import plan
from .copies import Copies, Table, identifiers_of, read_tables
from .identifiers import Identifiers
from .town import Town

#: Where the city keeps how many rows of each table the full years have added.
YEAR_ROWS = "public.year_rows"
SERIALS = """
    select format('select setval(%L, max(%I)) from %s having max(%2$I) > 0', pg_get_serial_sequence(attrelid::regclass::text, attname),
        attname, attrelid::regclass)
    from pg_attribute where attidentity <> ''"""


def generate(town: Town) -> None:
    """The installation must be stopped. Building the indexes and references at the end checks the copies."""
    dump = town.folder / "shared.dump"
    with town.database_alone():
        with town.connect() as connection:
            tables = read_tables(connection)
        identifiers = identifiers_of(tables, plan.SCHOOLS)
        plan.say(f"one school has {sum(len(table.rows) for table in tables):,} rows, and {len(identifiers.origins):,} derived identifiers")
        subprocess.run([
            "pg_dump", "-Fc", "-Z0", "-f", dump, *(f"--schema={name}" for name in SERVICES),
            *(f"--exclude-table-data={table.name}" for table in tables), town.conninfo], check=True)
        town.rows(f"drop schema {', '.join(SERVICES)} cascade")
        restore = ["pg_restore", "--exit-on-error", "-d", town.conninfo, str(dump)]
        subprocess.run([*restore, "--section=pre-data", "--section=data"], check=True)

        _copy(town, tables, identifiers, range(plan.SCHOOLS_WITH_YEAR))
        _add_year(town, tables)
        plan.say(f"{plan.SCHOOLS_WITH_YEAR} schools have a full year, of {town.number(f'select sum(count) from {YEAR_ROWS}'):,} rows")
        _copy(town, tables, identifiers, range(plan.SCHOOLS_WITH_YEAR, plan.SCHOOLS))
        plan.say(f"{plan.SCHOOLS} schools are written")
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda name: town.script(name, newest=0, oldest=0), ["sessions.sql", "substitutions.sql"]))
        subprocess.run([*restore, "--section=post-data", "--jobs=2"], check=True)
        plan.say("indexes and references are built")
        town.rows(";".join(row[0] for row in town.rows(SERIALS)))
        # The services would take the new tables for a restored backup, and republish everything.
        town.rows(";".join(f"delete from {name}.database_history" for name in SERVICES))
        subprocess.run(["vacuumdb", "--quiet", "--analyze", "--jobs=2", town.conninfo], check=True)


def _add_year(town: Town, tables: list[Table]) -> None:
    counts = " union all ".join(f"select '{table.name}' as name, count(*) from {table.name}" for table in tables)
    town.rows(f"create table {YEAR_ROWS} as {counts}")
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda name: town.script(name, marks=4 * plan.TERM_MARKS), ["year_of_lessons.sql", "year_of_days.sql"]))
    town.rows(f"update {YEAR_ROWS} before set count = after.count - before.count from ({counts}) after where after.name = before.name")


def _copy(town: Town, tables: list[Table], identifiers: Identifiers, schools: range) -> None:
    """Two processes take a share of the services each."""
    def write(services: tuple[str, ...]) -> None:
        with psycopg.connect(conninfo, autocommit=True) as connection:
            for table in tables:
                if table.rows and table.name.startswith(services):
                    with connection.cursor().copy(f"copy {table.heading} from stdin".encode()) as rows:
                        for text in Copies(table, identifiers).text(schools):
                            rows.write(text)

    conninfo, fork = town.conninfo, multiprocessing.get_context("fork")
    writers = [fork.Process(target=write, args=(tuple(share),)) for share in (SERVICES[:3], SERVICES[3:])]
    for writer in writers:
        writer.start()
    for writer in writers:
        writer.join()
    if any(writer.exitcode for writer in writers):
        raise RuntimeError("the copies could not be written")
