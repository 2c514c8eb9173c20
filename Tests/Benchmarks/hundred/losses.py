"""Looks in the services' tables for what the load was told is done.

Every sale must be completed and every swipe confirmed, in all phases. Each sale, swipe and mark must then stand once in its owner's tables
and once in the feed, and each sent e-mail must have arrived once. One sale in twenty is sent twice.
"""

from __future__ import annotations

import collections

from table import Row

# isort: split
from school import derived

from . import plan
from .acts import Acts, Swipe
from .town import Town

#: For each operation, how often it stands in its owner's tables and in the feed.
SWIPES = """
    select (select count(*) from access.passage where person_id = person and day = %s and occurred_at = at),
        (select count(*) from notifier.notice where child_id = person and day = %s and happened_at = at and kind = 'entered')
    from unnest(%s::uuid[], %s::timestamptz[]) as swipe (person, at)"""
SALES = """
    select (select count(*) from canteen.sale where id = sale and state = 'completed'),
        (select count(*) from ledger.charge where sale_id = sale and state = 'posted'),
        (select count(*) from notifier.notice where id = told)
    from unnest(%s::uuid[], %s::uuid[]) as sold (sale, told)"""
MARKS = """
    select (select count(*) from journal.lesson l join journal.mark m on m.lesson_id = l.id and m.person_id = person and not m.ended
            where l.class_id = class and l.day = %s and l.number = hour),
        (select count(*) from notifier.notice
            where child_id = person and day = %s and kind = 'mark' and not ended and facts ->> 'lessonNumber' = hour::text)
    from unnest(%s::uuid[], %s::integer[], %s::uuid[]) as typed (class, hour, person)"""
LETTERS = "select name from notifier.letter where state = 'sent' and ended_at > %s"


def feed_delays(town: Town, swipes: list[Swipe]) -> list[float]:
    """Milliseconds from sending each swipe to the commit of its entry in the feed. A swipe without an entry is left out."""
    return [float(row[0]) for row in town.rows("""
        select (extract(epoch from pg_xact_commit_timestamp(n.xmin))::float8 - sent) * 1000
        from unnest(%s::uuid[], %s::timestamptz[], %s::float8[]) as swipe (person, at, sent)
        join notifier.notice n on child_id = person and day = %s and happened_at = at and kind = 'entered'""",
        *_columns(swipes, 3), plan.TODAY)]


def _columns(records: list, count: int) -> list[list[object]]:
    return [[record[place] for record in records] for place in range(count)]


def lost_or_doubled(town: Town, acts: Acts) -> Row:
    """Ends the mail server, which writes its list then."""
    town.close_sink()
    by_name = collections.Counter(line.partition("\t")[2].partition("@")[0] for line in town.letters.read_text().splitlines())
    found = {
        "swipes": town.rows(SWIPES, plan.TODAY, plan.TODAY, *_columns(acts.swipes, 2)),
        "sales": town.rows(SALES, acts.sales, [derived(sale, "notice") for sale in acts.sales]),
        "marks": town.rows(MARKS, plan.TODAY, plan.TODAY, *_columns(acts.marks, 3)),
        "e-mails": [(by_name[name],) for name, in town.rows(LETTERS, plan.CITY_STARTS)]}
    wrong = {kind: (sum(min(one) == 0 for one in counts), sum(max(one) > 1 for one in counts)) for kind, counts in found.items()}
    total = sum(map(sum, wrong.values()))
    return Row("lost or doubled operations", "", total, "none", False if total else all(found.values()) or None, note="; ".join(
        f"of {len(found[kind]):,} {kind}, {lost} lost and {doubled} doubled" for kind, (lost, doubled) in wrong.items()))
