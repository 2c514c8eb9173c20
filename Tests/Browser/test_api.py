"""A town's program copies the demo school through a generated client, and follows the school's corrections by reading a period again."""

import contextlib
import datetime
import urllib.request
import uuid
from collections.abc import Iterator
from pathlib import Path

import pytest
from api_copy import SERVICES, Copy, Row, generate
from api_rows import STATEMENTS, stored
from conftest import PASSWORD, give_login, wait_for
from school import Demo

#: The copy covers so many days before today.
EARLIER_DAYS: int = 5


@contextlib.contextmanager
def issued(demo: Demo, code: str, scopes: list[str], grantors: list[str]) -> Iterator[str]:
    """Gives a key's secret once every service knows it, and revokes the key afterwards."""
    name = f"Copy {uuid.uuid4()}"
    numbers = [person["number"] for person in demo.facts["signIns"] if person["who"] in grantors]
    secret = demo.run(
        "identity", "api-key", "issue", "--school", code, "--name", name, "--last-day", demo.today + datetime.timedelta(days=1),
        *(f"--scope={scope}" for scope in scopes), *(f"--grantor={number}" for number in numbers))
    [[key, number]] = demo.ask(f"select id, number from identity.api_key where name = '{name}'")
    try:
        for service in SERVICES:
            arrives(demo, f"select 1 from {service}.directory_api_key where id = '{key}'")
        yield secret.strip()
    finally:
        demo.run("identity", "api-key", "revoke", number)


def arrives(demo: Demo, sql: str) -> None:
    wait_for(lambda: demo.ask(sql), sql)


