"""Where in Russia the demo school lives, and at what hours its day is played: a whole day, whenever somebody asks for it."""

import datetime
from collections.abc import Callable
from zoneinfo import ZoneInfo

#: From the west to the east.
ZONES = [
    "Europe/Kaliningrad", "Europe/Moscow", "Europe/Samara", "Asia/Yekaterinburg", "Asia/Omsk", "Asia/Krasnoyarsk", "Asia/Irkutsk",
    "Asia/Yakutsk", "Asia/Vladivostok", "Asia/Magadan", "Asia/Kamchatka",
]
#: When the first child comes and the last one has gone, in minutes.
FIRST, LAST = 8 * 60, 14 * 60 + 55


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


def clock(now: datetime.datetime) -> Callable[..., datetime.datetime]:
    """Gives the moments of today that the hours of the played day stand for: themselves, where the day is over.

    While it is not, its hours are shortened, so that everything has happened in its order and nothing in the future.
    """
    midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
    passed = (now - midnight).total_seconds() / 60
    # A day that has hardly begun is played in the night before it.
    first = FIRST if passed >= FIRST + 45 else max(0, passed - (LAST - FIRST))
    pace = min(1, (passed - first) / (LAST - FIRST))

    def moment(hour: int, minute: int, second: int = 0) -> datetime.datetime:
        since = hour * 60 + minute + second / 60 - FIRST
        return (midnight + datetime.timedelta(minutes=first + since * pace)).replace(microsecond=0)

    return moment
