"""Benchmarks over the running services: a system of its own, started by deploy/up, with the demo school and its whole past in it."""

from __future__ import annotations

import asyncio
import contextlib
import datetime
import html
import json
import os
import random
import re
import signal
import ssl
import statistics
import subprocess
import sys
import threading
import time
import uuid
from pathlib import Path
from typing import NamedTuple

from table import Row, ratio_row

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "deploy" / "demo"))

SERVICES = ["identity", "ledger", "canteen", "access", "journal", "notifier"]
PRODUCTS = [*(name.capitalize() for name in SERVICES), "Benchmarks"]


class System:
    """One installation with the demo school, for all benchmarks of a run."""

    _running: System | None = None

    @classmethod
    def running(cls, context) -> System:
        """Starts it with the first benchmark that asks."""
        if cls._running is None:
            cls._running = System(context)
        return cls._running

    @classmethod
    def stop(cls):
        """Stops it and forgets its data."""
        if cls._running is not None:
            subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=cls._running.environment, stdout=subprocess.DEVNULL)
            cls._running = None

    def __init__(self, context):
        self.folder = context.raw.parent / "system"
        self.environment = dict(
            os.environ, ZVONOK_RUN=str(self.folder), ZVONOK_PORTS=str(context.ports + 100), ZVONOK_BIN=str(context.bin),
            ZVONOK_DEMO=str(self.folder / "demo.json"))
        os.environ["ZVONOK_DEMO"] = self.environment["ZVONOK_DEMO"]
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=self.environment, stdout=subprocess.DEVNULL)
        subprocess.run([ROOT / "deploy" / "up", "--detach", "--whole-past"], env=self.environment, check=True, stdout=sys.stderr)
        from school import Demo

        self.demo = Demo()
        self.raw = context.raw
        self.bin = context.bin
        #: The first of fifteen ports that the system leaves free.
        self.spare_port = context.ports + 185
        self.ready_buyers()

    def ready_buyers(self) -> None:
        """Finds the pupils and their cards, and gives them money."""
        from school import LISTS, rows

        cards = {line["person_number"]: line["number"] for line in rows(LISTS / "cards.csv")}
        held = self.demo.ask("select distinct p.roster_number from access.directory_person p join access.card c on c.person_id = p.id"
                             " where p.is_pupil and c.status = 'active' and c.kind <> 'temporary' order by 1")
        #: Card numbers as they are printed, one for each pupil.
        self.cards = [cards[line[0]] for line in held if line[0] in cards]
        self.pupils = [line[0] for line in self.demo.ask("select id from ledger.directory_pupil where not ended order by id")]
        self.give_money()
        self.quiet()

    def ask(self, sql: str) -> str:
        """The first field of the first row."""
        lines = self.demo.ask(sql)
        return lines[0][0] if lines else ""

    def number(self, sql: str) -> int:
        return int(self.ask(sql) or 0)

    def give_money(self):
        """Enough for every benchmark, through the cash desk."""
        from concurrent.futures import ThreadPoolExecutor

        opener = self.demo.signed_in("accountant")

        def put(numbered):
            number, child = numbered
            form = {"id": str(uuid.uuid4()), "amount": "10000", "receipt": f"B-{number}"}
            return self.demo.request(opener, f"/ledger/children/{child}/top-ups", form=form)[0]

        with ThreadPoolExecutor(4) as pool:
            refused = [status for status in pool.map(put, enumerate(self.pupils)) if status >= 400]
        if refused:
            raise RuntimeError(f"{len(refused)} top-ups were refused: {refused[0]}")

    def waiting(self) -> int:
        """Messages that some service has written and not yet handed to the broker."""
        return self.number("select " + " + ".join(f"(select count(*) from {name}.outbox)" for name in SERVICES))

    def quiet(self, seconds: float = 180):
        """Waits until nobody has anything to do: what one benchmark leaves must not burden the next."""
        end, calm = time.time() + seconds, 0
        while time.time() < end and calm < 3:
            calm = calm + 1 if self.waiting() == 0 and self.demo.queued()[0] == 0 else 0
            time.sleep(1.5)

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

    def visit(self, rate: int, seconds: float, request, expected: str = "", warm: int = 100, headers: list[str] | None = None) -> list[Visit]:
        """Asks at a steady rate, whether earlier requests have been answered or not, as people do.

        A program in C does it: one in Python takes a third of a processor for it, which those it measures would miss, and
        its own delays would be theirs. `request(number)` gives path, cookies and JSON body, the latter two or None; the
        first `warm` ones are made slowly and not counted: what is opened by the first request of all is not what is met at noon.
        """
        lines = []
        for number in range(warm + int(rate * seconds)):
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


