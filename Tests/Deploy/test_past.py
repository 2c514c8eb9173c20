"""The past of the demo school: the same each time, plausible, and in agreement with itself."""

import collections
import csv
import datetime
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy" / "demo"))
from curriculum import SUBJECT_TEACHER, grade
from opening import first_grade_holidays
from past import bring, keeping, results, start
from past.days import Year
from past.pupils import agree
from school import LISTS, first_family, rows

DAY = datetime.date
WEEKDAYS = {name: number for number, name in enumerate(["mon", "tue", "wed", "thu", "fri"], 1)}


def year(first: int) -> Year:
    """A school year with the demo's week; the two groups of a class have one lesson."""
    week = collections.defaultdict(set)
    for line in rows(LISTS / "timetable.csv"):
        week[line["class"], WEEKDAYS[line["day"]]].add((int(line["number"]), line["subject"]))
    terms = [((9, 1), (10, 25)), ((11, 2), (12, 30)), ((1, 11), (3, 21)), ((3, 30), (5, 31))]
    spans = [tuple(DAY(first + (month < 9), month, day) for month, day in term) for term in terms]
    own_holidays = frozenset(first_grade_holidays(spans[0][0]))
    return Year(spans, {DAY(first, 11, 4)}, {day: sorted(lessons) for day, lessons in week.items()}, own_holidays)


def lists(folder: Path, today: datetime.date, is_whole: bool = True) -> dict[str, list[dict[str, str]]]:
    folder.mkdir(exist_ok=True)
    own = year(today.year if today.month >= 9 else today.year - 1)
    bring.make(own, today, folder, start.whole(own) if is_whole else start.recent(own, today))
    return {file.stem: rows(file) for file in folder.glob("*.csv")}


@pytest.fixture(scope="session")
def december(tmp_path_factory):
    """What is there to see in the middle of the year."""
    return lists(tmp_path_factory.mktemp("december"), DAY(2026, 12, 18))


@pytest.mark.parametrize("is_whole", [True, False], ids=["whole", "recent"])
@pytest.mark.parametrize("today", [DAY(2026, 9, 1), DAY(2026, 9, 2), DAY(2026, 11, 5), DAY(2028, 2, 29)], ids=str)
def test_the_past_ends_yesterday_and_agrees_with_itself(tmp_path, today, is_whole):
    """Whoever was missing has no mark and passed no gate; nothing is from today or a holiday; on 1 September nothing has been."""
    found = lists(tmp_path / "a", today, is_whole)
    assert all(bool(found[name]) == (today != DAY(2026, 9, 1)) for name in ("lessons", "marks"))
    days = {line["date"] for name in ("lessons", "marks", "absences", "remarks") for line in found[name]}
    assert all(day < str(today) and DAY.fromisoformat(day).weekday() < 5 and not day.endswith("-11-04") for day in days)
    missing = {(line["pupil_number"], line["date"], line["number"]) for line in found["absences"] if not line["state"].startswith("оп")}
    for line in found["marks"]:
        assert line["value"] in "2345" and (line["pupil_number"], line["date"], line["number"]) not in missing
        assert (line["pupil_number"], line["date"], "") not in missing
    users = {line["user"]: line["person_number"] for line in found["gate-users"]}
    for line in (tmp_path / "a" / "gate.dat").read_text().splitlines():
        user, moment, *_ = line.strip().split("\t")
        assert (users[user], moment[:10], "") not in missing


@pytest.mark.parametrize("today", [DAY(2026, 12, 31), DAY(2026, 12, 13)], ids=["the holidays' first day", "a Sunday"])
def test_a_day_off_that_is_made_a_school_day_has_its_homework(tmp_path: Path, today: datetime.date) -> None:
    lessons = lists(tmp_path, today, is_whole=False)["lessons"]
    last = [line for line in lessons if (line["class"], line["subject"]) == ("4А", "Математика")][-1]
    assert last["homework"] and last["due"] == str(today)


