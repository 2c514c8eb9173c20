"""A second, small school. It keeps its marks in another system, has no timetable, and began with opening balances (BS-1, BS-3, IN-1)."""

import datetime
import json
import os
from pathlib import Path
from typing import NamedTuple

import heard
import municipality
from hours import BELLS, OPENING, Clock
from past import passages
from school import Demo, derived, write
from sign_ins import give_consents, give_sign_in, signed_in_once
from talk import upload
from till import BUN
from waiting import awaited

CODE, NAME = "small", "Школа «Сосновая»"
GRADEBOOK = {"gradebook_name": "Моя школа", "gradebook_address": "https://myschool.example.org"}
GATE = "small-gate"
#: The name and the number are made up; the check digit fits.
FORMER_OPERATOR = {"name": "ООО «Карта школьника»", "inn": "0001000035"}
DIRECTOR, CURATOR, ACCOUNTANT, TEACHER = "VS01", "VS02", "VS03", "VS04"
#: Number, surname, given name, patronymic, role and class. No class of the first school has this letter.
STAFF = [
    (DIRECTOR, "Боровикова", "Лидия", "Степановна", "director", ""), (CURATOR, "Хвоина", "Алла", "Юрьевна", "curator", ""),
    (ACCOUNTANT, "Смолина", "Раиса", "Петровна", "accountant", ""), (TEACHER, "Ельникова", "Зоя", "Олеговна", "classTeacher", "3С"),
    ("VS05", "Кедрова", "Инна", "Львовна", "classTeacher", "7С"),
]
#: The class teachers also teach, so they may lead clubs.
SUBJECTS = {TEACHER: "Начальные классы", "VS05": "Математика"}
#: The class, the surname in its masculine form, the given name, the patronymic, the mother's given name, and the balance in roubles.
FAMILIES = [
    ("3С", "Брусникин", "Матвей", "Олегович", "Ирина", 850), ("3С", "Вересков", "Алиса", "Игоревна", "Елена", 420),
    ("3С", "Грибанов", "Тимофей", "Павлович", "Ольга", 1200), ("3С", "Дубравин", "Кира", "Андреевна", "Юлия", 0),
    ("3С", "Живицын", "Глеб", "Романович", "Марина", 310), ("3С", "Клюквин", "Вера", "Денисовна", "Нина", -128),
    ("7С", "Лапников", "Захар", "Ильич", "Светлана", 640), ("7С", "Морошкин", "Дарья", "Сергеевна", "Татьяна", 275),
    ("7С", "Опушкин", "Степан", "Антонович", "Лариса", 930), ("7С", "Полянкин", "Ева", "Борисовна", "Галина", -45),
    ("7С", "Рябинкин", "Фёдор", "Егорович", "Надежда", 150), ("7С", "Шишков", "Таисия", "Юрьевна", "Любовь", 505),
]
#: After how many lessons each class goes home.
LESSONS = {"3С": 4, "7С": 6}


class Pupil(NamedTuple):
    number: str
    school_class: str
    #: The surname, the given name and the patronymic.
    name: tuple[str, str, str]
    gender: str
    mother: tuple[str, str]
    card: str
    former_account: str
    balance: int


def listed_pupils() -> list[Pupil]:
    found = []
    for place, (school_class, surname, given, patronymic, mother, balance) in enumerate(FAMILIES, 1):
        is_girl = patronymic.endswith("на")
        found.append(Pupil(
            f"VP{place:02d}", school_class, (surname + "а" * is_girl, given, patronymic), "f" if is_girl else "m", (surname + "а", mother),
            f"7E00E5{0xA100 + place:04X}", f"00412007{place:02d}", balance))
    return found


PUPILS = listed_pupils()
#: The mother of the first pupil signs in.
MOTHER = "VR01"


def folder_of(demo: Demo) -> Path:
    folder = demo.file.parent / "lists" / CODE
    folder.mkdir(exist_ok=True)
    return folder


