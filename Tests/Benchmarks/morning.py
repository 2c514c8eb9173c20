"""Passages that come one by one, as in a city's morning, with every consumer running."""

from __future__ import annotations

import datetime
import json
import time

from comparison import Comparison, Figure, Figures
from context import scaled
from installations import Holder, SavedSchool
from processor import Meter, idle_second, median
from system import System, percentile

from school import derived  # isort: skip  (system has made it known)

RATE = 50
GATES = ["gate-1", "gate-2"]
#: How often each pupil passes in a round.
TURNS = scaled(6)
#: Access merges a card's swipes within a minute, so a pupil's swipes are dated this many seconds apart.
PAUSE = 65
PASSAGE = f"a passage, {RATE} a second"


@Comparison
def morning(system: SavedSchool, rounds: int) -> Figures:
    start = int(time.time()) - PAUSE * (1 + rounds * TURNS)
    swipe(system, system.holders, GATES, start, range(1))
    system.settle()
    times, delays = [], []
    for number in range(rounds):
        idle, meter = idle_second(system), Meter(system)
        sent = swipe(system, system.holders, GATES, start, range(1 + number * TURNS, 1 + (number + 1) * TURNS))
        system.finish()
        times.append(meter.spent(idle).per(len(sent)))
        delays += feed_delays(system, sent)
    return {
        PASSAGE: Figure.of(median(times), 0.35),
        "from a swipe into the feed, p99": Figure(percentile(delays, 0.99), "ms", f"p50 {percentile(delays, 0.5):.0f} ms", most=1000)}


def swipe(system: System, holders: list[Holder], gates: list[str], start: int, turns: range) -> list[tuple[str, int, float]]:
    """Sends one swipe in each message. Returns each swipe's pupil, its date, and when it was sent."""
    def text(moment: float) -> str:
        return datetime.datetime.fromtimestamp(moment, datetime.UTC).isoformat(timespec="milliseconds")

    swipes, lines = [], []
    for turn in turns:
        for place, holder in enumerate(holders):
            at = start + turn * PAUSE
            reading = {"seq": turn * 1000 + place, "at": text(at), "card": holder.card, "direction": "out" if turn % 2 else "in"}
            body = {"boot": start, "sentAt": text(time.time() + len(lines) / RATE), "readings": [reading]}
            lines.append(f"device.{gates[place % len(gates)]}.reading\t-\t{json.dumps(body)}")
            swipes.append((holder.id, at))
    first = json.loads(system.shoot("school.edge", lines, RATE).communicate()[0])["first"]
    return [(*swipe, first + place / RATE) for place, swipe in enumerate(swipes)]


def feed_delays(system: System, sent: list[tuple[str, int, float]]) -> list[float]:
    """Milliseconds from sending each swipe to the commit of its entry in the feed."""
    passages = system.demo.gather(
        "create temporary table swipe (person uuid, at bigint, sent float8)", "swipe", sent,
        "select p.id, sent from swipe join access.passage p on p.person_id = person and p.occurred_at = to_timestamp(at)")
    delays = system.demo.gather(
        "create temporary table swipe (notice uuid, sent float8)", "swipe", [(derived(one, "notice"), moment) for one, moment in passages],
        "select (extract(epoch from pg_xact_commit_timestamp(n.xmin)) - sent) * 1000 from swipe join notifier.notice n on n.id = notice")
    if len(delays) != len(sent):
        raise RuntimeError(f"{len(sent)} swipes became {len(passages)} passages and {len(delays)} entries of the feed")
    return [float(line[0]) for line in delays]


def benchmarks() -> dict:
    """By name."""
    return {"morning": morning}
