"""The date that the trial and the installation share (`Raw/shifted_clock.c`)."""

from __future__ import annotations

import datetime
import os
import struct
import time

from .plan import ZONE


def now() -> datetime.datetime:
    return datetime.datetime.now(ZONE)


def move_to(moment: datetime.datetime) -> None:
    """The clock runs on from there."""
    with open(os.environ["ZVONOK_BENCH_CLOCK"], "r+b") as file:
        [shift] = struct.unpack("q", file.read())
        file.seek(0)
        file.write(struct.pack("q", shift + round(moment.timestamp() - time.time())))
    if abs(moment.timestamp() - time.time()) > 5:
        raise RuntimeError("the clock has not moved: the library of shifted_clock.c is not loaded")
