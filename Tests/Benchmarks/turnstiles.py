"""Benchmarks of gates, played by the simulators of Tests/Gates at a school of 3,000 in an installation without the demo.

Three turnstiles use MQTT and three AMQP; two are IronLogic controllers and two ZKTeco controllers. One controller of each make connects
through a standalone protocol bridge. One turnstile at a time asks its online questions.
"""

from __future__ import annotations

import functools
import multiprocessing
import random
import re
import statistics
import sys
import threading
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pika
from context import Context, scaled
from installations import EmptySystem
from system import ROOT, percentile
from table import Row

sys.path.append(str(ROOT / "Tests" / "Gates"))

from entrance import POLL_SECONDS, Demo, Entrance  # noqa: E402
from large_school import LargeSchool  # noqa: E402
from lone_bridge import LoneBridge  # noqa: E402
from simulators.gate import Gate, each  # noqa: E402
from simulators.own import OwnGate  # noqa: E402
from verdict import wait_until_settled  # noqa: E402

CARDS = scaled(3_000, 2)
BLOCKS_IN_A_ROUND = 3
#: Questions a second, how many are asked in a round, and how many of them come first and are not counted.
RATE, QUESTIONS, WARM = 100, scaled(550, 2), scaled(50)


@functools.cache
def large_school(system: EmptySystem) -> LargeSchool:
    """One for an installation."""
    school = LargeSchool(system.demo, CARDS, random.Random(1))
    system.settle()
    return school


def gates(context: Context) -> list[Row]:
    system = EmptySystem.running(context)
    return measure(system.demo, large_school(system), context.rounds)


def measure(demo: Demo, school: LargeSchool, rounds: int) -> list[Row]:
    entrance, bridge = Entrance(demo, school.name, school.zone), LoneBridge(demo, school.name, school.zone)
    beside = bridge.entrance
    try:
        kinds = [*[entrance.mqtt] * 3, *[entrance.amqp] * 3, entrance.ironlogic, entrance.zkteco, beside.ironlogic, beside.zkteco]
        listed = [make() for make in kinds]
        asking = [make(keeps_list=False, asks_online=True) for make in (entrance.mqtt, entrance.amqp, entrance.ironlogic, beside.ironlogic)]
        asking += entrance.sigur()
        for gate in beside.gates:
            gate.kind += " by the lone bridge"
        bridge.start()
        each(asking, lambda gate: gate.until(lambda: gate.touch(school.pupils[1].card, "in", goes=False), "an answer"))
        wait_until_settled(demo)
        return [_load(listed, school), *_block(demo, school, listed, asking, rounds), *_ask(demo, school, asking, rounds)]
    finally:
        bridge.kill()
        entrance.close()


def _load(listed: list[Gate], school: LargeSchool) -> Row:
    began = time.monotonic()

    def load(gate: Gate) -> float:
        gate.until(lambda: gate.cards_kept == len(school.pupils), "the list is loaded", 300)
        return time.monotonic() - began

    seconds = each(listed, load)
    if not all(gate.knows(pupil.card) for gate in listed for pupil in school.pupils):
        raise RuntimeError("a list holds other cards than the school's")
    slowest = {gate.kind: taken for taken, gate in sorted(zip(seconds, listed, strict=True), key=lambda one: one[0])}
    return Row(
        f"{len(school.pupils):,} cards into {len(listed)} gates", "s", max(seconds), "", None,
        note="all at once, from their first word; a controller calls again as soon as it has done its commands; "
             + ", ".join(f"{kind} {taken:.1f} s" for kind, taken in slowest.items()))


def _block(demo: Demo, school: LargeSchool, listed: list[Gate], asking: list[Gate], rounds: int) -> list[Row]:
    """A mother blocks her child's card in the cabinet, and says that it is found; again and again."""
    mother, card = demo.signed_in(school.mother), school.pupils[0].card
    path = "/access/cards/" + demo.ask(f"select id from access.card where person_id = '{school.pupils[0].id}'")[0][0]
    over_broker, polling = [], []
    for _ in range(rounds * BLOCKS_IN_A_ROUND):
        pressed = threading.Event()
        with ThreadPoolExecutor(len(listed)) as pool:
            dropped = [pool.submit(_until_dropped, gate, card, pressed) for gate in listed]
            time.sleep(POLL_SECONDS)
            began = time.monotonic()
            pressed.set()
            demo.send(mother, f"{path}/lost", {})
            seconds = {gate: one.result() - began for gate, one in zip(listed, dropped, strict=True)}
        over_broker.append(max(taken for gate, taken in seconds.items() if isinstance(gate, OwnGate)))
        polling.append(max(taken for gate, taken in seconds.items() if not isinstance(gate, OwnGate)))
        if opened := [gate.name for gate in listed + asking if gate.touch(card, "in") or gate in asking and not gate.was_answered]:
            raise RuntimeError(f"a blocked card is not refused by {', '.join(opened)}")
        demo.send(mother, f"{path}/found", {})
        each(listed, lambda gate: gate.until(lambda: gate.knows(card), "the card is back"))

    def row(which: str, seconds: list[float], goal: str, most: float) -> Row:
        middle = statistics.median(seconds)
        return Row(f"a blocked card is refused {which}", "s", middle, goal, middle <= most,
                   note=f"from the mother's press to the last of these gates; the longest of {len(seconds)} times was {max(seconds):.2f} s")

    return [row("over the broker", over_broker, "one second", 1),
            row("by controllers", polling, f"one poll, {POLL_SECONDS} s", POLL_SECONDS)]


