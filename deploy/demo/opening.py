"""Makes today a school day: the terms of its school year, the calendar, something to eat.

On a Sunday and in the holidays a school day is moved there, as schools do.
"""

import datetime
from pathlib import Path

import absences
import visitors
from curriculum import LATE_GRADE
from past.meals import served_here
from school import DATA, LISTS, SCHOOL, Demo, rows, write

#: Days off within the terms, by month and day.
HOLIDAYS = {(11, 4): "День народного единства", (2, 23): "День защитника Отечества", (3, 8): "Международный женский день",
            (5, 1): "Праздник Весны и Труда", (5, 9): "День Победы"}
MENU = DATA / "menu-kaspiysk-2026-04" / "menu.csv"


def first_of_september(today: datetime.date) -> datetime.date:
    """When the school year of a day began; the summer belongs to the one that is over, so that the school has a past then too."""
    return datetime.date(today.year if today.month >= 9 else today.year - 1, 9, 1)


def terms(today: datetime.date) -> list[list[str]]:
    """Name, first and last day of the four terms of the year."""
    year = first_of_september(today).year
    return [
        ["1 четверть", f"{year}-09-01", f"{year}-10-25"], ["2 четверть", f"{year}-11-02", f"{year}-12-30"],
        ["3 четверть", f"{year + 1}-01-11", f"{year + 1}-03-21"], ["4 четверть", f"{year + 1}-03-30", f"{year + 1}-05-31"],
    ]


def holidays(today: datetime.date) -> dict[str, str]:
    """Days off of the school year with their names."""
    year = first_of_september(today).year
    return {str(datetime.date(year + (month < 9), month, day)): name for (month, day), name in HOLIDAYS.items()}


def first_grade_holidays(today: datetime.date) -> list[datetime.date]:
    """The first grade's own week of holidays in this school year, from the last Monday up to 15 February."""
    middle = datetime.date(first_of_september(today).year + 1, 2, 15)
    return [middle + datetime.timedelta(days=count - middle.weekday()) for count in range(7)]


def classes_of(demo: Demo, grade: int) -> list[list[str]]:
    """The identifiers of a grade's classes, each with that of its school."""
    return demo.ask("select c.id, c.school_id from journal.directory_class c join journal.directory_school s on s.id = c.school_id"
                    f" where c.grade = {grade} and not c.ended and s.name = '{SCHOOL}' order by c.letter")


def second_shift(demo: Demo) -> str:
    """The deputy head puts one grade's classes into the second shift; repeating it changes nothing."""
    demo.run("journal", "import-bells", LISTS / "late-bells.csv", "--school", SCHOOL)
    late = classes_of(demo, LATE_GRADE)
    if late:
        demo.send(demo.signed_in("deputyHead"), f"/journal/schools/{late[0][1]}/school-year/shifts", {"late": [one for one, _ in late]})
    return f"classes in the second shift: {len(late)}"


def send_first_grade_home(demo: Demo) -> str:
    """The deputy head enters the first grade's holidays, once in a school year."""
    first, *_, last = map(str, first_grade_holidays(demo.today))
    if demo.facts.get("firstGradeHolidays") != first and (youngest := classes_of(demo, 1)):
        form = {"kind": "holidays", "grade": "1", "first": first, "last": last, "reason": "Дополнительные каникулы", "sure": "1"}
        demo.send(demo.signed_in("deputyHead"), f"/journal/schools/{youngest[0][1]}/home-periods", form)
        demo.save(firstGradeHolidays=first)
    return f"the first grade's holidays: {first} to {last}"


def calendar(demo: Demo, folder: Path) -> list[str]:
    """Brings in terms and moved days, those of earlier days and years too: each list is the whole truth. Says what was taken."""
    today = demo.today
    moved = demo.facts.get("movedDays", [])
    first_year = demo.facts.get("firstYear", first_of_september(today).year)
    years = [datetime.date(year, 9, 1) for year in range(first_year, first_of_september(today).year + 1)]
    in_term = any(starts <= str(today) <= ends for _, starts, ends in terms(today))
    off = {day: name for year in years for day, name in holidays(year).items()}
    if (today.weekday() > 4 or not in_term or str(today) in off) and str(today) not in moved:
        moved = [*moved, str(today)]
    write(folder / "terms.csv", ["name", "starts", "ends"], [term for year in years for term in terms(year)])
    write(folder / "calendar.csv", ["date", "works_as", "name"], [
        *([day, "fri", "Учебный день по расписанию пятницы"] for day in moved),
        *([day, "holiday", name] for day, name in off.items() if day not in moved)])
    said = [
        f"{command}: " + demo.run("journal", command, folder / file, "--school", SCHOOL).strip().splitlines()[-1]
        for command, file in (("import-terms", "terms.csv"), ("import-calendar", "calendar.csv"))]
    demo.save(movedDays=moved, firstYear=first_year, opened=str(today))
    return said


def school_day_from(day: datetime.date) -> datetime.date:
    """This day, or the next after it with lessons."""
    while day.weekday() > 4 or str(day) in holidays(day) or not any(first <= str(day) <= last for _, first, last in terms(day)):
        day += datetime.timedelta(days=1)
    return day


def short_day(demo: Demo) -> str:
    """The last school day before the next holidays has short lessons: the deputy head says so on the page of the year."""
    today = demo.today
    days = (last_school_day(datetime.date.fromisoformat(ends)) for day in (today, today.replace(day=1) + datetime.timedelta(days=366))
            for _, _, ends in terms(day))
    chosen = next(day for day in days if day > today)
    school = demo.ask("select id from journal.directory_school where not ended order by id limit 1")[0][0]
    form = {"short": chosen.isoformat(), "ring": "30"}
    demo.send(demo.signed_in("deputyHead"), f"/journal/schools/{school}/school-year/short-days", form)
    return f"lessons of thirty minutes on {chosen}"


def last_school_day(day: datetime.date) -> datetime.date:
    """This day, or the last before it with lessons."""
    while day.weekday() > 4 or str(day) in holidays(day):
        day -= datetime.timedelta(days=1)
    return day


def menu(demo: Demo, folder: Path) -> None:
    """What a real kitchen served on such a weekday, where the kitchen has not said what there is today."""
    today = demo.today
    if demo.ask(f"select from canteen.menu where day = '{today}'"):
        return
    served = datetime.date(2026, 4, 6) + datetime.timedelta(days=min(today.weekday(), 4))
    lines = [served_here(line, today) for line in rows(MENU) if line["date"] == str(served)]
    write(folder / "menu.csv", list(lines[0]), [[*line.values()] for line in lines])
    demo.run("canteen", "import-menu", folder / "menu.csv", "--school", SCHOOL)


def open_school(demo: Demo) -> None:
    """Everything that a day needs before it is played; on the day of the loading that is done already."""
    if demo.facts.get("opened") == str(demo.today):
        return
    folder = demo.file.parent / "lists"
    calendar(demo, folder)
    second_shift(demo)
    send_first_grade_home(demo)
    menu(demo, folder)
    absences.tell(demo)
    visitors.expect(demo)