def test_the_first_grade_is_at_home_in_its_holidays_and_the_second_shift_in_the_morning(tmp_path):
    found = lists(tmp_path, DAY(2027, 2, 17), is_whole=False)
    assert {grade(line["class"]) for line in found["lessons"] if line["date"] >= "2027-02-15"} == set(range(2, 12))
    grades = {line["pupil_number"]: grade(line["class"]) for line in rows(LISTS / "pupils.csv")}
    assert not [line for line in found["absences"] + found["remarks"] if grades[line["pupil_number"]] == 1 and line["date"] >= "2027-02-15"]
    users = {line["user"]: grades[line["person_number"]] for line in found["gate-users"]}
    touches = [line.split() for line in (tmp_path / "gate.dat").read_text().splitlines()]
    assert {users[user] for user, day, *_ in touches if day >= "2027-02-15"} == set(range(2, 12))
    assert {users[user] for user, _, time, *_ in touches if time < "12:30"} == set(range(2, 12)) - {4}


@pytest.mark.parametrize("today", [DAY(2026, 12, 2), DAY(2027, 1, 5), DAY(2027, 4, 20)], ids=str)
def test_every_charted_day_has_ill_pupils_outside_the_familys_classes(tmp_path: Path, today: datetime.date) -> None:
    """The department counts only «б» as illness, and hides fewer than five."""
    found, homes = lists(tmp_path, today, is_whole=False), {line["pupil_number"]: line["class"] for line in rows(LISTS / "pupils.csv")}
    ill = [line for line in found["absences"] if line["state"] == "б"]
    counts = collections.Counter(line["date"] for line in ill)
    assert set(counts) == {line["date"] for line in found["lessons"] if line["date"] >= str(today - bring.CHARTED)}
    assert all(5 <= count <= 20 for count in counts.values())
    assert not {homes[line["pupil_number"]] for line in ill} & start.family_classes()


def test_the_same_school_each_time(tmp_path):
    one, other = (lists(tmp_path / name, DAY(2026, 10, 9)) for name in "ab")
    assert one == other


def test_a_recent_past_is_whole_for_the_classes_of_the_family(tmp_path, december):
    """The tests about the past look at the demo's family; most other gradebooks have the last two school days."""
    recent, begun = lists(tmp_path, DAY(2026, 12, 18), is_whole=False), start.recent(year(2026), DAY(2026, 12, 18))
    siblings = first_family(rows(LISTS / "guardians.csv"))
    assert {(line["class"], line["subject"]) for line in december["lessons"] if line["class"] in ("3Б", "5Б")} < begun.early
    assert recent["lessons"] == [
        line for line in december["lessons"] if (line["class"], line["subject"]) in begun.early or line["date"] >= "2026-12-16"]
    for child in siblings:
        assert min(line["date"] for line in recent["marks"] if line["pupil_number"] == child) < "2026-09-15"
    assert len(recent["marks"]) < len(december["marks"]) / 5


@pytest.mark.parametrize("today", [DAY(2026, 10, 15), DAY(2026, 10, 28), DAY(2026, 12, 22), DAY(2026, 12, 28), DAY(2027, 7, 4)], ids=str)
def test_nobody_owes_marks_because_the_past_is_recent(tmp_path, today):
    """As Journal counts: three marks after three lessons, and a period's marks at its end; in the holidays the period is still open."""
    found, begun = lists(tmp_path, today, is_whole=False), start.recent(year(2026), today)
    held = collections.Counter((line["class"], line["subject"]) for line in found["lessons"])
    assert {book for book, count in held.items() if count >= 3} <= begun.early
    part, _, last = [period for period in results.periods(year(2026), 7) if period[1] <= today][-1]
    if (last - today).days <= 3:
        given = {(one["pupil_number"], one["subject"]) for one in found["results"] if (one["year"], one["part"]) == ("2026", str(part))}
        lacking = {
            keeping.teacher_of(pupil["class"], subject)
            for pupil in rows(LISTS / "pupils.csv") for name, subject in keeping.teachers()
            if name == pupil["class"] and 1 < grade(name) < 10 and subject != "ОРКСЭ" and (pupil["pupil_number"], subject) not in given}
        assert lacking <= keeping.LAST_TO_MARK | {"S006", SUBJECT_TEACHER}


def test_who_is_behind_on_purpose_is_so_in_a_recent_past_too(tmp_path):
    lessons = lists(tmp_path, DAY(2026, 12, 18), is_whole=False)["lessons"]
    assert {keeping.teacher_of(*book) for book in keeping.TELLING} == {keeping.SILENT, keeping.ORAL, keeping.SLOW, keeping.SPARING}
    empty = collections.Counter(keeping.teacher_of(line["class"], line["subject"]) for line in lessons if not line["topic"])
    # The deputy head writes down two of the slow teacher's lessons.
    assert set(empty) == {keeping.SILENT, keeping.SLOW} and empty[keeping.SLOW] > 2


