"""`deploy/test Gates`: 44 gates of six kinds tell three days of backlog while all on their way is killed, and one sends huge batches."""

import argparse
import datetime
import functools
import os
import random
import shutil
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import verdict
from crowd import Crowd, Touch
from entrance import ROOT, Demo, Entrance
from large_school import LargeSchool
from lone_bridge import LoneBridge
from long_batches import LongBatches
from simulators.gate import Away, Gate, each
from simulators.ironlogic import IronLogic
from simulators.perco import HOLDER, PercoController
from simulators.sigur import SigurPoint
from simulators.zkteco import ZKTeco

# isort: split
from chaos import Chaos
from stack.servers import wait_until
from stack.supervisor import is_alive

#: Every part once, and more often those that carry a reading.
VICTIMS = [
    "access", "bridge", "broker", "notifier", "access", "postgres", "journal", "bridge", "canteen", "broker", "identity", "ledger",
    "postgres", "access",
]
#: Seconds between two killings, with the full number of readings and at least.
PAUSE, SHORTEST_PAUSE = 10, 4
READINGS = 100_000
#: Of a Sigur server.
POINTS = 4
#: Of the eight gates over MQTT, and of the eight over AMQP: how far the clocks of the last three are off.
CLOCK_ERRORS = [datetime.timedelta(minutes=7), datetime.timedelta(hours=-3), datetime.timedelta(days=-9000)]
BEGAN = time.monotonic()


def say(text: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - BEGAN), 60)
    print(f"{minutes}:{seconds:02d} {text}", flush=True)


def install(entrance: Entrance, bridge: LoneBridge, chance: random.Random) -> list[Gate]:
    """Eight of each kind that calls: half of the controllers call the bridge inside Access, and half the one that runs alone.

    That one also polls a PERCo-Web server with four turnstiles.
    """
    beside = bridge.entrance
    bridge.perco([24, 24, 32, 32])
    for make in (entrance.mqtt, entrance.amqp):
        gates = [make(asks_online=number % 2 == 1) for number in range(8)]
        gates[0].knows_direction = False
        for gate, error in zip(gates[-3:], CLOCK_ERRORS, strict=True):
            gate.clock_error = error
        for gate in gates:
            gate.disorder = random.Random(chance.random())
    for place in (entrance, beside):
        for number, firmware in enumerate(("legacy", "push2", "biodata", "push2")):
            place.ironlogic(
                asks_online=number % 2 == 1, bits=(24, 24, 40, 32)[number], has_sensor=number != 2, has_password_field=number != 1)
            place.zkteco(firmware)
        place.sigur(POINTS)
    return entrance.gates + beside.gates


def load_lists(gates: list[Gate], school: LargeSchool) -> None:
    for gate in gates:
        if isinstance(gate, SigurPoint | PercoController):
            gate.server.cards = {pupil.card for pupil in school.pupils}
    each(gates, lambda gate: gate.until(lambda: gate.cards_kept == len(school.pupils), "the list is loaded", 300))


class Storm:
    """The gates come back one by one and tell their backlogs so evenly that each killing meets readings on their way."""

    def __init__(self, demo: Demo, bridge: LoneBridge, crowd: Crowd, gates: list[Gate], pause: float, chance: random.Random) -> None:
        self.demo, self.bridge, self.crowd, self.gates, self.pause, self.chance = demo, bridge, crowd, gates, pause, chance
        #: From 0 to 1, as the killings go on.
        self.progress = 0.0
        self.has_failed = threading.Event()

    def run(self) -> None:
        plays = [functools.partial(self._play, gate, random.Random(self.chance.random())) for gate in self.gates]
        with ThreadPoolExecutor(len(plays) + 1) as pool:
            try:
                for done in [pool.submit(self._watched, work) for work in (self._kill_all, *plays)]:
                    done.result()
            finally:
                self.has_failed.set()

    def _watched(self, work: Callable[[], None]) -> None:
        try:
            work()
        except BaseException:
            self.has_failed.set()
            raise

    def _kill_all(self) -> None:
        ticks = 50
        for number, victim in enumerate([*VICTIMS, None]):
            for tick in range(1, ticks + 1):
                if self.has_failed.wait(self.pause / ticks):
                    return
                self.progress = (number * ticks + tick) / ((len(VICTIMS) + 1) * ticks)
            if victim == "bridge":
                self.bridge.kill()
                print("  killed the bridge that runs alone", flush=True)
                self.bridge.start()
            elif victim:
                file = Path(self.demo.facts["brokerPid"]) if victim == "broker" else Path(self.demo.facts["folders"]["pids"]) / victim
                wait_until(f"{victim} is back", 120, lambda file=file: is_alive(file))
                Chaos(self.demo).kill(victim)

    def _play(self, gate: Gate, chance: random.Random) -> None:
        back_at = chance.uniform(0, 0.4)
        # Its share of a Sigur server's log, and a tenth more for what is told twice.
        rounds = 1.1 * gate.untold / (gate.server.batch * POINTS if isinstance(gate, SigurPoint) else gate.batch)
        live = sorted(((chance.uniform(back_at, 1), touch) for touch in self.crowd.live if touch.gate is gate), key=lambda one: one[0])
        # Half of the controllers lose their power once, and let somebody in before they know the time again.
        # Such a record counts as today's only behind another of today.
        may_restart = isinstance(gate, IronLogic | ZKTeco) and self.crowd.has_stored_today(gate)
        entries = [touch for _, touch in live if touch.way == "in"]
        in_the_dark = chance.choice(entries) if entries and may_restart and chance.random() < 0.5 else None
        done, last_round = 0, time.monotonic()
        while not self.has_failed.is_set():
            while live and live[0][0] <= self.progress:
                self._pass(live.pop(0)[1], in_the_dark)
            if self.progress == 1 and not live and not gate.untold:
                return
            # Ahead of its share it only polls, every five seconds.
            is_ahead = self.progress < 1 and done >= rounds * (self.progress - back_at) / (1 - back_at)
            if self.progress < back_at or (is_ahead and time.monotonic() < last_round + 5):
                time.sleep(0.1)
                continue
            gate.loses_acknowledgement = chance.random() < 0.1
            try:
                gate.exchange()
                done, last_round = done + 1, time.monotonic()
            except Away as away:
                assert time.monotonic() < last_round + 240, f"{gate.name} is not heard for four minutes: {away}"
                time.sleep(1)

    @staticmethod
    def _pass(touch: Touch, in_the_dark: Touch | None) -> None:
        if touch is in_the_dark:
            touch.gate.lose_power()
        elif touch.way == "out" and isinstance(touch.gate, IronLogic | ZKTeco):
            # An exit without a time would rightly be put before his entry at another gate.
            touch.gate.clock_error = datetime.timedelta()
        touch.happen()