def _until_dropped(gate: Gate, card: int, pressed: threading.Event) -> float:
    """The gate at its own pace, each controller in another phase of its poll; gives the moment at which the card left its list."""
    gate.wait(random.uniform(0, POLL_SECONDS))
    end = time.monotonic() + 60
    while time.monotonic() < end:
        has_more = gate.knows(card) and gate.exchange()
        if not gate.knows(card):
            if not pressed.is_set():
                raise RuntimeError(f"{gate.name} lacks a card that is not blocked")
            return time.monotonic()
        gate.wait(0 if has_more else POLL_SECONDS)
    raise RuntimeError(f"{gate.name} keeps a blocked card for a minute")


def _ask(demo: Demo, school: LargeSchool, asking: list[Gate], rounds: int) -> list[Row]:
    """Each kind beside an answer that does nothing: our own gates over their own line, controllers over AMQP."""
    def real(gate: Gate) -> Callable[[], bool]:
        return lambda: gate.touch(random.choice(school.pupils).card, "in", goes=False) and gate.was_answered

    def nothing(gate: OwnGate) -> Callable[[], bool]:
        return lambda: gate.ask({"id": uuid.uuid4().hex, "card": "0012345678", "direction": "in"}, topic="nothing") is not None

    own = {gate.kind: gate for gate in asking if isinstance(gate, OwnGate)}
    sides = {gate.kind: real(gate) for gate in asking} | {f"nothing, {kind}": nothing(gate) for kind, gate in own.items()}
    ready = multiprocessing.Event()
    user = re.match(r"http://(.*)@", demo.facts["management"])[1]
    answering = multiprocessing.Process(target=_answer_nothing, args=(f"amqp://{user}@{demo.facts['amqp']}", ready), daemon=True)
    answering.start()
    waits: dict[str, list[list[float]]] = {name: [] for name in sides}
    try:
        if not ready.wait(30):
            raise RuntimeError("the do-nothing answer did not start")
        for number in range(rounds):
            for name in [*sides][number:] + [*sides][:number]:
                waits[name].append(_steadily(sides[name]))
    finally:
        answering.kill()
        answering.join()

    def middle(name: str, part: float) -> float:
        return statistics.median(percentile(one, part) for one in waits[name])

    rows = []
    for gate in asking:
        peer = f"nothing, {gate.kind if gate.kind in own else 'AMQP'}"
        late = middle(gate.kind, 0.99)
        rows.append(Row(
            f"the online question, {gate.kind}, p99", "ms", late, "under 20 ms", late < 20, "do-nothing answer", middle(peer, 0.99),
            f"up to {RATE} a second; p50 {middle(gate.kind, 0.5):.1f} ms, and {middle(peer, 0.5):.1f} ms of the do-nothing answer"))
    return rows


def _steadily(ask: Callable[[], bool]) -> list[float]:
    """Milliseconds from each question to its answer. As at a turnstile, the next card waits for the answer to the last."""
    waits, due = [], time.perf_counter()
    for _ in range(QUESTIONS):
        time.sleep(max(0, due - time.perf_counter()))
        began = time.perf_counter()
        if not ask():
            raise RuntimeError("a good card got no answer, or a refusal")
        waits.append((time.perf_counter() - began) * 1000)
        due = began + 1 / RATE
    return waits[WARM:]


def _answer_nothing(address: str, ready: threading.Event) -> None:
    """Takes a question from a queue of the same broker and allows it, without looking at anything."""
    channel = pika.BlockingConnection(pika.URLParameters(address)).channel()
    queue = channel.queue_declare("", exclusive=True).method.queue
    channel.queue_bind(queue, "school.edge", "device.*.nothing")

    def answer(_: object, delivery: pika.spec.Basic.Deliver, __: object, body: bytes) -> None:
        key = f"gate.{delivery.routing_key.split('.')[1]}.answer"
        channel.basic_publish("school.edge", key, body[:-1] + b', "allow": true, "reason": "nothing", "text": ""}')

    channel.basic_consume(queue, answer, auto_ack=True)
    ready.set()
    channel.start_consuming()


def benchmarks() -> dict[str, Callable[[Context], list[Row]]]:
    return {"gates": gates}
