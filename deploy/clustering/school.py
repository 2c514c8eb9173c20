"""A school of one class, which is quick to load: pupils with cards and money, a teacher, a parent, a till, a gate and a terminal."""

import datetime
import json
import os
import secrets
import time

from hours import best_zone
from school import LISTS, SCHOOL, Demo, rows, write
from stack import secrets_file
from stack.layout import SERVICES
from stack.servers import wait_until

from clustering.installation import Installation
from clustering.traffic import Phase

CLASS = "5А"


def describe(installation: Installation) -> Demo:
    """The installation as the demo's programs want to be told of it."""
    layout = installation.layout
    facts = {
        "address": layout.public_address, "authority": str(layout.authority), "postgres": installation.database.administrator(),
        "management": installation.broker.management(), "zone": best_zone(datetime.datetime.now(datetime.UTC)),
        "services": {name: {"binary": str(installation.program(name)), "config": str(layout.config_file(name))} for name in SERVICES},
    }
    secrets_file.write_private(layout.demo, json.dumps(facts, indent=1))
    os.environ["ZVONOK_DEMO"] = str(layout.demo)
    return Demo()


def load(installation: Installation) -> Demo:
    print("loading a school of one class", flush=True)
    demo = describe(installation)
    folder = installation.layout.folder / "lists"
    folder.mkdir()
    pupils = [line for line in rows(LISTS / "pupils.csv") if line["class"] == CLASS]
    numbers = {line["pupil_number"] for line in pupils}
    lists = {
        "school": [line | {"time_zone": demo.facts["zone"]} for line in rows(LISTS / "school.csv")],
        "classes": [line for line in rows(LISTS / "classes.csv") if line["class"] == CLASS],
        "pupils": pupils,
        "guardians": [line for line in rows(LISTS / "guardians.csv") if line["pupil_number"] in numbers],
        "staff": [line for line in rows(LISTS / "staff.csv") if line["role"] == "classTeacher" and line["class"] == CLASS],
        "cards": [line for line in rows(LISTS / "cards.csv") if line["person_number"] in numbers],
    }
    for name, lines in lists.items():
        write(folder / f"{name}.csv", list(lines[0]), [list(line.values()) for line in lines])
    demo.run("identity", "import-roster", *(folder / f"{name}.csv" for name in lists if name != "cards"), "--wait")
    for table in ("ledger.meals_account where pupil_version > 0", *(f"{service}.directory_pupil" for service in SERVICES[1:])):
        wait_for_rows(demo, table, len(pupils))
    demo.run("access", "import-cards", folder / "cards.csv", "--wait", "--school", SCHOOL)
    demo.run("canteen", "import-products", LISTS / "products.csv", "--school", SCHOOL)
    load_journal(installation, demo, lists["staff"][0]["staff_number"])
    terminal = demo.run("ledger", "partners", "add", "terminal", "--title", "Терминал", "--dialect", "osmp", "--from", "127.0.0.0/8")
    demo.save(
        cards={line["person_number"]: line["number"] for line in lists["cards"]},
        devices={"gate": json.loads(demo.run("access", "register-device", "--name", "gate", "--place", "Вход", "--school", SCHOOL))},
        till=json.loads(demo.run("canteen", "register-till", "--name", "Касса", "--school", SCHOOL)),
        partner=dict(line.split(None, 1) for line in terminal.strip().splitlines()),
        family=[lists["guardians"][0]["pupil_number"]],
        signIns=[
            sign_in(demo, "teacher", lists["staff"][0]["staff_number"]), sign_in(demo, "parent", lists["guardians"][0]["guardian_number"])])
    return demo


def bring(installation: Installation, demo: Demo, service: str, command: str, lines: list[dict[str, str]]) -> None:
    """Imports a list by a service's command."""
    file = installation.layout.folder / "lists" / f"{command}.csv"
    write(file, list(lines[0]), [list(line.values()) for line in lines])
    demo.run(service, command, file, *(["--school", SCHOOL] if service != "identity" else []))


def day(demo: Demo, ahead: int) -> str:
    return str(demo.today + datetime.timedelta(days=ahead))


def bring_calendar(installation: Installation, demo: Demo, holidays: list[dict[str, str]]) -> None:
    """A list replaces the whole calendar, so each one makes today a school day, also at a weekend."""
    bring(installation, demo, "journal", "import-calendar", [{"date": day(demo, 0), "works_as": "mon", "name": "Учебный день"}, *holidays])


def load_journal(installation: Installation, demo: Demo, teacher: str) -> None:
    """A term around today, which is a school day, and one lesson on each weekday."""
    week = [
        {"class": CLASS, "day": weekday, "number": "1", "subject": "Математика", "teacher": teacher, "room": "101"}
        for weekday in ("mon", "tue", "wed", "thu", "fri")]
    bring(installation, demo, "journal", "import-bells", rows(LISTS / "bells.csv"))
    bring(installation, demo, "journal", "import-terms", [{"name": "Четверть", "starts": day(demo, -20), "ends": day(demo, 20)}])
    bring_calendar(installation, demo, [])
    bring(installation, demo, "journal", "import-timetable", week)


def change(installation: Installation, demo: Demo, phase: Phase, step: int) -> None:
    """What the school enters before an upgrade and after each of its steps: a newcomer, a holiday, a topic, a mark and an absence."""
    pupils = rows(LISTS / "pupils.csv")
    newcomer = [line for line in pupils if line["class"] == "5Б"][step] | {"class": CLASS}
    numbers = [line["pupil_number"] for line in pupils if line["class"] == CLASS]
    lesson = {"date": day(demo, 0), "number": "1"}
    bring(installation, demo, "identity", "import-roster", [newcomer])
    bring_calendar(installation, demo, [{"date": day(demo, step + 2), "works_as": "holiday", "name": "Карантин"}])
    # An imported lesson is published only once it has a topic or homework.
    bring(installation, demo, "journal", "import-lessons", [lesson | {"class": CLASS, "subject": "Математика", "topic": f"Тема {step}"}])
    bring(installation, demo, "journal", "import-marks", [lesson | {"pupil_number": numbers[step], "subject": "Математика", "value": "5"}])
    bring(installation, demo, "journal", "import-absences", [lesson | {"pupil_number": numbers[-1 - step], "state": "absent"}])
    phase.marked.append(numbers[step])
    phase.absent.append(numbers[-1 - step])


def wait_for_rows(demo: Demo, table: str, count: int) -> None:
    def is_there() -> bool:
        time.sleep(0.3)
        return int(demo.ask(f"select count(*) from {table}")[0][0]) >= count

    wait_until(f"{table} has {count} rows", 120, is_there)


def sign_in(demo: Demo, who: str, number: str) -> dict[str, str]:
    password = f"Zv{secrets.token_hex(8)}7"
    demo.run("identity", "set-password", "--number", number, "--login", f"demo-{who}", "--password-stdin", given=password + "\n")
    return {"who": who, "login": f"demo-{who}", "password": password}
