"""An installation of `deploy/up`, handled as its operator does."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "deploy"), str(ROOT / "deploy" / "demo"), str(ROOT / "Tests" / "Released")]
# zvonok_tools imports Debian's psycopg2.
sys.path.append("/usr/lib/python3/dist-packages")

from school import Demo  # noqa: E402
from stack import services  # noqa: E402
from stack.layout import SERVICES, demo_layout  # noqa: E402
from stack.supervisor import is_alive  # noqa: E402


def eventually(what: str, is_so: Callable[[], object], seconds: float = 180) -> None:
    deadline = time.monotonic() + seconds
    while not is_so():
        assert time.monotonic() < deadline, f"not within {seconds} s: {what}"
        time.sleep(0.2)


class Site:
    """The one that ZVONOK_RUN, ZVONOK_PORTS and ZVONOK_BIN name; it is started unless it runs."""

    def __init__(self, *options: str) -> None:
        self.layout = demo_layout()
        self.was_running = is_alive(self.layout.folder / "supervisor.pid") is not None
        if not self.was_running:
            try:
                self.deploy("up", "--detach", *options)
            except BaseException:
                self.end()
                raise
        os.environ["ZVONOK_DEMO"] = str(self.layout.demo)
        self.demo = Demo()

    def end(self) -> None:
        if not self.was_running:
            self.deploy("down", "--wipe")

    def attempt(self, command: str, *words: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run([ROOT / "deploy" / command, *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)

    def deploy(self, command: str, *words: str | Path) -> str:
        done = self.attempt(command, *words)
        assert done.returncode == 0, done.stdout
        return done.stdout

    def refused(self, command: str, *words: str | Path) -> str:
        done = self.attempt(command, *words)
        assert done.returncode != 0 and "Traceback" not in done.stdout, done.stdout
        return done.stdout

    def value(self, sql: str) -> str:
        return self.demo.ask(sql)[0][0]

    def newest_backup(self, service: str) -> Path:
        return max((self.layout.folder / "backups" / service).glob(f"{service}-*.dump"))

    def stop(self, service: str) -> None:
        (self.layout.hold / service).touch()
        if process := is_alive(self.layout.pids / service):
            # After SIGTERM PostgreSQL would wait for its clients to leave.
            os.kill(process, signal.SIGINT if service == "postgres" else signal.SIGTERM)
        eventually(f"{service} ends", lambda: not is_alive(self.layout.pids / service))

    def lose(self, service: str) -> None:
        """The service stands still, and its schema is as on a new server."""
        self.stop(service)
        self.demo.ask(f"drop schema {service} cascade")
        self.demo.run(service, "migrate", "--admin", self.demo.facts["postgres"])

    def has_caught_up(self, service: str) -> bool:
        readiness = services.readiness(self.layout, service) or {"ready": False}
        return readiness["ready"] and any(check["name"] == "catching up" and check["ok"] for check in readiness["checks"])

    def settle(self) -> None:
        """Waits until nothing is left to send or to handle. The broker's counts are up to five seconds old."""
        outboxes = "select " + " + ".join(f"(select count(*) from {service}.outbox)" for service in SERVICES)
        calm_since = time.monotonic()

        def is_calm() -> bool:
            nonlocal calm_since
            time.sleep(1)
            if self.value(outboxes) != "0" or self.demo.queued()[0]:
                calm_since = time.monotonic()
            return time.monotonic() - calm_since > 6

        eventually("all queues are empty", is_calm, 1800)

    def openapi(self) -> list[dict]:
        return [json.loads(self.demo.run(service, "openapi", "--all")) for service in SERVICES]
