"""What a copy of the school has in place of the original's identifiers, cards and account numbers."""

from __future__ import annotations

import hashlib
import re

from .plan import TODAY

UUID = re.compile(rb"[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}")
#: Bytes that UTF-8 never has. They stand for the two hexadecimal digits of a copy's number, so that one `translate` makes a copy.
MARK, UPPER_MARK = b"\xf8\xf9", b"\xfa\xfb"
#: Of Ledger's accounts of a school.
BOOKS = ["supplier", "cashDesk", "acquiring", "terminal", "bankRegister", "payouts", "municipality", "writeOffs", "till"]
#: What may be derived from any identifier.
NAMES = ["notice", "attempt 1", "ledger.meals", "ledger.service", "ledger.subscription", f"due.{TODAY:%Y-%m}.1", f"due.{TODAY:%Y-%m}.0"]
#: More than a school has of cards.
CARDS = 1031


def digits(school: int) -> bytes:
    """The table for `translate`."""
    return bytes.maketrans(MARK + UPPER_MARK, b"%02x%02X" % (school, school))


def is_constant(identifier: bytes) -> bool:
    """Migrations bring these."""
    return identifier.startswith(b"00000000-")


def marked(identifier: bytes) -> bytes:
    """The first mark keeps a school's identifiers together in an index, as an import does. The second parts the schools' `roll_stamp`."""
    mark = MARK if identifier == identifier.lower() else UPPER_MARK
    return identifier[:2] + mark + identifier[4:-4] + mark + identifier[-2:]


def derived(parent: bytes, name: bytes) -> bytes:
    """`UUID.derived`."""
    word = hashlib.sha256(bytes.fromhex(parent.replace(b"-", b"").decode()) + name).hexdigest()
    return f"{word[:8]}-{word[8:12]}-8{word[13:16]}-{8 + int(word[16], 16) % 4:x}{word[17:20]}-{word[20:32]}".encode()


class Identifiers:
    """The services compute some identifiers from others, and would not find a copy's rows unless those follow the same rule."""

    def __init__(self, known: set[bytes], owners: set[bytes], days: set[str], cards: set[int], numbers: set[bytes], copies: int) -> None:
        """`owners` are the schools, classes and groups, and `days` those on which they may have lessons or menus."""
        self.copies = copies
        dated = [
            name for day in days
            for name in (f"day {day}", f"menu {day}", f"booked day {day}", f"meal month {day}", *(f"lesson {day}/{n}" for n in range(16)))]
        tried = [(known, NAMES), (owners, [*dated, *(f"ledger.{kind}" for kind in BOOKS)])]
        self.origins = {
            child: (parent, name) for parents, names in tried for parent in parents for name in map(str.encode, names)
            if (child := derived(parent, name)) in known}
        self._tables = [digits(school) for school in range(copies)]
        self._computed: dict[bytes, list[bytes]] = {}
        self._cards = {bits: place for place, bits in enumerate(sorted({card & 0xFFFFFF for card in cards}))}
        self._numbers = {number: place for place, number in enumerate(sorted(numbers), 1)}

    def of_copies(self, identifier: bytes) -> list[bytes]:
        if identifier not in self.origins:
            return list(map(marked(identifier).translate, self._tables))
        if identifier not in self._computed:
            parent, name = self.origins[identifier]
            self._computed[identifier] = [derived(one, name) for one in self.of_copies(parent)]
        return self._computed[identifier]

    def cards(self, value: int) -> list[int]:
        """No two cards of the city agree in the 24 bits that every reader sends."""
        own = value >> 24 << 24 | 0x400000 + self._cards[value & 0xFFFFFF]
        return [own + school * CARDS for school in range(self.copies)]

    def numbers(self, original: bytes) -> list[bytes]:
        """For an account's number or a pupil's code."""
        own = self._numbers[original]
        return [b"%03d%0*d" % (school, len(original) - 3, own) for school in range(self.copies)]
