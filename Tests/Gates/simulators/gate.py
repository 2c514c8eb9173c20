"""What every simulated gate does: it decides, notes what happened, and tells it until it is acknowledged."""

import datetime
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from zoneinfo import ZoneInfo


class Away(Exception):
    """The other side did not answer, or not with success. A device tries again later."""


class Breach(AssertionError):
    """The other side said something that the protocol does not allow."""


def require(is_so: object, what: str, said: object) -> None:
    if not is_so:
        raise Breach(f"{what}: {str(said)[:300]}")


class Gate:
    """One device. It does nothing by itself: whoever plays it calls `exchange`, from one thread at a time.

    A card is the number in its chip; a way is `in` or `out`.
    """

    kind = ""
    asks_online = False
    #: Seconds after which it decides without the answer to its question.
    patience = 3.0

    def __init__(self, name: str, zone: ZoneInfo, bits: int) -> None:
        self.name, self.zone, self.bits = name, zone, bits
        self.clock_error = datetime.timedelta()
        #: Whether the last card was decided by an answer, and not by the gate's own list.
        self.was_answered = False
        #: The next acknowledgement of readings is lost on its way, so they are told again.
        self.loses_acknowledgement = False

    def touch(self, card: int, way: str, at: datetime.datetime | None = None, goes: bool = True) -> bool:
        """Somebody holds a card to it; gives whether it opened.

        `at` is a moment of the past, when the gate had no link. With `goes` false nobody goes through the open gate.
        """
        raise NotImplementedError

    def exchange(self) -> bool:
        """One round with the server, with at most one batch of readings; gives whether there is more to say at once."""
        raise NotImplementedError

    def knows(self, card: int) -> bool:
        """Whether the card is in its own list."""
        raise NotImplementedError

    @property
    def cards_kept(self) -> int:
        raise NotImplementedError

    @property
    def untold(self) -> int:
        """Records that nobody has acknowledged."""
        raise NotImplementedError

    def wait(self, seconds: float) -> None:
        """Passes the time between two rounds; a gate that holds a connection returns as soon as it hears something."""
        time.sleep(seconds)

    def close(self) -> None:
        """Ends its connection, if it holds one."""

    def seen(self, card: int) -> int:
        """What its reader sees of a card."""
        return card & (1 << self.bits) - 1

    def clock(self, at: datetime.datetime | None = None) -> datetime.datetime:
        """What its clock shows at a moment, or now."""
        moment = at.astimezone(datetime.UTC) if at else datetime.datetime.now(datetime.UTC)
        return (moment + self.clock_error).astimezone(self.zone).replace(microsecond=0)

    def set_clock(self, shown: datetime.datetime) -> None:
        """The server has said what the clock shall show, which must be the school's time."""
        off = shown - datetime.datetime.now(self.zone).replace(tzinfo=None)
        require(abs(off.total_seconds()) < 60, "the clock is set to another time than the school's", shown)
        self.clock_error = datetime.timedelta()

    def is_acknowledgement_lost(self) -> bool:
        is_lost, self.loses_acknowledgement = self.loses_acknowledgement, False
        return is_lost

    def until(self, is_so: Callable[[], object], what: str, seconds: float = 60) -> None:
        """Goes on with its rounds, without the pauses of a real device, until something is so and it has nothing more to say."""
        end, why = time.monotonic() + seconds, "the server answers"
        while time.monotonic() < end:
            try:
                if self.exchange():
                    continue
                if is_so():
                    return
                self.wait(0.05)
            except Away as away:
                why = str(away)
                time.sleep(0.1)
        raise AssertionError(f"{self.name}: {what}: not within {seconds:.0f} s ({why}; {self.cards_kept} cards, {self.untold} untold)")

    def tell_all(self) -> None:
        self.until(lambda: not self.untold, "everything is acknowledged")


def each(gates: Iterable[Gate], do: Callable[[Gate], object]) -> list:
    """Does it with all gates side by side."""
    gates = list(gates)
    with ThreadPoolExecutor(len(gates)) as pool:
        return list(pool.map(do, gates))
