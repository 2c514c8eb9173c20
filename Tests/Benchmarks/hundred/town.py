"""The installation on which the trial runs: first with the demo school alone, then with the city."""

from __future__ import annotations

import contextlib
import json
import os
import re
import resource
import shutil
import signal
import subprocess
import sys
import time
import urllib.request
from argparse import Namespace
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import psycopg
from context import Context
from system import ROOT, SERVICES, System

# isort: split
from school import Demo
from stack import proxy, secrets_file, servers, services, up
from stack.layout import Layout, Ports
from stack.supervisor import Supervisor, is_alive, stop_supervisor
from zvonok_tools.setup import sizes

from . import clock, plan

#: No statement changes 10,000 rows in less time. `changes.py` reads the plans of those that take longer.
LOGGED_FROM = "5ms"
OBSERVING = {
    "track_commit_timestamp": "on", "shared_preload_libraries": "auto_explain", "auto_explain.log_min_duration": LOGGED_FROM,
    "auto_explain.log_analyze": "on", "auto_explain.log_timing": "off", "auto_explain.log_format": "json",
    "auto_explain.log_nested_statements": "on"}
#: For generating only.
HASTY = {
    "fsync": "off", "full_page_writes": "off", "wal_level": "minimal", "max_wal_senders": "0", "max_wal_size": "16GB", "autovacuum": "off",
    "shared_buffers": "1GB", "maintenance_work_mem": "512MB", "work_mem": "256MB", "jit": "off", "auto_explain.log_min_duration": "-1",
    "max_parallel_maintenance_workers": "0", "max_locks_per_transaction": "1024", "idle_in_transaction_session_timeout": "0"}


def wait_for(is_so: Callable[[], object], seconds: float, pause: float = 1) -> bool:
    end = time.monotonic() + seconds
    while not is_so():
        if time.monotonic() > end:
            return False
        time.sleep(pause)
    return True


