"""The city's size, its assumed loads, and the trial's times."""

from __future__ import annotations

import datetime
import os
import sys
import time
from pathlib import Path
from zoneinfo import ZoneInfo

from context import scaled

#: The limits are those of this many schools at every scale.
FULL_SIZE = 100
SCHOOLS = scaled(FULL_SIZE, 3)
#: The first schools have a full year. The last one imports a term, and the one before it has its buffers counted.
SCHOOLS_WITH_YEAR = scaled(3)
OPEN_PAGES = scaled(3000, 10)
#: Marks of one school in a term.
TERM_MARKS = scaled(78_400, 500)
PHASE_SECONDS = scaled(35, 10)
#: The part of the cores' time under which a load counts as carried.
MOST_BUSY = 0.8

ZONE = ZoneInfo("Europe/Samara")
#: On the third day of a school year, the demo school's whole history is two days.
TODAY = datetime.date(2026, 9, 3)
SCHOOL_IS_LOADED = datetime.datetime.combine(TODAY, datetime.time(18, 5), ZONE)
#: After the digests' hour, so that their rows in `digest_due` alone decide when they begin.
SCHOOL_STARTS = datetime.datetime.combine(TODAY, datetime.time(19, 5), ZONE)
#: Later than anything that the school has done alone.
CITY_STARTS = datetime.datetime.combine(TODAY, datetime.time(19, 20), ZONE)

#: Where the loaded school and the generated city are kept between runs.
KEPT = Path(os.environ["ZVONOK_BENCH_CITY"]).absolute() if os.environ.get("ZVONOK_BENCH_CITY") else None
#: The wait for catching up is cut so that the trial takes about this long.
SECONDS = 60 * float(os.environ.get("ZVONOK_BENCH_CITY_MINUTES", "50"))

PUPILS, GUARDIANS, CLASSES = 840, 1000, 30
MINUTE, HOUR = 60, 3600
#: How often in a second one school needs each act of `acts.py` at each peak. The heaviest peak stands first.
PEAKS = {
    "evening": {"visit": 2 * (GUARDIANS + PUPILS) / (3 * HOUR), "report_card": (GUARDIANS + PUPILS) / (3 * HOUR)},
    "break": {"sale": PUPILS / 5 / (15 * MINUTE), "lesson": CLASSES / (15 * MINUTE)},
    "morning": {"swipe": PUPILS / (30 * MINUTE), "glance": GUARDIANS / 4 / (30 * MINUTE)},
}

_BEGAN = time.monotonic()


def elapsed() -> float:
    return time.monotonic() - _BEGAN


def say(text: str) -> None:
    print(f"  {elapsed() // 60:2.0f}:{int(elapsed() % 60):02d} {text}", file=sys.stderr, flush=True)
