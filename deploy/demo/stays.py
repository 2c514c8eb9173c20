"""Who is at school today, from when and until when: the gates, the till and the gradebook all follow this."""

import datetime
import random
from collections.abc import Iterable
from dataclasses import dataclass

from absences import sent_home
from curriculum import AT_HOME, grade
from hours import ARRIVAL, BELLS, Clock, bells_of
from opening import first_grade_holidays
from past import passages
from school import LISTS, Demo, rows, write

#: One pupil in so many stays away without a word.
TRUANTS = 70
#: The lessons of a class that the timetable's list does not have.
USUAL = 6


@dataclass(frozen=True)
class Stay:
    """A pupil's day at school, in minutes after midnight."""

    pupil: str
    school_class: str
    comes: int
    leaves: int

    def includes(self, minute: int) -> bool:
        return self.comes < minute < self.leaves


def stay(pupil: str, school_class: str, last_lesson: int, chance: random.Random) -> Stay:
    """He comes before his shift's first bell and leaves soon after his last lesson; after the third only when he has had his lunch."""
    bells = bells_of(school_class)
    begin, end = bells[1][0], bells[last_lesson][1]
    leaves = end + 18 if last_lesson == 3 else end + chance.randint(4, 25)
    return Stay(pupil, school_class, chance.randint(begin - ARRIVAL + 2, begin - 6), leaves)


def of_today(demo: Demo, chance: random.Random) -> dict[str, Stay]:
    """Everybody who comes, by roster number: not the ill, nor a few who stay away, the same ones however often the day is played.

    First-graders do not come in their own holidays, nor does a class that has been sent home.
    """
    today = demo.today
    weekday = 5 if str(today) in demo.facts["movedDays"] else today.isoweekday()
    name = ["mon", "tue", "wed", "thu", "fri"][weekday - 1]
    last = {line["class"]: int(line["number"]) for line in rows(LISTS / "timetable.csv") if line["day"] == name}
    # A note is for the whole day, or from some lesson on.
    for_note = {pupil: int(first) - 1 for pupil, first in demo.ask(
        "select p.roster_number, coalesce(n.first_lesson, 1) from journal.absence_note n"
        f" join journal.directory_pupil p on p.id = n.person_id where '{today}' between n.from_on and n.until_on and not n.ended")}
    # After a change of year the lists name last year's classes, and some who have left.
    homes = dict(demo.ask("select p.roster_number, c.grade || c.letter from journal.directory_pupil p"
                          " join journal.directory_class c on c.id = p.class_id where not p.ended"))
    pupils = [line | {"class": homes[line["pupil_number"]]} for line in rows(LISTS / "pupils.csv") if line["pupil_number"] in homes]
    if today in first_grade_holidays(today):
        pupils = [line for line in pupils if grade(line["class"]) > 1]
    older = [line["pupil_number"] for line in pupils if grade(line["class"]) > 5]
    away = set(random.Random(str(today)).sample(older, len(pupils) // TRUANTS)) | {AT_HOME} | sent_home(demo)
    lessons = {line["pupil_number"]: min(last.get(line["class"], USUAL), for_note.get(line["pupil_number"], max(BELLS)))
               for line in pupils}
    return {number: stay(number, line["class"], lessons[number], chance)
            for line in pupils if (number := line["pupil_number"]) not in away and lessons[number] > 0}


def touches(stays: Iterable[Stay], clock: Clock, chance: random.Random) -> list[tuple[datetime.datetime, str, bool]]:
    """What the gate has seen of them so far, in the order of time: when, whom, and whether he was leaving."""
    return sorted(
        (clock.moment(minute, chance.randint(0, 59)), one.pupil, is_leaving)
        for one in stays for minute, is_leaving in ((one.comes, False), (one.leaves, True)) if clock.is_over(minute))


def bring_log(demo: Demo, stays: Iterable[Stay], clock: Clock, chance: random.Random) -> int:
    """Those whose passages are not played one by one come in a turnstile's log, once a day. Gives how many passages it had."""
    if not clock.has_begun or demo.facts.get("loggedDay") == str(demo.today):
        return 0
    folder = demo.file.parent / "lists"
    seen = touches(stays, clock, chance)
    users = {line["pupil_number"]: user for user, line in enumerate(rows(LISTS / "pupils.csv"), passages.FIRST_USER)}
    (folder / "today.dat").write_text("".join(passages.line(moment, users[pupil], int(is_leaving)) for moment, pupil, is_leaving in seen))
    write(folder / "today-users.csv", ["user", "person_number"], [[user, pupil] for pupil, user in users.items()])
    # A visitor of the demo may have erased a pupil of the lists.
    demo.run(
        "access", "import-log", folder / "today.dat", "--device", "gate-1", "--users", folder / "today-users.csv", may_refuse_lines=True)
    demo.save(loggedDay=str(demo.today))
    return len(seen)
