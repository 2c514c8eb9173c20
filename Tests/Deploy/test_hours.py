"""Where and when the demo's day is played, on any date and at any hour."""

import datetime
import sys
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy" / "demo"))
from hours import ZONES, best_zone, clock
from opening import first_of_september, terms

UTC = datetime.UTC
EVERY_TEN_MINUTES = [datetime.datetime(2026, 12, 18, tzinfo=UTC) + datetime.timedelta(minutes=10 * count) for count in range(144)]


def there(moment: datetime.datetime) -> datetime.datetime:
    return moment.astimezone(ZoneInfo(best_zone(moment)))


def test_where_a_school_day_has_just_ended_the_school_lives():
    for moment in EVERY_TEN_MINUTES:
        somewhere = any(15 <= moment.astimezone(ZoneInfo(zone)).hour < 18 for zone in ZONES)
        assert not somewhere or 15 <= there(moment).hour <= 18, moment


def test_the_evening_is_shown_where_no_zone_has_a_school_day():
    for hour in (17, 18, 19, 20):
        here = there(datetime.datetime(2026, 12, 18, hour, 30, tzinfo=UTC))
        assert (here.hour, here.tzinfo) == (hour + 2, ZoneInfo("Europe/Kaliningrad"))


def test_midnight_does_not_come_while_the_day_is_played_and_tested():
    assert all(there(moment).date() == (there(moment) + datetime.timedelta(minutes=75)).date() for moment in EVERY_TEN_MINUTES)


def test_the_school_day_has_begun_wherever_the_school_lives():
    assert all(there(moment).time() >= datetime.time(8, 45) for moment in EVERY_TEN_MINUTES)


def test_a_day_that_is_over_keeps_its_hours():
    at = clock(datetime.datetime(2026, 12, 18, 15, 0, tzinfo=ZoneInfo("Asia/Omsk")))
    assert at(8, 2, 3).isoformat() == "2026-12-18T08:02:03+06:00"
    assert at(14, 50, 59).isoformat() == "2026-12-18T14:50:59+06:00"


@pytest.mark.parametrize("now", EVERY_TEN_MINUTES[1:], ids=lambda now: f"{now:%H:%M}")
def test_everything_happens_today_in_its_order_and_nothing_in_the_future(now):
    at = clock(now)
    played = [at(8, 2), at(9, 15), at(10, 5), at(12, 40, 59), at(14, 10), at(14, 50, 59)]
    assert played == sorted(set(played))
    assert now.replace(hour=0, minute=0) <= played[0] and played[-1] <= now


def test_the_school_year_of_a_day():
    """The summer belongs to the year that is over; every term lies in its year."""
    assert first_of_september(datetime.date(2027, 7, 4)) == datetime.date(2026, 9, 1)
    assert first_of_september(datetime.date(2027, 8, 31)) == datetime.date(2026, 9, 1)
    assert first_of_september(datetime.date(2027, 9, 1)) == datetime.date(2027, 9, 1)
    assert first_of_september(datetime.date(2028, 2, 29)) == datetime.date(2027, 9, 1)
    year = terms(datetime.date(2028, 2, 29))
    assert year[0][1] == "2027-09-01" and year[-1][2] == "2028-05-31"
    assert all(before[2] < after[1] for before, after in zip(year, year[1:], strict=False))
