"""The stages of two summers. trial.py runs each by its name, on its season's clock, against the running school."""

import contextlib
import datetime
import io
import json
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse
import urllib.request
import uuid
import zipfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "deploy" / "demo"), str(ROOT / "Tests" / "Operations")]
import census  # noqa: E402
import curator  # noqa: E402
import first_morning  # noqa: E402
import manual  # noqa: E402
import preparing  # noqa: E402
from census import expect, expect_same  # noqa: E402
from curriculum import LATE_GRADE, grade  # noqa: E402
from forms import Browser  # noqa: E402
from school import LISTS, SCHOOL, Demo, rows, write  # noqa: E402
from seasons import first_school_day  # noqa: E402

demo = Demo()
FOLDER = demo.file.parent / "lists"
#: What a stage leaves for the later ones.
NOTES = demo.file.parent / "summer-notes.json"
SCHOOL_ID = demo.ask(f"select id from identity.school where name = '{SCHOOL}'")[0][0]
CHANGE = f"/identity/schools/{SCHOOL_ID}/year-change"
#: The school year that ends in the first summer.
YEAR = demo.facts["firstYear"]
FIRST_DAY = first_school_day(demo.today.year)
#: In June this class graduates by an order, and the first pupil of that one leaves by another.
GRADUATING, LEAVING = "11А", "9Б"
HOMEWORK = "Принести гербарий, собранный летом."
#: There are four ninth classes and three tenth ones.
FINISHING = "9Г"
#: By class, what becomes of its first pupil. The first two have a debt, from which the decision is proposed.
EXCEPTIONS = {"7А": "conditional", "9А": "awaits", "2А": "repeats", "8Б": "leaves"}
#: The family's sons go from 3Б and 5Б to 4Б and 6Б. By class, whether they should find what was announced to it in May.
ANNOUNCED = {"3Б": True, "4Б": False, "6Б": False}


def noted() -> dict[str, Any]:
    return json.loads(NOTES.read_text()) if NOTES.exists() else {}


def note(**facts: object) -> None:
    NOTES.write_text(json.dumps(noted() | facts, ensure_ascii=False))


def classes() -> dict[str, str]:
    return dict(demo.ask(f"select grade || letter, id from identity.class where school_id = '{SCHOOL_ID}' and not ended"))


def people() -> dict[str, str]:
    """By their numbers in the lists."""
    return dict(demo.ask("select roster_number, id from identity.person where roster_number is not null"))


def first_of(school_class: str) -> str:
    return next(line["pupil_number"] for line in rows(LISTS / "pupils.csv") if line["class"] == school_class)


def awaited(what: str, find: Callable[[], Any], seconds: int = 900) -> Any:
    end = time.monotonic() + seconds
    while not (found := find()):
        if time.monotonic() > end:
            raise SystemExit(f"{what}: not within {seconds} s")
        time.sleep(2)
    return found


def download(who: str, path: str) -> bytes:
    with demo.signed_in(who).open(demo.facts["address"] + path, timeout=600) as answer:
        return answer.read()


def post(who: str, path: str, form: dict[str, Any] | None = None) -> None:
    """A form that may take long, sent once."""
    body = urllib.parse.urlencode(form or {}, doseq=True).encode()
    request = urllib.request.Request(demo.facts["address"] + path, data=body, headers={"Origin": demo.facts["address"]})
    demo.signed_in(who).open(request, timeout=300).close()


def report_cards() -> dict[str, object]:
    """Of the family's two sons as their mother reads them: the class, and each subject's marks, average and result."""
    mother, known, cards = demo.signed_in("guardian"), people(), {}
    for son in demo.facts["family"]:
        for period in (f"{YEAR}-3", f"{YEAR}-4", f"{YEAR}"):
            page = demo.send(mother, f"/journal/children/{known[son]}/results?period={period}")
            cards[f"{son} {period} class"] = page["className"]
            # While a period goes on, its subjects without marks are listed too.
            for subject in (one for one in page["subjects"] if one["marks"] or one.get("result")):
                cards[f"{son} {period} {subject['name']}"] = [subject.get(field) for field in ("marks", "average", "result")]
    return cards


