"""Brings the school's past in through the importers that a school uses which changes systems in the middle of its year."""

import datetime
import functools
import random
import re
from collections import defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import heard
from curriculum import AT_HOME, AT_HOME_SUBJECTS, SUBJECT_TEACHER, grade
from opening import MENU, first_grade_holidays, terms
from school import DATA, LISTS, SCHOOL, Demo, first_family, rows, write

from past import flu, keeping, meals, passages, pupils, results, topics
from past.days import Lesson, Year
from past.start import Start, family_classes

#: The same school each time.
SEED = 1809
#: The department's chart counts so many past days. A pupil who had lessons on one of them and no passage would count as absent.
CHARTED = datetime.timedelta(days=13)


def prepare(demo: Demo, folder: Path, start: Start) -> Year:
    """Writes the lists that `bring` takes in."""
    year = of(demo, folder)
    make(year, demo.today, folder, start)
    return year


def bring(demo: Demo, folder: Path, say: Callable[[str], None]) -> None:
    """Lessons, marks, absences, words and passages until yesterday; over when everybody has heard of them."""
    # The gate's log is another service's: both come in at once.
    with ThreadPoolExecutor(1) as beside:
        gate = beside.submit(
            demo.run, "access", "import-log", folder / "gate.dat", "--device", "gate-1", "--users", folder / "gate-users.csv")
        for command in ("lessons", "absences", "marks", "remarks", "results"):
            done = demo.run("journal", f"import-{command}", folder / f"{command}.csv", "--school", SCHOOL)
            say(f"import-{command}: {done.strip().splitlines()[0]}")
        say("gate's log: " + gate.result().strip().splitlines()[0])
    await_heard(demo, say)


def await_heard(demo: Demo, say: Callable[[str], None]) -> None:
    """Until Notifier has each thing that the lists have made."""
    past = f"< '{demo.today}'"
    lessons = demo.ask(f"select id from journal.lesson where topic is not null and day {past}")
    sent = heard.passages(demo, "gate-1", past)
    for table in ("mark", "attendance", "remark", "comment", "result"):
        sent |= heard.notices(demo, f"journal.{table}")
    heard.await_rows(demo, "the past in the families' pages", heard.NOTICES, sent, say)
    heard.await_rows(demo, "past lessons in the families' pages", heard.LESSONS, {one: f"journal.lesson {one}" for [one] in lessons}, say)
    say(f"the families' pages have {len(lessons)} lessons, and {len(sent)} marks, absences, remarks and passages")


def menus(demo: Demo, folder: Path) -> str:
    """What there was to eat since the year began, is today and will be in the next weeks; gives what was taken."""
    days = {day for day in of(demo, folder).days if day <= demo.today + meals.AHEAD} | {demo.today}
    lines = meals.menus(sorted(days), rows(MENU))
    write(folder / "menu.csv", list(lines[0]), [list(line.values()) for line in lines])
    return demo.run("canteen", "import-menu", folder / "menu.csv", "--school", SCHOOL).strip()


def of(demo: Demo, folder: Path) -> Year:
    """Today's school year with the days off that were brought in, the week by the timetable as it stands."""
    week: dict[tuple[str, int], list[tuple[int, str]]] = defaultdict(list)
    for school_class, weekday, number, subject in demo.ask(
            "select distinct c.grade || c.letter, t.weekday, t.number, t.subject from journal.timetable_line t"
            " join journal.study_group g on g.id = t.group_id join journal.directory_class c on c.id = any(g.class_ids)"
            " where not c.ended and t.until_on is null"):
        week[school_class, int(weekday)].append((int(number), subject))
    day = datetime.date.fromisoformat
    spans = [(day(starts), day(ends)) for _, starts, ends in terms(demo.today)]
    holidays = {day(line["date"]) for line in rows(folder / "calendar.csv") if line["works_as"] == "holiday"}
    return Year(spans, holidays, dict(week), frozenset(first_grade_holidays(demo.today)))


def lessons_of_year(demo: Demo) -> Callable[[str], list[topics.Written]]:
    """Gives all lessons of a class with their topics, those to come too."""
    year, known = of(demo, demo.file.parent / "lists"), topics.table(rows(LISTS / "topics.csv"))

    @functools.cache
    def lessons(school_class: str) -> list[topics.Written]:
        return topics.of_class(year, school_class, known)

    return lessons


def courses(demo: Demo) -> Callable[[str, str], tuple[str, str]]:
    """Gives topic and homework of today's lesson by class and subject, as the year goes on."""
    lessons, today = lessons_of_year(demo), demo.today

    def course(class_name: str, subject: str) -> tuple[str, str]:
        # The page says 7 «Б», the lists say 7Б.
        own = [one for one in lessons(re.sub(r"\W", "", class_name)) if one.lesson.subject == subject]
        # On a Sunday that is a school day the next lesson is held before its time.
        now = next((one for one in own if one.lesson.day >= today and not one.work), own[-1] if own else None)
        return (now.topic, now.homework) if now else ("Повторение пройденного", "")

    return course


