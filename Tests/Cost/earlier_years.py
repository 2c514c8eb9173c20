"""Gives the demo school earlier years."""

from pathlib import Path

from meter import psql
from restarts import stopped
from school import Demo


def add_years(demo: Demo, count: int) -> None:
    """Copies of the school's own past, each a year before the other."""
    with stopped(demo):
        psql(demo, f"\\set years {count}\n" + Path(__file__).with_name("years.sql").read_text())
    # The first rounds have swept what is not kept so long.
    psql(demo, "vacuum analyze")
