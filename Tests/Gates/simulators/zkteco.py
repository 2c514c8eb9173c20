"""A ZKTeco terminal: the simulator of django-fingerprint-attendance, with what it lacks to be a gate.

That simulator speaks the protocol. Added here are HTTP, the cards of its users, its clock, and the checks of our answers.
"""

import contextlib
import datetime
import email.utils
import re
import urllib.parse
from zoneinfo import ZoneInfo

from fingerprint_attendance.testing import ADMSDeviceSimulator

from .calls import Caller, Reply
from .gate import Away, Breach, Gate, require

STATUS = {"in": 0, "out": 1}
BY_CARD = 4
NO_SUCH_USER, UNSUPPORTED = -10, -1002


class Client:
    """What the simulator takes for Django's test client."""

    def __init__(self, caller: Caller) -> None:
        self.caller = caller
        self.last: Reply | None = None

    def get(self, path: str, query: dict, **_: str) -> Reply:
        self.last = self.caller.call("GET", f"{path}?{urllib.parse.urlencode(query)}")
        if path.endswith("getrequest"):
            lines = self.last.content.decode().splitlines()
            require(lines == ["OK"] or lines and all(re.match(r"C:\w{1,16}:", line) for line in lines), "OK or commands", lines)
        return self.last

    def post(self, path: str, data: bytes, content_type: str, **_: str) -> Reply:
        self.last = self.caller.call("POST", path, data, content_type)
        wanted = f"OK: {len(data.splitlines())}" if "table=ATTLOG" in path else "OK"
        require(self.last.content.decode().strip() == wanted, f"the answer is «{wanted}»", self.last.content)
        return self.last


class Terminal(ADMSDeviceSimulator):
    """Keeps each user's card, and refuses what a real terminal is known to refuse."""

    def apply(self, text: str) -> tuple[int, str]:
        if re.match("DATA (USER|DEL_)|USER ADD", text):
            return UNSUPPORTED, ""
        fields = dict(re.findall(r"(\w+)=([^\t]*)", text))
        if text.startswith("DATA DELETE USERINFO") and fields.get("PIN") not in self.users:
            return NO_SUCH_USER, ""
        result = super().apply(text)
        if text.startswith("DATA UPDATE USERINFO"):
            require(not fields.get("Name"), "a name goes to whoever knows the serial number", text)
            require(fields.get("Pri", "0") == "0", "a user may administer the terminal", text)
            self.users[fields["PIN"]]["card"] = card_number(fields.get("Card", ""))
        return result


def card_number(text: str) -> int:
    """Decimal, or hexadecimal in brackets with the low byte first."""
    require(re.fullmatch(r"\d{1,10}|\[([0-9A-F]{2}){4,5}\]", text), "no number of a card", text)
    return int.from_bytes(bytes.fromhex(text[1:-1]), "little") if text.startswith("[") else int(text)


class ZKTeco(Gate):
    """It decides by its list alone, and tells of a passage by the user's number. Of a card that it does not know it tells nothing."""

    kind = "ZKTeco"
    batch = 100

    def __init__(self, name: str, zone: ZoneInfo, caller: Caller, serial: str, firmware: str) -> None:
        super().__init__(name, zone, 32)
        self.client = Client(caller)
        self.terminal = Terminal(self.client, serial=serial, firmware=firmware, realtime=False)
        self.has_options, self.poll_seconds = False, 10
        self.users: dict[int, str] = {}

    def knows(self, card: int) -> bool:
        return self.seen(card) in self.users

    @property
    def cards_kept(self) -> int:
        return len(self.users)

    @property
    def untold(self) -> int:
        return len(self.terminal.log) - self.terminal.uploaded

    def lose_power(self) -> None:
        """Users and log stay. The clock begins anew, and the server says again from where to send the log."""
        self.clock_error = datetime.datetime(2000, 1, 1, tzinfo=self.zone) - datetime.datetime.now(datetime.UTC)
        self.has_options = False

    def touch(self, card: int, way: str, at: datetime.datetime | None = None, goes: bool = True) -> bool:
        if self.knows(card):
            self.terminal.punch(self.users[self.seen(card)], self.clock(at), status=STATUS[way], verify=BY_CARD)
        return self.knows(card)

    def exchange(self) -> bool:
        if not self.has_options:
            self._shake_hands()
        before = self.terminal.uploaded
        self.terminal.upload_pending(batch_size=self.batch, max_batches=1)
        if self.terminal.uploaded > before and self.is_acknowledgement_lost():
            self.terminal.uploaded = before
        done = len(self.terminal.executed)
        try:
            commands = self.terminal.run_commands(max_rounds=1)
        finally:
            if len(self.terminal.executed) > done:
                self.users = {user["card"]: number for number, user in self.terminal.users.items()}
        return bool(commands or self.untold)

    def call_in_access_control_mode(self) -> None:
        """As a terminal that was never switched to attendance, by what integrators publish. It forgets a passage that is acknowledged."""
        passage = f"time={self.clock():%Y-%m-%d %H:%M:%S}\tpin=1\tcardno=9262882\teventaddr=1\tevent=0\tinoutstatus=0\tindex=1\n"
        caller = self.client.caller
        self.has_options = False
        with contextlib.suppress(Away):
            caller.call("GET", f"/iclock/cdata?SN={self.terminal.serial}&options=all&pushver=3.1.2&DeviceType=acc")
        with contextlib.suppress(Away):
            reply = caller.call("POST", f"/iclock/cdata?SN={self.terminal.serial}&table=rtlog", passage.encode())
            raise Breach(f"a passage that nobody keeps is acknowledged: {reply.content!r}")
        caller.call("GET", f"/iclock/getrequest?SN={self.terminal.serial}")

    def _shake_hands(self) -> None:
        options = self.terminal.handshake()
        reply = self.client.last
        require(reply.content.startswith(f"GET OPTION FROM: {self.terminal.serial}".encode()), "no options of this terminal", reply.content)
        require(2 <= int(options.get("Delay", 0)) <= 60 and 30 <= int(options.get("ErrorDelay", 0)) <= 300, "delays out of range", options)
        require(options.get("Realtime") == "1" and "TransFlag" in options, "it is not told to send passages at once", options)
        require("Date" in reply.headers and "TimeZone" in options, "nothing to set the clock by", options)
        zone = int(options["TimeZone"])
        shift = datetime.timedelta(minutes=zone) if abs(zone) > 60 else datetime.timedelta(hours=zone)
        self.set_clock(email.utils.parsedate_to_datetime(reply.headers["Date"]).replace(tzinfo=None) + shift)
        self.has_options, self.poll_seconds = True, int(options["Delay"])
