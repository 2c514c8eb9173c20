"""Waiting for what one service tells another."""

import subprocess
import time
from collections.abc import Callable
from typing import TypeVar

from school import Demo

Found = TypeVar("Found")


def awaited(what: str, find: Callable[[], Found]) -> Found:
    """What `find` gives, as soon as it gives something; after two minutes the program ends with the words of `what`."""
    end = time.time() + 120
    while not (found := find()):
        if time.time() > end:
            raise SystemExit(f"{what}: not within two minutes")
        time.sleep(0.3)
    return found


def settled(demo: Demo, seconds: int = 180) -> bool:
    """Waits until nobody has anything to say, no sale is open and no number changes any more."""
    end, last, calm = time.time() + seconds, None, 0
    while time.time() < end and calm < 2:
        try:
            waiting = sum(int(demo.ask(f"select count(*) from {s}.outbox")[0][0]) for s in demo.facts["services"])
            now = demo.ask("select (select max(id) from access.raw_reading), (select count(*) from access.passage),"
                           " (select count(*) from notifier.notice), (select count(*) from ledger.movement)")
            open_ = int(demo.ask("select (select count(*) from canteen.sale where state = 'pending') +"
                                 " (select count(*) from canteen.attempt where state in ('asked', 'withdrawing'))")[0][0])
            waiting += open_ + demo.queued()[0]
        except (subprocess.CalledProcessError, OSError):
            waiting, now = 1, None
        calm = calm + 1 if waiting == 0 and now == last and now is not None else 0
        last = now
        time.sleep(1.5)
    return calm >= 2
