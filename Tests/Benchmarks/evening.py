"""What an evening brings: letters for a whole city while a copy of the service dies, and events that come again and too late."""

from __future__ import annotations

import collections
import contextlib
import datetime
import json
import os
import random
import re
import signal
import statistics
import subprocess
import sys
import time
import uuid
from collections.abc import Iterator
from pathlib import Path

from context import scaled
from installations import SavedSchool
from system import System, wait_for
from table import Row

READERS, PEOPLE, REPEATS = scaled(11_000), scaled(200_000), scaled(100_000)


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
    moment = night.astimezone(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.000Z")
    return [notifier["binary"], "send-digests", "--now", moment, "--config", str(own)]


def digests(context) -> list[Row]:
    """Letters built and sent to a sink, beside a bare libcurl loop that sends one of them again and again to the same sink."""
    system = SavedSchool.running(context)
    with _readers(system, READERS):
        return _digests(context, system)


def _digests(context, system: System) -> list[Row]:
    port = context.ports + 95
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
        for _ in range(context.rounds):
            began = time.time()
            letters = send()
            if letters < READERS * 0.9:
                raise RuntimeError(f"{READERS} guardians got only {letters} digests")
            ours.append(letters / (time.time() - began))
            found = subprocess.run([context.raw / "letters", f"smtp://127.0.0.1:{port}", str(max(2000, letters)), "4", body],
                                   check=True, capture_output=True, text=True)
            bare.append(json.loads(found.stdout)["rate"])
    finally:
        sink.terminate()
        sink.wait()
    rate = statistics.median(ours)
    return [Row("letters built and sent", "/s", rate, "at least 1,000 a second", rate >= 1000, "bare libcurl loop, 4 connections",
                statistics.median(bare), f"{letters:,} letters, with the start of the process")]


def evening(context) -> list[Row]:
    """Letters to 200,000 guardians by two copies, of which one is killed when half of them have gone."""
    system = SavedSchool.running(context)
    with _readers(system, PEOPLE):
        return _evening(system, context.ports + 95)


def _evening(system: System, port: int) -> list[Row]:
    system.demo.ask("delete from notifier.digest; delete from notifier.letter")
    book = system.folder / "letters.taken"
    sink = subprocess.Popen([sys.executable, str(Path(__file__).with_name("letter_sink.py")), str(port), str(book)])
    memory: list[float] = []
    time.sleep(1)
    began = time.time()
    victim, other = (subprocess.Popen(sending(system, port), stdout=subprocess.DEVNULL) for _ in range(2))
    try:
        while other.poll() is None:
            looked = system.number("select count(*) from notifier.digest")
            if looked >= PEOPLE / 2 and victim.poll() is None:
                victim.kill()
                victim.wait()
            if looked > PEOPLE / 20 and (size := _memory(other.pid)):
                memory.append(size)
            time.sleep(1)
        seconds = time.time() - began
        # What the dead one held is free after its claim has run out, and whoever comes next takes it.
        subprocess.run(sending(system, port, later=301), check=True, stdout=subprocess.DEVNULL)
    finally:
        victim.kill()
        other.kill()
        sink.terminate()
        sink.wait()
    taken: dict[str, collections.Counter[str]] = collections.defaultdict(collections.Counter)
    for line in book.read_text().splitlines():
        address, letter = line.split("\t")
        taken[address][letter] += 1
    told = "from notifier.digest d join notifier.contact c using (person_id) where c.email like '%@evening.test'"
    wanted = {line[0] for line in system.demo.ask(f"select c.email {told} and d.state <> 'empty'")}
    looked = system.number(f"select count(distinct person_id) {told}")
    without = len(wanted - taken.keys()) + PEOPLE - looked
    double = sum(len(letters) > 1 for address, letters in taken.items() if address in wanted)
    again = sum(letters.total() - len(letters) for letters in taken.values())
    grown = max(memory) - memory[0]
    return [
        Row(f"letters to {PEOPLE:,} guardians, one of two copies killed: guardians without theirs", "", without, "0", without == 0,
            note=f"{len(wanted):,} had something to be told"),
        Row("the same: guardians with two different letters", "", double, "0", double == 0),
        Row("the same: letters that came again under their own Message-ID", "", again, "0", again == 0),
        Row("the same: letters", "/s", sum(map(len, taken.values())) / seconds, "", None, note="with the sink on the same processors"),
        Row("the same: memory that grows on the way", "MB", grown, "under 30 MB", grown < 30, note=f"the largest is {max(memory):.0f} MB"),
    ]


def _memory(pid: int) -> float:
    """Resident memory in MB; 0 when the process has just ended."""
    try:
        found = re.search(r"VmRSS:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())
    except FileNotFoundError:
        return 0
    return int(found.group(1)) / 1024 if found else 0


@contextlib.contextmanager
def _readers(system: System, count: int) -> Iterator[None]:
    """There are more guardians meanwhile. The running Notifier is down, or it would send their letters to the demo's inbox."""
    held = Path(system.demo.facts["folders"]["hold"]) / "notifier"
    held.touch()
    try:
        os.kill(system.pid("notifier"), signal.SIGTERM)
        _guardians(system, count)
        yield
    finally:
        system.demo.ask("""
            truncate notifier.digest, notifier.letter cascade;
            with gone as (delete from notifier.contact where email like '%@evening.test' returning person_id)
            delete from notifier.directory_guardianship where guardian_id in (select person_id from gone)""")
        held.unlink()
        wait_for(system.demo.facts["services"]["notifier"]["health"] + "/ready")


def _guardians(system: System, count: int):
    """Gives the children more guardians, each with an address of his own; Notifier's own tables only."""
    # psql runs one -c as one transaction.
    system.demo.ask(f"""
        create temporary table more as
            with known as (
                select guardian_id, row_number() over (order by guardian_id) - 1 as place, count(*) over () as many
                from (select distinct guardian_id from notifier.directory_guardianship) g)
            select gen_random_uuid() as id, guardian_id as like_id
            from generate_series(1, {count}) as number join known on place = number % many;
        insert into notifier.directory_guardianship (guardian_id, child_id, topics, is_primary, until_on)
            select more.id, child_id, topics, is_primary, until_on
            from more join notifier.directory_guardianship g on g.guardian_id = like_id;
        insert into notifier.contact (person_id, email, email_confirmed, language, version)
            select id, id || '@evening.test', true, 'ru', 1 from more""")
    system.demo.ask("analyze notifier.directory_guardianship, notifier.contact")


def repeats(context) -> list[Row]:
    """A thousand absences, then each again a hundred times: under the same number, under new ones, and hours too late."""
    system = SavedSchool.running(context)
    now = datetime.datetime.now(datetime.UTC)
    children = [line[0] for line in system.demo.ask("select distinct child_id from notifier.directory_guardianship order by 1")]
    dice = random.Random(7)
    absences = [_absence(children[number % len(children)], now) for number in range(REPEATS // 100)]
    earlier = system.number("select count(*) from notifier.alert")
    said = [_line(one, now) for one in absences]
    system.shoot("school.events", said, 0, "application/cloudevents+json").wait()
    system.quiet()
    alerts = system.number("select count(*) from notifier.alert")
    if alerts == earlier:
        raise RuntimeError("nobody was told of an absence: the events were not understood")
    # The broker delivers a message again, or Journal says the same anew.
    again = [dice.choice(said) if number % 2 else _line(dice.choice(absences), now) for number in range(REPEATS * 9 // 10)]
    # What happened in the morning is news to nobody in the evening.
    late = [_line(_absence(dice.choice(children), now - datetime.timedelta(hours=5)), now) for _ in range(REPEATS // 10)]
    lines = again + late
    dice.shuffle(lines)
    began = time.time()
    system.shoot("school.events", lines, 0, "application/cloudevents+json").wait()
    system.quiet(600)
    more = system.number("select count(*) from notifier.alert") - alerts
    return [Row(f"alerts more after {len(lines):,} repeated and late events", "", more, "0", more == 0,
                note=f"{alerts - earlier:,} alerts of {len(absences):,} absences before; worked off in {time.time() - began:.0f} s")]


def _absence(child: str, at: datetime.datetime) -> dict:
    return {
        "attendanceID": str(uuid.uuid4()), "version": 1, "personID": child, "classID": str(uuid.uuid4()), "lessonID": str(uuid.uuid4()),
        "day": at.date().isoformat(), "lessonNumber": 1, "subject": "Алгебра", "state": "absent", "at": _moment(at), "ended": False}


def _moment(at: datetime.datetime) -> str:
    return at.strftime("%Y-%m-%dT%H:%M:%S.000Z")


def _line(absence: dict, now: datetime.datetime) -> str:
    """One event as Journal says it, under a number of its own."""
    name = "journal.attendance.changed.v1"
    body = {
        "specversion": "1.0", "id": str(uuid.uuid4()), "source": "/school/journal", "type": name, "subject": absence["attendanceID"],
        "time": _moment(now), "datacontenttype": "application/json", "partitionkey": absence["attendanceID"],
        "sequence": "000001" + "1".zfill(18), "data": absence}
    return f"{name}\t{body['id']}\t{json.dumps(body, ensure_ascii=False)}"


def benchmarks() -> dict:
    """By name."""
    return {"digests": digests, "repeats": repeats, "evening": evening}
