"""A sale at the till: how long it waits, when it is in the feed, and what processor time it takes."""

from __future__ import annotations

import datetime
import json
import random
import re
import subprocess
import uuid
from typing import NamedTuple

from comparison import Comparison, Figure, Figures
from context import Context, scaled
from installations import SavedSchool
from processor import Meter, Time, idle_second, median
from system import PRODUCTS as PRODUCTS
from system import System, percentile
from table import Row

#: Sales a second: the pace of a city's break, and five times that.
RATE, RUSH = scaled(20, 5), scaled(100, 5)
SECONDS = scaled(15, 3)
SALE = f"a sale, {RATE} a second"


class Sales(NamedTuple):
    """The processor time of one sale, and the milliseconds of each until the till's answer and from its commit into the feed."""

    time: Time
    waits: list[float]
    delays: list[float]

    @classmethod
    def measured(cls, system: SavedSchool, rate: int, rounds: int) -> Sales:
        _sell(system, RATE, 3)
        system.settle()
        times, waits, delays = [], [], []
        for _ in range(rounds):
            idle, meter = idle_second(system), Meter(system)
            answered, sales = _sell(system, rate, SECONDS)
            system.finish()
            times.append(meter.spent(idle).per(rate * SECONDS))
            waits += answered
            delays += _feed_delays(system, sales)
        return cls(median(times), waits, delays)


@Comparison
def sale(system: SavedSchool, rounds: int) -> Figures:
    sales = Sales.measured(system, RATE, rounds)
    return {SALE: Figure.of(sales.time, 0.7)} | {
        f"{name}, p50": Figure(percentile(times, 0.5), "ms", f"p99 {percentile(times, 0.99):.1f} ms")
        for name, times in (("the till's wait", sales.waits), ("from a sale's commit into the feed", sales.delays))}


def till(context: Context) -> list[Row]:
    """A rush of sales, beside a message that only goes through the same broker and back."""
    system = SavedSchool.running(context)
    sales, nothing = Sales.measured(system, RUSH, context.rounds), _do_nothing(system, RUSH, SECONDS // 3)
    return [
        Row(f"a sale, {RUSH} a second", "ms of processor time", sales.time.behind_proxy, "", None, note=str(sales.time)),
        Row("the same: the till's wait, p99", "ms", percentile(sales.waits, 0.99), "", None, "do-nothing sale", percentile(nothing, 0.99),
            f"p50 {percentile(sales.waits, 0.5):.1f} ms, and {percentile(nothing, 0.5):.1f} ms of the do-nothing sale"),
        Row("the same: from the commit into the feed, p99", "ms", percentile(sales.delays, 0.99), "", None,
            note=f"p50 {percentile(sales.delays, 0.5):.1f} ms"),
    ]


def _do_nothing(system: System, rate: int, seconds: int) -> list[float]:
    """How long a message and its answer take, with nobody in between who does anything."""
    user = re.match(r"http://(.*)@", system.demo.facts["management"]).group(1)
    done = subprocess.run(
        [system.bin / "Benchmarks", "hop", "--amqp", f"amqp://{user}@{system.demo.facts['amqp']}", "--rate", str(rate),
         "--count", str(rate * seconds + 100)], check=True, stdout=subprocess.PIPE, text=True, timeout=seconds + 120)
    return json.loads(done.stdout)["waits"]


def _sell(system: SavedSchool, rate: int, seconds: float) -> tuple[list[float], list[str]]:
    """Gives how long each sale took and the ids of those that were completed."""
    said = [f"Authorization: Bearer {system.demo.facts['till']['key']}", "Accept: application/json", "Content-Type: application/json"]
    goods = system.demo.goods()
    cheap = min(goods, key=lambda item: item.get("price", 10**9) if isinstance(item.get("price"), int) else 10**9)
    cards = [holder.card for holder in random.Random(1).sample(system.holders, len(system.holders))]
    sales: list[str] = []

    def sell(number: int):
        sales.append(str(uuid.uuid4()))
        return "/canteen/tills/self/sales", None, {
            "saleID": sales[-1], "card": cards[number % len(cards)], "items": [{"item": cheap["item"], "quantity": 1}],
            "soldAt": datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")}

    visits = system.visit(rate, seconds, sell, '"state":"completed"', warm=0, headers=said)
    counted = list(zip(visits, sales, strict=True))
    wrong = [visit for visit, _ in counted if visit.status != 200 or not visit.told]
    if len(wrong) > len(counted) // 100:
        raise RuntimeError(f"{len(wrong)} of {len(counted)} sales were not completed, the first: {wrong[0]}")
    done = [(visit.wait, sale) for visit, sale in counted if visit.status == 200 and visit.told]
    return [wait for wait, _ in done], [sale for _, sale in done]


def _feed_delays(system: System, sales: list[str]) -> list[float]:
    """Milliseconds from the commit that completed each sale to the commit of its notice."""
    from school import derived

    delays = [float(line[0]) for line in system.demo.gather(
        "create temporary table pair (sale uuid, notice uuid)", "pair", [(sale, derived(sale, "notice")) for sale in sales],
        "select extract(epoch from pg_xact_commit_timestamp(n.xmin) - pg_xact_commit_timestamp(s.xmin)) * 1000"
        " from pair join canteen.sale s on s.id = sale join notifier.notice n on n.id = notice")]
    if len(delays) < len(sales) * 0.99:
        raise RuntimeError(f"only {len(delays)} of {len(sales)} sales are in the feed")
    return delays


def benchmarks() -> dict:
    """By name."""
    return {"sale": sale, "till": till}
