"""What the six schemas say of the school, read as an administrator, and what must hold between two readings."""

import time

from school import Demo
from waiting import settled

#: The charges for this September's services, which come at any moment of its first morning.
SEPTEMBER = ("select charge_id from ledger.service_due"
             " where period = to_char(current_date, 'YYYY-09') and charge_id is not null")
#: Each gives a key and what is known of it.
QUESTIONS = {
    "places": "select p.person_id, c.grade || c.letter from identity.pupil p join identity.class c on c.id = p.class_id where not p.ended",
    "stays": "select person_id, string_agg(class_id || ' ' || until_at, ',' order by until_at)"
             " from journal.directory_past_class group by 1",
    "accounts": "select person_id, account_number from identity.pupil",
    "roles": "select person_id, string_agg(role || ' ' || coalesce(class_id::text, ''), ',' order by role, class_id)"
             " from journal.directory_role group by 1",
    "balances": "select a.person_id, coalesce(sum(e.amount), 0) from ledger.account a"
                f" left join ledger.leg e on e.account_id = a.id and e.movement_id not in ({SEPTEMBER})"
                " where a.kind = 'meals' group by 1",
    "cards": "select person_id, string_agg(number || ' ' || status, ',' order by number) from access.card"
             " where status <> 'ended' group by 1",
    "admitted": "select c.person_id, count(*) from access.allow_list_entry e join access.allow_list l on l.id = e.list_id"
                " join access.list_user u on (u.school_id, u.number) = (l.school_id, e.user_number)"
                " join access.card c on c.id = u.card_id where not e.is_removed group by 1",
    "loans": "select person_id, count(*) from access.library_loan where returned_on is null group by 1",
    "totals": "select 'marks', count(*) from journal.mark union all select 'results', count(*) from journal.result"
              f" union all select 'movements', count(*) from ledger.movement where id not in ({SEPTEMBER})",
    "led": "select c.grade || c.letter, string_agg(distinct r.person_id::text, ',') from identity.role_held r"
           " join identity.class c on c.id = r.class_id where r.role = 'classTeacher' and not r.ended group by 1",
    "clubs": "select m.person_id, string_agg(g.title, ',' order by g.title) from journal.study_group_member m"
             " join journal.study_group g on g.id = m.group_id"
             " where g.kind = 'club' and not g.ended and m.until_on is null group by 1",
    "notices": "select 'other', count(*) from notifier.notice where facts->'newYear' is null"
               " union all select 'newYear', coalesce(max(told), 0) from (select count(*) as told from notifier.notice"
               " where facts->'newYear' is not null and not ended and day > current_date - 180 group by child_id) own",
}
Census = dict[str, dict[str, str]]


def expect(holds: object, what: str, instead: object = "") -> None:
    if not holds:
        raise SystemExit(f"NOT SO: {what}. {str(instead)[:1500]}")
    print(f"  ok: {what}", flush=True)


def expect_same(found: dict, wanted: dict, what: str) -> None:
    differences = {key: (found.get(key), wanted.get(key)) for key in {*found, *wanted} if found.get(key) != wanted.get(key)}
    expect(not differences, what, f"{len(differences)} differ, as (found, wanted): {dict(list(differences.items())[:4])}")


def rest(demo: Demo) -> None:
    """Waits until every message is heard and the gates' lists are made."""
    if not settled(demo, 900):
        raise SystemExit("the services have not come to rest")
    end = time.monotonic() + 120
    while demo.ask("select 1 from access.list_change limit 1") and time.monotonic() < end:
        time.sleep(1)


def take(demo: Demo) -> Census:
    """Also holds every service to Identity's pupils, the books to their own check, and the broker to having given nothing up."""
    rest(demo)
    pupils = "select {}, case when not ended then class_id end, account_number from {}"
    known = {line[0]: line[1:] for line in demo.ask(pupils.format("person_id", "identity.pupil"))}
    for service in demo.facts["services"]:
        copy = {line[0]: line[1:] for line in demo.ask(pupils.format("id", f"{service}.directory_pupil"))}
        expect_same(copy, known, f"{service} has each of {len(known)} pupils once, in his place")
    twins = demo.ask("select surname, given_name from identity.pupil u join identity.person p on p.id = u.person_id"
                     " group by surname, given_name, patronymic, birth_on having count(*) > 1")
    expect(not twins, "nobody is entered twice", twins)
    print("  books: " + demo.run("ledger", "verify").strip().splitlines()[-1], flush=True)
    expect(demo.queued()[1] == 0, "no dead letters", "see `SERVICE dead-letters list`")
    return {name: dict(demo.ask(sql)) for name, sql in QUESTIONS.items()}


def expect_cards_ended(after: Census, before: Census) -> None:
    gone = set(before["places"]) - set(after["places"])
    for name in ("cards", "admitted"):
        stayers = {person: known for person, known in before[name].items() if person not in gone}
        expect_same(after[name], stayers, f"{name}: those of {len(gone)} leavers have ended, and no others")


def expect_changed(after: Census, before: Census, places: dict[str, str], is_overnight: bool = False) -> None:
    """MV-13. `places` has everybody who should be at the school, with his class. Who leaves during a day keeps his cards until night."""
    expect_same(after["places"], places, f"{len(places)} pupils are in the classes that were decided")
    if is_overnight:
        expect_cards_ended(after, before)
    else:
        for name in ("cards", "admitted"):
            expect_same(after[name], before[name], f"{name}: the leavers can finish their day")
    expect_same(after["balances"], dict.fromkeys(places, "0") | before["balances"], "everybody has one account, with what was on it")
    expect_same({person: after["accounts"][person] for person in before["accounts"]}, before["accounts"], "account numbers are kept")
    expect_kept(after, before)


def expect_undone(after: Census, before: Census) -> None:
    """MV-12. The newcomers' empty accounts stay."""
    for name in ("places", "stays", "roles", "cards", "admitted"):
        expect_same(after[name], before[name], f"{name}: as before the change")
    expect_same(after["balances"], dict.fromkeys(after["balances"], "0") | before["balances"], "every balance is as it was")
    expect_kept(after, before)


def expect_kept(after: Census, before: Census) -> None:
    expect_same(after["loans"], before["loans"], "everybody has the books that he had")
    expect_same(after["totals"], before["totals"], "no mark, result or movement of money has come or gone")
    notices = int(after["notices"]["other"]) - int(before["notices"]["other"])
    expect(notices < 20, f"the families' feeds got {notices} notices besides the news of the new year")
    expect(int(after["notices"]["newYear"]) <= 3, "that news is one notice each for class, meals and services at most")
