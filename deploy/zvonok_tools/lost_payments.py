"""The payments, refunds and opening balances that a restore of Ledger takes away, which each school's accountant gets as a list."""

import datetime
import json
from typing import Any

import psycopg2

from .schema import Schema

#: A row of Ledger's table `lost_payment`. It has an account's number, and no name. `is_new` marks one that no earlier restore has listed.
Row = dict[str, Any]

# The organisation's side of a transfer tells which school took or paid the money, since the pupil may have moved.
# An undone chargeback has no card payment, and neither it nor a chargeback is in the acquirer's lists, so they get no `acquirer_id`.
# A refund that nobody decided is made again by Ledger itself.
TRANSFERS = """
select to_jsonb(line) from (
    select t.id, coalesce(c.school_id, side.school_id, m.school_id) as school_id, t.account_id, m.number as account_number,
        case c.subject when 'opening' then 'opening' when 'payment' then 'move' else t.kind end as kind,
        coalesce(t.method, paid.method, case when t.kind = 'payout' and side.kind = 'cashDesk' then 'cashDesk' end) as method,
        pupil.roster_number, k.grade || k.letter as class_name, coalesce(t.receipt, paid.receipt) as receipt, true as is_new,
        coalesce(c.amount, case when t.kind in ('return', 'payout') then -t.amount else t.amount end) as amount, t.what,
        coalesce(
            (select p.acquirer_id from ledger.card_payment p where p.transfer_id = t.id),
            (select p.acquirer_id from ledger.card_refund r join ledger.card_payment p on p.id = r.payment_id
                where r.account_id = t.account_id and r.transfer_id = t.id and r.origin in ('ours', 'cabinet'))) as acquirer_id,
        t.made_at, null as checked_at, null as checked_by
    from ledger.transfer t
    join ledger.meals_account m on m.id = t.account_id
    left join ledger.correction c on c.id = t.id
    left join ledger.transfer paid on paid.id = c.about_id and c.subject = 'payment'
    left join ledger.directory_pupil pupil on pupil.id = m.person_id
    left join ledger.directory_class k on k.id = pupil.class_id
    left join lateral (
        select a.school_id, a.kind from ledger.entry e join ledger.account a on a.id = e.account_id
        where e.transfer_id = t.id and a.kind in ('cashDesk', 'acquiring', 'terminal', 'bankRegister', 'payouts') limit 1) side on true
    where t.made_at >= %s::timestamptz - interval '1 day'
        and (t.kind in ('topUp', 'return', 'payout') or t.kind = 'refund' and t.by_id is not null or c.subject in ('opening', 'payment'))
) line order by made_at, id
"""
STORE = """
insert into ledger.lost_payment select * from jsonb_populate_recordset(null::ledger.lost_payment, %s)
on conflict (id) do update set checked_at = excluded.checked_at, checked_by = excluded.checked_by
"""
TITLES = {
    "topUp": "payment", "return": "returned payment", "payout": "payout", "refund": "refund", "opening": "opening balance",
    "move": "correction of a payment",
}


def read(schema: Schema, since: datetime.datetime | None = None) -> list[Row]:
    """Reads the live books from a day before the restored moment, and the list of earlier restores. Damaged books give what they can."""
    rows = {row[0]["id"]: row[0] for row in schema.rows("lost_payment", "to_jsonb(lost_payment)")}
    try:
        with schema.session() as cursor:
            cursor.execute(TRANSFERS, (since or "-infinity",))
            # A listed transfer that has come back into the books is open again if this restore takes it away too.
            rows |= {row[0]["id"]: row[0] for row in cursor.fetchall()}
    except (psycopg2.ProgrammingError, psycopg2.InternalError):
        pass
    return list(rows.values())


def is_stored(schema: Schema) -> bool:
    """Whether the installed Ledger has the accountant's page. Release 1.2.0 has none."""
    return schema.has_table("lost_payment")


def store(schema: Schema, rows: list[Row]) -> list[Row]:
    """Lists the rows that the restored books lack, and returns those that are not ticked off."""
    ids = [row["id"] for row in rows]
    present = {row[0] for row in schema.query("select id::text from ledger.transfer where id = any(%s::uuid[])", ids)}
    accounts = [row["account_id"] for row in rows]
    known = {row[0] for row in schema.query("select id::text from ledger.meals_account where id = any(%s::uuid[])", accounts)}
    # The roster number and the class serve only to find a pupil whose account is lost too.
    unnamed = {"roster_number": None, "class_name": None}
    lost = [row | unnamed if row["account_id"] in known else row for row in rows if row["id"] not in present]
    if is_stored(schema):
        schema.query(STORE, json.dumps(lost))
    return [row for row in lost if not row["checked_at"]]


def lines(rows: list[Row]) -> list[str]:
    """One line for each row, by school and time."""
    return [line(row) for row in sorted(rows, key=lambda row: (row["school_id"], row["made_at"]))]


def line(row: Row) -> str:
    roubles, kopecks = divmod(abs(row["amount"]), 100)
    words = [
        f"school {row['school_id']}", datetime.datetime.fromisoformat(row["made_at"]).isoformat(" ", "seconds"),
        f"account {row['account_number']}", f"{'-' if row['amount'] < 0 else '+'}{roubles}.{kopecks:02}", TITLES[row["kind"]],
        row["method"], row["receipt"] and f"receipt {row['receipt']}",
        row["roster_number"] and f"the account is lost too: roster number {row['roster_number']}",
        row["acquirer_id"] and f"{row['acquirer_id']} at ЮKassa: do not enter it, the comparison with ЮKassa finds it",
    ]
    return "  ".join(word for word in words if word)