class Town(System):
    def __init__(self, context: Context) -> None:
        super().__init__(context)
        os.environ.update(self.environment)
        self.layout = Layout(self.folder, Ports(self.first_port))
        self.letters = self.folder / "letters.taken"
        self.sink: subprocess.Popen[bytes] | None = None
        #: Each person's cookies. A renewal token is good once, so all steps share them.
        self.jars: dict[str, dict[str, str]] = {}
        most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(most, int(sizes.of_service("notifier", plan.FULL_SIZE)["LimitNOFILE"])), most))

    def load_demo(self) -> None:
        """Leaves the demo school's data, with everything stopped."""
        self.wipe()
        clock.move_to(plan.SCHOOL_IS_LOADED)
        self.layout.make()
        secrets_file.write_private(self.layout.demo, json.dumps({"zone": plan.ZONE.key}))
        self.up("--whole-past", "--for-tests")
        self.quiet()
        self.halt()

    def keep(self, place: Path) -> None:
        """Copies the stopped database and its secrets. The folder gets its name when it is whole."""
        partial = place.with_suffix(".partial")
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        subprocess.run(["cp", "-a", (self.folder / "postgres").resolve() / "data", self.layout.secrets, partial], check=True)
        partial.rename(place)

    def take(self, place: Path) -> None:
        self.wipe()
        self.layout.make()
        folder = servers.postgres_folder(self.layout, throw_away=True)
        folder.mkdir(exist_ok=True)
        os.chown(folder, (place / "data").stat().st_uid, -1)
        subprocess.run(["cp", "-a", place / "data", folder.resolve()], check=True)
        shutil.copy(place / "secrets.json", self.layout.secrets)

    def start(self) -> None:
        """Starts everything with the limits that setup writes, an empty broker and empty logs."""
        layout, pidfile = self.layout, self.folder / "supervisor.pid"
        for folder in (self.folder / "rabbitmq", layout.logs, layout.portal):
            shutil.rmtree(folder, ignore_errors=True)
        layout.make()
        layout.played.touch()
        self.jars.clear()
        up.prepare(layout, is_empty=True, is_for_tests=False)
        proxy.prepare(layout, schools=plan.FULL_SIZE)
        self._configure(sizes.of_database(plan.FULL_SIZE, os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") >> 20))
        # The demo's inbox is too slow for a city.
        config = layout.config_file("notifier")
        config.write_text(config.read_text().replace(f":{layout.ports.smtp}\"", f":{self.spare_port}\""))
        self.sink = subprocess.Popen([sys.executable, Path(__file__).parents[1] / "letter_sink.py", str(self.spare_port), self.letters])
        up.start(layout, pidfile, Namespace(release=False))
        up.wait_for_start(layout, pidfile)
        up.write_demo(layout)
        self.demo = Demo()
        self.demo.save(zone=plan.ZONE.key)

    def _configure(self, settings: dict[str, str]) -> None:
        data = self.folder / "postgres" / "data"
        # `alter system reset` goes back to this file's values.
        for name, values in (("postgresql.conf", OBSERVING), ("postgresql.auto.conf", {**settings, "log_line_prefix": "%m [%a] %u "})):
            with open(data / name, "a") as file:
                file.writelines(f"{key} = '{value}'\n" for key, value in values.items())

    @contextlib.contextmanager
    def database_alone(self) -> Iterator[None]:
        """PostgreSQL runs meanwhile, without regard for a crash."""
        servers.prepare_postgres(self.layout, "", throw_away=True)
        self._configure(HASTY)
        supervisor = Supervisor(self.folder)
        supervisor.start("postgres", servers.postgres_command(self.layout))
        try:
            servers.wait_until("PostgreSQL answers", 60, lambda: servers.postgres_answers(self.layout))
            yield
        finally:
            supervisor.stop(seconds=300)

    def close_sink(self) -> None:
        if self.sink:
            self.sink.terminate()
            self.sink.wait()
            self.sink = None

    def halt(self) -> None:
        stop_supervisor(self.folder / "supervisor.pid", 300)
        self.close_sink()

    def wipe(self) -> None:
        self.halt()
        self._wipe()

    def keep_logs(self) -> None:
        """They outlast the installation, because they say why a goal was missed."""
        place = self.folder.with_name("city-logs")
        shutil.rmtree(place, ignore_errors=True)
        for logs in (self.layout.logs, self.folder / "nginx" / "logs"):
            if logs.exists():
                shutil.copytree(logs, place, dirs_exist_ok=True)

    @property
    def conninfo(self) -> str:
        return services.connection(self.layout, "postgres", secrets_file.load(self.layout.secrets, [])["postgres"])

    def connect(self) -> psycopg.Connection[Any]:
        return psycopg.connect(self.conninfo, autocommit=True)

    def rows(self, sql: str, *values: object) -> list[Any]:
        with self.connect() as connection:
            cursor = connection.execute(sql.encode(), values or None)
            return cursor.fetchall() if cursor.description else []

    def pid(self, service: str) -> int:
        """The broker's script stands in `pids`, and its runtime in a file of its own."""
        return int((self.folder / "rabbitmq" / "pid" if service == "rabbitmq" else self.layout.pids / service).read_text())

    def number(self, sql: str) -> int:
        return int(self.rows(sql)[0][0] or 0)

    def script(self, *names: str, **variables: object) -> str:
        """Runs files of this folder in one session, after `common.sql`, and returns what they print."""
        settings = [f"--set={name}={value}" for name, value in {"today": plan.TODAY, "zone": plan.ZONE.key, **variables}.items()]
        files = [f"--file={Path(__file__).with_name(name)}" for name in ("common.sql", *names)]
        return subprocess.check_output(["psql", self.conninfo, "-XAtq", "--set=ON_ERROR_STOP=1", *settings, *files], text=True)

    def tool(self, name: str, *words: str) -> subprocess.Popen[bytes]:
        """Starts a program of `deploy`, which prints among the progress."""
        return subprocess.Popen([ROOT / "deploy" / name, *words], stdout=sys.stderr, env=dict(os.environ, PGAPPNAME="tool"))

    @contextlib.contextmanager
    def stopped(self, names: list[str]) -> Iterator[None]:
        for name in names:
            (self.layout.hold / name).touch()
            if pid := is_alive(self.layout.pids / name):
                os.kill(pid, signal.SIGTERM)
        try:
            servers.wait_until("the services stop", 90, lambda: not any(is_alive(self.layout.pids / name) for name in names))
            yield
        finally:
            for name in names:
                (self.layout.hold / name).unlink()
        services.wait_until_ready(self.layout, 120)

    def unfinished_jobs(self, names: list[str] = SERVICES) -> list[str]:
        """The jobs that have not come to an end since their service's start."""
        found = []
        for name in names:
            with urllib.request.urlopen(f"{self.demo.facts['services'][name]['health']}/metrics", timeout=60) as answer:
                jobs = re.findall(r'(?m)^zvonok_round_ended_timestamp_seconds\{.*?"(.*?)".* (\S+)$', answer.read().decode())
            found += [f"{name}: {job}" for job, moment in jobs or [("all jobs", "0")] if not float(moment)]
        return found

    def await_jobs(self, seconds: float, names: list[str] = SERVICES) -> list[str]:
        """Returns the jobs that have not ended within that time."""
        wait_for(lambda: not self.unfinished_jobs(names), seconds, 2)
        return self.unfinished_jobs(names)

    def backlog(self) -> int:
        """Messages in the outboxes and the queues. The broker's count is up to five seconds old."""
        return self.waiting() + self.demo.queued()[0]

    def calm_down(self, seconds: float) -> list[str]:
        """Waits until every job has run and its messages are consumed. Returns what is left after that time."""
        def left() -> list[str]:
            return self.unfinished_jobs() + ([f"{count:,} messages"] if (count := self.backlog()) > 20 else [])

        wait_for(lambda: not left(), seconds, 3)
        if rest := left():
            plan.say(f"still under way after {seconds:.0f} s: {'; '.join(rest)}")
        return rest
