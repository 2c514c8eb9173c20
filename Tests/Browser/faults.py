"""Finds what went wrong in a running installation: 5xx responses, errors in the services' logs, and dead letters."""

import datetime
import json
import re
import time
from dataclasses import dataclass
from pathlib import Path

from school import Demo

#: A line in the `log_format` of deploy/proxy.conf.
REQUEST = re.compile(r"(?P<time>\S+) (?P<method>\S+) (?P<path>.*) (?P<status>\d{3}) \d+ [\d.]+ .*")
#: The proxy buffers its log for two seconds.
PROXY_FLUSH = 2.5


@dataclass(frozen=True)
class Fault:
    """Something that happened between two moments, given in seconds since the epoch."""

    text: str
    earliest: float
    latest: float

    @staticmethod
    def now(text: str) -> "Fault":
        moment = time.time()
        return Fault(text, moment, moment)

    @staticmethod
    def at(stamp: str, text: str) -> "Fault":
        """A timestamp without a fraction stands for its whole second."""
        moment = datetime.datetime.fromisoformat(stamp).timestamp()
        return Fault(text, moment, moment if "." in stamp else moment + 1)


def of_proxy(line: str) -> Fault | None:
    request = REQUEST.fullmatch(line)
    if not request:
        return Fault.now(f"the proxy logged in an unknown format: {line}")
    return Fault.at(request["time"], "{status} {method} {path}".format_map(request)) if int(request["status"]) >= 500 else None


def of_service(service: str, line: str) -> Fault | None:
    """A service logs only JSON, so any other line comes from a crash or from a failed start."""
    try:
        entry = json.loads(line)
        stamp, level, message = entry.pop("time"), entry.pop("level"), entry.pop("message")
    except (ValueError, KeyError, TypeError, AttributeError):
        return Fault.now(f"{service} printed: {line}") if line.strip() else None
    if level not in ("error", "critical"):
        return None
    return Fault.at(stamp, f"{service} logged: {message} {json.dumps(entry, ensure_ascii=False)}")


class Log:
    """A growing file, each line of which is read once."""

    def __init__(self, file: Path, skips_earlier: bool) -> None:
        self.file = file
        self.position = file.stat().st_size if skips_earlier else 0

    def new_lines(self) -> list[str]:
        with open(self.file, "rb") as opened:
            opened.seek(self.position)
            whole, newline, _ = opened.read().rpartition(b"\n")
        self.position += len(whole + newline)
        return whole.decode(errors="replace").split("\n") if newline else []


class Faults:
    """Gives each fault of an installation once. With `skips_earlier`, those that it has already do not count."""

    def __init__(self, demo: Demo, skips_earlier: bool) -> None:
        self.demo = demo
        logs = Path(demo.facts["folders"]["logs"])
        self.proxy = Log(logs.parent / "nginx" / "logs" / "access.log", skips_earlier)
        self.services = {service: Log(logs / f"{service}.log", skips_earlier) for service in demo.facts["services"]}
        self.known_letters: set[tuple[str, str]] = set()
        if skips_earlier:
            self.dead_letters()

    def logged(self) -> list[Fault]:
        found = [of_proxy(line) for line in self.proxy.new_lines()]
        found += [of_service(service, line) for service, log in self.services.items() for line in log.new_lines()]
        return [fault for fault in found if fault]

    def dead_letters(self) -> list[Fault]:
        """Starts six programs, which is too expensive after every test. A service that parks a message also logs an error."""
        found = []
        for service in self.services:
            for queue, letters in json.loads(self.demo.run(service, "dead-letters", "list", "--json")).items():
                for letter in letters:
                    if (queue, letter["id"]) not in self.known_letters:
                        self.known_letters.add((queue, letter["id"]))
                        text = f"dead letter in {queue}: {letter['type']}: {letter['reason']}"
                        found.append(Fault.at(letter["failedAt"], text) if letter["failedAt"] else Fault.now(text))
        return found

    def remaining(self) -> list[Fault]:
        """All that has not been given yet, including what the proxy still buffers."""
        time.sleep(PROXY_FLUSH)
        return self.dead_letters() + self.logged()