def expect_past_kept() -> None:
    expect_same(report_cards(), noted()["reportCards"], "last year's report cards are what they were in May")
    for who in ("guardian", "class-teacher"):
        page = demo.send(demo.signed_in(who), "/notifier/announcements")
        titles = {row["title"] for row in page["news"] + page["past"]}
        expect_same({name: f"Поход {name}" in titles for name in ANNOUNCED}, ANNOUNCED, f"the {who} has the old class's news alone")


def followed(state: str) -> dict[str, Any]:
    opener = demo.signed_in("curator")

    def look() -> dict[str, Any] | None:
        page = demo.send(opener, CHANGE)
        return page if page["state"] == state and page["isFollowed"] else None

    return awaited(f"all services follow the change that is {state}", look)


def decided_places(before: census.Census) -> dict[str, str]:
    """Worked out from the decisions alone."""
    known = people()
    exceptions = {known[first_of(name)]: decision for name, decision in EXCEPTIONS.items()}
    places = {known[line["pupil_number"]]: line["class"] for line in rows(FOLDER / "newcomers.csv")}
    for pupil, name in before["places"].items():
        if exceptions.get(pupil) in ("awaits", "repeats"):
            places[pupil] = name
        elif exceptions.get(pupil) != "leaves" and name != FINISHING and grade(name) < 11:
            places[pupil] = f"{grade(name) + 1}{name[-1]}"
    return places


def kill_when(service: str, sql: str) -> threading.Thread:
    """Kills a service of the trial with -9 as soon as a question finds a row, and keeps it down."""
    def watch() -> None:
        while not demo.ask(sql):
            time.sleep(0.02)
        (Path(demo.facts["folders"]["hold"]) / service).touch()
        os.kill(int((Path(demo.facts["folders"]["pids"]) / service).read_text()), signal.SIGKILL)
        print(f"  killed {service}", flush=True)

    watcher = threading.Thread(target=watch, daemon=True)
    watcher.start()
    return watcher


def revive(service: str) -> None:
    (Path(demo.facts["folders"]["hold"]) / service).unlink(missing_ok=True)
    demo.patient(demo.opener(), f"/{service}/openapi.json")


def may() -> None:
    """The year ends: its marks are set and closed, most textbooks come back, and classes are told of their outings."""
    known, homes = people(), classes()
    taught = {(line["class"], line["subject"]) for line in rows(LISTS / "timetable.csv")}
    marks = [[line["pupil_number"], YEAR, grade(name), "year", subject, 3 + (place + len(subject)) % 3, demo.today]
             for place, line in enumerate(rows(LISTS / "pupils.csv")) for name, subject in sorted(taught)
             if line["class"] == name and name in ("3Б", "5Б")]
    debts = [[first_of(name), YEAR, grade(name), "year", "Алгебра", 2, demo.today] for name in list(EXCEPTIONS)[:2]]
    write(FOLDER / "year.csv", ["pupil_number", "year", "grade", "part", "subject", "value", "date"], marks + debts)
    print("  " + demo.run("journal", "import-results", FOLDER / "year.csv", "--school", SCHOOL).strip())
    for one in range(1, 12):
        post("director", f"/journal/schools/{SCHOOL_ID}/closings?year={YEAR}&part=year&grade={one}")
    librarian = demo.signed_in("librarian")
    for name, home in homes.items():
        loans = demo.ask("select l.id, l.person_id from access.library_loan l join access.library_book b on b.id = l.book_id"
                         " join access.directory_pupil p on p.id = l.person_id"
                         f" where p.class_id = '{home}' and b.kind = 'textbook' and l.returned_on is null")
        # The first pupil of each class has forgotten his.
        if back := [loan for loan, pupil in loans if pupil != known[first_of(name)]]:
            demo.send(librarian, f"/access/classes/{home}/textbooks/return", {"loan": back})
    deputy = demo.signed_in("deputyHead")
    for name in ANNOUNCED:
        demo.send(deputy, "/notifier/announcements", {
            "headline": f"Поход {name}", "text": "Собираемся у школы в девять.", "until": str(demo.today + datetime.timedelta(days=5)),
            "people": ["guardians", "classTeachers"], "class": homes[name]})
    census.take(demo)
    cards = report_cards()
    expect(sum(1 for card in cards.values() if isinstance(card, list) and card[2]) > 30, "the report cards have marks and results")
    note(reportCards=cards)


