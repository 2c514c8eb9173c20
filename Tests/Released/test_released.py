"""The stored data of every release open whole with today's programs."""

from __future__ import annotations

import datetime
import uuid
from collections import Counter
from pathlib import Path
from typing import Any

import corrections
import figures
import interface
import pages
import pytest
import waiting_messages
from installation import ROOT, SERVICES, VERSIONS, Demo, Installation, StoredData, kept
from saved_rows import Entry, SavedRows, assert_saved_balances, in_diary
from stack import copies, secrets_file, services


@pytest.fixture(scope="session")
def answers(installation: Installation, documents: list[dict[str, Any]], released: Path, pytestconfig: pytest.Config) -> dict[str, Any]:
    """What every sign-in gets from every page. Four requests in five are refused, so the short run asks for what the release opened."""
    is_short = pytestconfig.getoption("--only-newest-installed")
    return pages.asked(installation.demo, kept(released, "pages") if is_short else pages.askable(installation.demo, documents))


def test_no_page_fails(installation: Installation, answers: dict[str, Any]) -> None:
    failed = [f"{page}: {answer}" for page, answer in answers.items() if isinstance(answer, int) and answer >= 500]
    assert not failed, "\n".join(failed[:200])
    # A sign-in that has lost its rights would be refused everything, and no page would fail.
    opened = {page for page, answer in answers.items() if not isinstance(answer, int)}
    assert {page.split()[0] for page in opened if page.endswith(" /identity/profile")} == set(installation.facts["people"])
    assert {page.split("/")[1] for page in opened if page.startswith("guardian ") and "/children/" in page} == set(SERVICES)


def test_pages_hold_what_their_description_promises(documents: list[dict[str, Any]], answers: dict[str, Any]) -> None:
    missing = sorted(line for document in documents for line in interface.undelivered(document, answers))
    assert not missing, "\n".join(missing)


def test_clubs_open_in_the_gradebook_with_their_marks(installation: Installation) -> None:
    """AF-2. The first format had no clubs."""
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
        book = page(f"{group}/gradebook?day={day}&number={number}")
        row = next(row for row in book["rows"] if row["field"] == f"cell-{pupil}")
        assert (row["value"], row["average"]) == (value, "")
        assert topic in [field["value"] for field in book["fields"]]


def test_the_books_are_right(opened: StoredData) -> None:
    assert "The books are right" in opened.command("ledger", "verify")


def test_every_stored_supplier_has_a_contract_with_his_payments(opened: StoredData) -> None:
    database = services.connection(opened.layout, "ledger", "released")
    assert not opened.run("psql", "-XAt", "-v", "ON_ERROR_STOP=1", database, given="""
        select school_id from ledger.supply_party where side = 'supplier' and inn not in (select former_inn from ledger.supply_contract)
        union all
        select school_id from ledger.supplier_payment p where not exists (select from ledger.supply_contract where id = p.contract_id)""")


@pytest.mark.newest
def test_every_saved_budget_part_has_the_budget_of_its_category(opened: StoredData, released: Path) -> None:
    """The saved school has no closed month."""
    rows, database = SavedRows(released), services.connection(opened.layout, "ledger", "released")
    budgets = {row["id"]: row["budget"] for row in rows.table("ledger.meal_category")}
    saved = {f"{row['movement_id']}|{row['meal']}|{budgets[row['category_id']]}|" for row in rows.table("ledger.budget_part")}
    stored = opened.run("psql", "-XAtc", "select movement_id, meal, paying_budget, rated_budget from ledger.budget_part", database)
    assert len(set(budgets.values())) > 1 and saved and not saved - set(stored.split())


