"""A sale at the till: how long it waits, when it is in the feed, and what processor time it takes."""

from __future__ import annotations

import datetime
import json
import os
import random
import re
import statistics
import subprocess
import time
import uuid
from pathlib import Path
from typing import NamedTuple

from context import Context
from drawing import settle, used
from earlier_system import COMMIT, Comparison
from system import PRODUCTS as PRODUCTS
from system import SERVICES, System, percentile
from table import Row

RATE, SECONDS, WARMING, RESTING = 100, 15, 100, 8
#: The part of the earlier version's processor time that a sale may take.
GOAL = 0.7


class Figures(NamedTuple):
    """Milliseconds: the waits' percentiles, and the processor time of one sale."""

    middle: float
    late: float
    feed_middle: float
    feed_late: float
    nothing_middle: float
    nothing_late: float
    services: float
    broker: float
    database: float

    @property
    def processor(self) -> float:
        return self.services + self.broker + self.database


def figures(system: System, rounds: int) -> Figures:
    """The medians of some rounds."""
    if not hasattr(system, "cards"):
        system.ready_buyers()
    _keep_commit_times(system)
    settle(system)
    return Figures(*map(statistics.median, zip(*(_round(system) for _ in range(rounds)), strict=True)))


def _round(system: System) -> Figures:
    nothing = _do_nothing(system, RATE, SECONDS)
    resting = Meter(system)
    time.sleep(RESTING)
    idle = [part / resting.seconds() for part in resting.spent()]
    selling = Meter(system)
    waits, sales = _sell(system, RATE, SECONDS)
    # For the last notices; asking whether all is quiet would cost broker and database more than they do.
    time.sleep(1)
    each = [(part - rest * selling.seconds()) / (WARMING + RATE * SECONDS)
            for part, rest in zip(selling.spent(), idle, strict=True)]
    system.quiet()
    delays = _feed_delays(system, sales)
    return Figures(*(percentile(times, part) for times in (waits, delays, nothing) for part in (0.5, 0.99)), *each)


class Meter:
    """The processor time of the services, the broker and all processes of PostgreSQL, from now on."""

    def __init__(self, system: System) -> None:
        self.system = system
        self.began = time.monotonic()
        self.before = self._read()

    def _read(self) -> list[dict[int, float]]:
        server = self.system.pid("postgres")
        children = Path(f"/proc/{server}/task/{server}/children").read_text().split()
        broker = int(Path(self.system.demo.facts["brokerPid"]).read_text())
        services = [self.system.pid(name) for name in SERVICES]
        return [used(services), used([broker]), used([server, *map(int, children)])]

    def seconds(self) -> float:
        return time.monotonic() - self.began

    def spent(self) -> list[float]:
        """Milliseconds of each of the three."""
        return [sum(total - was.get(pid, 0) for pid, total in now.items())
                for was, now in zip(self.before, self._read(), strict=True)]


COMPARISON = Comparison("till", figures, adds_data=True)


def till(context: Context) -> list[Row]:
    """100 sales a second over HTTPS through the proxy; beside a sale that does nothing but go through the same broker
    and back, and beside the earlier version."""
    was, now = COMPARISON.before_and_after(context)

    def parts(one: Figures) -> str:
        return f"services {one.services:.1f}, broker {one.broker:.1f}, database {one.database:.1f}"

    return [
        Row("a sale at the till, p99", "ms", now.late, "under 50 ms", now.late < 50,
            "do-nothing sale", now.nothing_late,
            f"{RATE} sales a second for {SECONDS} s, through the proxy; p50 {now.middle:.1f} ms"
            + (f"; before, p50 {was.middle:.1f} and p99 {was.late:.1f}" if was else "")
            + ". The do-nothing sale is a message through the same broker and its answer, at the same rate;"
            f" p50 {now.nothing_middle:.1f} ms"),
        Row("from a sale's commit into the feed, p99", "ms", now.feed_late, "under 60 ms", now.feed_late < 60,
            note=f"commit to commit, by PostgreSQL's own commit times; p50 {now.feed_middle:.1f} ms"),
        Row("a sale, processor time", "ms", now.processor, f"at most {GOAL} times" if was else "",
            now.processor <= GOAL * was.processor if was else None, COMMIT, was.processor if was else None,
            f"less what is used at rest: {parts(now)}" + (f"; before, {parts(was)}" if was else "")),
    ]


def _do_nothing(system: System, rate: int, seconds: int) -> list[float]:
    """How long a message and its answer take, with nobody in between who does anything."""
    user = re.match(r"http://(.*)@", system.demo.facts["management"]).group(1)
    done = subprocess.run(
        [system.bin / "Benchmarks", "hop", "--amqp", f"amqp://{user}@{system.demo.facts['amqp']}", "--rate", str(rate),
         "--count", str(rate * seconds + 100)], check=True, stdout=subprocess.PIPE, text=True, timeout=seconds + 120)
    return json.loads(done.stdout)["waits"]


def _sell(system: System, rate: int, seconds: float) -> tuple[list[float], list[str]]:
    """Gives how long each sale took and the ids of those that were completed."""
    said = [f"Authorization: Bearer {system.demo.facts['till']['key']}", "Accept: application/json", "Content-Type: application/json"]
    goods = system.demo.goods()
    cheap = min(goods, key=lambda item: item.get("price", 10**9) if isinstance(item.get("price"), int) else 10**9)
    cards = random.sample(system.cards, len(system.cards))
    sales: list[str] = []

    def sell(number: int):
        sales.append(str(uuid.uuid4()))
        return "/canteen/tills/self/sales", None, {
            "saleID": sales[-1], "card": cards[number % len(cards)], "items": [{"item": cheap["item"], "quantity": 1}],
            "soldAt": datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")}

    visits = system.visit(rate, seconds, sell, '"state":"completed"', warm=WARMING, headers=said)
    counted = list(zip(visits, sales[-len(visits):], strict=True))
    wrong = [visit for visit, _ in counted if visit.status != 200 or not visit.told]
    if len(wrong) > len(counted) // 100:
        raise RuntimeError(f"{len(wrong)} of {len(counted)} sales were not completed, the first: {wrong[0]}")
    done = [(visit.wait, sale) for visit, sale in counted if visit.status == 200 and visit.told]
    return [wait for wait, _ in done], [sale for _, sale in done]


def _keep_commit_times(system: System):
    """PostgreSQL notes when each transaction was committed; the supervisor starts it again after the change."""
    if system.ask("show track_commit_timestamp") == "on":
        return
    subprocess.run(["psql", system.demo.facts["postgres"], "-qc", "alter system set track_commit_timestamp = on"], check=True)
    os.kill(system.pid("postgres"), 2)
    time.sleep(2)
    end = time.time() + 60
    while time.time() < end:
        try:
            if system.ask("show track_commit_timestamp") == "on":
                return system.quiet()
        except subprocess.CalledProcessError:
            pass
        time.sleep(0.5)
    raise RuntimeError("PostgreSQL did not come back")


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
    return {"till": till}
