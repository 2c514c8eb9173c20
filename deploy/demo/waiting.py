"""Waiting for what one service tells another."""

import time
from collections.abc import Callable
from typing import TypeVar

Found = TypeVar("Found")


def awaited(what: str, find: Callable[[], Found]) -> Found:
    """What `find` gives, as soon as it gives something; after two minutes the program ends with the words of `what`."""
    end = time.time() + 120
    while not (found := find()):
        if time.time() > end:
            raise SystemExit(f"{what}: not within two minutes")
        time.sleep(0.3)
    return found
