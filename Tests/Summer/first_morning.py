"""What must hold on the first morning of a school year."""

import collections
import datetime
from typing import Any
from urllib.request import OpenerDirector

from census import Census, expect, expect_same
from curriculum import CLASS_TEACHER, JUNIOR_ENGLISH, SUBJECT_TEACHER, grade, week_of
from school import Demo
from sign_ins import signed_in_once

#: Who had a fourth class in the first May.
PRIMARY_TEACHER = "S007"


def holds(row: str, day: datetime.date) -> str:
    """Returns SQL that says whether a row's days include this one."""
    return f"'{day}' between coalesce({row}.from_on, '{day}') and coalesce({row}.until_on, '{day}')"


def learning(day: datetime.date) -> str:
    """Returns a subquery: each pupil with the groups and subjects that the timetable has for him."""
    return f"""(
        select distinct p.id as pupil, l.group_id, l.subject from journal.timetable_line l
            join journal.study_group g on g.id = l.group_id and not g.ended
            join journal.directory_pupil p on not p.ended and p.class_id = any(g.class_ids)
        where {holds('l', day)} and (g.kind = 'wholeClass' or exists (
            select from journal.study_group_member m
            where m.group_id = g.id and m.person_id = p.id and {holds('m', day)})))"""


def diary(demo: Demo, reader: OpenerDirector, child: str, day: datetime.date) -> list[dict[str, Any]]:
    """Returns the days of the diary's week that has this day, from Monday on."""
    page = demo.send(reader, f"/journal/children/{child}/diary?week={day}")
    return page["left"] + page["right"]


def subjects(days: list[dict[str, Any]]) -> set[str]:
    return {lesson["subject"] for day in days for lesson in day["lessons"]}


def expect_diary(demo: Demo, reader: OpenerDirector, child: str, school_class: str, first: datetime.date) -> None:
    """The first day has lessons, and the next week has every subject of the curriculum."""
    opening = subjects([diary(demo, reader, child, first)[first.weekday()]])
    week = subjects(diary(demo, reader, child, first + datetime.timedelta(days=7)))
    expect(opening and opening <= week == set(week_of(school_class)),
           f"a diary of {school_class} has lessons on {first} and {len(week)} subjects", (opening, week))


def expect_lessons(demo: Demo, places: dict[str, str]) -> None:
    """Every pupil has each subject of his grade's curriculum, in one group."""
    found = collections.defaultdict(list)
    for pupil, subject in demo.ask(f"select pupil, subject from {learning(demo.today)} own"):
        found[pupil].append(subject)
    expect_same({pupil: sorted(own) for pupil, own in found.items()},
                {pupil: sorted(week_of(name)) for pupil, name in places.items()},
                f"each of {len(places)} pupils has lessons in every subject of his class")
    deputy = demo.signed_in("deputyHead")
    for name, pupil in sorted({name: pupil for pupil, name in sorted(places.items())}.items()):
        expect_diary(demo, deputy, pupil, name, demo.today)


def expect_gradebooks(demo: Demo) -> None:
    """Every teacher has a group with pupils and lessons, and every such group a teacher."""
    books = demo.ask(f"""
        select b.title, b.subject, t.person_id
        from (select distinct group_id, g.title, own.subject from {learning(demo.today)} own
                join journal.study_group g on g.id = own.group_id) b
            left join journal.study_group_teacher t
                on (t.group_id, t.subject) = (b.group_id, b.subject) and {holds('t', demo.today)}""")
    untaught = [book for book in books if not book[2]]
    expect(not untaught, f"each of {len(books)} gradebooks has a teacher", untaught)
    teachers = dict(demo.ask(
        "select p.id, p.roster_number from identity.role_held r join identity.person p on p.id = r.person_id"
        " where r.role in ('subjectTeacher', 'classTeacher') and not r.ended"))
    idle = [teachers[one] for one in set(teachers) - {book[2] for book in books}]
    expect(teachers and not idle, f"each of {len(teachers)} teachers has a gradebook", idle)
    readers = {CLASS_TEACHER: demo.signed_in("class-teacher"), SUBJECT_TEACHER: demo.signed_in("subjectTeacher")}
    readers |= {number: signed_in_once(demo, number) for number in (PRIMARY_TEACHER, JUNIOR_ENGLISH[0])}
    for number, reader in readers.items():
        listed = [one for one in demo.send(reader, "/journal/gradebook")["classes"] if "/gradebook" in one["address"]]
        own = sum(teachers.get(teacher) == number for _, _, teacher in books)
        expect(len(listed) >= own > 0, f"teacher {number} finds her {own} gradebooks", listed)
        page = demo.send(reader, listed[0]["address"])
        expect(page["rows"] and page["openDay"] >= str(demo.today), f"«{listed[0]['title']}» has pupils and a lesson")


