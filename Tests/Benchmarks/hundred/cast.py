"""The people whom the load plays, each kind in an endless order that mixes the schools."""

from __future__ import annotations

import itertools
import random
from collections.abc import Iterator
from typing import NamedTuple, TypeVar

from . import plan
from .town import Town

Person = TypeVar("Person")


class Reader(NamedTuple):
    """A guardian, or a pupil who is his own only child."""

    id: str
    children: list[str]


class Pupil(NamedTuple):
    id: str
    card: str
    gate: str
    till: str
    #: The cheapest product of his school.
    product: str


class Lesson(NamedTuple):
    """One of today's."""

    school: str
    teacher: str
    school_class: str
    number: int
    subject: str
    pupils: list[str]
    is_written: bool


def schools(town: Town) -> list[tuple[str, str]]:
    """Identifiers and codes, in the order of the copies. The demo's municipality, caterer and palace are not among them."""
    return town.rows("select id::text, code from identity.school where code ~ '^demo' order by code")


def mixed(people: list[Person]) -> Iterator[Person]:
    if not people:
        raise RuntimeError("nobody is there to play")
    return itertools.cycle(random.Random(1).sample(people, len(people)))


class Cast:
    """With `school`, it has that school's people alone, and in the same order in each copy."""

    def __init__(self, town: Town, school: str | None = None) -> None:
        chosen = [school] if school else [one for one, _ in schools(town)]
        is_chosen = "p.school_id = any(%s::uuid[]) and not p.ended and p.placed_at is null"
        guardians = [Reader(*row) for row in town.rows(f"""
            select g.guardian_id::text, array_agg(p.id::text order by p.roster_number)
            from journal.directory_pupil p join journal.directory_guardianship g on g.child_id = p.id
            where {is_chosen} and 'diary' = any(g.topics) and g.until_on is null
            group by g.guardian_id, p.school_id order by p.school_id, min(p.roster_number), bool_or(g.is_primary)""", chosen)]
        pupils = [Pupil(*row) for row in town.rows(f"""
            with gate as (
                select distinct on (school_id) school_id, name from access.device where name ~ '^gate-1' and not ended
            ), till as (
                select distinct on (school_id) school_id, id from canteen.till where not ended
            ), product as (
                select distinct on (school_id) school_id, id from canteen.product order by school_id, price_kopecks)
            select distinct on (p.school_id, p.roster_number)
                p.id::text, lpad((c.value & 4294967295)::text, 10, '0'), gate.name, till.id::text, product.id::text
            from access.directory_pupil p join gate using (school_id) join till using (school_id) join product using (school_id)
                join access.card c on c.person_id = p.id and c.status = 'active' and c.kind <> 'temporary'
                join ledger.meals_account a on a.person_id = p.id and a.is_open and a.balance > 20000 and a.daily_limit is null
            where {is_chosen} order by p.school_id, p.roster_number""", chosen)]
        self.lessons = [Lesson(*row) for row in town.rows(f"""
            select l.school_id::text, l.teacher_ids[1]::text, c.id::text, l.number, l.subject, own.pupils,
                exists (select from journal.lesson w where w.class_id = c.id and w.day = '{plan.TODAY}' and w.number = l.number)
            from (
                select p.class_id, array_agg(p.id::text order by p.roster_number) as pupils from journal.directory_pupil p
                where {is_chosen} group by p.class_id
                having not bool_or(p.id in (select pupil_id from journal.home_period where pupil_id is not null))) own
            join journal.directory_class c on c.id = own.class_id and c.grade > 1
            join journal.timetable_line l on l.group_id = c.id and l.weekday = {plan.TODAY.isoweekday()} and l.until_on is null
            where l.subject <> 'ОРКСЭ' and not exists (select from journal.absent_teacher a where a.person_id = l.teacher_ids[1])
            order by l.school_id, c.grade, c.letter, l.number""", chosen)]
        self.guardians = mixed(guardians)
        self.readers = mixed(guardians + [Reader(pupil.id, [pupil.id]) for pupil in pupils])
        self.pupils = mixed(pupils)
        self.unwritten = mixed([lesson for lesson in self.lessons if not lesson.is_written])