def found(demo: Demo) -> str:
    """Enters the school once. The first school must be complete, because its year and its menu are copied."""
    if os.environ.get("ZVONOK_ONE_SCHOOL"):
        return "the small school: left out"
    if demo.facts.get("smallSchool"):
        return f"the small school: {NAME}, as before"
    school = enter_people(demo)
    copy_year(demo)
    demo.run("canteen", "copy-menu", "--from", "demo", "--to", CODE)
    enter_class_days(demo, school)
    equip(demo)
    total = bring_balances(demo, school)
    demo.send(signed_in_once(demo, CURATOR), f"/identity/schools/{school}/privacy", {
        "name": NAME, "address": "г. Самара, ул. Сосновая, д. 2", "responsible": "Куратор школы, office@small.example.org",
        "policy": "Это демонстрационная школа: все люди и данные в ней выдуманы."})
    give_consents(demo, "small-guardian")
    demo.save(smallSchool=school)
    return f"the small school: {NAME}, with {len(PUPILS)} pupils and opening balances of {total} roubles"


def enter_people(demo: Demo) -> str:
    """Imports the roster, places the school in the municipality, and gives the school's identifier."""
    folder = folder_of(demo)
    lists = {
        "school": (["school", "name", "time_zone", "modules", "second_factor", *GRADEBOOK],
                   [[CODE, NAME, demo.facts["zone"], "canteen;entrance;wallet;no-gradebook", "no", *GRADEBOOK.values()]]),
        "classes": (["school", "class"], [[CODE, name] for name in LESSONS]),
        "pupils": (["school", "class", "pupil_number", "surname", "given_name", "patronymic", "gender", "birth_date"], [
            [CODE, one.school_class, one.number, *one.name, one.gender, f"{demo.today.year - 7 - int(one.school_class[0])}-{month:02d}-15"]
            for month, one in enumerate(PUPILS, 1)]),
        "guardians": (["pupil_number", "guardian_number", "relation", "surname", "given_name", "patronymic", "gender", "phone", "email"], [
            [one.number, f"VR{place:02d}", "мать", *one.mother, "Викторовна", "f", f"+7000666{place:04d}", f"sosna{place:02d}@example.org"]
            for place, one in enumerate(PUPILS, 1)]),
        "staff": (["school", "staff_number", "surname", "given_name", "patronymic", "gender", "role", "class", "subject", "email"], [
            [CODE, number, *name, "f", *held, SUBJECTS.get(number, ""), f"{number.lower()}@small.example.org"]
            for number, *name, role, school_class in STAFF
            for held in [(role, school_class), *[("subjectTeacher", "")] * (number in SUBJECTS)]]),
    }
    for name, (header, lines) in lists.items():
        write(folder / f"{name}.csv", header, lines)
    demo.run("identity", "import-roster", *(folder / f"{name}.csv" for name in lists), "--wait")
    demo.run("identity", "place-school", "--school", CODE, "--municipality", municipality.CODE)
    for who, number in (("small-director", DIRECTOR), ("small-teacher", TEACHER), ("small-guardian", MOTHER)):
        give_sign_in(demo, who, number)
    heard.await_pupils(demo, [one.number for one in PUPILS])
    return str(demo.ask(f"select id from identity.school where code = '{CODE}'")[0][0])


def copy_year(demo: Demo) -> None:
    """Takes the first school's terms, bells and days off, and so learns on the days that the demo has declared school days."""
    demo.run("journal", "copy-year", "--from", "demo", "--to", CODE, "--replace", "holidays")


def enter_class_days(demo: Demo, school: str) -> None:
    classes = [one for [one] in demo.ask(f"select id from identity.class where school_id = '{school}' and not ended")]
    demo.send(demo.signed_in("small-director"), f"/journal/schools/{school}/school-year/class-days", {
        "class": classes, "weekday": [1, 2, 3, 4, 5], "start": "08:30", "from": demo.today})


