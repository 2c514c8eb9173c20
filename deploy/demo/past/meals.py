"""What the kitchen served and will serve, after the menus of a real town."""

import datetime
from collections import defaultdict
from collections.abc import Iterable

#: How far ahead the kitchen plans.
AHEAD = datetime.timedelta(days=14)
#: The town cooks for one of its schools apart; here that is what the older classes eat.
RATIONS = {"школа 10 ОВЗ": "5-11 классы"}


def served_here(line: dict[str, str], day: datetime.date) -> dict[str, str]:
    """A dish of the town's menu in this school, whose shifts share a menu: breakfast is of the town's first, lunch of its second."""
    return line | {"date": str(day), "ration": RATIONS.get(line["ration"], line["ration"]), "shift": ""}


def menus(days: Iterable[datetime.date], served: list[dict[str, str]]) -> list[dict[str, str]]:
    """Each day gets the dishes of such a weekday, of one week and then of another."""
    by_day: dict[datetime.date, list[dict[str, str]]] = defaultdict(list)
    for line in served:
        by_day[datetime.date.fromisoformat(line["date"])].append(line)
    by_weekday: dict[int, list[datetime.date]] = defaultdict(list)
    for day in sorted(by_day):
        by_weekday[day.weekday()].append(day)
    lines = []
    for day in days:
        # A school day on a Sunday eats as on a Friday.
        like = by_weekday[min(day.weekday(), 4)]
        source = like[day.isocalendar().week % len(like)]
        lines += [served_here(line, day) for line in by_day[source]]
    return lines
