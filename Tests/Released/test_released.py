"""What was released keeps working: stored data opens, pages say what they said, programs find what they were written against."""

from __future__ import annotations

import contextlib
import datetime
import gzip
import json
from collections import Counter
from pathlib import Path
from typing import Any

import corrections
import figures
import interface
import misdescribed
import pages
import pytest
from installation import ROOT, SERVICES, VERSIONS, Demo, Installation, StoredData
from saved_rows import Entry, SavedRows, in_diary
from stack import copies, servers, services


def kept(released: Path, name: str) -> Any:
    return json.loads(gzip.decompress((released / f"{name}.json.gz").read_bytes()))


@pytest.fixture(scope="session")
def documents(opened: StoredData) -> dict[str, Any]:
    """Today's OpenAPI documents by service."""
    return {name: json.loads(opened.command(name, "openapi")) for name in SERVICES}


@pytest.fixture(scope="session")
def answers(installation: Installation, released: Path) -> dict[str, Any]:
    """What the kept pages say today."""
    return pages.asked_again(installation.demo, kept(released, "pages"))


@pytest.mark.parametrize("service", SERVICES)
def test_programs_find_their_routes(documents: dict[str, Any], released: Path, service: str) -> None:
    before = kept(released, f"openapi-{service}")
    broken = interface.of_openapi(before).broken_by(interface.of_openapi(documents[service]))
    # A release describes all that the earlier ones did, their mistakes included.
    excuses = {excuse for version in VERSIONS[VERSIONS.index(released) :] for excuse in misdescribed.of(version)}
    left = misdescribed.unexcused(broken, excuses)
    assert not left, "\n".join(left)
    own = {excuse for excuse in misdescribed.of(released) if f" /{service}/" in excuse.route}
    assert not misdescribed.idle(broken, own), "corrected.toml names inputs whose description has not changed"
    assert not misdescribed.contradicted([before], own), "the release did without these inputs"


@pytest.mark.parametrize("service", SERVICES)
def test_scripts_find_their_commands(opened: StoredData, released: Path, service: str) -> None:
    today = opened.program(service, "--experimental-dump-help")
    broken = interface.of_help(kept(released, f"help-{service}")).broken_by(interface.of_help(today))
    assert not broken, "\n".join(broken)


def test_listeners_find_their_messages(released: Path) -> None:
    today = json.loads((ROOT / "Shared" / "Events" / "asyncapi.json").read_text())
    broken = interface.of_asyncapi(kept(released, "asyncapi")).broken_by(interface.of_asyncapi(today))
    assert not broken, "\n".join(broken)


def test_pages_say_what_they_said(answers: dict[str, Any], released: Path) -> None:
    lost = corrections.unexplained(pages.lost(kept(released, "pages"), answers), corrections.of(released))
    assert not lost, "\n".join(lost[:200])


def test_pages_hold_what_their_description_promises(documents: dict[str, Any], answers: dict[str, Any]) -> None:
    missing = sorted(line for document in documents.values() for line in interface.undelivered(document, answers))
    assert not missing, "\n".join(missing)


def test_clubs_open_in_the_gradebook_with_their_marks(installation: Installation, answers: dict[str, Any]) -> None:
    """AF-2. The first format had no clubs. It comes after `answers`, because a sign-in shows on pages."""
    demo = installation.demo
    director = demo.signed_in("director")

    def page(address: str) -> Any:
        return pages.answer_of(director, f"{demo.facts['address']}/journal/groups/{address}")

    own = f"""select id from journal.study_group where kind in ('club', 'course', 'supplementary') and not ended
        and school_id in (select school_id from journal.directory_pupil where roster_number = '{demo.facts["family"][0]}')"""
    for (group,) in demo.ask(own):
        assert all(page(f"{group}/{tab}")["heading"] for tab in ("gradebook", "register", "plan"))
    # A course that is a subject of a pupil's own curriculum has averages, as any subject does.
    marks = demo.ask(f"""select class_id, day, number, topic, person_id, value
        from journal.lesson join journal.mark on lesson_id = lesson.id and not ended
        where class_id in ({own}) and person_id in (select id from journal.directory_pupil)
            and not exists (select from journal.own_subject where group_id = lesson.class_id)""")
    assert bool(marks) == (installation.facts["format"] > 1)
    for group, day, number, topic, pupil, value in marks:
        book, former = page(f"{group}/gradebook?day={day}&number={number}"), page(f"{group}/journal?day={day}")
        row = next(row for row in book["rows"] if row["field"] == f"cell-{pupil}")
        assert (row["value"], row["average"]) == (value, "")
        assert [other["value"] for other in former["rows"] if other["field"] == row["field"]] == [value]
        assert former["topic"]["value"] == topic


def test_the_books_are_right(opened: StoredData) -> None:
    assert "The books are right" in opened.command("ledger", "verify")


def test_every_stored_supplier_has_a_contract_with_his_payments(opened: StoredData) -> None:
    database = services.connection(opened.layout, "ledger", "released")
    assert not opened.run("psql", "-XAt", "-v", "ON_ERROR_STOP=1", database, given="""
        select school_id from ledger.supply_party where side = 'supplier' and inn not in (select former_inn from ledger.supply_contract)
        union all
        select school_id from ledger.supplier_payment p where not exists (select from ledger.supply_contract where id = p.contract_id)""")


