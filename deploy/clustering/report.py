"""Counts what became of all that was acknowledged, and prints the table."""

import time

import gates
from school import Demo
from stack import copies
from stack.layout import SERVICES
from stack.servers import Failed

from clustering.installation import Installation
from clustering.traffic import Phase, Traffic

#: What is counted, how many were acknowledged, how many of those are missing, and how many are there twice.
Count = tuple[str, int, int, int]


def has_settled(demo: Demo) -> bool:
    """Waits until no outbox, queue or sale has anything under way."""
    tables = [f"{service}.outbox" for service in SERVICES] + ["canteen.attempt where state in ('asked', 'withdrawing')"]
    sql = "select " + " + ".join(f"(select count(*) from {table})" for table in tables)
    end, calm = time.monotonic() + 180, 0
    # The broker counts its queues every five seconds.
    while calm < 4 and time.monotonic() < end:
        calm = calm + 1 if int(demo.ask(sql)[0][0]) + demo.queued()[0] == 0 else 0
        time.sleep(2)
    return calm == 4


def once_each(demo: Demo, name: str, keys: list[str], copies: str) -> Count:
    """`copies` is the SQL that counts the effects of `sent.key`."""
    lines = demo.gather("create temporary table sent (key text)", "sent", [[key] for key in keys], f"select ({copies}) from sent")
    found = [int(line[0]) for line in lines]
    return name, len(keys), found.count(0), sum(1 for number in found if number > 1)


def count(demo: Demo, phase: Phase) -> list[Count]:
    played = phase.till.count()[0] + gates.count(demo, [phase.gate])[0]
    of_pupil = "join journal.directory_pupil p on p.id = t.person_id where p.roster_number = sent.key"
    return [(name, sent, lost, doubled) for name, sent, _, lost, doubled in played] + [
        once_each(
            demo, "payments", phase.payments,
            "select count(*) from ledger.partner_payment p join ledger.transfer t on t.id = p.transfer_id where p.number = sent.key"),
        once_each(demo, "remarks", phase.remarks, "select count(*) from journal.remark where body = sent.key"),
        once_each(
            demo, "remarks in the feed", phase.remarks,
            "select count(*) from notifier.notice where kind = 'remark' and facts->>'text' = sent.key"),
        once_each(demo, "marks", phase.marked, f"select count(*) from journal.mark t {of_pupil} and t.value = '5' and not t.ended"),
        once_each(demo, "absences", phase.absent, f"select count(*) from journal.attendance t {of_pupil} and t.state = 'absent'"),
    ]


def wrong_balances(demo: Demo, traffic: Traffic) -> list[str]:
    """A line for each account whose balance is not its acknowledged payments less Canteen's completed sales."""
    accounts = demo.ask(
        "select a.number, a.balance, (select coalesce(sum(s.amount_kopecks), 0) from canteen.sale s"
        " where s.person_id = a.person_id and s.state = 'completed') from ledger.meals_account a")
    return [
        f"account {number} holds {balance} kopecks after payments of {traffic.paid[number]} and sales of {sold}"
        for number, balance, sold in accounts if int(balance) != traffic.paid[number] - int(sold)]


def line(traffic: Traffic, phase: Phase, counts: list[Count]) -> list[object]:
    acknowledged = sum(sent for name, sent, _, _ in counts if name in ("sales", "readings", "payments", "remarks"))
    gap = traffic.longest_gap(phase.began, phase.healed or phase.ended)
    goal = "" if phase.goal is None else f"{phase.goal} {'met' if gap <= phase.goal else 'MISSED'}"
    on_return = f"{traffic.longest_gap(phase.healed, phase.ended):.1f}" if phase.healed else ""
    lost, doubled = sum(one[2] for one in counts), sum(one[3] for one in counts)
    return [phase.name, acknowledged, lost, doubled, f"{gap:.1f}", goal, on_return, f"{phase.failed_pages} of {phase.pages}"]


def print_table(lines: list[list[object]]) -> None:
    columns = [[str(cell) for cell in column] for column in zip(*lines, strict=True) if any(cell != "" for cell in column[1:])]
    widths = [max(map(len, column)) for column in columns]
    print()
    for first, *others in zip(*columns, strict=True):
        print(first.ljust(widths[0]), *(cell.rjust(width) for cell, width in zip(others, widths[1:], strict=True)), sep="   ")
    print()


def show(installation: Installation, demo: Demo, traffic: Traffic) -> bool:
    """Whether all is well. Counts only now, because a later fault could lose what an earlier one left."""
    errors = list(traffic.errors)
    if not has_settled(demo):
        errors.append("messages or sales are still under way")
    lines: list[list[object]] = [["", "acknowledged", "lost", "doubled", "no sales, s", "goal", "on its return, s", "pages failed"]]
    totals: dict[str, int] = {}
    for phase in traffic.phases:
        counts = count(demo, phase)
        lines.append(line(traffic, phase, counts))
        for name, sent, lost, doubled in counts:
            totals[name] = totals.get(name, 0) + sent
            if lost or doubled:
                errors.append(f"{phase.name}: of {sent} {name} {lost} were lost and {doubled} doubled")
    print_table(lines)
    for phase in traffic.phases:
        if phase.note:
            print(f"{phase.name}: {phase.note}")
    print("counted:", ", ".join(f"{number} {name}" for name, number in totals.items() if number))
    print(f"connections of the services to PostgreSQL, at most when a line began: {traffic.most_connections}")
    top_ups = int(demo.ask("select count(*) from ledger.transfer where kind = 'topUp'")[0][0])
    if top_ups != totals["payments"]:
        errors.append(f"{totals['payments']} payments were acknowledged, and the books have {top_ups} top-ups")
    errors += wrong_balances(demo, traffic)
    try:
        print("books:", installation.run("ledger", "verify").strip().splitlines()[-1])
    except Failed as failure:
        errors.append(str(failure))
    compared, differences = copies.compare(demo.ask)
    print(f"copies: {compared} rows compared with their owners', {len(differences)} tables differ")
    errors += differences
    if parked := demo.queued()[1]:
        errors.append(f"{parked} messages are parked (dead-letters list)")
    for error in list(dict.fromkeys(errors))[:20]:
        print("FAULT", error)
    return not errors
