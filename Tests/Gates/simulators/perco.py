"""A school's PERCo-Web server with its controllers, by the requests and field names of public clients."""

import contextlib
import datetime
import http.server
import json
import math
import secrets
import threading
import time
import urllib.parse
from collections.abc import Callable
from zoneinfo import ZoneInfo

from .gate import Away, Gate, require

PASSAGE, BUTTON = 17, 112
OUTSIDE, HALL, GYM = 1, 42, 43
#: Every row has this name, which must reach no log.
HOLDER = "Тайнова Секретина Игоревна"
RESTART_SECONDS = 3


class PercoServer:
    """It listens on a free port of this machine. It numbers events as it stores them, and selects them by their own time."""

    login = "zvonok"

    def __init__(self, zone: ZoneInfo) -> None:
        self.zone, self.password = zone, secrets.token_hex(8)
        #: The cards that the school has entered into PERCo-Web itself.
        self.cards: set[int] = set()
        self.log: list[dict] = []
        #: The requests that were neither a sign-in nor a reading of events.
        self.forbidden: list[str] = []
        self.tokens: set[str] = set()
        self.faults, self.loses_answer, self.back_at = 0, False, 0.0
        self.turn = threading.Lock()
        # The bridge's first start reads only today, so this event gives it a position behind which older events may come.
        self.store([self.event(BUTTON, datetime.datetime.now(zone), 0, None, (0, 0))])
        self.listener = Listener(self)
        self.url = f"http://127.0.0.1:{self.listener.server_port}"
        threading.Thread(target=self.listener.serve_forever, daemon=True).start()

    def event(self, kind: int, at: datetime.datetime, device: int, identifier: str | None, zones: tuple[int, int]) -> dict:
        local, utc = (f"{at.astimezone(zone):%Y-%m-%d %H:%M:%S}" for zone in (self.zone, datetime.UTC))
        return {
            "event_name_id": kind, "time_label": local, "time_label_utc": utc, "identifier": identifier, "fio": HOLDER,
            "zone_exit_id": zones[0], "zone_enter_id": zones[1], "device_id": device}

    def store(self, events: list[dict]) -> int:
        """Returns the number of the last one."""
        with self.turn:
            self.log += [{"id": number, **event} for number, event in enumerate(events, len(self.log) + 1)]
            return len(self.log)

    def fail(self) -> None:
        """By turns the server loses its next answer, and restarts, which ends all sessions."""
        with self.turn:
            self.faults += 1
            if self.faults % 2:
                self.loses_answer = True
            else:
                self.tokens.clear()
                self.back_at = time.monotonic() + RESTART_SECONDS

    def answer(self, method: str, address: str, authorization: str, body: bytes) -> tuple[int, dict] | None:
        """Returns a status and a body, or None while the server restarts."""
        path, _, query = address.partition("?")
        with self.turn:
            if time.monotonic() < self.back_at:
                return None
            if (method, path) == ("POST", "/api/system/auth"):
                if json.loads(body) != {"login": self.login, "password": self.password}:
                    return 401, {"error": "wrong login or password"}
                self.tokens.add(token := secrets.token_hex(16))
                return 200, {"token": token}
            if (method, path) != ("GET", "/api/eventsystem"):
                self.forbidden.append(f"{method} {path}")
                return 404, {"error": "no such method"}
            if authorization not in {f"Bearer {token}" for token in self.tokens}:
                return 401, {"error": "not signed in"}
            return 200, self._page(dict(urllib.parse.parse_qsl(query)))

    def is_answer_lost(self) -> bool:
        with self.turn:
            is_lost, self.loses_answer = self.loses_answer, False
            return is_lost

    def close(self) -> None:
        self.listener.shutdown()
        self.listener.server_close()

    def _page(self, query: dict[str, str]) -> dict:
        found = [event for event in self.log if query["beginDatetime"] <= event["time_label"] <= query["endDatetime"]]
        found.sort(key=lambda event: event[query.get("sidx", "time_label")], reverse=query.get("sord") == "desc")
        page, size = int(query["page"]), int(query["rows"])
        return {"page": page, "records": len(found), "total": math.ceil(len(found) / size), "rows": found[(page - 1) * size:page * size]}


class Listener(http.server.ThreadingHTTPServer):
    def __init__(self, perco: PercoServer) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.perco = perco


class Handler(http.server.BaseHTTPRequestHandler):
    server: Listener

    def do_GET(self) -> None:
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        answer = self.server.perco.answer(self.command, self.path, self.headers.get("Authorization", ""), sent)
        if answer is None:
            return
        body = json.dumps(answer[1], ensure_ascii=False).encode()
        # The trial kills the bridge at any moment.
        with contextlib.suppress(ConnectionError):
            self.send_response(answer[0])
            self.send_header("Content-Type", "application/json; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body[:len(body) // 2] if self.server.perco.is_answer_lost() else body)

    do_POST = do_PUT = do_PATCH = do_DELETE = do_GET

    def log_message(self, *_: object) -> None:
        """The trial's output has no line for each request."""


class PercoController(Gate):
    """One turnstile, which decides by PERCo's own list. Its events reach the server only in `exchange`, and so may be days late."""

    kind = "PERCo-Web"
    batch = 100

    def __init__(self, name: str, zone: ZoneInfo, bits: int, server: PercoServer, device: int, position: Callable[[], int]) -> None:
        """The bridge acknowledges nothing to the server, so `position` tells up to which event it has published."""
        super().__init__(name, zone, bits)
        self.server, self.device, self.position = server, device, position
        self.waiting: list[dict] = []
        self.last_stored = len(server.log)

    def knows(self, card: int) -> bool:
        return card in self.server.cards

    @property
    def cards_kept(self) -> int:
        return len(self.server.cards)

    @property
    def untold(self) -> int:
        return len(self.waiting) + (self.position() < self.last_stored)

    def touch(self, card: int, way: str, at: datetime.datetime | None = None, goes: bool = True) -> bool:
        if self.knows(card) and goes:
            number = self.seen(card)
            identifier = f"{number >> 16}/{number & 0xFFFF}" if self.bits == 24 else str(number)
            events = [(PASSAGE, (OUTSIDE, HALL) if way == "in" else (HALL, OUTSIDE))]
            # Some cards also cause events that are no passages of the school.
            if card % 10 == 0:
                events += [(PASSAGE, (HALL, GYM)), (BUTTON, (OUTSIDE, HALL))]
            self.waiting += [self.server.event(kind, self.clock(at), self.device, identifier, zones) for kind, zones in events]
        return self.knows(card)

    def exchange(self) -> bool:
        require(not self.server.forbidden, "the bridge may only sign in and read events", self.server.forbidden)
        if not self.waiting:
            if self.untold:
                raise Away(f"the bridge has not published event {self.last_stored}")
            return False
        self.last_stored = self.server.store(self.waiting[:self.batch])
        del self.waiting[:self.batch]
        if self.is_acknowledgement_lost():
            self.server.fail()
        return True

    def close(self) -> None:
        self.server.close()
