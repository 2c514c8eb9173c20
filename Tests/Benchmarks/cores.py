"""Estimates the cores that a city needs, from assumed loads and the measured processor time of each piece of work."""

from __future__ import annotations

from context import Context
from drawing import DIARY, GRADEBOOK, REPORT_CARD, SLOW_COLUMN, column, drawing
from morning import PASSAGE, morning
from phone import HOME, RENEWAL, home, wait
from selling import SALE, sale
from table import Row

SCHOOLS = 100
PUPILS, GUARDIANS, CLASSES = 840 * SCHOOLS, 1000 * SCHOOLS, 30 * SCHOOLS
MINUTE, HOUR = 60, 3600
#: Each peak's assumption, and how often a second it needs each piece of work.
PEAKS = {
    "morning": (
        "every pupil enters within 30 minutes, and a quarter of the guardians open home",
        {PASSAGE: PUPILS / (30 * MINUTE)} | dict.fromkeys((RENEWAL, HOME), GUARDIANS / 4 / (30 * MINUTE))),
    "break": (
        "within 15 minutes a fifth of the pupils buy at a till, and each class's teacher opens two gradebooks and types a column",
        {SALE: PUPILS / 5 / (15 * MINUTE), GRADEBOOK.name: 2 * CLASSES / (15 * MINUTE), SLOW_COLUMN: CLASSES / (15 * MINUTE)}),
    "evening": (
        "within three hours each guardian and each pupil comes twice for home and the diary, and opens one report card",
        dict.fromkeys((RENEWAL, HOME, DIARY.name), 2 * (GUARDIANS + PUPILS) / (3 * HOUR))
        | {REPORT_CARD.name: (GUARDIANS + PUPILS) / (3 * HOUR)}),
}


def cores(context: Context) -> list[Row]:
    """Runs those of its six benchmarks that have not run yet. The proxy's time counts here."""
    costs = {
        name: sum(figure.time)
        for one in (wait, home, drawing, column, morning, sale) for name, figure in one.figures(context).items() if figure.time}
    return [
        Row(f"an estimate for {SCHOOLS} schools: {peak}", "cores", sum(rate * costs[work] for work, rate in load.items()) / 1000, "", None,
            note=f"{assumed}: " + "; ".join(f"{rate:.1f}/s × {costs[work]:.1f} ms ({work})" for work, rate in load.items()))
        for peak, (assumed, load) in PEAKS.items()]


def benchmarks() -> dict:
    """By name."""
    return {"cores": cores}
