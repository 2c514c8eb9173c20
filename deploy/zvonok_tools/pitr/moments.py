"""Moments as the operator types and reads them."""

import argparse
import datetime
import math
import re

#: The end of the archive, as a Unix time.
LATEST = math.inf


def parsed(text: str) -> float:
    """The offset is required: a new machine's time zone is often not the school's."""
    if text.strip().lower() == "latest":
        return LATEST
    iso = re.sub(r"^(\d\d)\.(\d\d)\.(\d{4})", r"\3-\2-\1", " ".join(text.split()))
    iso = re.sub(r" (?=[+-])", "", re.sub(r" (?=\d:)", " 0", iso))
    if re.fullmatch(r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d(:?\d\d)?)", iso):
        try:
            return datetime.datetime.fromisoformat(iso).timestamp()
        except ValueError as error:
            raise argparse.ArgumentTypeError(f"«{text}»: {error}") from None
    raise argparse.ArgumentTypeError(f"«{text}» is neither `latest` nor a time with its offset from UTC, like «2026-12-26 11:40+03»")


def printed(moment: float) -> str:
    return datetime.datetime.fromtimestamp(moment).astimezone().isoformat(" ", "seconds")