def homework() -> None:
    """The teacher of 3Б sets a task for the first day of September."""
    teacher = demo.signed_in("class-teacher")
    lesson = demo.send(teacher, demo.send(teacher, "/journal/gradebook")["classes"][0]["address"])["address"]
    Browser(demo, "class-teacher").submit(f"{lesson}/homework", typed={"text": HOMEWORK, "due": str(FIRST_DAY)})


def june() -> None:
    """Orders come before the change: an eleventh class graduates, and a ninth-grader leaves."""
    if "spring" not in noted():
        note(spring=census.take(demo))
    spring, leaver = noted()["spring"], people()[first_of(LEAVING)]
    office, form = Browser(demo, "curator"), f"/identity/schools/{SCHOOL_ID}/orders/new"
    council = {"council": "8", "council-on": str(demo.today)}
    # A stage that has failed is played again from its start.
    places = dict(demo.ask(census.QUESTIONS["places"]))
    if GRADUATING in places.values():
        office.submit(f"{form}?kind=graduation&from={classes()[GRADUATING]}&all=yes", typed={"order": "61-у"} | council)
    if leaver in places:
        leaving = {"order": "62-у", "reason": "finished", "effective": str(demo.today)}
        office.submit(f"{form}?kind=leaving&pupil={leaver}", typed=leaving | council)
    stayers = {pupil: name for pupil, name in spring["places"].items() if name != GRADUATING and pupil != leaver}
    census.expect_changed(census.take(demo), spring, stayers)


def list_newcomers() -> None:
    youngest = [line for line in rows(LISTS / "pupils.csv") if grade(line["class"]) == 1]
    lines = []
    for place, line in enumerate(youngest):
        others = youngest[place + 1:] + youngest
        given = next(other for other in others if other["gender"] == line["gender"])["given_name"]
        born = datetime.date(demo.today.year - 7, 1, 10) + datetime.timedelta(days=place * 3)
        number = f"N{demo.today:%y}{place + 1:02d}"
        lines.append([line["class"], number, line["surname"], given, line["patronymic"], line["gender"], born])
    header = ["class", "pupil_number", "surname", "given_name", "patronymic", "gender", "birth_date"]
    write(FOLDER / "newcomers.csv", header, lines)
    print(f"  {len(lines)} first-graders wait in {FOLDER / 'newcomers.csv'}")


def expect_cards_ended_overnight(before: census.Census) -> None:
    awaited("the leavers' cards end", lambda: not demo.ask(
        "select 1 from access.card c join identity.pupil p using (person_id) where p.ended and c.status <> 'ended'"))
    census.expect_cards_ended(census.take(demo), before)


def august() -> None:
    """The school is back from its holidays, with a list of first-graders; nothing has changed yet."""
    list_newcomers()
    expect_cards_ended_overnight(noted()["spring"])
    expect_past_kept()


def papers() -> dict[str, str]:
    numbers = {f"{kind}-number": f"{place}-у" for place, kind in enumerate(("promotion", "graduation", "leaving", "enrolment"), 71)}
    return numbers | {"signed": str(demo.today), "council": "9", "council-day": f"{YEAR + 1}-05-31"}


