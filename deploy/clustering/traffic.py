"""A school day that goes on evenly whatever happens: sales, passages, payments, remarks, and a parent who reads pages.

Every sender repeats what got no answer under the same identifier, as real ones do, and notes what was acknowledged.
"""

import base64
import datetime
import itertools
import json
import random
import subprocess
import threading
import time
import urllib.parse
import uuid
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field

from gates import Gate
from school import Demo, Stay
from stack.servers import Failed, wait_until
from till import Till

from clustering.installation import Installation
from clustering.machines import BROKERS

#: How many tills there are, and the seconds from one sale of a till to its next.
TILLS, SALE_PAUSE = 4, 2.0
#: A sender gives up after so many seconds.
PATIENCE = 240
PAGES = ["/notifier/home", "/identity/profile", "/ledger/children/{child}/statement", "/journal/children/{child}/diary"]


@dataclass
class Phase:
    """A line of the table: a fault or a step of the upgrade, with what was begun during it."""

    name: str
    till: Till
    gate: Gate
    goal: float | None = None
    began: float = field(default_factory=time.monotonic)
    #: When the machine was brought back; `None` where none was away.
    healed: float | None = None
    ended: float = 0
    note: str = ""
    #: Numbers of payments, texts of remarks.
    payments: list[str] = field(default_factory=list)
    remarks: list[str] = field(default_factory=list)
    #: Roster numbers of the pupils who got a mark, and of those who were marked absent.
    marked: list[str] = field(default_factory=list)
    absent: list[str] = field(default_factory=list)
    pages: int = 0
    failed_pages: int = 0


