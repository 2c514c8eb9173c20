"""`deploy/test Past`: the demo school as `deploy/up --whole-past` loads it today."""

import sys
from pathlib import Path

import pytest
import year
from stack.layout import ROOT

sys.path.insert(0, str(ROOT / "deploy" / "demo"))
from school import Demo, rows

programs = year.programs


def test_every_class_has_its_year_and_every_family_has_heard_of_it(programs: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = ROOT / ".run-tests" / "past"
    with year.installation(folder.name, programs, {}) as run:
        run("deploy/up", "--detach", "--whole-past")
        run(sys.executable, "Tests/Deploy/look.py")
        monkeypatch.setenv("ZVONOK_DEMO", str(folder / "demo.json"))
        demo = Demo()
        [[first]] = demo.ask("select min(starts_on) from journal.term")
        assert demo.ask("select distinct from_on from journal.timetable_line") == [[first]]
        lessons = rows(folder / "lists" / "lessons.csv")
        # On the first day of a year nothing has been yet.
        assert lessons or str(demo.today) < f"{first[:4]}-09-04"
        begins = dict(demo.ask(
            "select c.grade || c.letter, min(l.day) from notifier.lesson_record l join notifier.directory_class c on c.id = l.class_id"
            f" where l.day < '{demo.today}' group by 1"))
        assert len(begins) == (30 if lessons else 0) and set(begins.values()) <= {min((one["date"] for one in lessons), default="")}
        [[entered]] = demo.ask(f"select count(distinct child_id) from notifier.notice where kind = 'entered' and day < '{first[:4]}-09-08'")
        assert int(entered) > 780 or not lessons
