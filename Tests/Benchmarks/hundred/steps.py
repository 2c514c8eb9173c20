"""The steps of the benchmark `hundred`, in their order. It prints each row of the results as a line of JSON."""

from __future__ import annotations

import asyncio
import pickle
import signal
import sys

import uvloop
from table import Row

from . import buffers, clock, jobs, memory, plan, restoring, sizing
from .cast import schools
from .day import play_day
from .generation import generate
from .results import Results
from .town import Town


def one_school(town: Town, results: Results) -> buffers.Bills:
    """Leaves the demo school stopped, and returns what the hot operations cost while it is alone."""
    alone: buffers.Bills = {}
    if plan.KEPT and (plan.KEPT / "school").exists():
        town.take(plan.KEPT / "school")
    else:
        plan.say("loading the demo school …")
        town.load_demo()
        if plan.KEPT:
            town.keep(plan.KEPT / "school")
    with town.database_alone():
        town.script("unsent.sql", "sessions.sql")
    clock.move_to(plan.SCHOOL_STARTS)
    town.start()
    with results.step("buffers of one school"):
        town.rows("vacuum analyze")
        town.calm_down(90)
        alone = asyncio.run(buffers.count(town, schools(town)[0][0]))
    town.calm_down(60)
    town.halt()
    return alone


def make_city(town: Town) -> None:
    kept = plan.KEPT and plan.KEPT / f"city-{plan.SCHOOLS}"
    if kept and kept.exists():
        town.take(kept)
    else:
        plan.say("generating the city …")
        generate(town)
        if kept:
            town.keep(kept)
    clock.move_to(plan.CITY_STARTS)


def run_city(town: Town, results: Results, alone: buffers.Bills) -> None:
    peaks, unfinished = memory.Peaks(town, results.begun), None
    with peaks.watched():
        with results.step("start"):
            began = plan.elapsed()
            town.start()
            results.add(*sizing.disk(town))
            left = town.calm_down(180)
            results.add(Row("from the city's start until every job has run", "s", plan.elapsed() - began, "", None,
                            note="; ".join(f"not ended: {one}" for one in left)))
        if "start" in results.failed:
            return
        with results.step("five years"):
            results.add(*memory.journal_by_years(town))
        with results.step("buffers in the city"):
            results.add(*buffers.rows(alone, asyncio.run(buffers.count(town, schools(town)[-2][0]))))
        with results.step("the day"):
            uvloop.run(play_day(town, results))
        plan.say(f"peak memory so far, in MB: {peaks}")
        with results.step("dumps"):
            results.add(sizing.dumps(town))
        with results.step("restore"):
            for row in restoring.restore_journal(town):
                results.add(row)
        with results.step("a later night"):
            unfinished = jobs.wake_up_later(town)
    results.add(*peaks.rows())
    with results.step("logs"):
        results.add(jobs.largest_change(town, unfinished))
        results.add(*jobs.faults(town))


def main() -> None:
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    results, town = Results(), Town(pickle.loads(bytes.fromhex(sys.argv[1])))
    try:
        alone = one_school(town, results)
        make_city(town)
        run_city(town, results, alone)
    finally:
        town.halt()
        town.keep_logs()
    sys.exit(bool(results.failed))


if __name__ == "__main__":
    main()