def expect_teachers_brought(after: Census, before: Census) -> None:
    """A class is led by the teacher of a class that has come into it, and nobody leads two. A fourth class's teacher takes a first."""
    ways = collections.defaultdict(collections.Counter)
    for pupil, name in before["places"].items():
        ways[name][after["places"].get(pupil)] += 1
    brought = collections.defaultdict(list)
    for name, counted in ways.items():
        if (new := counted.most_common(1)[0][0]) and name in before["led"]:
            brought[f"1{name[-1]}" if grade(name) == 4 else new].append(before["led"][name])
    wrong = [name for name, teachers in brought.items() if after["led"].get(name) not in teachers]
    expect(brought and not wrong, f"each of {len(brought)} arriving classes has brought its teacher", wrong)
    leading = ",".join(after["led"].values()).split(",")
    expect(len(leading) == len(set(leading)), "nobody leads two classes", after["led"])


def expect_clubs_kept(after: Census, before: Census) -> None:
    stayers = {pupil: clubs for pupil, clubs in before["clubs"].items() if pupil in after["places"]}
    found = {pupil: clubs for pupil, clubs in after["clubs"].items() if pupil in after["places"]}
    expect(stayers, f"{len(stayers)} pupils who stay had a club")
    expect_same(found, stayers, "they are in their clubs")


def expect_summer_free(demo: Demo) -> None:
    """A contract goes by its own months; nothing else takes a family's money between May and September."""
    summer = f"between '{demo.today.year}-06-01' and '{demo.today.year}-08-31'"
    owed = demo.ask("select d.what from ledger.service_due d join ledger.paid_service s on s.id = d.service_id"
                    f" where d.first_on {summer} and s.contract_id is null")
    paid = demo.ask(f"select what from ledger.movement where kind = 'charge' and business_on {summer} and id not in ("
                    " select d.charge_id from ledger.service_due d join ledger.paid_service s on s.id = d.service_id"
                    " where s.contract_id is not null and d.charge_id is not null)")
    expect(not owed and not paid, "nobody owes or has paid for June, July or August", owed + paid)


def letters(demo: Demo) -> list[list[str]]:
    """Returns the reader, address and state of each of this summer's letters about the new year."""
    return demo.ask("select person_id, email, state from notifier.letter"
                    f" where name like 'new-year.%' and queued_at >= '{demo.today.year}-06-01'")


def expect_one_letter(demo: Demo) -> None:
    """Each address of a pupil's guardian has got one, and leavers' families none."""
    addresses = demo.ask(
        "select distinct c.email from notifier.directory_guardianship g"
        " join notifier.directory_pupil p on p.id = g.child_id join notifier.contact c on c.person_id = g.guardian_id"
        " where not p.ended and c.email is not null and (c.email_confirmed or c.email_from_school)")
    sent = collections.Counter(address for _, address, state in letters(demo) if state == "sent")
    expect(len(addresses) > 500, f"{len(addresses)} guardians can be written to")
    expect_same(sent, {address: 1 for [address] in addresses}, "each has exactly one letter about the new year")
