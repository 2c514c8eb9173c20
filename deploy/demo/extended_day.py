"""An extended-day group of second-graders: its founding, its last days, and today's afternoon up to the present hour."""

import dataclasses
import json
import random
from typing import Any

from hours import Clock
from school import Demo, derived, school_days
from sign_ins import give_consents, give_sign_in
from stays import Stay

TITLE = "ГПД 2-х классов"
#: The group's hours, in minutes after midnight. It opens after its teacher's fifth lesson.
OPENS, CLOSES = 13 * 60 + 20, 18 * 60
GRANDMOTHER = {"name": "Соколова Нина Петровна", "relation": "бабушка", "phone": "+7 000 777-20-01"}


def clock_time(minute: int) -> str:
    return f"{minute // 60}:{minute % 60:02}"


def roll(page: dict[str, Any]) -> dict[str, Any]:
    """Returns the press that records what the list suggests."""
    offer = page.get("roll") or {}
    return {"key": "roll", "came": offer.get("came", []), "away": offer.get("missing", [])}


def found(demo: Demo) -> str:
    """Enters everything by the pages that people use; repeated it changes nothing."""
    if demo.ask(f"select 1 from journal.study_group where title = '{TITLE}'"):
        return ""
    teacher, number, school = demo.ask(
        "select p.id, p.roster_number, r.school_id from journal.directory_role r join journal.directory_person p on p.id = r.person_id"
        " join journal.directory_class c on c.id = r.class_id where r.role = 'classTeacher' and c.grade = 2 order by c.letter")[0]
    # From the ends of the classes' lists, where some are ill today.
    members = [line[0] for line in demo.ask(
        "select p.id from journal.directory_pupil p join journal.directory_class c on c.id = p.class_id"
        f" where c.school_id = '{school}' and c.grade = 2 and not p.ended and p.roster_number like 'P%'"
        " order by row_number() over (partition by c.id order by p.roster_number desc), c.letter limit 25")]
    mother = demo.ask(
        "select p.roster_number from identity.guardianship g join identity.person p on p.id = g.guardian_id"
        f" where g.child_id = '{members[0]}' and g.is_primary and not g.ended")[0][0]
    days = school_days(demo.today, 2)
    token = derived(school, "extended-day group")
    group, start = f"/journal/groups/{derived(school, f'group of form {token}')}", {"from": min(days).isoformat()}
    hours = ", ".join(f"{day} {clock_time(OPENS)}-{clock_time(CLOSES)}" for day in ("пн", "вт", "ср", "чт", "пт"))
    deputy = demo.signed_in("deputyHead")
    demo.send(deputy, f"/journal/schools/{school}/groups", {"id": token, "kind": "extendedDay", "title": TITLE, "subject": "ГПД"})
    demo.send(deputy, f"{group}/teachers", start | {"teacher": teacher})
    demo.send(deputy, f"{group}/pupils", {**start, "pupil": members})
    demo.send(deputy, f"{group}/hours", start | {"times": hours})

    give_sign_in(demo, "carer", number)
    give_sign_in(demo, "guardian-in-care", mother)
    give_consents(demo, "guardian-in-care")
    parent, carer = demo.signed_in("guardian-in-care"), demo.signed_in("carer")
    demo.send(parent, f"/journal/children/{members[0]}/pickup/collectors", GRANDMOTHER)
    demo.send(parent, f"/journal/children/{members[0]}/pickup/phone", {"own-phone": "+7 000 777-20-02"})
    for day in days:
        page = demo.send(carer, f"{group}/extended-day?day={day}")
        if page["pupils"]:
            missing = [one["id"] for one in page["pupils"] if one["id"] not in roll(page)["came"]]
            demo.send(carer, page["address"], roll(page) | {"away": missing})
    return f"the extended-day group «{TITLE}»: {len(members)} children"


def play(demo: Demo, present: dict[str, Stay], clock: Clock) -> dict[str, Stay]:
    """Records today's arrivals and pickups so far, and returns the longer stays of the group's children.

    The child with a grandmother on his list stays, so that there is somebody to hand over at any hour.
    """
    groups = demo.ask(f"select id from journal.study_group where title = '{TITLE}' and not ended")
    if not groups:
        return {}
    carer = demo.signed_in("carer")
    status, text = demo.patient(carer, f"/journal/groups/{groups[0][0]}/extended-day")
    # A change of year may have ended her appointment.
    if status != 200:
        return {}
    page = json.loads(text)
    numbers = dict(demo.ask("select id, roster_number from journal.directory_pupil"))
    children = [one for one in page["pupils"] if numbers[one["id"]] in present]
    if children and clock.is_over(OPENS):
        demo.send(carer, page["address"], roll(page) | {"came": [one["id"] for one in children], "time": clock_time(OPENS)})
    stays = {}
    for child in children:
        number, ways = numbers[child["id"]], child["ways"]
        leaves = random.Random(f"{demo.today} {number}").randint(OPENS + 120, CLOSES - 10)
        if child["calls"] or child["canLeave"] and not ways:
            leaves = 24 * 60
        elif ways and clock.is_over(leaves):
            demo.send(carer, page["address"], {"pupil": child["id"], ways[0]["field"]: ways[0]["value"], "time": clock_time(leaves)})
        stays[number] = dataclasses.replace(present[number], leaves=leaves + 3)
    return stays