def change() -> None:
    """The curator prepares and applies the change; Journal is killed while the new places are on their way to it."""
    before = census.take(demo)
    note(before=before)
    known, homes = people(), classes()
    freed = {line["class"]: known[line["staff_number"]] for line in rows(LISTS / "staff.csv") if line["role"] == "classTeacher"}
    chosen = {"5А": freed["11А"], "5Б": freed["11Б"]}
    with curator.signed_in(demo) as she:
        she.begin()
        awaited("Journal tells the year's results", lambda: demo.ask("select 1 from identity.year_change where results is not null"))
        she.arrange(homes[FINISHING], chosen)
        she.decide([(homes["2А"], known[first_of("2А")], {"decision": "repeats"}),
                    (homes["8Б"], known[first_of("8Б")], {"decision": "leaves", "reason": "familysWish"})])
        she.bring(FOLDER / "newcomers.csv")
        she.preview(papers())
        killing = kill_when("journal", f"select 1 from journal.directory_pupil where placed_at >= '{demo.today}' limit 1")
        began = time.monotonic()
        she.apply()
        print(f"  applied in {time.monotonic() - began:.1f} s", flush=True)
        killing.join(300)
        page = demo.send(demo.signed_in("curator"), CHANGE)
        expect("journal" in [part["service"] for part in page["parts"] if not part["isDone"]], "the page says that Journal is not done")
        revive("journal")
        page = followed("applied")
        she.take_groups()
        she.report(len(before["places"]))
    tally = {name: page["tally"][name] for name in ("conditional", "awaiting", "repeating", "leavers")}
    expect_same(tally, dict.fromkeys(tally, 1), "one is promoted conditionally, one awaits an examination, one repeats, one leaves")
    after = census.take(demo)
    census.expect_changed(after, before, decided_places(before))
    first_morning.expect_teachers_brought(after, before)
    expect_same({name: after["led"].get(name) for name in chosen}, chosen, "the fifth classes have the chosen teachers")
    expect_past_kept()
    post("curator", f"{CHANGE}/preview", {"now": "yes"})
    expect_same(census.take(demo), after, "applied twice is applied once")
    note(after=after)


def undo() -> None:
    post("curator", f"{CHANGE}/undoing")
    followed("undone")
    census.expect_undone(census.take(demo), noted()["before"])
    expect_past_kept()


def again() -> None:
    """Identity is killed in the middle of the change's transaction; then it is applied anew, and ends as the first time."""
    before, after = noted()["before"], noted()["after"]
    killing = kill_when("identity", "select 1 from pg_locks where relation = 'identity.pupil'::regclass and mode = 'RowExclusiveLock'")
    with contextlib.suppress(OSError):
        post("curator", f"{CHANGE}/preview", papers() | {"now": "yes"})
    killing.join(60)
    expect(not killing.is_alive(), "Identity was killed while it moved pupils")
    revive("identity")
    places = dict(demo.ask(census.QUESTIONS["places"]))
    expect(places in (before["places"], after["places"]), f"it has moved {'nobody' if places == before['places'] else 'everybody'}")
    post("curator", f"{CHANGE}/preview", papers() | {"now": "yes"})
    followed("applied")
    preparing.take_groups_and_week(demo, SCHOOL_ID)
    now = census.take(demo)
    census.expect_changed(now, before, decided_places(before))
    for name in ("stays", "roles"):
        expect_same(now[name], after[name], f"{name}: as after the first application")
    expect_past_kept()


def expect_scheduled(before: census.Census) -> None:
    page = demo.send(demo.signed_in("curator"), CHANGE)
    expect(page["state"] == "scheduled" and f"{demo.today.year}-09-01" <= page["day"] <= str(FIRST_DAY),
           "the change is scheduled for the first day of the year", (page["state"], page.get("day")))
    now = census.take(demo)
    for name in ("places", "stays", "roles", "cards", "admitted"):
        expect_same(now[name], before[name], f"{name}: as before, until that day")


def schedule() -> None:
    """A day later the change is undone once more, and scheduled for the day that the form proposes."""
    if demo.send(demo.signed_in("curator"), CHANGE)["state"] == "applied":
        expect_cards_ended_overnight(noted()["before"])
        undo()
    Browser(demo, "curator").submit(f"{CHANGE}/preview")
    expect_scheduled(noted()["before"])


