"""The services at rest, sign-ins, and a family's pages under load."""

from __future__ import annotations

import asyncio
import json
import os
import re
import ssl
import statistics
import subprocess
import threading
import time
import urllib.request
from pathlib import Path

from context import scaled
from installations import SavedSchool
from system import SERVICES, System, percentile
from table import Row, ratio_row

# Pages


def _connector(system: System):
    import aiohttp

    return aiohttp.TCPConnector(ssl=ssl.create_default_context(cafile=system.demo.facts["authority"]), limit=64)


def pages(context) -> list[Row]:
    """A mother looks around in the cabinet: 200 pages a second."""
    system = SavedSchool.running(context)
    late, middle, rate = [], [], scaled(200)
    for _ in range(context.rounds):
        waits = _look(system, rate, 15)
        late.append(percentile(waits, 0.99))
        middle.append(percentile(waits, 0.5))
    return [Row("a page of the cabinet, p99", "ms", statistics.median(late), "under 50 ms", statistics.median(late) < 50,
                note=f"{rate} pages a second for 15 s over HTTPS: home, diary, money, meals, attendance;"
                     f" p50 {statistics.median(middle):.1f} ms")]


def _look(system: System, rate: int, seconds: float) -> list[float]:
    guests, address = [], system.demo.facts["address"]
    for who in ("guardian", "guardian-of-one"):
        opener = system.demo.signed_in(who)
        places = ["/"]
        for section in ("/journal/diary", "/ledger/money", "/canteen/meals", "/access/attendance"):
            # The menu links to the child's page, to which a section's address redirects.
            with opener.open(urllib.request.Request(address + section, headers={"Accept": "text/html"})) as answer:
                places.append(answer.url.removeprefix(address))
        guests.append((system.cookies(opener), places))

    def look(number: int):
        cookies, places = guests[number % len(guests)]
        return places[number // len(guests) % len(places)], cookies, None

    visits = system.visit(rate, seconds, look, warm=scaled(100))
    wrong = [visit for visit in visits if visit.status != 200]
    if wrong:
        raise RuntimeError(f"{len(wrong)} pages failed, the first: {wrong[0]}")
    return [visit.wait for visit in visits]


# Signing in


def signins(context) -> list[Row]:
    """Sign-ins by login and password over HTTPS, beside a loop in C that does nothing but hash with the same parameters."""
    system = SavedSchool.running(context)
    ours, bare, memory = [], [], []
    count = scaled(60, 4)
    for _ in range(context.rounds):
        watch = _Memory(system.pid("identity"))
        try:
            ours.append(asyncio.run(_sign_in(system, count * 2)))
        finally:
            memory.append(watch.most())
        done = subprocess.run([context.raw / "argon2", str(count), "2"], check=True, capture_output=True, text=True)
        bare.append(json.loads(done.stdout)["rate"])
    most = statistics.median(memory)
    return [
        ratio_row("sign-ins by login and password", "/s", ours, "libargon2 in C, 2 threads", bare, None,
                  "Argon2id, 19 MiB, 2 passes, 1 lane; 16 people at once over HTTPS, each with a session and a line in the log;"
                  " at most two hashes at once by design, and client, proxy and database are on the same two cores"),
        Row("identity while everybody signs in: memory", "MB", most, "under 120 MB", most < 120,
            note="the largest of many looks: two hashes of 19 MiB at once, whoever else comes waits"),
    ]


class _Memory:
    """Looks at a process's resident memory again and again."""

    def __init__(self, pid: int):
        self._file, self._most, self._stop = Path(f"/proc/{pid}/status"), 0.0, threading.Event()
        self._thread = threading.Thread(target=self._watch)
        self._thread.start()

    def _watch(self):
        while not self._stop.wait(0.005):
            self._most = max(self._most, int(re.search(r"VmRSS:\s+(\d+)", self._file.read_text()).group(1)) / 1024)

    def most(self) -> float:
        """Ends looking; gives the largest figure in MB."""
        self._stop.set()
        self._thread.join()
        return self._most


async def _sign_in(system: System, count: int) -> float:
    """Gives the sign-ins a second of sixteen people who come at once, each again as soon as he is in."""
    import aiohttp

    address, people = system.demo.facts["address"], system.demo.facts["signIns"]
    numbers = iter(range(count))
    async with aiohttp.ClientSession(connector=_connector(system), headers={"Accept": "text/html", "Origin": address},
                                     cookie_jar=aiohttp.DummyCookieJar()) as session:

        async def come():
            for number in numbers:
                person = people[number % len(people)]
                form = {"login": person["login"], "password": person["password"]}
                async with session.post(f"{address}/identity/sign-in", data=form, allow_redirects=False) as answer:
                    await answer.read()
                    if answer.status != 303 or "sign-in" in answer.headers["Location"]:
                        raise RuntimeError(f"{person['who']} could not sign in: {answer.status}")

        began = time.perf_counter()
        await asyncio.gather(*(come() for _ in range(16)))
        return count / (time.perf_counter() - began)


# At rest


def rest(context) -> list[Row]:
    """Resident memory and processor time of each service with nothing to do."""
    system = SavedSchool.running(context)
    system.quiet()
    ticks = os.sysconf("SC_CLK_TCK")

    def used(pid: int) -> int:
        fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
        return int(fields[11]) + int(fields[12])

    pids = {name: system.pid(name) for name in SERVICES}
    before, seconds = {name: used(pid) for name, pid in pids.items()}, scaled(30)
    time.sleep(seconds)
    rows = []
    for name, pid in pids.items():
        memory = int(re.search(r"VmRSS:\s+(\d+)", Path(f"/proc/{pid}/status").read_text()).group(1)) / 1024
        share = (used(pid) - before[name]) / ticks / seconds * 100
        rows.append(Row(f"{name} at rest: memory", "MB", memory, "under 80 MB", memory < 80))
        rows.append(Row(f"{name} at rest: processor", "%", share, "under 1 %", share < 1))
    return rows


def benchmarks() -> dict:
    """By name."""
    return {"rest": rest, "signins": signins, "pages": pages}