def equip(demo: Demo) -> None:
    """Issues the cards, and registers a turnstile and a till."""
    cards = folder_of(demo) / "cards.csv"
    write(cards, ["person_number", "kind", "number"], [[one.number, "serviceCard", one.card] for one in PUPILS])
    demo.run("access", "import-cards", cards, "--wait", "--school", CODE)
    if not demo.ask(f"select 1 from access.device where name = '{GATE}'"):
        demo.run("access", "register-device", "--name", GATE, "--place", "Вход", "--school", CODE)
    if "smallTill" not in demo.facts:
        demo.save(smallTill=json.loads(demo.run("canteen", "register-till", "--name", "Буфет", "--school", CODE)))


def bring_balances(demo: Demo, school: str) -> int:
    """The director loads and sends the former operator's list, and the accountant confirms it. Gives the total in roubles."""
    director, accountant = demo.signed_in("small-director"), signed_in_once(demo, ACCOUNTANT)
    heads, accounts = (f"/{service}/schools/{school}/opening-balances" for service in ("canteen", "ledger"))
    total = sum(one.balance for one in PUPILS)
    if not demo.send(director, heads)["sent"]:
        lines = ["ФИО;Класс;Лицевой счёт;Остаток"]
        lines += [f"{' '.join(one.name)};{one.school_class};{one.former_account};{one.balance},00" for one in PUPILS]
        preview = upload(demo, director, f"/canteen/schools/{school}/balance-lists", {}, "остатки.csv", "\n".join(lines).encode(), "file")
        demo.send(director, preview, {})
        draft = awaited("the list of balances is loaded", lambda: demo.send(director, heads).get("draft"))
        demo.send(director, heads, {"list": draft["id"], "day": demo.today - datetime.timedelta(days=1), "total": total})
    if not demo.send(accountant, accounts)["decided"]:
        demo.send(accountant, f"/ledger/schools/{school}/holders", {"kind": "school"})
        waiting = awaited("the accountant has the list of balances", lambda: demo.send(accountant, accounts).get("list"))
        demo.send(accountant, accounts, {"list": waiting, "held-by": "operator", **FORMER_OPERATOR})
    return total


def play(demo: Demo, clock: Clock) -> None:
    """Plays the day up to now, once: all pupils but the last come, and some buy a bun before the lessons."""
    if not demo.facts.get("smallSchool") or demo.facts.get("smallDay") == str(demo.today):
        return
    copy_year(demo)
    comes = {one: OPENING + 2 + place for place, one in enumerate(PUPILS[:-1])}
    touches = []
    for user, (one, enters) in enumerate(comes.items(), 1):
        leaves = BELLS[LESSONS[one.school_class]][1] + 5 + user
        touches += [(clock.moment(minute), user, state) for state, minute in enumerate((enters, leaves)) if clock.is_over(minute)]
    folder = folder_of(demo)
    (folder / "today.dat").write_text("".join(passages.line(*touch) for touch in sorted(touches)))
    write(folder / "users.csv", ["user", "person_number"], [[user, one.number] for user, one in enumerate(comes, 1)])
    demo.run("access", "import-log", folder / "today.dat", "--device", GATE, "--users", folder / "users.csv", may_refuse_lines=True)

    till, key = demo.opener(), {"Authorization": f"Bearer {demo.facts['smallTill']['key']}"}
    goods = json.loads(demo.patient(till, "/canteen/tills/self/goods", headers=key)[1])["items"]
    bun = next(item["item"] for item in goods if item["name"] == BUN)
    for one in list(comes)[::2]:
        sold_at = clock.moment(comes[one] + 10).astimezone(datetime.UTC)
        status, text = demo.patient(till, "/canteen/tills/self/sales", headers=key, data={
            "saleID": derived(demo.facts["smallSchool"], f"{demo.today} {one.number}"), "card": one.card,
            "items": [{"item": bun, "quantity": 1}], "soldAt": sold_at.strftime("%Y-%m-%dT%H:%M:%SZ")})
        if status != 200:
            raise SystemExit(f"the small school's till: {status} {text[:300]}")
    # A day that is played before the first bell is moved back, so playing it again would add passages.
    demo.save(smallDay=str(demo.today))
