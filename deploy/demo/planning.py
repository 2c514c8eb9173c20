"""The deputy head takes the curriculum from the timetable, and enters wishes that the timetable fulfils (TT-2)."""

from school import LISTS, Demo, rows
from timetable import WEEK

#: How many teachers have a wish.
WISHING = 5


def prepare(demo: Demo) -> str:
    """Everything by the pages that people use, once."""
    if demo.facts.get("hasCurriculum"):
        return "the curriculum: as before"
    school = demo.ask("select id from journal.directory_school where not ended order by id limit 1")[0][0]
    deputy, root = demo.signed_in("deputyHead"), f"/journal/schools/{school}/planning"
    year = demo.today.year - (demo.today.month < 7)
    demo.send(deputy, f"{root}/curriculum/proposal?year={year}", {"replace": "no"})
    lines = rows(LISTS / "timetable.csv")
    busy = {(line["teacher"], line["day"]) for line in lines}
    teachers = sorted({teacher for teacher, _ in busy})
    free_days = {teacher: number for teacher in teachers for number, day in enumerate(WEEK, 1) if (teacher, day) not in busy}
    wishes = list(free_days.items())[:WISHING]
    for number, weekday in wishes:
        teacher = demo.ask(f"select id from journal.directory_person where roster_number = '{number}'")[0][0]
        demo.send(deputy, f"{root}/wishes?year={year}", {"teacher": teacher, "blocked": f"{weekday}-0-0"})
    demo.save(hasCurriculum=True)
    return f"the curriculum is taken from the timetable, and {len(wishes)} teachers have a free day"
