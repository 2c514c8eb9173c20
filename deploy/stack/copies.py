"""Compares the copies that services keep of each other's states with their owners' tables, where all six share a database."""

from collections.abc import Callable
from typing import NamedTuple

from stack.layout import SERVICES

#: Outside the directory, a copy's version carries its owner's epoch above these bits.
VERSION = "version & 1099511627775"


class Copy(NamedTuple):
    table: str
    #: What is selected from the table, and what must give the same rows; each is a `select` without that word.
    columns: str
    original: str
    condition: str = "true"


def of_directory(service: str) -> list[Copy]:
    def same(kind: str, columns: str, original: str) -> Copy:
        return Copy(f"{service}.directory_{kind}", f"id, version, {columns}", original.format(f"version, {columns}"))

    copies = [
        same("school", "name, time_zone, modules, is_municipality, is_caterer, municipality_id, ended", "id, {} from identity.school"),
        same("school", "code, closed_on", "id, {} from identity.school"),
        same("class", "school_id, grade, letter, ended", "id, {} from identity.class"),
        same("pupil", "school_id, class_id, account_number, pupil_code, ended", "person_id, {} from identity.pupil"),
        same("signing_key", "public_key, ended", "id, {} from identity.signing_key"),
        same("api_key", "secret_hash, last_day, admissions, ended", "id, {} from identity.directory_api_key"),
        Copy(f"{service}.directory_rights", "id, version", "id, rights_number from identity.person"),
        same("rights", "roles, children, pickup_restrictions, ended", "id, {} from identity.directory_rights"),
        Copy(f"{service}.directory_school_days", "id, days", "school_id, days from journal.school_days"),
    ]
    if service != "ledger":
        copies.append(same("person", "surname, given_name, ended", "id, {} from identity.person"))
        copies.append(same("person", "list_numbers, is_registered", "id, {} from identity.directory_person"))
    if service in ("access", "identity", "notifier"):
        copies.append(same("group", "school_id, title, ended", "id, {} from journal.study_group"))
    return copies


def of_notices(kind: str, *tables: str) -> Copy:
    """Notices have identifiers of their own, so they are compared by child and version."""
    original = " union all select ".join(f"person_id, version from journal.{table} where not ended" for table in tables)
    return Copy("notifier.notice", f"child_id, {VERSION}", original, f"kind = '{kind}' and not ended")