@pytest.mark.newest
def test_a_part_of_a_closed_month_gets_the_budget_of_its_closing(opened: StoredData) -> None:
    """The migration runs on temporary tables. November was closed as municipal, which closed October too; December is open."""
    category, unknown = uuid.uuid4(), uuid.uuid4()
    password = secrets_file.load(opened.layout.secrets, services.secret_names())["postgres"]
    printed = opened.run("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", services.connection(opened.layout, "postgres", password), given=f"""
        set search_path = pg_temp;
        create table meal_category as select '{category}'::uuid as id, 'regional' as budget;
        create table closed_month as select 1 as school_id, date '2026-11-01' as month,
            '{{"categories": [{{"id": "{category}", "budget": "municipal"}}]}}'::jsonb as wording;
        create table budget_part as
        select n as movement_id, 1 as school_id, id::uuid as category_id, 'lunch' as meal, month::date, month::date as day, 80 as amount
        from (values (1, '{category}', '2026-10-01'), (2, '{category}', '2026-11-01'), (3, '{category}', '2026-12-01'),
            (4, '{unknown}', '2026-12-01')) part (n, id, month);
        alter table budget_part add primary key (movement_id);
        create trigger budget_part_never_changed before update on budget_part execute function ledger.refuse_change();
        create trigger closed_month_never_changes before update on closed_month execute function ledger.refuse_change();
        {(ROOT / "Services/Ledger/Migrations/2590-paying-budgets.sql").read_text()}
        select paying_budget, rated_budget from budget_part order by movement_id;
        select budgets -> 0 ->> 'paying_budget', budgets -> 0 ->> 'amount' from closed_month;""")
    assert printed.split() == ["municipal|regional", "municipal|regional", "regional|", "municipal|", "municipal|80"]


def test_every_copy_equals_its_owner_without_a_command(installation: Installation) -> None:
    installation.assert_copies_equal_their_owners()


@pytest.fixture(scope="session")
def whole_school(installation: Installation, released: Path) -> Demo:
    """The services after catching up, for the tests that ask for every pupil's pages. Only the long trial runs those."""
    services.wait_until_caught_up(installation.layout)
    waiting_messages.settle(installation.demo, released)
    return installation.demo


@pytest.mark.needs("figures")
def test_the_whole_school_has_the_figures_that_it_had(whole_school: Demo, released: Path) -> None:
    before = kept(released, "figures")
    changed = corrections.unexplained(figures.changed(before, pages.asked(whole_school, before)), corrections.of(released))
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
    rows, saved = SavedRows(released), assert_saved_balances(whole_school, released)
    wanted = {f"accountant /ledger/children/{child}/balance": saved[child] for child in rows.pupils(figures.school_of(whole_school))}
    assert wanted and {page: answer["purse"]["balance"] for page, answer in pages.asked(whole_school, wanted).items()} == wanted


def test_every_supplier_is_owed_what_the_saved_books_say(whole_school: Demo, released: Path) -> None:
    rows, school, accountant = SavedRows(released), figures.school_of(whole_school), whole_school.signed_in("accountant")

    def page(address: str) -> Any:
        return pages.answer_of(accountant, f"{whole_school.facts['address']}/ledger/schools/{school}/{address}")

    (served,) = rows.credited(school, "supplier").values()
    served += waiting_messages.charges(released).total()
    months = {row["business_on"][:7] for row in rows.table("ledger.transfer") + rows.table("ledger.charge")} - {r"\N"}
    assert sum(page(f"act?month={month}")["total"]["amount"] for month in months) == served
    assert page("supplier")["debt"] == served - rows.paid_to_caterer(school)
    providers, names = page("providers"), {row["account_id"]: row["name"] for row in rows.table("ledger.provider")}
    earned = {names[account]: amount for account, amount in rows.credited(school, "provider").items()}
    # The school owes itself nothing for its own services.
    del earned[providers["schoolName"]]
    assert {row["title"]: row["amount"] for row in providers["rows"]} == earned


def test_emptied_copies_come_back_without_news_or_money(installation: Installation, released: Path) -> None:
    """The newest release empties the copies of all services, and each older one those of other services."""
    waiting_messages.settle(installation.demo, released)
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
    installation.assert_copies_equal_their_owners()
    assert installation.demo.ask(effects) == before
    assert installation.demo.queued()[1] == 0
