"""Where and when the demo's day is played, on any date and at any hour."""

import datetime
import random
import sys
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy" / "demo"))
from hours import BELLS, FIRST_BELL, LATE_BELLS, OPENING, ZONES, Clock, best_zone
from opening import first_of_september, terms
from stays import stay, touches
from till import purchases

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


def test_a_day_that_has_begun_keeps_its_hours_and_is_played_as_far_as_it_has_come():
    clock = Clock(datetime.datetime(2026, 12, 18, 9, 7, 30, tzinfo=ZoneInfo("Asia/Omsk")))
    assert clock.moment(8 * 60 + 2, 3).isoformat() == "2026-12-18T08:02:03+06:00"
    assert [clock.is_over(9 * 60 + minute) for minute in (6, 7, 25)] == [True, False, False]


@pytest.mark.parametrize("now", EVERY_TEN_MINUTES[1:], ids=lambda now: f"{now:%H:%M}")
def test_everything_happens_today_in_its_order_and_nothing_in_the_future(now):
    clock = Clock(now)
    played = [clock.moment(minute, 59) for minute in range(OPENING, 24 * 60) if clock.is_over(minute)]
    assert len(played) >= FIRST_BELL - OPENING and played == sorted(set(played))
    assert now.replace(hour=0, minute=0) <= played[0] and played[-1] <= now


def test_at_any_hour_pupils_buy_in_breaks_while_they_are_at_school_and_have_lunch_at_its_time():
    chance = random.Random(1)
    stays = [stay(f"P{number}", "5Б", number % 5 + 3, chance) for number in range(100)]
    wanted = [(one.pupil, minute, meal) for one in stays for minute, meal in purchases(one, True, chance)]
    assert not [minute for _, minute, _ in wanted if any(starts <= minute < ends for starts, ends in BELLS.values())]
    for now in EVERY_TEN_MINUTES[1:]:
        clock = Clock(now)
        seen = {(pupil, is_leaving): moment for moment, pupil, is_leaving in touches(stays, clock, chance)}
        sold = [(pupil, clock.moment(minute, 30), meal) for pupil, minute, meal in wanted if clock.is_over(minute)]
        assert len(sold) >= len(stays)
        assert all(seen[pupil, False] < moment <= seen.get((pupil, True), now) for pupil, moment, _ in sold), now
        lunches = [f"{moment:%H:%M}" for _, moment, meal in sold if meal == "lunch"]
        assert all("11:15" < time < "11:35" for time in lunches) and (len(lunches) == len(stays) or f"{now:%H:%M}" < "11:35")


def test_the_second_shift_comes_eats_and_leaves_at_its_own_hours():
    chance = random.Random(1)
    stays = [stay(f"P{number}", "4А", number % 2 + 4, chance) for number in range(50)]
    assert not touches(stays, Clock(datetime.datetime(2026, 12, 18, 12, 55, tzinfo=UTC)), chance)
    for moment, _, is_leaving in touches(stays, Clock(datetime.datetime(2026, 12, 18, 19, tzinfo=UTC)), chance):
        assert "17:15" < f"{moment:%H:%M}" < "18:40" if is_leaving else "12:55" < f"{moment:%H:%M}" < "13:25"
    wanted = [bought for one in stays for bought in purchases(one, True, chance)]
    assert not [minute for minute, _ in wanted if any(starts <= minute < ends for starts, ends in LATE_BELLS.values())]
    assert [minute // 60 for minute, meal in wanted if meal == "lunch"] == [16] * len(stays)


@pytest.mark.parametrize(("hour", "meal"), [(2, None), (9, "breakfast"), (11, "breakfast"), (12, "lunch"), (16, None), (22, None)])
def test_a_class_eats_the_meal_of_the_hour(hour, meal):
    assert Clock(datetime.datetime(2026, 12, 18, hour, 7, tzinfo=UTC)).meal == meal


def test_the_school_year_of_a_day():
    """The summer belongs to the year that is over; every term lies in its year."""
    assert first_of_september(datetime.date(2027, 7, 4)) == datetime.date(2026, 9, 1)
    assert first_of_september(datetime.date(2027, 8, 31)) == datetime.date(2026, 9, 1)
    assert first_of_september(datetime.date(2027, 9, 1)) == datetime.date(2027, 9, 1)
    assert first_of_september(datetime.date(2028, 2, 29)) == datetime.date(2027, 9, 1)
    year = terms(datetime.date(2028, 2, 29))
    assert year[0][1] == "2027-09-01" and year[-1][2] == "2028-05-31"
    assert all(before[2] < after[1] for before, after in zip(year, year[1:], strict=False))
