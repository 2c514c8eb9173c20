"""A school's Sigur server with web delegation, by the bodies that integrators have published."""

import datetime
import threading
from zoneinfo import ZoneInfo

from .calls import Caller
from .gate import Away, Gate, require

DIRECTIONS = {"out": 1, "in": 2}


class SigurServer:
    """It calls for all of its access points, and has one log of passages for them."""

    batch = 102

    def __init__(self, caller: Caller) -> None:
        self.caller = caller
        #: The cards that the school has entered into Sigur itself. They decide while we do not answer.
        self.cards: set[int] = set()
        self.log: list[dict] = []
        self.last_id = 0
        self.turn = threading.Lock()

    def note(self, passage: dict) -> None:
        with self.turn:
            self.last_id += 1
            self.log.append({"logId": self.last_id, "empId": f"{self.last_id % 997:09d}", "internalEmpId": self.last_id % 997, **passage})

    def deliver(self, is_answer_lost: bool) -> None:
        with self.turn:
            told = self.log[:self.batch]
            if not told:
                return
            answer = self.caller.post_json("/sigur/passages", {"logs": told}).object()
            confirmed = answer.get("confirmedLogId")
            require(type(confirmed) is int and confirmed <= told[-1]["logId"], "confirmedLogId is the number of a passage told", answer)
            if confirmed < told[0]["logId"]:
                raise Away("no passage was confirmed")
            if not is_answer_lost:
                del self.log[:confirmed - told[0]["logId"] + 1]


class SigurPoint(Gate):
    """One turnstile of a server. Only passages are delivered: of a refusal we know by having been asked."""

    kind = "Sigur"
    asks_online = True

    def __init__(self, name: str, zone: ZoneInfo, server: SigurServer, point: int) -> None:
        super().__init__(name, zone, 24)
        self.server, self.point = server, point

    def knows(self, card: int) -> bool:
        return card in self.server.cards

    @property
    def cards_kept(self) -> int:
        return len(self.server.cards)

    @property
    def untold(self) -> int:
        return len(self.server.log)

    def touch(self, card: int, way: str, at: datetime.datetime | None = None, goes: bool = True) -> bool:
        about = {"accessPoint": self.point, "direction": DIRECTIONS[way], "keyHex": f"{self.seen(card):06X}"}
        shown = self.clock(at)
        allowed = self._ask(about) if at is None else None
        self.was_answered = allowed is not None
        opens = self.knows(card) if allowed is None else allowed
        if opens and goes:
            self.server.note({"time": int(shown.timestamp()), **about})
        return opens

    def exchange(self) -> bool:
        self.server.deliver(self.is_acknowledgement_lost())
        return bool(self.server.log)

    def _ask(self, about: dict) -> bool | None:
        try:
            answer = self.server.caller.post_json("/sigur/decision", {"type": "NORMAL", **about}, self.patience).object()
        except Away:
            return None
        require(type(answer.get("allow")) is bool and isinstance(answer.get("message", ""), str), "allow and a message", answer)
        return answer["allow"]
