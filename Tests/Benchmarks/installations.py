"""The kinds of installation that benchmarks run on.

Most benchmarks share one installation, started on the database saved from release 1.0.0 (Tests/Released). It has four classes with 116
pupils and their history since September, and the accounts of 841 pupils. `journal`, `gates`, `navigator` and `passages` share an empty
installation, into which they load large schools. `city` loads the whole demo school, and `hundred` generates a city with a date of its own.

Every run begins at 17:15 on the school day of the saved database, so the real date does not matter. A preloaded library
(`Raw/shifted_clock.c`) moves the date of every program except the broker.
"""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
import uuid
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from context import Context
from system import ROOT, System

from installation import StoredData  # isort: skip  (system has made it known)
from school import SCHOOL  # isort: skip

#: The release whose programs are in `ZVONOK_BENCH_BEFORE`, and whose saved database both versions start from.
RELEASE, COMMIT = "1.0.0", "fcc944b0"
SAVED = ROOT / "Tests" / "Released" / COMMIT


class EmptySystem(System):
    """Has no school, for benchmarks that bring their own."""

    def start(self) -> None:
        self.up("--empty")


class DemoSchool(System):
    """The demo school with the past of all its classes, which takes minutes to load."""

    def start(self) -> None:
        self.up("--whole-past", "--for-tests")


class Holder(NamedTuple):
    """A pupil and the printed number of one of his cards."""

    id: str
    card: str


class SavedSchool(System):
    """Today's programs on the database that was saved from the release. `deploy/bench` sets the clock to the day of saving."""

    def start(self) -> None:
        stored = StoredData(SAVED, self.folder, self.first_port)
        try:
            stored.restore(SAVED)
        finally:
            stored.supervisor.stop()
        with open(self.folder / "postgres" / "data" / "postgresql.conf", "a") as settings:
            settings.write("track_commit_timestamp = on\n")
        self.up("--empty")
        demo, facts = self.demo, stored.facts
        demo.save(
            family=facts["family"], zone=facts["zone"],
            signIns=[{"who": who, "login": self.give_login(number), "password": self.password} for who, number in facts["people"].items()],
            till=json.loads(demo.run("canteen", "register-till", "--name", "Касса 2", "--school", SCHOOL)))
        if str(demo.today) != facts["days"]["day"]:
            raise RuntimeError(f"the school was saved on {facts['days']['day']}, but the clock says {demo.today}")
        self.child, self.school_class = demo.ask(
            f"select id, class_id from journal.directory_pupil where roster_number = '{facts['family'][0]}'")[0]
        self.holders = [Holder(*line) for line in demo.ask(
            "select distinct on (p.id) p.id, c.written from access.directory_pupil p join access.card c on c.person_id = p.id"
            " join ledger.meals_account a on a.person_id = p.id and a.is_open"
            " where not p.ended and c.status = 'active' and c.kind <> 'temporary' and c.written ~ '^[0-9]{10}$' order by p.id, c.id")]
        #: Ledger's books are saved whole, so more pupils have an account than the other services know.
        self.pupils = [line[0] for line in demo.ask(
            "select person_id from ledger.meals_account where is_open and not is_staff and balance > 2000 order by 1")]
        self._give_money()
        demo.ask("vacuum analyze")
        self.settle()

    def _give_money(self) -> None:
        accountant = self.demo.signed_in("accountant")

        def top_up(holder: Holder) -> None:
            form = {"id": str(uuid.uuid4()), "amount": "10000", "receipt": f"B-{holder.card}"}
            self.demo.send(accountant, f"/ledger/children/{holder.id}/top-ups", form)

        with ThreadPoolExecutor(4) as pool:
            list(pool.map(top_up, self.holders))


class EarlierSchool(SavedSchool):
    """The release's programs on the same database. Its own scripts configure the services, the broker and the proxy."""

    def __init__(self, context: Context) -> None:
        assert context.earlier
        super().__init__(context.earlier)
        self.sources = self.folder.parent / COMMIT

    def start(self) -> None:
        shutil.rmtree(self.sources, ignore_errors=True)
        self.sources.mkdir(parents=True)
        archive = subprocess.check_output(["git", "archive", COMMIT, "deploy", "Package.swift"], cwd=ROOT)
        subprocess.run(["tar", "-xm", "-C", self.sources], input=archive, check=True, stdout=sys.stderr)
        (self.sources / ".run-tools").symlink_to(ROOT / ".run-tools")
        super().start()