@pytest.fixture
def copy(demo: Demo, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Copy]:
    resources = generate(demo, tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    [[school, town, town_code]] = demo.ask(
        "select s.id, t.id, t.code from identity.school s join identity.school t on t.id = s.municipality_id where s.code = 'demo'")
    with (
        issued(demo, "demo", ["roster", "passages", "money", "meals", "journal"], ["director", "accountant"]) as schools_key,
        issued(demo, town_code, ["town"], ["authorisedBody"]) as towns_key,
    ):
        places, keys = {"school": school, "municipality": town}, {"school": schools_key, "municipality": towns_key}
        with contextlib.closing(Copy(demo, resources, places, keys)) as made:
            yield made


def differences(copied: dict[str, Row], expected: dict[str, Row]) -> list[str]:
    found = [f"only in the copy: {row}" for key, row in copied.items() if key not in expected]
    for key, row in expected.items():
        if key not in copied:
            found.append(f"not in the copy: {row}")
        elif wrong := {name: (copied[key][name], value) for name, value in row.items() if copied[key][name] != value}:
            found.append(f"{key}, as copied and as stored: {wrong}")
    return found


def replace_and_compare(demo: Demo, copy: Copy, first: datetime.date, since: datetime.date) -> None:
    """Reads every list again from `since`, and compares all days from `first`. A list that a job changes meanwhile is read once more."""
    found = {}
    for operation in copy.resources:
        # The town's figures are recounted for earlier days too.
        begins = first if copy.resources[operation].scope == "town" else since
        after = stored(demo, operation, copy.places, first, demo.today)
        while True:
            before = after
            copy.replace(operation, begins, demo.today)
            wrong = differences(copy.rows[operation], before)
            if not wrong or (after := stored(demo, operation, copy.places, first, demo.today)) == before:
                break
        if wrong:
            found[operation] = [f"{len(wrong)} rows differ", *wrong[:3]]
    assert not found, "\n".join(f"{operation}: {line}" for operation, lines in found.items() for line in lines)


class Teacher:
    """The class teacher of 4 «А», with her own lessons since a day."""

    def __init__(self, demo: Demo, school: str, first: datetime.date) -> None:
        self.demo: Demo = demo
        [[number, school_class]] = demo.ask(f"""
            select p.roster_number, c.id from identity.class c join identity.role_held r on r.class_id = c.id
            join identity.person p on p.id = r.person_id
            where (c.school_id, c.grade, c.letter, r.role) = ('{school}', 4, 'А', 'classTeacher') and not r.ended limit 1""")
        self.browser: urllib.request.OpenerDirector = demo.sign_in(give_login(demo, number), PASSWORD)
        #: The address and the topic of each lesson.
        self.lessons: dict[str, list[str]] = {line[0]: line[1:] for line in demo.ask(f"""
            select id, format('/journal/classes/%s/lessons/%s/%s', class_id, day, number), topic from journal.lesson
            where class_id = '{school_class}' and subject in ('Математика', 'Русский язык')
                and day between '{first}' and '{demo.today}'""")}

    def write(self, lesson: str, pupil: str, text: str) -> None:
        address, topic = self.lessons[lesson]
        self.demo.send(self.browser, address, {f"cell-{pupil}": text, "topic": topic, "reason": "Ошибка при вводе"})

    def record_absence(self) -> None:
        """The demo may have no absence in her lessons."""
        [[lesson, pupil]] = self.demo.ask(f"""
            select l.id, p.person_id from journal.lesson l join identity.pupil p using (class_id)
            where l.id = any('{{{",".join(self.lessons)}}}') and not p.ended and coalesce(p.since_on, l.day) <= l.day
                and not exists (select from journal.mark where (lesson_id, person_id) = (l.id, p.person_id))
            order by l.day desc, p.person_id limit 1""")
        self.write(lesson, pupil, "н")


class Corrections:
    """Corrects records of the fourth and tenth grades through the school's forms. No login of the demo belongs to these grades."""

    def __init__(self, demo: Demo, copy: Copy) -> None:
        self.demo: Demo = demo
        self.copy: Copy = copy
        self.school: str = copy.places["school"]
        self.classes: list[str] = self.classes_of(grade=4)
        #: The rows that must change or vanish, by their operations.
        self.touched: list[tuple[str, Row]] = []

    def choose(self, operation: str, rows: list[Row]) -> Row:
        """Returns the newest of the rows that is not corrected yet."""
        row = max((row for row in rows if (operation, row) not in self.touched), key=lambda row: (row.get("day"), row["id"]))
        self.touched.append((operation, row))
        return row

    def classes_of(self, grade: int) -> list[str]:
        return [key for key, row in self.copy.rows["list_classes"].items() if row["grade"] == grade and not row["is_closed"]]

    def own(self, operation: str, grade: int = 4) -> list[Row]:
        """Returns a list's rows about the pupils of a grade."""
        classes = self.classes_of(grade)
        pupils = {key for key, row in self.copy.rows["list_pupils"].items() if row["class_id"] in classes}
        return [row for row in self.copy.rows[operation].values() if row.get("pupil_id", row.get("person_id", row["id"])) in pupils]

    def gradebook(self, teacher: Teacher) -> None:
        """A class teacher changes one mark, removes another and withdraws an absence."""
        marks = [
            row for row in self.own("list_marks")
            if row["lesson_id"] in teacher.lessons and (row["work"], row["attempt"]) == (1, 1) and row["value"] != "2"]
        absences = [row for row in self.own("list_absences") if row["lesson_id"] in teacher.lessons]
        for operation, rows, text in (("list_marks", marks, "2"), ("list_marks", marks, ""), ("list_absences", absences, "")):
            row = self.choose(operation, rows)
            teacher.write(row["lesson_id"], row["pupil_id"], text)

    def passages(self) -> None:
        """The guard moves one exit a minute back, and cancels another."""
        guard = self.demo.signed_in("guard")
        exits = [row for row in self.own("list_passages") if row["direction"] == "left" and row["occurred_at"]]
        exits = exits or self.own("list_passages")
        moved, cancelled = self.choose("list_passages", exits), self.choose("list_passages", exits)
        earlier = datetime.datetime.fromisoformat(moved["occurred_at"]) - datetime.timedelta(minutes=1)
        for row, form in ((moved, {"direction": moved["direction"], "at": f"{earlier:%H:%M}"}), (cancelled, {"take-back": "yes"})):
            self.demo.send(guard, f"/access/schools/{self.school}/passages/{row['id']}", form | {"reason": "Сверено с камерой"})

    def money(self) -> None:
        """The accountant takes a top-up and asks for the refund of a meal, which the director confirms."""
        accountant = self.demo.signed_in("accountant")
        disputed = {line[0] for line in self.demo.ask("select charge_id from ledger.refund_request")}
        charges = {
            row["sale_id"]: row["movement_id"] for row in self.own("list_movements", grade=10)
            if row["kind"] == "charge" and row["movement_id"] not in disputed}
        meal = self.choose("list_meals", [row for row in self.own("list_meals", grade=10) if row["id"] in charges])
        child, charge = meal["person_id"], charges[meal["id"]]
        request = {"id": uuid.uuid4(), "line": 0, "reason": "Обед не выдан"}
        self.demo.send(accountant, f"/ledger/children/{child}/charges/{charge}/refund", request)
        [[refund]] = self.demo.ask(f"select id from ledger.refund_request where charge_id = '{charge}'")
        self.demo.send(self.demo.signed_in("director"), f"/ledger/children/{child}/refunds/{refund}/confirmation", {})
        arrives(self.demo, f"select 1 from canteen.known_refund where charge_id = '{charge}'")
        account = self.choose("list_accounts", self.own("list_accounts"))
        form = {"id": uuid.uuid4(), "amount": "123", "receipt": f"API-{uuid.uuid4().hex[:6]}"}
        self.demo.send(accountant, f"/ledger/children/{account['person_id']}/top-ups", form)

    def move(self) -> None:
        """The office orders a pupil into a parallel class."""
        pupil = self.choose("list_pupils", self.own("list_pupils"))
        other = next(one for one in self.classes if one != pupil["class_id"])
        self.demo.send(self.demo.signed_in("curator"), f"/identity/schools/{self.school}/orders/new", {
            "kind": "otherClass", "pupil": pupil["id"], "class": other, "effective": self.demo.today, "signed": self.demo.today,
            "order": f"{uuid.uuid4().hex[:4]}-п"})
        arrives(self.demo, f"select 1 from identity.pupil where person_id = '{pupil['id']}' and class_id = '{other}'")


def test_a_generated_client_copies_the_school_and_its_corrections(demo: Demo, copy: Copy) -> None:
    assert copy.resources.keys() == STATEMENTS.keys()
    first = demo.today - datetime.timedelta(days=EARLIER_DAYS)
    teacher = Teacher(demo, copy.places["school"], first)
    teacher.record_absence()
    replace_and_compare(demo, copy, first, since=first)
    assert [operation for operation, rows in copy.rows.items() if not rows] == []

    pages = list(copy.pages("list_passages", demo.today, demo.today))
    assert len(pages) <= 2 and sum(map(len, pages)) > len(copy.rows["list_pupils"])

    corrections = Corrections(demo, copy)
    corrections.gradebook(teacher)
    corrections.passages()
    corrections.money()
    corrections.move()
    since = min(datetime.date.fromisoformat(row["day"]) for _, row in corrections.touched if "day" in row)
    replace_and_compare(demo, copy, first, since)
    outcomes = [
        (operation, "gone" if row["id"] not in copy.rows[operation] else "same" if copy.rows[operation][row["id"]] == row else "changed")
        for operation, row in corrections.touched]
    assert outcomes == [
        ("list_marks", "changed"), ("list_marks", "gone"), ("list_absences", "gone"), ("list_passages", "changed"),
        ("list_passages", "gone"), ("list_meals", "gone"), ("list_accounts", "changed"), ("list_pupils", "changed")]

    account = next(row["account_id"] for row in copy.rows["list_movements"].values() if row["kind"] == "refund")
    lines = sorted((row for row in copy.rows["list_movements"].values() if row["account_id"] == account), key=lambda row: row["position"])
    assert list(copy.pages("list_movements", first, demo.today, account_id=uuid.UUID(account), limit=1)) == [[line] for line in lines]