def prepare_lessons() -> None:
    preparing.take_groups_and_week(demo, SCHOOL_ID)
    preparing.keep_clubs(demo, SCHOOL_ID)
    expect_same(preparing.unready(demo, SCHOOL_ID), {}, "it names nothing as unready")


def prepare() -> None:
    """The coming classes get groups, teachers, a week, clubs and textbooks, and a first-grader's mother registers."""
    expect({"newTimetable", "clubs"} <= set(preparing.unready(demo, SCHOOL_ID)), "it names timetable and clubs")
    prepare_lessons()
    preparing.give_textbooks(demo, list(classes().values()))
    note(password=preparing.invite_mother(demo, classes()["1А"]))


def expect_families_read() -> None:
    """The mother of two reads the new classes' lessons and May's homework; so does the first-grader's."""
    known, places, mother = people(), noted()["after"]["places"], demo.signed_in("guardian")
    sons = [known[number] for number in demo.facts["family"]]
    for son in sons:
        first_morning.expect_diary(demo, mother, son, places[son], FIRST_DAY)
    [[child]] = demo.ask("select g.child_id from identity.guardianship g"
                         " join identity.login l on l.person_id = g.guardian_id"
                         f" where l.name_key = '{preparing.NEW_MOTHER}' and not g.ended")
    first_morning.expect_diary(demo, demo.sign_in(preparing.NEW_MOTHER, noted()["password"]), child, "1А", FIRST_DAY)
    successor = next(pupil for pupil, name in places.items() if name == "3Б")
    for reader, pupil, is_his in ((mother, sons[0], True), (demo.signed_in("deputyHead"), successor, False)):
        day = first_morning.diary(demo, reader, pupil, FIRST_DAY)[FIRST_DAY.weekday()]
        expect((HOMEWORK in str(day)) == is_his, f"{places[pupil]} has {'' if is_his else 'not '}May's homework of 3Б")


def await_letters() -> None:
    def are_sent() -> bool:
        states = {state for _, _, state in first_morning.letters(demo)}
        return bool(states) and "waiting" not in states

    awaited("the letters about the new year are sent", are_sent)


def eve() -> None:
    """On 31 August everybody is in his old class, and the families read tomorrow's lessons."""
    now = census.take(demo)
    expect_same(now["places"], noted()["before"]["places"], "everybody is still in his old class")
    expect_families_read()
    note(eve=now)


def expect_first_morning(before: census.Census, places: dict[str, str]) -> None:
    """Nobody has pressed anything since August."""
    followed("applied")
    now = census.take(demo)
    census.expect_changed(now, before, places, is_overnight=True)
    first_morning.expect_lessons(demo, places)
    first_morning.expect_gradebooks(demo)
    first_morning.expect_teachers_brought(now, before)
    first_morning.expect_clubs_kept(now, before)
    first_morning.expect_summer_free(demo)
    await_letters()
    first_morning.expect_one_letter(demo)


def morning() -> None:
    """The change applies itself, and the school can teach."""
    expect_first_morning(noted()["eve"], noted()["after"]["places"])
    expect_families_read()
    expect_past_kept()


def archive() -> None:
    """AR-8: the director stores the year and takes its ZIP, which checks itself without Zvonok."""
    page, director = f"/journal/schools/{SCHOOL_ID}/archive?year={YEAR}", demo.signed_in("director")
    found = awaited("the archive counts its gaps", lambda: (seen := demo.send(director, page)).get("storing") or seen.get("zip"), 1800)
    if isinstance(found, dict):
        post("director", found["action"])
    address = awaited("the year is stored", lambda: demo.send(director, page).get("zip"), 3600)
    content = download("director", address)
    line = manual.named("unzip archive-", manual.commands(manual.DEPLOY / "manual" / "year-end.md"))
    with tempfile.TemporaryDirectory() as folder, zipfile.ZipFile(io.BytesIO(content)) as stored:
        (Path(folder) / line.split()[1]).write_bytes(content)
        checked = subprocess.run(["env", "LC_ALL=C", "bash", "-c", f"{line} --strict"], cwd=folder, capture_output=True, text=True)
        names = stored.namelist()
    expect(checked.returncode == 0 and checked.stdout.count(": OK\n") == len(names) - 1,
           f"sha256sum confirms all {len(names) - 1} files of the archive, {len(content) / 1e6:.0f} MB", checked.stderr)
    books = sum(name.endswith(".pdf") for name in names)
    expect(books >= len(rows(LISTS / "classes.csv")), f"it has {books} books and summary sheets")
    census.take(demo)