def make(year: Year, today: datetime.date, folder: Path, start: Start) -> None:
    """Writes the lists. What was in a gradebook before its start stays on paper; only the marks of the present period come from there."""
    chance = random.Random(SEED)
    known = topics.table(rows(LISTS / "topics.csv"))
    present = {level: max(first for _, first, _ in results.periods(year, level) if first <= today) for level in range(1, 12)}
    written = [
        keeping.as_kept(one, today) for school_class in year.classes for one in topics.until(today, year, school_class, known)
        if start.is_early(one.lesson) or one.lesson.day >= present[one.lesson.grade]]
    everybody, family = pupils.listed(rows(LISTS / "pupils.csv"), real_pupils()), family_classes()
    held: dict[str, list[Lesson]] = defaultdict(list)
    for one in written:
        held[one.lesson.school_class].append(one.lesson)
    lessons = defaultdict(list, {name: list(filter(start.has, own)) for name, own in held.items()})
    classes: dict[str, list[pupils.Pupil]] = defaultdict(list)
    for pupil in everybody:
        classes[pupil.school_class].append(pupil)
        pupils.miss(pupil, held[pupil.school_class], len(year.days), chance)
    siblings = first_family(rows(LISTS / "guardians.csv"))
    younger = next(pupil.school_class for pupil in everybody if pupil.number == siblings[0])
    # `eaten.sql` needs two children who were ill last month.
    month = (today.replace(day=1) - datetime.timedelta(days=1)).month
    for pupil in [pupil for pupil in classes[younger] if pupil.number not in siblings][:2]:
        pupil.ill.update([day for day in year.days if day.month == month and day < today][2:4])
    half = year.terms[2][0]
    write(folder / "lessons.csv", ["class", "date", "number", "subject", "topic", "homework", "due"], [
        [one.lesson.school_class, one.lesson.day, one.lesson.number, one.lesson.subject, one.topic, one.homework,
         one.due if one.homework else ""]
        for one in written if start.has(one.lesson)])
    # An absence without a lesson's number is of the whole day.
    hours = {(name, one.day, number) for name, own in lessons.items() for one in own for number in (one.number, "")}
    home: dict[object, str] = {pupil.number: pupil.school_class for pupil in everybody}

    def brought(lines: Iterable[list[object]]) -> list[list[object]]:
        return [line for line in lines if (home[line[0]], line[1], line[2]) in hours]

    # For the last two weeks, the pupil at home has had lessons of his own in place of these.
    recent = [day for day in year.days if day < today][-10:]
    replaced = {
        (AT_HOME, one.lesson.day, one.lesson.number) for one in written
        if one.lesson.school_class == home[AT_HOME] and one.lesson.subject in AT_HOME_SUBJECTS and one.lesson.day in recent}
    marks = [line for line in pupils.marks(written, classes, half, chance, results.lessons_left(year)) if tuple(line[:3]) not in replaced]
    write(folder / "marks.csv", ["pupil_number", "date", "number", "subject", "value", "weight", "work", "comment"], brought(marks))
    subjects = {(one.lesson.school_class, one.lesson.day, one.lesson.number): one.lesson.subject for one in written}
    signing_in = {SUBJECT_TEACHER} | {
        line["staff_number"] for line in rows(LISTS / "staff.csv") if line["role"] == "classTeacher" and line["class"] == younger}

    def is_untouched(school_class: str, subject: str) -> bool:
        """The period marks that the demo's two teachers give in the family's classes are left to whoever tries it."""
        return school_class in family and keeping.teacher_of(school_class, subject) in signing_in

    write(folder / "results.csv", ["pupil_number", "year", "grade", "part", "subject", "value", "date"], [
        *results.of_years([pupil for pupil in everybody if pupil.school_class in family], known, year, random.Random(SEED)),
        *results.of_periods(marks, subjects, everybody, year, today),
        *results.of_running_period(marks, subjects, classes, year, today, random.Random(SEED), is_untouched)])
    remarks = list(pupils.words(everybody, lessons, rows(LISTS / "remarks.csv"), chance))
    write(folder / "remarks.csv", ["pupil_number", "date", "text", "for", "subject"], remarks)
    # The flu spares the first five grades, which have the family's classes and the two absentees of `eaten.sql`.
    flu.spread(
        [pupil for pupil in everybody if grade(pupil.school_class) > 5 and pupil.number != AT_HOME], lessons,
        [day for day in year.days if today - CHARTED <= day < today], {(line[0], line[1]) for line in marks + remarks}, random.Random(SEED))
    absences = [line for line in pupils.absences(everybody) if line[0] != AT_HOME]
    write(folder / "absences.csv", ["pupil_number", "date", "number", "state"], brought(absences))
    cards_from = min(start.day, today - CHARTED)
    log, users = passages.log(
        everybody, lessons, chance, lambda pupil, day: pupil.number in siblings or (day >= cards_from and pupil.number != AT_HOME))
    (folder / "gate.dat").write_text(log)
    write(folder / "gate-users.csv", ["user", "person_number"], users)


def real_pupils() -> list[dict[str, str]]:
    """UCI Student Performance (CC BY 4.0)."""
    with open(DATA / "uci-student-performance" / "student-mat.csv", encoding="ascii") as file:
        header, *lines = [line.strip().replace('"', "").split(";") for line in file]
    return [dict(zip(header, line, strict=True)) for line in lines]
