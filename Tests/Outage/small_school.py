"""One class beside the demo school, whose morning the trial decides: five pupils with cards and mothers, and one gate."""

import datetime
import email
import email.policy
import json
import secrets
import subprocess
import urllib.request
from pathlib import Path

from letters import inbox
from school import Demo, write
from waiting import awaited

PUPILS = ["Агеев", "Белов", "Власов", "Гусев", "Дроздов"]
PASSWORD = "Sirenevyj4Tuman9"
WEEK = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]


class SmallSchool:
    def __init__(self, demo: Demo, folder: Path) -> None:
        self.demo, self.folder = demo, folder
        self.code = f"OUT{secrets.randbelow(10**6)}"
        self.name = f"Школа {self.code}"
        self.cards = [f"04{secrets.token_hex(5).upper()}AB" for _ in PUPILS]
        self._enter_people()
        pupils = demo.ask(f"select id, class_id, school_id from journal.directory_pupil where {self._are_ours} order by roster_number")
        self.pupils = [row[0] for row in pupils]
        _, self.class_id, self.id = pupils[0]
        self._enter_day()
        self.gate = json.loads(demo.run("access", "register-device", "--name", self.code.lower(), "--place", "Вход", "--school", self.name))

    @property
    def _are_ours(self) -> str:
        return f"roster_number like '{self.code}-%'"

    def _file(self, name: str, header: str, lines: list[list[object]]) -> Path:
        write(self.folder / f"{name}.csv", header.split(), lines)
        return self.folder / f"{name}.csv"

    def _enter_people(self) -> None:
        code, born = self.code, f"{self.demo.today.year - 11}-03-04"
        self.demo.run(
            "identity", "import-roster", "--wait",
            self._file("school", "school name time_zone modules", [[code, self.name, self.demo.zone.key, "canteen;entrance;wallet"]]),
            self._file("classes", "school class", [[code, "5А"]]),
            self._file("pupils", "school class pupil_number surname given_name gender birth_date",
                       [[code, "5А", f"{code}-P{place}", surname, "Иван", "m", born] for place, surname in enumerate(PUPILS)]),
            self._file("guardians", "pupil_number guardian_number relation surname given_name gender email",
                       [[f"{code}-P{place}", f"{code}-M{place}", "мать", f"{surname}а", "Нина", "f", self.address(place)]
                        for place, surname in enumerate(PUPILS)]),
            self._file("staff", "school staff_number surname given_name gender role class subject",
                       [[code, f"{code}-T", "Громова", "Анна", "f", role, own, "Математика"]
                        for role, own in (("subjectTeacher", ""), ("classTeacher", "5А"), ("tutor", ""))]))
        for table, count in (("journal.directory_person", 11), ("journal.directory_pupil", 5), ("access.directory_pupil", 5)):
            sql = f"select 1 from {table} where {self._are_ours} having count(*) = {count}"
            awaited(f"the people in {table}", lambda sql=sql: self.demo.ask(sql))

    def _enter_day(self) -> None:
        today, month = self.demo.today, datetime.timedelta(days=30)
        lessons = range(1, 6)
        for service, what, header, lines, *more in [
            ("journal", "terms", "name starts ends", [["1 четверть", today - month, today + month]]),
            ("journal", "calendar", "date works_as name", [[today, "fri", "Учебный день"]]),
            ("journal", "bells", "number starts ends", [[number, f"{7 + number:02}:00", f"{7 + number:02}:45"] for number in lessons]),
            ("journal", "timetable", "class day number subject teacher",
             [["5А", day, number, "Математика", f"{self.code}-T"] for day in WEEK for number in lessons], "--from", today),
            ("access", "cards", "person_number kind number",
             [[f"{self.code}-P{place}", "serviceCard", card] for place, card in enumerate(self.cards)]),
            ("canteen", "menu", "date meal dish yield_g kcal price_rub", [[today, "Обед", "Суп", 200, 150, "80.00"]]),
        ]:
            self.demo.run(service, f"import-{what}", self._file(what, header, lines), *more, "--school", self.name)

    def address(self, pupil: int) -> str:
        return f"{self.code.lower()}-{pupil}@example.org"

    def signed_in(self, who: str) -> urllib.request.OpenerDirector:
        number = f"{self.code}-{who}"
        self.demo.run("identity", "set-password", "--number", number, "--login", number.lower(), "--password-stdin", given=PASSWORD + "\n")
        return self.demo.sign_in(number.lower(), PASSWORD)

    def mother(self, pupil: int) -> urllib.request.OpenerDirector:
        """Signs a pupil's mother in, with the consents without which she gets no alert."""
        browser = self.signed_in(f"M{pupil}")
        [[text]] = self.demo.ask(
            "select id from identity.consent_text where purpose = 'personal-data' and school_id is null order by version desc limit 1")
        for place in ("profile", f"children/{self.pupils[pupil]}"):
            self.demo.send(browser, f"/identity/{place}/consents/{text}", {"given": "yes"})
        return browser

    def enter(self, pupil: int) -> None:
        publish(self.demo, self.gate, self.cards[pupil], "in")

    def letters(self, pupil: int) -> str:
        """The text of all that a pupil's mother has been mailed."""
        own = [one["id"] for one in json.loads(inbox(self.demo))["messages"] if self.address(pupil) in one["recipients"]["to"]]
        letters = [email.message_from_string(inbox(self.demo, f"/messages/{one}.source"), policy=email.policy.default) for one in own]
        return " ".join(word for letter in letters for word in letter.get_body(("plain",)).get_content().split())


def publish(demo: Demo, gate: dict[str, str], card: str, way: str) -> None:
    """Sends one reading, and returns when the broker has it."""
    now = datetime.datetime.now(demo.zone)
    reading = {"boot": 1, "seq": int(now.timestamp() * 1000), "at": now.isoformat(timespec="seconds"), "card": card, "direction": way}
    host, port = demo.facts["mqtt"].split(":")
    command = ["mosquitto_pub", "-h", host, "-p", port, "-u", gate["user"], "-P", gate["password"], "-i", gate["user"], "-q", "1",
               "-t", gate["mqttTopic"], "-m", json.dumps(reading)]
    awaited("the broker takes a reading", lambda: subprocess.run(command, capture_output=True, timeout=30).returncode == 0)
