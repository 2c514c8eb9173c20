"""The moments at which the trial's installation is started."""

import datetime
from zoneinfo import ZoneInfo

#: `deploy/up` puts the school there when it is loaded at the first season's hour.
ZONE = ZoneInfo("Europe/Moscow")
AFTERNOON, MORNING = datetime.time(16, 20), datetime.time(7, 30)


def weekday(day: datetime.date, step: int) -> datetime.date:
    """Returns this day, or the nearest weekday after it (step 1) or before it (step -1)."""
    while day.weekday() > 4:
        day += datetime.timedelta(days=step)
    return day


def first_school_day(year: int) -> datetime.date:
    return weekday(datetime.date(year, 9, 1), 1)


def moment(season: str, year: int) -> datetime.datetime:
    """Returns when a season begins; `year` is that of the first summer."""
    day, time = {
        "may": (weekday(datetime.date(year, 5, 26), -1), AFTERNOON),
        "june": (weekday(datetime.date(year, 6, 25), -1), AFTERNOON),
        "august": (weekday(datetime.date(year, 8, 25), -1), AFTERNOON),
        "next day": (weekday(datetime.date(year, 8, 26), 1), AFTERNOON),
        "eve": (datetime.date(year, 8, 31), AFTERNOON),
        "morning": (first_school_day(year), MORNING),
        "september": (weekday(first_school_day(year) + datetime.timedelta(days=1), 1), AFTERNOON),
        "second august": (weekday(datetime.date(year + 1, 8, 25), -1), AFTERNOON),
        "second morning": (first_school_day(year + 1), MORNING),
    }[season]
    return datetime.datetime.combine(day, time, ZONE).astimezone(datetime.UTC)
