"""`deploy/test All`: commands in turn, going on where the last sitting stopped."""

import contextlib
import fcntl
import os
import signal
import subprocess
import sys
import time
from dataclasses import replace
from pathlib import Path

from testing.results import FAILED, INTERRUPTED, PASSED, Results, Row, Sources

#: Of a failed trial's log, so many last lines are shown.
TAIL = 30


class Series:
    def __init__(self, checkout: Path, commands: dict[str, list[str]]) -> None:
        self.checkout, self.commands = checkout, commands
        self.folder = checkout / ".run-tests" / "all"
        self.child: subprocess.Popen[bytes] | None = None
        self.is_interrupted = False

    def results(self) -> Results:
        return Results(self.folder / "results.json")

    def show(self) -> int:
        """Prints the table; the exit code is zero when every trial has passed on this commit."""
        results, now = self.results(), Sources.of(self.checkout)
        print(results.table(list(self.commands), now))
        left = [name for name in self.commands if not results.holds(name, now)]
        print(f"yet to pass on {now.commit[:8]} with a clean tree: {', '.join(left)}" if left else f"all have passed on {now.commit[:8]}")
        return 1 if left else 0

    def play(self, names: list[str]) -> int:
        """Plays those of them that have not passed on these sources; a failure does not stop the next. Gives the exit code."""
        self.folder.mkdir(parents=True, exist_ok=True)
        try:
            # Held until this process ends.
            fcntl.flock(os.open(self.folder, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit("deploy/test: All is running in this checkout already")
        # Under nohup a hang-up is to be ignored.
        for number in (signal.SIGINT, signal.SIGTERM, *([] if signal.getsignal(signal.SIGHUP) == signal.SIG_IGN else [signal.SIGHUP])):
            signal.signal(number, self.interrupt)
        results, has_failed = self.results(), False
        for name in names:
            if self.is_interrupted:
                break
            if not results.holds(name, Sources.of(self.checkout)):
                has_failed |= self.play_one(name, results) != PASSED
        print()
        self.show()
        print(f"What has passed is not repeated; `rm -r {self.folder}` begins anew.")
        return 130 if self.is_interrupted else int(has_failed)

    def play_one(self, name: str, results: Results) -> str:
        log = self.folder / f"{name.replace(' ', '-')}.log"
        print(f"{time.strftime('%H:%M')} {name}: {log}", flush=True)
        sources, began = Sources.of(self.checkout), time.monotonic()
        # This row stays if the machine stops.
        results.note(name, Row(sources, INTERRUPTED))
        with open(log, "w") as written:
            self.child = subprocess.Popen(
                self.commands[name], cwd=self.checkout, env=os.environ | {"PYTHONUNBUFFERED": "1"}, stdin=subprocess.DEVNULL,
                stdout=written, stderr=written, start_new_session=True)
            if self.is_interrupted:
                self.interrupt()
            code = self.child.wait()
            self.child = None
        result = INTERRUPTED if self.is_interrupted else FAILED if code else PASSED
        if Sources.of(self.checkout) != sources:
            sources = replace(sources, is_clean=False)
        seconds = time.monotonic() - began
        results.note(name, Row(sources, result, seconds))
        if result == FAILED:
            print(*(f"      {line[:300]}" for line in log.read_text(errors="replace").splitlines()[-TAIL:]), sep="\n")
        print(f"      {result} after {seconds / 60:.1f} min", flush=True)
        return result

    def interrupt(self, *_: object) -> None:
        """To the trial it is a Ctrl-C, after which it stops its servers; that is waited for."""
        self.is_interrupted = True
        if self.child:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.child.pid, signal.SIGINT)
