"""The lists of the demo school, read as a head teacher would."""

import datetime
import itertools
import sys
from collections import Counter, defaultdict
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy" / "demo"))
from curriculum import CHAIRS, CLASS_TEACHER, CLASSES, SUBJECT_TEACHER, grade, teachers, week_of
from hours import bells_of
from opening import first_grade_holidays, school_day_from
from school import LISTS, first_family, rows
from timetable import shows_something_daily

LINES, STAFF, PUPILS, GUARDIANS = (rows(LISTS / f"{name}.csv") for name in ("timetable", "staff", "pupils", "guardians"))
#: The most lessons of a five-day week that the sanitary rules allow, by grade.
MOST = {1: 21, 2: 23, 3: 23, 4: 23, 5: 29, 6: 30, 7: 32, 8: 33, 9: 33, 10: 34, 11: 34}


def test_every_class_has_the_week_of_its_grade_without_gaps():
    assert [line["class"] for line in rows(LISTS / "classes.csv")] == CLASSES
    for name in CLASSES:
        lessons = {(line["day"], int(line["number"]), line["subject"]) for line in LINES if line["class"] == name}
        assert Counter(subject for *_, subject in lessons) == week_of(name)
        assert MOST[grade(name)] - 4 <= len(lessons) <= MOST[grade(name)]
        for day, count in Counter(day for day, *_ in lessons).items():
            assert sorted(number for held, number, _ in lessons if held == day) == list(range(1, count + 1))


@pytest.mark.parametrize(("subject", "first", "last"), [
    ("Окружающий мир", 1, 4), ("Литературное чтение", 1, 4), ("Литература", 5, 11), ("Английский язык", 2, 11), ("Математика", 1, 6),
    ("Алгебра", 7, 11), ("История", 5, 11), ("География", 5, 11), ("Биология", 5, 11), ("Физика", 7, 11), ("Химия", 8, 11)])
def test_a_subject_is_taught_in_its_grades(subject, first, last):
    assert {line["class"] for line in LINES if line["subject"] == subject} == {name for name in CLASSES if first <= grade(name) <= last}


@pytest.mark.parametrize("need", ["teacher", "room"])
def test_a_lesson_has_one_teacher_and_one_room_of_its_own(need):
    assert all(line[need] and ";" not in line[need] for line in LINES)
    assert max(Counter((line["day"], line["number"], line[need]) for line in LINES).values()) == 1
    hours = sorted((line["day"], line[need], *bells_of(line["class"])[int(line["number"])]) for line in LINES)
    assert not [(one, later) for one, later in itertools.pairwise(hours) if one[:2] == later[:2] and later[2] < one[3]]


def test_sport_and_nothing_else_is_in_the_halls():
    assert all((line["subject"] == "Физкультура") != line["room"].isdigit() for line in LINES)


def test_teachers_teach_their_own_subjects_and_class_teachers_their_own_classes():
    own = {line["staff_number"]: line["subject"] for line in STAFF if line["role"] == "subjectTeacher"}
    assert {line["teacher"] for line in LINES} == set(own)
    for line in LINES:
        assert line["teacher"] in teachers(line["class"], line["subject"])
        if grade(line["class"]) > 4:
            assert any({own[line["teacher"]], line["subject"]} <= set(chair) for chair in CHAIRS), line
    taught = {(line["teacher"], line["class"]) for line in LINES}
    heads = [(line["staff_number"], line["class"]) for line in STAFF if line["role"] == "classTeacher"]
    assert set(heads) <= taught and len(dict(heads)) == len(CLASSES)


def test_the_teachers_who_sign_in_teach_the_family_and_give_marks_daily():
    classes = {line["pupil_number"]: line["class"] for line in PUPILS}
    younger, elder = (classes[child] for child in first_family(GUARDIANS))
    assert (CLASS_TEACHER, younger) in {(line["staff_number"], line["class"]) for line in STAFF}
    taught = {line["class"] for line in LINES if line["teacher"] == SUBJECT_TEACHER}
    assert elder in taught and len(taught) == 4 and min(map(grade, taught)) > 1
    assert shows_something_daily([list(line.values()) for line in LINES])


def test_children_are_named_after_their_father():
    patronymics = {line["pupil_number"]: line["patronymic"] for line in PUPILS}
    stems = defaultdict(set)
    for line in GUARDIANS:
        stems[line["guardian_number"]].add(patronymics[line["pupil_number"]][:3])
        if line["relation"] == "отец":
            stem = {"Лев": "Льв", "Пётр": "Пет", "Юрий": "Юрь"}.get(line["given_name"], line["given_name"][:3])
            assert patronymics[line["pupil_number"]].startswith(stem), line
    assert all(len(own) == 1 for own in stems.values())


@pytest.mark.parametrize(("day", "held"), [
    ("2026-12-24", "2026-12-24"), ("2026-12-26", "2026-12-28"), ("2027-01-01", "2027-01-11"), ("2026-11-04", "2026-11-05"),
    ("2027-07-04", "2027-09-01")])
def test_nothing_is_announced_for_a_day_off(day, held):
    assert str(school_day_from(datetime.date.fromisoformat(day))) == held


@pytest.mark.parametrize(("day", "monday"), [("2026-09-01", "2027-02-15"), ("2027-08-31", "2027-02-15"), ("2028-02-29", "2028-02-14")])
def test_the_first_grade_has_a_week_of_february(day, monday):
    week = first_grade_holidays(datetime.date.fromisoformat(day))
    assert str(week[0]) == monday and [one.isoweekday() for one in week] == list(range(1, 8))