class Traffic:
    """Runs from `with` to its end."""

    def __init__(self, demo: Demo, installation: Installation) -> None:
        self.demo, self.database = demo, installation.database
        self.chance = random.Random(1)
        self.cards: dict[str, str] = demo.facts["cards"]
        self.pupils = demo.ask("select id, account_number, roster_number from ledger.directory_pupil")
        self.child = next(child for child, _, number in self.pupils if number in demo.facts["family"])
        self.teacher, self.parent = demo.signed_in("teacher"), demo.signed_in("parent")
        self.teacher.add_handler(Stay())
        self.terminal = demo.opener()
        self.numbers = itertools.count(1)
        self.passing = itertools.cycle([(card, way) for way in ("in", "out") for card in self.cards.values()])
        self.mqtt_hosts = list(BROKERS)
        #: When sales were completed.
        self.sold: list[float] = []
        #: Kopecks of acknowledged payments, by account number.
        self.paid: Counter[str] = Counter()
        #: What a sender gave up, or was refused without reason.
        self.errors: list[str] = []
        self.most_connections = 0
        self.phases: list[Phase] = []
        self.is_over = threading.Event()
        self.threads: list[threading.Thread] = []

    def __enter__(self) -> "Traffic":
        self.begin("no fault")
        for _, account, _ in self.pupils:
            self.pay(self.phases[-1], account, 5000)
        self.phases[-1].began = time.monotonic()
        senders: list[tuple[Callable[[Phase], None], float, float]] = [
            *((self.sell, SALE_PAUSE, SALE_PAUSE * till / TILLS) for till in range(TILLS)),
            (self.pass_gate, 1, 0.1), (self.pay, 2, 0.2), (self.remark, 3, 0.3), (self.read_page, 1, 0.7)]
        self.threads = [threading.Thread(target=self.repeat, args=sender, daemon=True) for sender in senders]
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, error: object, *_: object) -> None:
        self.is_over.set()
        self.phases[-1].ended = time.monotonic()
        for thread in self.threads if error is None else []:
            thread.join()

    def begin(self, name: str, goal: float | None = None) -> Phase:
        """What is begun from now on counts for a new line of the table."""
        till = Till(self.demo, self.cards, None, self.chance)
        phase = Phase(name, till, Gate(self.demo, "gate", len(self.phases) + 1), goal)
        self.most_connections = max(self.most_connections, self.database.connections())
        phase.began = time.monotonic()
        if self.phases:
            self.phases[-1].ended = phase.began
        self.phases.append(phase)
        return phase

    def repeat(self, send: Callable[[Phase], None], pause: float, delay: float) -> None:
        start = time.monotonic() + delay
        # On the same beat after every wait, so that the tills stay apart.
        while not self.is_over.wait((start - time.monotonic()) % pause):
            try:
                send(self.phases[-1])
            except (Failed, OSError, ValueError, KeyError) as error:
                self.errors.append(f"{send.__name__}: {error!r}")

    # How sales stand

    def longest_gap(self, since: float, until: float) -> float:
        """The most seconds in a row without a completed sale."""
        moments = [since, *sorted(moment for moment in self.sold if since < moment < until), until]
        return max(later - earlier for earlier, later in itertools.pairwise(moments))

    def wait_for_steady_sales(self, seconds: float) -> None:
        """Until sales have gone on for five seconds, all of them after this call."""
        began = time.monotonic()

        def is_steady() -> bool:
            now = time.monotonic()
            return now - began > 5 and self.longest_gap(now - 5, now) < 2.5

        wait_until("sales go on", seconds, is_steady)

    # The senders

    def sell(self, phase: Phase) -> None:
        sale = {
            "saleID": str(uuid.uuid4()), "card": self.chance.choice(list(self.cards.values())),
            "items": [{"item": self.chance.choice(phase.till.buffet)["item"], "quantity": 1}],
            "soldAt": datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")}
        answer = phase.till.tell(sale)
        if answer is None:
            raise Failed(f"a sale was not answered: {phase.till.unanswered[-1]}")
        if answer["state"] == "completed":
            self.sold.append(time.monotonic())

    def pass_gate(self, phase: Phase) -> None:
        """Over MQTT with QoS 1, to the next node when one does not acknowledge."""
        card, way = next(self.passing)
        gate = phase.gate
        message = gate.message([gate.reading(card, datetime.datetime.now(self.demo.zone).replace(microsecond=0), way)])
        gate.begin([message])
        user, password = gate.device["user"], gate.device["password"]
        words = ["-u", user, "-P", password, "-i", user, "-q", "1", "-t", gate.device["mqttTopic"], "-m", json.dumps(message)]

        def is_acknowledged() -> bool:
            if subprocess.run(["timeout", "3", "mosquitto_pub", "-h", self.mqtt_hosts[0], *words], capture_output=True).returncode == 0:
                return True
            self.mqtt_hosts.append(self.mqtt_hosts.pop(0))
            return False

        self.persist("a reading", is_acknowledged)
        gate.note([message])

    def pay(self, phase: Phase, account: str | None = None, roubles: int = 100) -> None:
        number = str(next(self.numbers))
        payee: str = account or self.chance.choice(self.pupils)[1]
        query = urllib.parse.urlencode({
            "command": "pay", "txn_id": number, "account": payee, "sum": f"{roubles}.00",
            "txn_date": datetime.datetime.now(self.demo.zone).strftime("%Y%m%d%H%M%S")})
        partner = self.demo.facts["partner"]
        headers = {"Authorization": "Basic " + base64.b64encode(f"{partner['user']}:{partner['password']}".encode()).decode()}

        def is_credited() -> bool:
            status, text = self.demo.request(self.terminal, f"/ledger/partners/terminal?{query}", headers=headers)
            if status < 500 and "<result>0<" not in text and "<result>1<" not in text:
                raise Failed(f"a payment was refused: {status} {text[:200]}")
            return "<result>0<" in text

        self.persist("a payment", is_credited)
        phase.payments.append(number)
        self.paid[payee] += roubles * 100

    def remark(self, phase: Phase) -> None:
        form = {"id": str(uuid.uuid4()), "text": f"Замечание {next(self.numbers)}", "for": "parents"}
        address = f"/journal/children/{self.chance.choice(self.pupils)[0]}/remarks"

        def is_written() -> bool:
            status, text = self.demo.request(self.teacher, address, form=form)
            if status == 401:
                # Her token lasts five minutes; the page's script renews it in the same way.
                self.demo.request(self.teacher, "/identity/session/renewal?to=/", headers={"Accept": "text/html"})
            elif 400 <= status < 500:
                raise Failed(f"a remark was refused: {status} {text[:200]}")
            return status < 400

        self.persist("a remark", is_written)
        phase.remarks.append(form["text"])

    def read_page(self, phase: Phase) -> None:
        """A parent does not try again: each page either comes or does not."""
        page = PAGES[phase.pages % len(PAGES)].format(child=self.child)
        try:
            status, _ = self.demo.request(self.parent, page, headers={"Accept": "text/html"})
        except OSError:
            status = 503
        phase.pages += 1
        phase.failed_pages += status != 200
        if 400 <= status < 500:
            raise Failed(f"{page}: {status}")

    @staticmethod
    def persist(what: str, attempt: Callable[[], bool]) -> None:
        end = time.monotonic() + PATIENCE
        while time.monotonic() < end:
            try:
                if attempt():
                    return
            except OSError:
                pass
            time.sleep(0.5)
        raise Failed(f"{what} was not acknowledged within {PATIENCE} s")
