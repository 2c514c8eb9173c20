"""What all shops share: the clock, the troubles that tests ask for, and the notifications."""
import argparse
import datetime
import json
import queue
import random
import secrets
import ssl
import threading
import time
import urllib.request

from .protocol import JSON, Refused
from .shop import Shop

CALM = {
    "drop": 0, "fail": 0, "lose": 0, "loseQuestions": 0, "loseAnswers": 0, "notify": "once", "hold": False, "refuse": 0,
    "refundReason": "insufficient_funds", "forbid": 0, "slowRefunds": False, "receipts": "other", "failReceipts": 0,
    "slowReceipts": False, "debits": [],
}


class Bank:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.lock = threading.RLock()
        self.address = f"http://127.0.0.1:{options.port}"
        self.trouble: JSON = dict(CALM)
        self.dice = random.Random(0)
        self.ahead = datetime.timedelta()
        self.first = Shop(self, options.shop, options.secret, is_test=True, has_sbp=True)
        self.shops = {options.shop: self.first}
        self.notices: queue.Queue[tuple[float, int, bytes]] = queue.Queue()
        threading.Thread(target=self.notify, daemon=True).start()

    def time(self) -> datetime.datetime:
        return datetime.datetime.now(datetime.UTC) + self.ahead

    def now(self) -> str:
        return self.time().isoformat(timespec="milliseconds").replace("+00:00", "Z")

    def new_secret(self, is_test: bool) -> str:
        return ("test_" if is_test else "live_") + secrets.token_hex(12)

    def open_shop(self, is_test: bool = False, register: str | None = None) -> Shop:
        number = str(200500 + len(self.shops))
        secret = self.new_secret(is_test)
        self.shops[number] = Shop(self, number, secret, is_test=is_test, has_sbp=not is_test, register=register)
        return self.shops[number]

    def shop(self, number: str) -> Shop:
        if number not in self.shops:
            raise Refused(404, "not_found", "no such shop")
        return self.shops[number]

    def shop_of(self, number: str) -> Shop:
        """The shop of a payment or a saved method."""
        for shop in self.shops.values():
            if number in shop.payments or number in shop.methods:
                return shop
        raise Refused(404, "not_found", "no such thing")

    def spends(self, trouble: str) -> bool:
        """Whether a counted trouble strikes now."""
        strikes: bool = self.trouble[trouble] > 0
        self.trouble[trouble] -= strikes
        return strikes

    def by_chance(self, trouble: str) -> bool:
        share: float = self.trouble[trouble]
        return share > 0 and self.dice.random() < share

    def say(self, event: str, thing: JSON) -> None:
        notice = json.dumps({"type": "notification", "event": event, "object": thing}).encode()
        way = self.trouble["notify"]
        for _ in range(self.dice.randrange(4) if way == "random" else {"off": 0, "once": 1, "twice": 2}[way]):
            self.notices.put((time.monotonic(), 0, notice))

    def notify(self) -> None:
        context = ssl.create_default_context(cafile=self.options.cafile) if self.options.cafile else None
        while True:
            due, tries, notice = self.notices.get()
            if not self.options.notify:
                continue
            if due > time.monotonic():
                self.notices.put((due, tries, notice))
                time.sleep(0.05)
                continue
            request = urllib.request.Request(self.options.notify, notice, {"Content-Type": "application/json"})
            try:
                with urllib.request.urlopen(request, timeout=10, context=context) as answer:
                    taken = answer.status == 200
            except OSError:
                taken = False
            if not taken and tries < 12:
                self.notices.put((time.monotonic() + min(2 ** tries, 600), tries + 1, notice))