def test_what_teachers_write_fits_grade_and_subject(december):
    """Every subject has its topics; the first grade has neither marks nor homework; a class writes one heavy work a day."""
    found = december
    assert not [line for line in found["lessons"] if line["topic"] == line["subject"]]
    first = {line["pupil_number"] for line in rows(LISTS / "pupils.csv") if grade(line["class"]) == 1}
    assert not [line for line in found["marks"] if line["pupil_number"] in first]
    assert not [line for line in found["lessons"] if grade(line["class"]) == 1 and line["homework"]]
    assert all(line["due"] > line["date"] for line in found["lessons"] if line["homework"])
    classes = {line["pupil_number"]: line["class"] for line in rows(LISTS / "pupils.csv")}
    works = {(classes[line["pupil_number"]], line["date"], line["number"]) for line in found["marks"] if line["weight"] in ("2", "3")}
    assert max(collections.Counter((name, day) for name, day, _ in works).values()) == 1


def test_a_red_corner_is_the_exception(december):
    """Most marks are for ordinary lessons and have neither a work's title nor a comment."""
    corners = [line for line in december["marks"] if line["work"] or line["comment"]]
    assert 0.1 < len(corners) / len(december["marks"]) < 1 / 3


def test_the_marks_of_a_period_are_being_set_in_its_last_week(tmp_path, december):
    """Not before it, not in every gradebook, not by the demo's teachers for the family, and for nobody without a mark in the subject."""
    assert not [line for line in december["results"] if (line["year"], line["part"]) == ("2026", "2")]
    classes = {line["pupil_number"]: line["class"] for line in rows(LISTS / "pupils.csv")}
    found = lists(tmp_path, DAY(2026, 12, 28))
    given = found["results"]
    subjects = {(line["class"], line["date"], line["number"]): line["subject"] for line in found["lessons"]}
    marked = {(line["pupil_number"], subjects[classes[line["pupil_number"]], line["date"], line["number"]]) for line in found["marks"]}
    assert {(line["pupil_number"], line["subject"]) for line in given if line["year"] == "2026" and line["value"] != "зач"} <= marked
    books = collections.Counter((classes[line["pupil_number"]], line["subject"]) for line in given if line["date"] == "2026-12-27")
    assert 250 < len(books) < 400 and min(books.values()) < max(books.values()) == 28
    assert not {name for name, _ in books} & {"1А", "1Б"}
    assert not [book for book in books if book[0] in start.family_classes() and keeping.teacher_of(*book) in ("S006", SUBJECT_TEACHER)]


def test_a_few_teachers_are_behind(december):
    """Only they have lessons without a topic, and hardly a pupil of the others has too few marks."""
    assert {keeping.teacher_of(line["class"], line["subject"]) for line in december["lessons"] if not line["topic"]} == {
        keeping.SILENT, keeping.SLOW}
    classes = {line["pupil_number"]: line["class"] for line in rows(LISTS / "pupils.csv")}
    subjects = {(line["class"], line["date"], line["number"]): line["subject"] for line in december["lessons"]}
    counts = collections.Counter(
        (line["pupil_number"], subjects[classes[line["pupil_number"]], line["date"], line["number"]])
        for line in december["marks"] if line["date"] > "2026-11" or grade(classes[line["pupil_number"]]) >= 10)
    few = collections.Counter(keeping.teacher_of(classes[pupil], subject) for (pupil, subject), count in counts.items() if count < 3)
    assert few.most_common(1)[0][0] == keeping.SPARING and len(few) < 8


def test_words_agree_with_the_person(december):
    assert agree("{Забыл|Забыла} форму, {готов ли он|готова ли она}?", True) == "Забыла форму, готова ли она?"
    assert agree("{Забыл|Забыла} форму", False) == "Забыл форму"
    girls = {line["pupil_number"] for line in rows(LISTS / "pupils.csv") if line["gender"] == "f"}
    with open(LISTS / "remarks.csv", encoding="utf-8") as file:
        texts = [line["text"] for line in csv.DictReader(file)]
    of_girls, of_boys = ({agree(text, is_girl) for text in texts if "{" in text} for is_girl in (True, False))
    for line in december["remarks"]:
        assert line["text"] not in (of_boys if line["pupil_number"] in girls else of_girls)