def expect_free_meals_unpaid() -> None:
    """Classes confirm breakfast as the form has ticked it. Whose free one has ended has ordered none, and pays none."""
    spring, homes = noted()["spring"]["places"], classes()
    formerly_free = {pupil for pupil, name in spring.items() if grade(name) < LATE_GRADE} | {people()[demo.facts["family"][1]]}
    tutor = Browser(demo, "tutor")
    for name in ("3А", "4А", "6Б"):
        if form := tutor.form(f"/canteen/classes/{homes[name]}/eaten?day={demo.today}&meal=breakfast"):
            tutor.open(form.action, form.values)
    census.rest(demo)
    sales = demo.ask("select person_id, amount_kopecks - budget_kopecks from canteen.sale"
                     f" where day = '{demo.today}' and kind = 'collective' and meal = 'breakfast'")
    payers = {pupil for pupil, price in sales if int(price)}
    expect(len(payers) > 15 and len(sales) - len(payers) > 15, f"{len(sales)} have had breakfast, {len(payers)} to pay")
    expect(not payers & formerly_free, "nobody pays for a breakfast that was free", payers & formerly_free)
    told = dict(demo.ask("select child_id, news->'noLongerFree' ? 'breakfast' from notifier.new_year_letter"))
    places = noted()["after"]["places"]
    ended = {pupil: "t" for pupil in formerly_free & set(told) if grade(places[pupil]) >= LATE_GRADE}
    expect(len(ended) > 40, f"the free breakfast of {len(ended)} pupils whose families get letters has ended")
    expect_same({pupil: told[pupil] for pupil in formerly_free if told.get(pupil) == "t"}, ended, "their letters say so")