ACCOUNTS = "person_id, balance, held, daily_limit, version from ledger.meals_account"
NOTES = "id, from_on, ended, version from journal.absence_note"
DAYS = "class_id, day, version from journal.class_day"
PLACES = "id, from_on, version from notifier.trip_place join notifier.trip on announcement_id = trip_id where goes"
COPIES = [copy for service in SERVICES for copy in of_directory(service)] + [
    Copy("identity.bank_details", f"school_id, account, {VERSION}", "school_id, account, version from ledger.bank_details"),
    Copy("ledger.known_till", f"id, name, {VERSION}", "id, name, version from canteen.till"),
    Copy("ledger.meal_category", f"id, title, ended, {VERSION}", "id, title, ended, version from canteen.meal_category"),
    # The books keep the places of erased pupils, which Notifier forgets.
    Copy(
        "ledger.trip_place", f"id, owed, {VERSION}", "id, owed_kopecks, version from notifier.trip_place",
        "id in (select id from notifier.trip_place)"),
    Copy("canteen.account_hint", f"person_id, balance_kopecks, held_kopecks, daily_limit_kopecks, {VERSION}", ACCOUNTS),
    Copy("canteen.known_card", f"id, person_id, {VERSION}", "id, person_id, version from access.card"),
    Copy("canteen.absence_note", f"id, from_on, ended, {VERSION}", NOTES, "reason <> 'trip'"),
    Copy("canteen.absence_note", f"id, from_on, {VERSION}", f"{PLACES} and cancels_meals", "reason = 'trip' and not ended"),
    Copy("canteen.class_lessons", f"class_id, day, {VERSION}", DAYS),
    Copy("canteen.noted_lesson", f"id, person_id, {VERSION}", "id, person_id, version from journal.attendance"),
    Copy("access.class_hours", f"class_id, day, {VERSION}", f"{DAYS} where day >= current_date", "day >= current_date"),
    Copy(
        "access.alone_permission", "id, from_time",
        "id, alone_from from journal.pickup_permission where alone_from is not null and withdrawn_at is null", "not ended"),
    Copy(
        "access.trip_place", f"id, from_on, {VERSION}", f"{PLACES} and until_on >= current_date",
        "not ended and until_on >= current_date"),
    Copy("journal.trip_place", f"id, from_on, {VERSION}", PLACES, "not ended"),
    Copy("journal.gate_card", f"id, {VERSION}", "id, version from access.card where status = 'active'", "is_active"),
    Copy("journal.pupil_birthday", "person_id, born_on", "id, birth_on from identity.person where kind = 'pupil'"),
    Copy(
        "journal.listed_phone", "account_id, person_id, phone",
        "p.id, coalesce(p.merged_into, p.id), nullif(split_part(c.roster_line, '|', 1), '')"
        " from identity.contact c join identity.person p on p.id = c.person_id where p.kind <> 'pupil' and c.roster_line <> ''",
        "not ended"),
    Copy("journal.pupil_order", f"id, person_id, {VERSION}", "id, person_id, version from identity.order_line"),
    Copy("journal.meal_cut_off", f"menu_id, day, {VERSION}", "id, day, version from canteen.menu", "order_until is not null and not ended"),
    Copy("notifier.child_account", f"child_id, balance_kopecks, held_kopecks, daily_limit_kopecks, {VERSION}", ACCOUNTS),
    Copy(
        "notifier.child_dues", "child_id, jsonb_array_length(dues)",
        "m.person_id, count(*) from ledger.service_due d join ledger.meals_account m on m.id = d.account_id"
        " where d.state = 'due' and d.attempts > 0 group by m.person_id", "dues <> '[]'"),
    Copy(
        "notifier.known_card", f"id, person_id, status, is_blocked_by_school, {VERSION}",
        "id, person_id, status, status = 'blocked' and not is_lost, version from access.card where status <> 'ended'",
        "person_id is not null"),
    Copy("notifier.coming_meals", f"child_id, {VERSION}", "person_id, version from canteen.coming_meals"),
    Copy("ledger.coming_meals", f"person_id, {VERSION}", "person_id, version from canteen.coming_meals"),
    Copy("notifier.paused_top_up", "id, payer_id", "id, by_id from ledger.auto_top_up where is_pause_published", "payer_id is not null"),
    Copy(
        "notifier.open_submission", "id, stage", "id, event ->> 'stage' from journal.published_submission where not ended",
        "child_id is not null"),
    Copy("notifier.meal_category", f"id, ended, {VERSION}", "id, ended, version from canteen.meal_category"),
    Copy("notifier.contact", f"person_id, email, phone, {VERSION}", "person_id, email, phone, version from identity.contact"),
    Copy("notifier.absence_note", f"id, from_on, ended, {VERSION}", NOTES),
    Copy(
        "notifier.trip_payment", "place_id, paid_kopecks",
        "id, paid from ledger.trip_place join notifier.trip_place using (id) where paid > 0", "paid_kopecks > 0"),
    Copy("notifier.class_day", f"class_id, day, {VERSION}", DAYS),
    Copy("notifier.lesson_record", f"lesson_id, topic, due_on, {VERSION}", "id, topic, due_on, version from journal.lesson"),
    Copy("notifier.busy_school", f"school_id, {VERSION}", "school_id, version from journal.busy_times"),
    Copy("journal.evening", "id, starts_at, ends_at", "id, starts_at, ends_at from notifier.evening"),
    Copy("notifier.school_hours", f"school_id, {VERSION}", "school_id, version from journal.school_hours"),
    # Version 0 is a pupil without marks, whom only catching up tells of.
    Copy(
        "notifier.child_average", f"child_id, {VERSION}", "person_id, version from journal.pupil_average where version > 0",
        f"{VERSION} > 0"),
    of_notices("mark", "mark", "result"),
    of_notices("remark", "remark"),
]


def compare(ask: Callable[[str], list[list[str]]]) -> tuple[int, list[str]]:
    """Returns how many rows the owners have, and a line for each table that differs. `ask` runs SQL as an administrator."""
    statements = [
        f"""(with copy as (select {copy.columns} from {copy.table} where {copy.condition}), original as (select {copy.original})
        select '{copy.table}', (select count(*) from original),
            (select count(*) from (table original except all table copy) lacking),
            (select count(*) from (table copy except all table original) other))""" for copy in COPIES]
    rows = ask(" union all ".join(statements))
    differences = [
        f"{table} lacks {lacking} of its owner's {count} rows and has {other} others"
        for table, count, lacking, other in rows if int(lacking) or int(other)]
    return sum(int(row[1]) for row in rows), differences
