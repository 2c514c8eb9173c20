"""A gate that speaks our own JSON over the broker, as deploy/manual/turnstiles.md describes it."""

import datetime
import json
import random
import time
import uuid
from collections.abc import Callable
from zoneinfo import ZoneInfo

from .gate import Away, Gate, require
from .lines import Line

LIST_FIELDS = {"version", "since", "part", "parts", "add", "remove"}


class OwnGate(Gate):
    """It holds a connection, over which it hears lists, answers and the mode."""

    batch = 50

    def __init__(self, name: str, zone: ZoneInfo, line: Line, write: Callable[[int], str], keeps_list: bool, asks_online: bool) -> None:
        """`write` gives a card in the notation that the gate is registered with."""
        super().__init__(name, zone, 32)
        self.kind, self.line, self.write, self.keeps_list, self.asks_online = line.kind, line, write, keeps_list, asks_online
        #: A terminal on the wall does not know which way somebody goes.
        self.knows_direction = True
        #: With it, stored readings leave in any order.
        self.disorder: random.Random | None = None
        self.boot, self.sequence = time.time_ns() // 1000, 0
        self.readings: list[dict] = []
        self.version, self.is_status_due, self.mode = 0, True, "normal"
        self.cards: dict[str, dict] = {}
        self.parts: dict[tuple, dict[int, dict]] = {}
        self.answers: dict[str, dict] = {}

    def knows(self, card: int) -> bool:
        entry = self.cards.get(self.write(self.seen(card)))
        return entry is not None and (entry.get("until") or "9999") >= self.clock().date().isoformat()

    @property
    def cards_kept(self) -> int:
        return len(self.cards)

    @property
    def untold(self) -> int:
        return len(self.readings)

    def touch(self, card: int, way: str, at: datetime.datetime | None = None, goes: bool = True) -> bool:
        about = {"card": self.write(self.seen(card))} | ({"direction": way} if self.knows_direction else {})
        shown = self.clock(at)
        question = uuid.uuid4().hex if self.asks_online and at is None else None
        answer = self.ask({"id": question, **about}) if question else None
        self.was_answered = answer is not None
        by_itself = self.knows(card) or about.get("direction") == "out"
        opens = self.mode == "fire" or (by_itself if answer is None else answer["allow"])
        self.sequence += 1
        self.readings.append({
            "seq": self.sequence, "at": shown.isoformat(), **about, **({"question": question} if question else {}),
            "result": "refused" if not opens else "passed" if goes else "abandoned"})
        return opens

    def ask(self, question: dict, topic: str = "question") -> dict | None:
        """The answer, if it comes in time."""
        end = time.monotonic() + self.patience
        try:
            self._connect()
            self.line.send(topic, json.dumps(question).encode(), is_kept=False)
            while question["id"] not in self.answers and time.monotonic() < end:
                self.wait(end - time.monotonic())
        except Away:
            return None
        return self.answers.pop(question["id"], None)

    def exchange(self) -> bool:
        self._connect()
        self.wait(0)
        if self.is_status_due:
            self.line.send("status", json.dumps({"list": self.version} if self.keeps_list else {}).encode())
            self.is_status_due = False
        if self.readings:
            self._tell()
        return bool(self.readings)

    def wait(self, seconds: float) -> None:
        for topic, body in self.line.receive(seconds):
            message = json.loads(body)
            require(topic in ("list", "answer", "mode"), "an unknown topic", topic)
            getattr(self, f"_hear_{topic}")(message)

    def close(self) -> None:
        self.line.close()

    def _connect(self) -> None:
        if not self.line.is_open:
            self.line.open()
            self.is_status_due = True

    def _tell(self) -> None:
        first = self.disorder.randrange(0, len(self.readings), self.batch) if self.disorder else 0
        told = self.readings[first:first + self.batch]
        if self.disorder:
            self.disorder.shuffle(told)
        self.line.send("reading", json.dumps({"boot": self.boot, "sentAt": self.clock().isoformat(), "readings": told}).encode())
        if not self.is_acknowledgement_lost():
            del self.readings[first:first + self.batch]

    def _hear_answer(self, answer: dict) -> None:
        is_whole = type(answer.get("allow")) is bool and all(isinstance(answer.get(field), str) for field in ("id", "reason", "text"))
        require(is_whole, "an answer has id, allow, reason and text", answer)
        self.answers[answer["id"]] = answer

    def _hear_mode(self, message: dict) -> None:
        require(message.get("mode") in ("normal", "fire"), "an unknown mode", message)
        self.mode = message["mode"]

    def _hear_list(self, part: dict) -> None:
        require(self.keeps_list, "a list for a gate that keeps none", part)
        require(set(part) <= LIST_FIELDS and 1 <= part["part"] <= part["parts"], "no part of a list", part)
        for entry in part.get("add", []) + part.get("remove", []):
            require({"card", "user"} <= set(entry) <= {"card", "user", "until"}, "an entry has a card and a number, and no name", entry)
        version, since = part["version"], part.get("since")
        parts = self.parts.setdefault((version, since, part["parts"]), {})
        parts[part["part"]] = part
        if len(parts) < part["parts"]:
            return
        del self.parts[version, since, part["parts"]]
        # Whatever comes of it, the server learns what the gate holds: after a gap it then sends what is missing.
        self.is_status_due = True
        if since not in (None, self.version):
            return
        if since is None:
            self.cards = {}
        for entry in (entry for one in parts.values() for entry in one.get("remove", [])):
            self.cards.pop(entry["card"], None)
        self.cards |= {entry["card"]: entry for one in parts.values() for entry in one.get("add", [])}
        self.version = version
