"""Waiting until the very things that were brought in have reached another service."""

import time
from collections.abc import Callable, Iterable

from school import Demo, derived

#: A wait is given up when nothing has come for so many seconds; how long all of it takes depends on the date and the machine.
PATIENCE = 180
#: Where the families' pages have what they know, as table and column.
NOTICES, LESSONS = ("notifier.notice", "id"), ("notifier.lesson_record", "lesson_id")


def arrive(what: str, missing: Callable[[], list[str]], say: Callable[[str], None] = print) -> str | None:
    """Waits until `missing` names nothing any more. When the rest stops shrinking, it gives a sentence about that rest."""
    least, moved, told = None, time.monotonic(), time.monotonic()
    while True:
        began = time.monotonic()
        if not (rest := missing()):
            return None
        now = time.monotonic()
        if least is None or len(rest) < least:
            least, moved = len(rest), now
        if now - moved > PATIENCE:
            return f"{what}: {len(rest)} have not come, and none for {PATIENCE} s; among them {', '.join(rest[:3])}"
        if now - told > 20:
            say(f"{what}: {len(rest)} are on their way")
            told = now
        # A look takes the cores that are at work.
        time.sleep(max(0.2, 10 * (now - began)))


def await_rows(
    demo: Demo, what: str, place: tuple[str, str], sent: dict[str, str], say: Callable[[str], None] = print, kind: str = "uuid"
) -> None:
    """Until a table has each key of `sent` in its column; the values name them to the reader. The program ends if they do not come."""
    (table, column), rest = place, list(sent)

    def missing() -> list[str]:
        rest[:] = [key for [key] in demo.gather(
            f"create temporary table sent (key {kind})", "sent", [[key] for key in rest],
            f"select key from sent where not exists (select from {table} there where there.{column} = sent.key)")]
        return [sent[key] for key in rest]

    if failure := arrive(what, missing, say):
        logs = demo.facts["folders"]["logs"]
        raise SystemExit(f"{failure}. The logs are in {logs}; a service's `dead-letters list` has what it gave up")


def notices(demo: Demo, table: str, where: str = "true") -> dict[str, str]:
    """The identifiers of the notices that tell of some rows, each with the name of its row."""
    return {derived(row, "notice"): f"{table} {row}" for [row] in demo.ask(f"select id from {table} where {where}")}


def passages(demo: Demo, device: str, when: str) -> dict[str, str]:
    """The notices of a device's passages, on the days that meet a condition."""
    own = f"device_id = (select id from access.device where name = '{device}')"
    return notices(demo, "access.passage", f"{own} and direction <> 'unknown' and day {when}")


def await_pupils(demo: Demo, numbers: Iterable[str]) -> None:
    """Until every service knows these pupils by their roster numbers, and each has his account for meals."""
    sent = {number: f"pupil {number}" for number in numbers}
    for service in ("ledger", "canteen", "access", "journal", "notifier"):
        await_rows(demo, f"the pupils in {service}", (f"{service}.directory_pupil", "roster_number"), sent, kind="text")
    people = {person: sent[number] for person, number in demo.ask("select id, roster_number from ledger.directory_pupil") if number in sent}
    await_rows(demo, "the pupils' accounts", ("ledger.meals_account", "person_id"), people)
