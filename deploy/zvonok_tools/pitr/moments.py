"""Moments as the operator types and reads them."""

import argparse
import datetime
import math
import re
from typing import NamedTuple

#: The end of the archive, as a Unix time.
LATEST = math.inf


class Moment(NamedTuple):
    #: Unix time.
    at: float
    #: The offset that was typed, in which the command answers; None stands for the machine's.
    zone: datetime.tzinfo | None = None


def parsed(text: str) -> Moment:
    """The offset is required: a new machine's time zone is often not the school's."""
    if text.strip().lower() == "latest":
        return Moment(LATEST)
    iso = re.sub(r"^(\d\d)\.(\d\d)\.(\d{4})", r"\3-\2-\1", " ".join(text.split()))
    iso = re.sub(r"(?i) ?(MSK|МСК)$", "+03", re.sub(r"(?i) ?UTC$", "Z", iso))
    iso = re.sub(r"(?i) (UTC)?(?=[+-])", "", re.sub(r" (?=\d:)", " 0", iso))
    iso = re.sub(r"(?<=[+-])(?=\d(:\d\d)?$)", "0", iso)
    if re.fullmatch(r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d(:?\d\d)?)", iso):
        try:
            typed = datetime.datetime.fromisoformat(iso)
            return Moment(typed.timestamp(), typed.tzinfo)
        except ValueError as error:
            raise argparse.ArgumentTypeError(f"«{text}»: {error}") from None
    raise argparse.ArgumentTypeError(f'«{text}»: give `latest`, or date, time and offset from UTC in quotes, like "2026-12-26 11:40+03"')


def printed(moment: float, zone: datetime.tzinfo | None = None) -> str:
    return datetime.datetime.fromtimestamp(moment).astimezone(zone).isoformat(" ", "seconds")