def assert_copies_equal_their_owners(installation: Installation) -> None:
    """The services' own rounds publish now and then, so a copy may be behind for a moment."""
    with contextlib.suppress(servers.Failed):
        servers.wait_until("the copies are equal", 60, lambda: not copies.compare(installation.demo.ask)[1])
    compared, differences = copies.compare(installation.demo.ask)
    assert compared and not differences, "\n".join(differences)


def test_every_copy_equals_its_owner_without_a_command(installation: Installation) -> None:
    assert_copies_equal_their_owners(installation)


@pytest.fixture(scope="session")
def whole_school(installation: Installation, answers: dict[str, Any]) -> Demo:
    """The services after catching up, for the tests that ask for every pupil's pages. Only the long trial runs those."""
    services.wait_until_caught_up(installation.layout)
    return installation.demo


def test_the_whole_school_has_the_figures_that_it_had(whole_school: Demo, released: Path) -> None:
    before = kept(released, "figures")
    changed = corrections.unexplained(figures.changed(before, pages.asked(whole_school, before)), corrections.of(released, "figures"))
    assert before and not changed, "\n".join(changed[:200])


def test_every_saved_mark_and_absence_is_in_the_diary_at_its_lesson(whole_school: Demo, released: Path) -> None:
    saved = SavedRows(released).entries(figures.school_of(whole_school))
    weeks = {(child, day - datetime.timedelta(day.weekday())) for child, day, _, _ in saved}
    wanted = {f"director /journal/children/{child}/diary?week={monday}": (child, monday) for child, monday in weeks}
    shown = Counter[Entry]()
    for page, diary in pages.asked(whole_school, wanted).items():
        assert not isinstance(diary, int), page
        shown.update(in_diary(*wanted[page], diary))
    assert saved and shown == saved, f"lost: {list(saved - shown)[:50]}\nnew: {list(shown - saved)[:50]}"


def test_every_saved_balance_stays(whole_school: Demo, released: Path) -> None:
    """The books are saved whole. An account whose holder is not saved has no page, so its row is read."""
    rows = SavedRows(released)
    saved = rows.balances()
    today = {person: int(balance) for person, balance in whole_school.ask("select person_id, balance from ledger.meals_account")}
    # Staff get empty accounts when a release before 1.0.0 is upgraded.
    assert today == dict.fromkeys(today, 0) | saved
    wanted = {f"accountant /ledger/children/{child}/balance": saved[child] for child in rows.pupils(figures.school_of(whole_school))}
    assert wanted and {page: answer["purse"]["balance"] for page, answer in pages.asked(whole_school, wanted).items()} == wanted


def test_every_supplier_is_owed_what_the_saved_books_say(whole_school: Demo, released: Path) -> None:
    rows, school, accountant = SavedRows(released), figures.school_of(whole_school), whole_school.signed_in("accountant")

    def page(address: str) -> Any:
        return pages.answer_of(accountant, f"{whole_school.facts['address']}/ledger/schools/{school}/{address}")

    (served,) = rows.credited(school, "supplier").values()
    months = {row["business_on"][:7] for row in rows.table("ledger.transfer") + rows.table("ledger.charge")} - {r"\N"}
    assert sum(page(f"act?month={month}")["total"]["amount"] for month in months) == served
    assert page("supplier")["debt"] == served - rows.paid_to_caterer(school)
    providers, names = page("providers"), {row["account_id"]: row["name"] for row in rows.table("ledger.provider")}
    earned = {names[account]: amount for account, amount in rows.credited(school, "provider").items()}
    # The school owes itself nothing for its own services.
    del earned[providers["schoolName"]]
    assert {row["title"]: row["amount"] for row in providers["rows"]} == earned


def test_emptied_copies_come_back_without_news_or_money(installation: Installation, released: Path, answers: dict[str, Any]) -> None:
    """The newest release empties the copies of all services, and each older one those of other services.

    It comes after `answers`, which are those of the data as it was stored.
    """
    emptied = SERVICES if released == VERSIONS[-1] else SERVICES[VERSIONS.index(released) :: len(VERSIONS) - 1]
    # Journal's round may at any moment report a pupil who really has not come on the kept day.
    effects = f"""
        with true_absence as (
            select id from notifier.notice n where kind = 'absence' and facts ->> 'value' = 'absentWithoutReason'
                and not exists (select from access.passage p where p.person_id = n.child_id and p.day = n.day))
        select (select count(*) from ledger.transfer), (select count(*) from notifier.alert where notice_id not in (table true_absence)),
            (select string_agg(distinct kind, ', ') from notifier.notice
            where changed_at > '{installation.demo.ask("select now()")[0][0]}' and id not in (table true_absence))"""
    before = installation.demo.ask(effects)
    for copy in copies.COPIES:
        if (service := copy.table.partition(".")[0]) in emptied:
            installation.demo.ask(
                f"set search_path = {service}; set session_replication_role = replica; delete from {copy.table} where {copy.condition}")
    assert copies.compare(installation.demo.ask)[1]
    for service in emptied:
        installation.demo.run(service, "catch-up")
    services.wait_until_caught_up(installation.layout)
    assert_copies_equal_their_owners(installation)
    assert installation.demo.ask(effects) == before
    assert installation.demo.queued()[1] == 0