def september() -> None:
    """Cards are handed out, and a day is played; its marks end the undo."""
    before, after = noted()["spring"], noted()["after"]
    known, librarian = people(), demo.signed_in("librarian")
    gone = set(before["places"]) - set(after["places"])
    leavers = demo.send(librarian, f"/access/schools/{SCHOOL_ID}/library/last-year")["groups"][0]["people"]
    expect({one["address"][-36:] for one in leavers} == gone & set(before["loans"]), f"{len(leavers)} leavers are listed with books")
    newcomers = [line["pupil_number"] for line in rows(FOLDER / "newcomers.csv")]
    write(FOLDER / "new-cards.csv", ["person_number", "kind", "number"],
          [[number, "serviceCard", f"7F00F0{0xE000 + place:04X}"] for place, number in enumerate(newcomers)])
    demo.run("access", "import-cards", FOLDER / "new-cards.csv", "--school", SCHOOL)
    if not noted().get("isPlayed"):
        expect(subprocess.run([ROOT / "deploy" / "day"]).returncode == 0, "the day is played, with nothing lost or done twice")
        note(isPlayed=True)
    expect_free_meals_unpaid()
    months = demo.ask("select d.period from ledger.service_due d join ledger.paid_service s on s.id = d.service_id"
                      " where s.rhythm = 'month' and s.contract_id is null order by 1")
    expect(months == [[f"{YEAR + 1}-05"], [f"{YEAR + 1}-09"]], "the monthly service goes on in September", months)
    now = census.take(demo)
    expect_same(now["places"], after["places"], "everybody is still in his new class")
    expect({known[number] for number in newcomers} <= set(now["admitted"]) & set(now["loans"]), "first-graders have cards and textbooks")
    seen = {line[0] for line in demo.ask(f"select person_id from access.passage where day = '{demo.today}'"
                                         f" union select person_id from canteen.sale where day = '{demo.today}' and state = 'completed'")}
    expect(len(seen) > 600 and not seen & gone, f"{len(seen)} pupils have come or bought, and no leaver")
    card = next(line["number"] for line in rows(LISTS / "cards.csv") if known.get(line["person_number"]) in gone)
    sale = {"saleID": str(uuid.uuid4()), "card": card, "items": [{"item": demo.goods()[0]["item"], "quantity": 1}]}
    key = {"Authorization": f"Bearer {demo.facts['till']['key']}"}
    status, text = demo.request(demo.opener(), "/canteen/tills/self/sales", data=sale, headers=key)
    expect(status == 404 and "has this card" in text, "the till refuses a graduate's card", text)
    lettered = demo.ask(f"select person_id from notifier.digest d where day = '{demo.today}' and state = 'sent' and not exists ("
                        " select from notifier.directory_guardianship g join notifier.directory_pupil p on p.id = g.child_id"
                        " where g.guardian_id = d.person_id and not p.ended)")
    expect(not lettered, "no family that has left gets the evening's letter", lettered)
    expect(int(now["totals"]["marks"]) > int(after["totals"]["marks"]), "the new year has marks")
    opener = demo.signed_in("curator")
    awaited("the first marks end the undo", lambda: not demo.send(opener, CHANGE).get("undoing"))
    expect(demo.request(opener, f"{CHANGE}/undoing", form={})[0] == 409, "the change can be undone no more")
    expect_past_kept()
    for service in ("identity", "canteen", "access"):
        with zipfile.ZipFile(io.BytesIO(download("director", f"/{service}/schools/{SCHOOL_ID}/export.zip"))) as exported:
            expect(exported.testzip() is None and len(exported.namelist()) > 2, f"{service}'s export has {', '.join(exported.namelist())}")


def second_august() -> None:
    """A year later the school accepts every default. All that it brings is a list of first-graders."""
    if "secondBefore" not in noted():
        note(secondBefore=census.take(demo))
    before = noted()["secondBefore"]
    list_newcomers()
    with curator.signed_in(demo) as she:
        she.begin()
        awaited("Journal tells the year's results", lambda: demo.send(demo.signed_in("curator"), CHANGE)["isHeard"])
        she.take_calendar()
        she.bring(FOLDER / "newcomers.csv")
        she.preview({})
        she.schedule()
        she.report(len(before["places"]))
    expect_scheduled(before)
    prepare_lessons()
    preparing.give_textbooks(demo, list(classes().values()))
    await_letters()
    note(secondEve=census.take(demo))


def second_morning() -> None:
    """Neither of the two debts has been made good: one pupil goes on conditionally, and the other still waits."""
    before, known = noted()["secondEve"], people()
    debtor, waiting = (known[first_of(name)] for name in list(EXCEPTIONS)[:2])
    places = {known[line["pupil_number"]]: line["class"] for line in rows(FOLDER / "newcomers.csv")}
    for pupil, name in before["places"].items():
        if pupil == waiting:
            places[pupil] = name
        elif grade(name) < 11:
            # The school has no 10Г, so 9Г joins its first tenth class.
            places[pupil] = "10А" if name == FINISHING else f"{grade(name) + 1}{name[-1]}"
    expect_first_morning(before, places)
    conditional = demo.ask("select person_id from identity.order_line"
                           f" where is_conditional and state = 'done' and effective_on >= '{demo.today.year}-06-01'")
    expect(conditional == [[debtor]], "the open debt of the year before makes a promotion conditional", conditional)
    expect_same(report_cards(), noted()["reportCards"], "the first year's report cards are what they were")


if __name__ == "__main__":
    stages = (may, homework, june, august, change, undo, again, schedule, prepare, eve, morning, archive, september,
              second_august, second_morning)
    {stage.__name__.replace("_", "-"): stage for stage in stages}[sys.argv[1]]()
