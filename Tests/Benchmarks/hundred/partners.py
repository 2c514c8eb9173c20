"""The first pages of an education officer and of a caterer's manager, each with all schools of the city (CT-8).

After the peaks, all schools join one municipality and admit one caterer. Each page is opened twenty times, with all fragments and without
other load. The step fails if a page lacks a school.
"""

from __future__ import annotations

import asyncio
import statistics
import time
from typing import NamedTuple

from table import Row

from . import plan
from .cast import schools
from .client import Client
from .town import Town, wait_for

OPENINGS = 20


class Partner(NamedTuple):
    """A municipality or a caterer, and one of its staff."""

    id: str
    code: str
    person: str


def first_with(town: Town, role: str) -> Partner:
    """Each copy of the school has a municipality and a caterer of its own, and this is the first copy's."""
    return Partner(*town.rows("""
        select s.id::text, s.code, r.person_id::text from identity.role_held r join identity.school s on s.id = r.school_id
        where r.role = %s and not r.ended order by s.code limit 1""", role)[0])


def first_pages(town: Town) -> list[Row]:
    municipality, caterer = first_with(town, "educationOfficer"), first_with(town, "catererManager")
    options = [word for _, code in schools(town) for word in ("--school", code)]
    town.demo.run("identity", "place-school", *options, "--municipality", municipality.code)
    asyncio.run(admit(town, caterer))
    town.calm_down(60)
    for service in ("journal", "canteen", "access"):
        await_schools(town, service, municipality, caterer)
    department = f"/journal/municipalities/{municipality.id}/today"
    return [
        asyncio.run(timed(town, "the education officer's", department, municipality.person, "<tr data-row=")),
        asyncio.run(timed(town, "the caterer's", f"/canteen/caterers/{caterer.id}/portions", caterer.person, "<p><b>"))]


async def admit(town: Town, caterer: Partner) -> None:
    """The director of each school that has not admitted the caterer does so."""
    directors = town.rows("""
        select distinct on (r.school_id) r.school_id::text, r.person_id::text from identity.role_held r
        where r.role = 'director' and not r.ended and r.school_id = any(%s::uuid[])
            and r.school_id not in (select school_id from identity.caterer_admission where caterer_id = %s::uuid)
        """, [school for school, _ in schools(town)], caterer.id)
    client, form = Client(town), {"caterer": caterer.id, "first": str(plan.TODAY)}
    async with client.session:
        for school, director in directors:
            await client.renew(director)
            path = f"/identity/schools/{school}/admissions"
            async with await client.open("POST", path, director, {"Accept": "text/html"}, data=form) as answer:
                if answer.status != 303:
                    raise RuntimeError(f"{path}: status {answer.status}")


def await_schools(town: Town, service: str, municipality: Partner, caterer: Partner) -> None:
    known = f"""
        select count(*) from {service}.directory_school
        where municipality_id = '{municipality.id}' and strpos(lower(admissions::text), '{caterer.id}') > 0"""
    if not wait_for(lambda: town.number(known) >= plan.SCHOOLS, 120):
        raise RuntimeError(f"{service} knows only {town.number(known)} schools of the municipality and the caterer")


async def timed(town: Town, whose: str, path: str, person: str, school_mark: str) -> Row:
    """Opens a page with its fragments. Its markup has `school_mark` once for each school."""
    client, waits = Client(town), list[float]()
    async with client.session:
        await client.renew(person)
        for _ in range(OPENINGS):
            began = time.monotonic()
            page = await client.page("first page", path, person)
            await client.fragments(page, person)
            waits.append((time.monotonic() - began) * 1000)
            if (shown := page.count(school_mark)) != plan.SCHOOLS:
                raise RuntimeError(f"{whose} first page has {shown} of {plan.SCHOOLS} schools")
    note = f"the median of {OPENINGS} openings; the slowest took {max(waits):.0f} ms"
    return Row(f"{whose} first page with {plan.SCHOOLS} schools", "ms", statistics.median(waits), "", None, note=note)
