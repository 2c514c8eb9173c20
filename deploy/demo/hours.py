"""Where in Russia the demo school lives, and at what hours its day is played."""

import datetime
from zoneinfo import ZoneInfo

from curriculum import LATE_GRADE, grade
from school import LISTS, rows

#: From the west to the east.
ZONES = [
    "Europe/Kaliningrad", "Europe/Moscow", "Europe/Samara", "Asia/Yekaterinburg", "Asia/Omsk", "Asia/Krasnoyarsk", "Asia/Irkutsk",
    "Asia/Yakutsk", "Asia/Vladivostok", "Asia/Magadan", "Asia/Kamchatka",
]


def best_zone(now: datetime.datetime) -> str:
    """Where the school day has just ended, or else where its evening is; when that is over too, the new day of the far east.

    The evening must leave time to load the school, play its day and run the browser tests before midnight. It ends when the first
    lesson of the far east has begun.
    """
    def hour(name: str) -> float:
        local = now.astimezone(ZoneInfo(name))
        return local.hour + local.minute / 60

    if just_ended := [name for name in ZONES if 15 <= hour(name) < 18.3]:
        return min(just_ended, key=lambda name: abs(hour(name) - 16.5))
    return ZONES[0] if 18 <= hour(ZONES[0]) < 22.75 else ZONES[-1]


def minutes(time: str) -> int:
    """`08:30` as minutes after midnight."""
    hour, minute = time.split(":")
    return int(hour) * 60 + int(minute)


def listed_bells(name: str) -> dict[int, tuple[int, int]]:
    """When each lesson of a list begins and ends, by its number."""
    return {int(line["number"]): (minutes(line["starts"]), minutes(line["ends"])) for line in rows(LISTS / name)}


#: The bells of the first shift and of the second.
BELLS, LATE_BELLS = listed_bells("bells.csv"), listed_bells("late-bells.csv")
#: Pupils come within so many minutes before their first lesson.
ARRIVAL = 30
OPENING, FIRST_BELL = BELLS[1][0] - ARRIVAL, BELLS[1][0]
#: The first shift has lunch from the break after its third lesson until its last lesson is over.
LUNCH, LAST_BELL = BELLS[3][1], BELLS[max(BELLS)][1]


def bells_of(school_class: str) -> dict[int, tuple[int, int]]:
    """The bells of the shift in which a class learns."""
    return LATE_BELLS if grade(school_class) == LATE_GRADE else BELLS


class Clock:
    """The hours of the played day. Everything keeps its hour, and what is still to come is not played.

    Before the first bell only the half hour of arrivals is played, moved back so that it ends now.
    """

    def __init__(self, now: datetime.datetime) -> None:
        self.midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
        self.passed = (now - self.midnight).total_seconds() / 60

    @property
    def has_begun(self) -> bool:
        return self.passed >= FIRST_BELL

    def is_over(self, minute: int) -> bool:
        """Whether a minute of the day, counted from midnight, is played."""
        return minute + 1 <= max(self.passed, FIRST_BELL)

    def moment(self, minute: int, second: int = 0) -> datetime.datetime:
        seconds = minute * 60.0 + second
        if not self.has_begun:
            length = min(self.passed, FIRST_BELL - OPENING)
            seconds = (self.passed - length) * 60 + (seconds - OPENING * 60) * length / (FIRST_BELL - OPENING)
        return self.midnight + datetime.timedelta(seconds=int(seconds))

    @property
    def meal(self) -> str | None:
        """What a class of the first shift eats at this hour, if anything."""
        return None if not FIRST_BELL <= self.passed < LAST_BELL else "breakfast" if self.passed < LUNCH else "lunch"