# Pages


def _connector(system: System):
    import aiohttp

    return aiohttp.TCPConnector(ssl=ssl.create_default_context(cafile=system.demo.facts["authority"]), limit=64)


def pages(context) -> list[Row]:
    """A mother looks around in the cabinet: 200 pages a second."""
    system = System.running(context)
    late, middle = [], []
    for _ in range(context.rounds):
        waits = _look(system, 200, 15)
        late.append(percentile(waits, 0.99))
        middle.append(percentile(waits, 0.5))
    return [Row("a page of the cabinet, p99", "ms", statistics.median(late), "under 50 ms", statistics.median(late) < 50,
                note=f"200 pages a second for 15 s over HTTPS: home, diary, money, meals, attendance; p50 {statistics.median(middle):.1f} ms")]


def _look(system: System, rate: int, seconds: float) -> list[float]:
    guests = []
    for who in ("guardian", "guardian-of-one"):
        opener = system.demo.signed_in(who)
        _, home = system.demo.request(opener, "/", headers={"Accept": "text/html"})
        links = sorted(set(re.findall(r'href="(/(?:journal/diary|ledger/money|canteen/purchases|access/attendance|notifier/letters)[^"#]*)"', home)))
        guests.append((system.cookies(opener), ["/"] + [html.unescape(link) for link in links]))

    def look(number: int):
        cookies, places = guests[number % len(guests)]
        return places[number // len(guests) % len(places)], cookies, None

    visits = system.visit(rate, seconds, look)
    wrong = [visit for visit in visits if visit.status != 200]
    if wrong:
        raise RuntimeError(f"{len(wrong)} pages failed, the first: {wrong[0]}")
    return [visit.wait for visit in visits]


# Signing in


def signins(context) -> list[Row]:
    """Sign-ins by login and password over HTTPS, beside a loop in C that does nothing but hash with the same parameters."""
    system = System.running(context)
    ours, bare, memory = [], [], []
    count = 60
    for _ in range(context.rounds):
        watch = _Memory(system.pid("identity"))
        ours.append(asyncio.run(_sign_in(system, count * 2)))
        memory.append(watch.most())
        done = subprocess.run([context.raw / "argon2", str(count), "2"], check=True, capture_output=True, text=True)
        bare.append(json.loads(done.stdout)["rate"])
    most = statistics.median(memory)
    return [
        ratio_row("sign-ins by login and password", "/s", ours, "libargon2 in C, 2 threads", bare, 0.6,
                  "Argon2id, 19 MiB, 2 passes, 1 lane; 16 people at once over HTTPS, each with a session, its cookies and a line in the log;"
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


# Letters


def sending(system: System, port: int, later: int = 0) -> list[str]:
    """The command that sends every letter of today to a sink.

    :param port: of the sink.
    :param later: so many seconds after half past eleven at night, when every letter of the day is due.
    """
    notifier = system.demo.facts["services"]["notifier"]
    own = system.folder / "letters.yaml"
    config = Path(notifier["config"]).read_text()
    own.write_text(re.sub(r'(?m)^(\s*)url: "smtp://[^"]*"', rf'\1url: "smtp://127.0.0.1:{port}"', config))
    own.chmod(0o600)
    night = datetime.datetime.combine(system.demo.today, datetime.time(23, 30), system.demo.zone) + datetime.timedelta(seconds=later)
    moment = night.astimezone(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.000Z")
    return [notifier["binary"], "send-digests", "--now", moment, "--config", str(own)]


def digests(context) -> list[Row]:
    """Letters built and sent to a sink, beside a bare libcurl loop that sends one of them again and again to the same sink."""
    system = System.running(context)
    port, families = context.ports + 95, 10
    _more_guardians(system, families)
    body = system.folder / "letter.eml"

    def send() -> int:
        system.demo.ask("delete from notifier.digest; delete from notifier.letter")
        done = subprocess.run(sending(system, port), capture_output=True, text=True)
        if done.returncode:
            raise RuntimeError(done.stderr)
        return int(done.stdout.split()[0])

    # Nobody listens yet: the letters wait, with their words, and one of them is the peer's.
    send()
    words = system.ask("select replace(encode(convert_to(body_html || body_text, 'UTF8'), 'base64'), E'\\n', '')"
                       " from notifier.letter where kind = 'digest' and body_html <> '' order by length(body_html) limit 1")
    body.write_text("Subject: digest\r\n\r\n" + "\r\n".join(re.findall(".{1,76}", words)) + "\r\n")
    sink = subprocess.Popen(["/usr/sbin/smtp-sink", "-u", "nobody", f"127.0.0.1:{port}", "512"], stderr=subprocess.DEVNULL)
    ours, bare, letters = [], [], 0
    try:
        # The running service sends nothing meanwhile: its letters of today are all gone or not due.
        for _ in range(context.rounds):
            began = time.time()
            letters = send()
            ours.append(letters / (time.time() - began))
            found = subprocess.run([context.raw / "letters", f"smtp://127.0.0.1:{port}", str(max(2000, letters)), "4", body],
                                   check=True, capture_output=True, text=True)
            bare.append(json.loads(found.stdout)["rate"])
    finally:
        sink.terminate()
    rate = statistics.median(ours)
    return [Row("letters built and sent", "/s", rate, "at least 1,000 a second", rate >= 1000, "bare libcurl loop, 4 connections",
                statistics.median(bare), f"{letters:,} letters, with the start of the process")]


def _more_guardians(system: System, times: int):
    """Gives every child more guardians, so that there is something to send; Notifier's own tables only."""
    # psql runs one -c as one transaction.
    system.demo.ask(f"""
        create temporary table more as
            select gen_random_uuid() as id, g.guardian_id as like_id from (select distinct guardian_id from notifier.directory_guardianship) g
            cross join generate_series(1, {times});
        insert into notifier.directory_guardianship (guardian_id, child_id, topics, is_primary, until_on)
            select more.id, child_id, topics, is_primary, until_on from more join notifier.directory_guardianship g on g.guardian_id = like_id;
        insert into notifier.contact (person_id, email, email_confirmed, language, version)
            select id, 'parent@school.test', true, 'ru', 1 from more""")


# At rest


def rest(context) -> list[Row]:
    """Resident memory and processor time of each service with nothing to do."""
    system = System.running(context)
    system.quiet()
    ticks = os.sysconf("SC_CLK_TCK")

    def used(pid: int) -> int:
        fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
        return int(fields[11]) + int(fields[12])

    pids = {name: system.pid(name) for name in SERVICES}
    before, seconds = {name: used(pid) for name, pid in pids.items()}, 30
    time.sleep(seconds)
    rows = []
    for name, pid in pids.items():
        memory = int(re.search(r"VmRSS:\s+(\d+)", Path(f"/proc/{pid}/status").read_text()).group(1)) / 1024
        share = (used(pid) - before[name]) / ticks / seconds * 100
        rows.append(Row(f"{name} at rest: memory", "MB", memory, "under 80 MB", memory < 80))
        rows.append(Row(f"{name} at rest: processor", "%", share, "under 1 %", share < 1))
    return rows


def benchmarks() -> dict:
    """By name, in the order in which they run: rest first, for memory grows with what was done."""
    return {"rest": rest, "signins": signins, "digests": digests, "pages": pages}
