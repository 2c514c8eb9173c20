"""A running installation, and the ways in which benchmarks load it."""

from __future__ import annotations

import contextlib
import json
import os
import re
import secrets
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple, Self

from context import Context
from processor import idle_second

ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / folder) for folder in ("deploy/demo", "deploy", "Tests/Released")]

from console import Console  # noqa: E402
from school import Demo  # noqa: E402

SERVICES = ["identity", "ledger", "canteen", "access", "journal", "notifier"]
PRODUCTS = [*(name.capitalize() for name in SERVICES), "Benchmarks"]
#: An installation is at rest when its services and their database sessions use fewer milliseconds than this in a second.
RESTING = 60


class System:
    """One installation runs at a time, and consecutive benchmarks that ask for the same kind share it (`installations.py`)."""

    _running: System | None = None
    _failed: set[type] = set()
    #: What may have disturbed the running benchmark; the report takes it from here.
    warnings: list[str] = []

    @classmethod
    def running(cls, context: Context) -> Self:
        """Starts it unless it runs. A kind that did not start is not tried again."""
        if cls in System._failed:
            raise RuntimeError(f"{cls.__name__} did not start")
        if type(System._running) is not cls:
            System.stop()
            began = time.monotonic()
            System._running = system = cls(context)
            System._failed.add(cls)
            system._wipe()
            system.start()
            System._failed.remove(cls)
            print(f"  {cls.__name__} started in {time.monotonic() - began:.0f} s", file=sys.stderr, flush=True)
        return System._running

    @staticmethod
    def stop():
        """Stops the running one and forgets its data."""
        if System._running is not None:
            System._running._wipe()
            System._running = None

    def __init__(self, context: Context):
        self.folder, self.raw, self.bin = context.raw.parent / "system", context.raw, context.bin.resolve()
        #: The checkout whose scripts start it.
        self.sources = ROOT
        self.first_port = context.ports + 100
        #: The first of fifteen ports that the system leaves free.
        self.spare_port = context.ports + 185
        self.password = f"Zv{secrets.token_hex(8)}7"
        os.environ["ZVONOK_DEMO"] = str(self.folder / "demo.json")
        self.environment = dict(os.environ, ZVONOK_RUN=str(self.folder), ZVONOK_PORTS=str(self.first_port), ZVONOK_BIN=str(self.bin))
        # The figures are those of one school, or of its copies.
        self.environment["ZVONOK_ONE_SCHOOL"] = "1"

    def start(self) -> None:
        raise NotImplementedError

    def up(self, *options: str) -> None:
        # An earlier deploy/up would install its own versions of the tools over today's.
        subprocess.run(
            ["/usr/bin/python3", "-m", "stack.up", "--detach", *options], cwd=self.sources / "deploy", env=self.environment, check=True,
            stdout=subprocess.DEVNULL)
        self.demo = Demo()
        self.console = Console(self.demo.facts["postgres"])

    def _wipe(self) -> None:
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=self.environment, stdout=subprocess.DEVNULL)

    def give_login(self, number: str) -> str:
        """Returns the login with which the person of a roster number signs in, by `password`."""
        login = f"bench-{number.lower()}"
        self.demo.run("identity", "set-password", "--number", number, "--login", login, "--password-stdin", given=self.password + "\n")
        return login

    def ask(self, sql: str) -> str:
        """The first field of the first row."""
        lines = self.demo.ask(sql)
        return lines[0][0] if lines else ""

    def number(self, sql: str) -> int:
        """Asked over one lasting connection: to start psql for each look would take a fifth of the processors."""
        return int(self.console.ask(sql).strip() or 0)

    def waiting(self) -> int:
        """Messages that some service has written and not yet handed to the broker."""
        return self.number("select " + " + ".join(f"(select count(*) from {name}.outbox)" for name in SERVICES))

    def quiet(self, seconds: float = 180):
        """Waits until nobody has anything to do: what one benchmark leaves must not burden the next."""
        end, calm = time.time() + seconds, 0
        while time.time() < end and calm < 3:
            calm = calm + 1 if self.waiting() == 0 and self.demo.queued()[0] == 0 else 0
            time.sleep(1.5)

    def finish(self, seconds: float = 180) -> None:
        """Waits until the services have rested for two seconds. Unlike `quiet`, it costs the installation nothing."""
        end, calm = time.monotonic() + seconds, 0
        while calm < 2:
            if time.monotonic() > end:
                raise TimeoutError(f"the services are still busy after {seconds:.0f} s")
            calm = calm + 1 if sum(idle_second(self, SERVICES, 1)) < RESTING else 0

    def settle(self) -> None:
        """Waits for the messages and the scheduled jobs that follow a start or a load."""
        self.quiet()
        try:
            self.finish(90)
        except TimeoutError as busy:
            System.warnings.append(str(busy))

    @contextlib.contextmanager
    def replicas(self, service: str, count: int, **variables: str) -> Iterator[list[int]]:
        """Further processes of a service, which listen from `spare_port` on; gives their numbers."""
        known, running = self.demo.facts["services"][service], []
        try:
            for number in range(count):
                port = self.spare_port + 2 * number
                environment = dict(os.environ, HTTP_PORT=str(port), HEALTH_PORT=str(port + 1), **variables)
                with open(self.folder / "logs" / f"{service}-{number + 2}.log", "w") as log:
                    running.append(subprocess.Popen(
                        [known["binary"], "serve", "--config", known["config"]], env=environment, stdout=log, stderr=log))
                wait_for(f"http://127.0.0.1:{port + 1}/ready")
            yield [process.pid for process in running]
        finally:
            for process in running:
                process.terminate()
            for process in running:
                process.wait(60)

    def pid(self, service: str) -> int:
        return int((Path(self.demo.facts["folders"]["pids"]) / service).read_text().split()[0])

    @contextlib.contextmanager
    def alone(self, service: str, waits: bool = True):
        """The other services stand still: what they hear waits in their queues, and is worked off afterwards."""
        others = [self.pid(name) for name in SERVICES if name != service]
        for pid in others:
            os.kill(pid, signal.SIGSTOP)
        try:
            yield
        finally:
            for pid in others:
                os.kill(pid, signal.SIGCONT)
            if waits:
                self.quiet()

    def shoot(self, exchange: str, lines: list[str], rate: int, content_type: str = "application/json") -> subprocess.Popen:
        """Publishes lines (key, message id, body) from a process of its own."""
        file = self.folder / "lines"
        file.write_text("\n".join(lines) + "\n")
        host, port = self.demo.facts["amqp"].split(":")
        user, password = re.match(r"http://(.*?):(.*)@", self.demo.facts["management"]).groups()
        return subprocess.Popen(
            [self.raw / "shoot", host, port, user, password, exchange, str(rate), content_type],
            stdin=open(file), stdout=subprocess.PIPE, text=True)

    def visit(
        self, rate: int, seconds: float, request, expected: str = "", warm: int = 100, headers: list[str] | None = None,
    ) -> list[Visit]:
        """Asks at a steady rate, whether earlier requests have been answered or not, as people do.

        A program in C does it: one in Python takes a third of a processor for it, which those it measures would miss, and
        its own delays would be theirs. `request(number)` gives path, cookies and JSON body, the latter two or None; the
        first `warm` ones are made slowly and not counted: what is opened by the first request of all is not what is met at noon.
        """
        lines = []
        for number in range(warm + round(rate * seconds)):
            path, cookies, body = request(number)
            lines.append("\t".join([self.demo.facts["address"] + path, cookies or "-", json.dumps(body) if body is not None else "-"]))
        said = ["Origin: " + self.demo.facts["address"], *(headers or ["Accept: text/html"])]
        done = subprocess.run(
            [self.raw / "visit", str(rate), str(warm), "64", self.demo.facts["authority"], expected, *said],
            input="\n".join(lines) + "\n", stdout=subprocess.PIPE, text=True, check=True)
        return [Visit(float(wait), int(status), told == "1") for wait, status, told in map(str.split, done.stdout.splitlines())]

    def cookies(self, opener) -> str:
        """What a browser that has signed in sends with each request."""
        jar = next(handler.cookiejar for handler in opener.handlers if hasattr(handler, "cookiejar"))
        return "; ".join(f"{cookie.name}={cookie.value}" for cookie in jar)


class Visit(NamedTuple):
    """One answer: how long it took in ms, its status (0: there was none), and whether it said what was expected."""

    wait: float
    status: int
    told: bool


def percentile(values: list[float], part: float) -> float:
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(len(ordered) * part))]


def wait_for(address: str):
    for _ in range(600):
        with contextlib.suppress(OSError), urllib.request.urlopen(address, timeout=2):
            return
        time.sleep(0.1)
    raise RuntimeError(f"{address} does not answer")