def trial(demo: Demo, readings: int, chance: random.Random) -> bool:
    school = LargeSchool(demo, max(40, readings // 50), chance)
    say(f"{school.name} has {len(school.pupils):,} pupils, in {school.zone}")
    entrance, bridge = Entrance(demo, school.name, school.zone), LoneBridge(demo, school.name, school.zone)
    given_up = demo.queued()[1]
    try:
        gates = install(entrance, bridge, chance)
        bridge.start()
        say(f"{len(gates)} gates are registered")
        load_lists(gates, school)
        say("they have their lists")
        crowd = Crowd(school, gates, readings, chance)
        for touch in crowd.stored:
            touch.happen()
        say(f"{len(crowd.stored):,} readings wait in them, and {len(crowd.live):,} more pupils will pass")
        Storm(demo, bridge, crowd, gates, max(SHORTEST_PAUSE, PAUSE * readings / READINGS), chance).run()
        say("all readings are acknowledged")
        verdict.wait_until_settled(demo)
        say("no queue holds anything")
        assert HOLDER not in bridge.log.read_text(errors="replace"), "the bridge has logged a name from PERCo-Web"
        return verdict.is_right(demo, school, crowd, demo.queued()[1] - given_up)
    finally:
        bridge.kill()
        entrance.close()
        bridge.entrance.close()


def both_parts(demo: Demo, readings: int, chance: random.Random) -> bool:
    return all([trial(demo, readings, chance), LongBatches(demo, readings, chance, say).is_right()])


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/test Gates", description=__doc__)
    parser.add_argument("readings", nargs="?", type=int, default=READINGS, help=f"how many ({READINGS:,})")
    parser.add_argument("--running", action="store_true", help="add a school to the deploy/up that runs, and kill its processes")
    arguments = parser.parse_args()
    if not 500 <= arguments.readings <= 400_000:
        parser.error("from 500 to 400,000 readings")
    seed = int(os.environ.get("ZVONOK_SEED", random.randrange(10**6)))
    say(f"ZVONOK_SEED={seed}")
    if arguments.running:
        sys.exit(0 if both_parts(Demo(), arguments.readings, random.Random(seed)) else 1)
    folder = ROOT / ".run-tests" / "gates"
    ports = os.environ.get("ZVONOK_TEST_PORTS", "26200")
    os.environ.update(ZVONOK_RUN=str(folder), ZVONOK_PORTS=ports, ZVONOK_DEMO=str(folder / "demo.json"))
    subprocess.run([ROOT / "deploy" / "down", "--wipe"], stdout=subprocess.DEVNULL)
    try:
        subprocess.run([ROOT / "deploy" / "up", "--detach", "--empty"], check=True, stdout=subprocess.DEVNULL)
        sys.exit(0 if both_parts(Demo(), arguments.readings, random.Random(seed)) else 1)
    finally:
        if (folder / "logs").exists():
            shutil.copytree(folder / "logs", folder.with_name("gates-logs"), dirs_exist_ok=True)
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], stdout=subprocess.DEVNULL)


if __name__ == "__main__":
    main()
