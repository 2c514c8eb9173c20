"""An IronLogic Z-5R Web, by the maker's description of WEB-JSON."""

import datetime
import random
import re
from zoneinfo import ZoneInfo

from .calls import Caller
from .gate import Away, Breach, Gate, require

LONGEST_ANSWER = 2048
#: Events on the way in; on the way out each is one more.
UNKNOWN_CARD, OPENED, REFUSED, PASSED, NOBODY_PASSED = 2, 4, 6, 16, 40
RESTART = 20
NORMAL, LOCKED, FREE = 0, 1, 2
THREE_BYTES, ALWAYS = 32, 255
#: Of every EM-Marine chip here. It is not printed on the card.
FIFTH_BYTE = 0x7F << 32
#: The fields of each command, beside `id` and `operation`. A controller ignores a command that has others.
COMMANDS = {
    "set_active": {"active", "online"}, "add_cards": {"cards"}, "del_cards": {"cards"}, "clear_cards": set(), "set_mode": {"mode"},
    "open_door": {"direction"},
}
TIME = "%Y-%m-%d %H:%M:%S"


class IronLogic(Gate):
    """It gets its commands in the answers to its own calls, and confirms each in the next call.

    With 24 bits it is in Wiegand mode. With 32 or 40 its reader speaks iButton, and sends the whole code of MIFARE or EM-Marine.
    """

    kind = "IronLogic"
    batch = 40

    def __init__(self, name: str, zone: ZoneInfo, bits: int, caller: Caller, has_passage_sensor: bool) -> None:
        super().__init__(name, zone, bits)
        self.caller, self.has_passage_sensor = caller, has_passage_sensor
        self.serial = random.randrange(40_000, 60_000)
        self.is_active = self.asks_online = False
        self.mode, self.poll_seconds = NORMAL, 10
        self.path = "/ironlogic"
        #: The flags of each stored code.
        self.cards: dict[int, int] = {}
        self.events: list[dict] = []
        self.confirmations: list[dict] = []

    def knows(self, card: int) -> bool:
        return self.seen(card) in self.cards or self.cards.get(card & 0xFFFFFF) == THREE_BYTES

    def seen(self, card: int) -> int:
        return super().seen(card | FIFTH_BYTE)

    @property
    def cards_kept(self) -> int:
        return len(self.cards)

    @property
    def untold(self) -> int:
        return len(self.events)

    def lose_power(self) -> None:
        """Cards and events stay. The clock begins anew, and what was to be confirmed is forgotten."""
        self.clock_error = datetime.datetime(2000, 1, 1, tzinfo=self.zone) - datetime.datetime.now(datetime.UTC)
        self.is_active, self.confirmations, self.caller.was_challenged = False, [], False
        self._note(RESTART, 0, self.clock())

    def touch(self, card: int, way: str, at: datetime.datetime | None = None, goes: bool = True) -> bool:
        shown = self.clock(at)
        granted = self._ask(card, way) if self.is_active and self.asks_online and at is None else None
        self.was_answered = granted is not None
        opens = self.mode == FREE or self.mode == NORMAL and (self.knows(card) if granted is None else granted)
        out = way == "out"
        self._note((OPENED if opens else REFUSED if self.was_answered else UNKNOWN_CARD) + out, card, shown)
        if opens and self.has_passage_sensor:
            self._note((PASSED if goes else NOBODY_PASSED) + out, card, shown)
        return opens

    def exchange(self) -> bool:
        state = {"active": int(self.is_active), "mode": self.mode}
        if not self.is_active:
            # No published body shows the word for iButton.
            about = {"fw": "3.28", "conn_fw": "1.0.128", "reader_protocol": "wiegand" if self.bits == 24 else "ibutton"}
            self._call({"operation": "power_on", "controller_ip": "192.168.0.79", **about, **state})
            return self.is_active
        if self.events:
            told = self.events[:self.batch]
            taken = self._call({"operation": "events", "events": told}).get("events_success", 0)
            require(type(taken) is int and 0 <= taken <= len(told), f"events_success of {len(told)} events", taken)
            if not taken:
                raise Away("no event was taken")
            if not self.is_acknowledgement_lost():
                del self.events[:taken]
        else:
            self._call(None if self.confirmations else {"operation": "ping", **state})
        return bool(self.events or self.confirmations)

    def _note(self, event: int, card: int, shown: datetime.datetime) -> None:
        self.events.append({"flag": 0, "event": event, "time": shown.strftime(TIME), "card": f"{self.seen(card):012X}"})

    def _ask(self, card: int, way: str) -> bool | None:
        question = {"operation": "check_access", "card": f"{self.seen(card):012X}", "reader": 1 if way == "in" else 2}
        try:
            answer = self._call(question, self.patience)
        except Away:
            return None
        require(not answer or type(answer.get("granted")) is int and answer["granted"] in (0, 1), "granted is 1 or 0", answer)
        return bool(answer["granted"]) if answer else None

    def _call(self, message: dict | None, seconds: float = 30) -> dict:
        """Sends a message with the confirmations that are due, obeys the commands of the answer, and gives the reply to the message."""
        own = [{"id": random.randrange(1, 2**31), **message}] if message else []
        reply = self.caller.post_json(self.path, {"type": "Z5RWEB", "sn": self.serial, "messages": self.confirmations + own}, seconds)
        self.confirmations = []
        require(len(reply.content) <= LONGEST_ANSWER, "an answer of more than 2 kB", len(reply.content))
        answer = reply.object()
        require(set(answer) == {"date", "interval", "messages"}, "an answer has date, interval and messages", answer)
        require(type(answer["interval"]) is int and answer["interval"] > 0, "interval is seconds", answer)
        self.set_clock(datetime.datetime.strptime(answer["date"], TIME))
        self.poll_seconds = answer["interval"]
        replied = {}
        for one in answer["messages"]:
            require(type(one.get("id")) is int and 0 <= one["id"] < 2**31, "a message has a number as its id", one)
            if one.get("operation") in ("events", "check_access"):
                require(own and (one["id"], one["operation"]) == (own[0]["id"], own[0]["operation"]), "a reply to nothing", one)
                replied = one
            else:
                self._obey(one)
                self.confirmations.append({"id": one["id"], "success": 1})
        return replied

    def _obey(self, command: dict) -> None:
        operation = command.get("operation")
        require(set(command) - {"id", "operation"} == COMMANDS.get(operation), "an unknown command, or not its fields", command)
        match operation:
            case "set_active":
                require(all(type(command[field]) is int for field in ("active", "online")), "active and online are numbers", command)
                self.is_active, self.asks_online = command["active"] == 1, command["online"] == 1
            case "add_cards":
                for card in command["cards"]:
                    is_right = set(card) == {"card", "flags", "tz"} and card["flags"] in (0, THREE_BYTES) and card["tz"] == ALWAYS
                    require(is_right, "a card that opens always", card)
                    require(card["flags"] == 0 or self._number(card) < 1 << 24, "a short code has three bytes", card)
                    self.cards[self._number(card)] = card["flags"]
            case "del_cards":
                for card in command["cards"]:
                    self.cards.pop(self._number(card), None)
            case "clear_cards":
                self.cards.clear()
            case "set_mode":
                require(command["mode"] in (NORMAL, LOCKED, FREE), "an unknown mode", command)
                self.mode = command["mode"]
            case _:
                raise Breach(f"nobody has asked to open the door: {command}")

    def _number(self, card: dict) -> int:
        require(re.fullmatch("[0-9A-F]{12}", str(card.get("card"))), "a card has twelve hexadecimal digits", card)
        return self.seen(int(card["card"], 16)) if self.bits == 24 else int(card["card"], 16)
