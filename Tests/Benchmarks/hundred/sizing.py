"""What the schools take on the disk, with indexes, and in dumps.

The size of a full year leaves out files, digests, the audit log, the inboxes and purchases at tills.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from system import SERVICES
from table import Row

from . import plan
from .generation import YEAR_ROWS
from .town import Town

#: A table's size is divided between the schools and the full years by their rows.
SIZES = f"""
    select coalesce(sum(size), 0)::float8, coalesce(sum(size * least(1, count / greatest(reltuples, 1))), 0)::float8
    from pg_class k cross join lateral (select pg_total_relation_size(k.oid) / 1e6 as size) taken
        left join {YEAR_ROWS} on name = k.oid::regclass::text
    where relkind = 'r' and relnamespace::regnamespace::text = %s and (count > 0 or %s)"""


def disk(town: Town) -> Iterator[Row]:
    whole = {name: town.rows(SIZES, name, True)[0][0] for name in SERVICES}
    years = {name: town.rows(SIZES, name, False)[0][1] for name in SERVICES}
    yield _row("the city's database", whole)
    yield _row("a school with its people and three days", {name: (whole[name] - years[name]) / plan.SCHOOLS for name in SERVICES})
    yield _row("a school's full year", {name: years[name] / plan.SCHOOLS_WITH_YEAR for name in SERVICES})


def dumps(town: Town) -> Row:
    sizes = {name: max((town.folder / "backups" / name).glob(f"{name}-*.dump")).stat().st_size / 1e6 for name in SERVICES}
    database = town.number("select pg_database_size(current_database())") / 1e6
    return replace(_row("one dump of every service", sizes), peer="the database", beside=database)


def _row(name: str, sizes: dict[str, float]) -> Row:
    return Row(f"disk: {name}", "MB", sum(sizes.values()), "", None,
               note=", ".join(f"{service.capitalize()} {size:,.1f}" for service, size in sizes.items()))
