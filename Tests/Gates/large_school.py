"""A school of as many pupils as a trial needs, each with a card, brought in through the importers."""

import datetime
import random
import secrets
from typing import NamedTuple
from zoneinfo import ZoneInfo

from entrance import Demo
from hours import ZONES
from school import write
from stack.servers import wait_until

LETTERS = "абвгдежзиклмнопрстуфхцчшэюя"
IN_A_CLASS = 30


class Pupil(NamedTuple):
    id: str
    card: int


class LargeSchool:
    """It has a guard, and the first pupil has a mother; `demo.signed_in` knows them as `guard` and `mother` of this object."""

    def __init__(self, demo: Demo, size: int, chance: random.Random) -> None:
        self.demo, self.chance, self.tag = demo, chance, secrets.token_hex(3)
        self.name, self.zone = f"Школа {self.tag}", latest_zone()
        #: The three low bytes of the installation's cards: all that some readers see.
        self.taken = {int(line[0]) for line in demo.ask("select value & 16777215 from access.card")}
        numbers = [f"P{self.tag}{place:04d}" for place in range(size)]
        folder = demo.file.parent / "lists" / self.tag
        folder.mkdir(parents=True)
        for name, (header, lines) in self._lists(numbers).items():
            write(folder / f"{name}.csv", header.split(), lines)
        demo.run("identity", "import-roster", folder, "--wait")
        known = f"select id from access.directory_pupil where roster_number like 'P{self.tag}%' order by roster_number"
        wait_until("Access knows the pupils", 300, lambda: len(demo.ask(known)) == size)
        self.id = demo.ask(f"select id from access.directory_school where name = '{self.name}'")[0][0]
        self.pupils = [Pupil(line[0], self.new_card()) for line in demo.ask(known)]
        cards = [[number, "serviceCard", f"{pupil.card:010d}"] for number, pupil in zip(numbers, self.pupils, strict=True)]
        write(folder / "cards.csv", ["person_number", "kind", "number"], cards)
        demo.run("access", "import-cards", folder / "cards.csv", "--wait", "--school", self.name)
        self.guard, self.mother = self._give_login(f"S{self.tag}"), self._give_login(f"R{self.tag}")

    def new_card(self) -> int:
        """Of four bytes, and like no other."""
        while (card := self.chance.randrange(1 << 24, 1 << 32)) & 0xFFFFFF in self.taken:
            pass
        self.taken.add(card & 0xFFFFFF)
        return card

    def _lists(self, numbers: list[str]) -> dict[str, tuple[str, list[list]]]:
        def school_class(place: int) -> str:
            letter, grade = divmod(place // IN_A_CLASS, 11)
            return f"{grade + 1}{LETTERS[letter].upper()}"

        born = f"{datetime.date.today().year - 12}-05-05"
        pupils = [
            [self.tag, school_class(place), number, f"Уч{word(place // IN_A_CLASS)}", f"Им{word(place % IN_A_CLASS)}", "", "m", born]
            for place, number in enumerate(numbers)]
        return {
            "school": ("school name time_zone modules", [[self.tag, self.name, self.zone.key, "entrance"]]),
            "classes": ("school class", [[self.tag, name] for name in dict.fromkeys(line[1] for line in pupils)]),
            "pupils": ("school class pupil_number surname given_name patronymic gender birth_date", pupils),
            "guardians": (
                "pupil_number guardian_number relation surname given_name patronymic gender phone email",
                [[numbers[0], f"R{self.tag}", "мать", "Орлова", "Нина", "", "f", "", ""]]),
            "staff": (
                "school staff_number surname given_name patronymic gender role class subject phone email",
                [[self.tag, f"S{self.tag}", "Сторожев", "Пётр", "", "m", "guard", "", "", "", ""]]),
        }

    def _give_login(self, number: str) -> str:
        login, password = f"trial-{number.lower()}", f"Zv{secrets.token_hex(8)}7"
        self.demo.run("identity", "set-password", "--number", number, "--login", login, "--password-stdin", given=password + "\n")
        self.demo.facts.setdefault("signIns", []).append({"who": login, "login": login, "password": password})
        return login


def word(number: int) -> str:
    """Two letters that no other number has: people are told apart by their names."""
    return LETTERS[number // len(LETTERS)] + LETTERS[number % len(LETTERS)]


def latest_zone() -> ZoneInfo:
    """Where most of today is over, with an hour left of it. Somewhere in Russia that is at least nine in the morning."""
    hours = {zone: datetime.datetime.now(zone).hour for zone in map(ZoneInfo, ZONES)}
    return max((zone for zone in hours if hours[zone] < 23), key=hours.get)
