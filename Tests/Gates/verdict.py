"""Compares what Access and the feed have made of the long trial with what really happened."""

import subprocess
import time
from collections import Counter, defaultdict
from typing import NamedTuple

from crowd import PASSAGE, REFUSED, Crowd, Touch
from entrance import Demo
from large_school import LargeSchool
from simulators.own import OwnGate

WAYS = {"entered": "in", "left": "out"}
#: Seconds. A wrong clock is set right by the moment at which its message is read, which is late by its wait in the queue.
LONGEST_WAIT = 240


class Recorded(NamedTuple):
    gate: str
    way: str
    at: float


def wait_until_settled(demo: Demo, seconds: float = 600) -> None:
    """Until no outbox, queue or batch holds anything and no count changes, for longer than the broker's own counts lag."""
    outboxes = " + ".join(f"(select count(*) from {service}.outbox)" for service in demo.facts["services"])
    waiting = f"{outboxes} + (select count(*) from access.waiting_batch)"
    counts = f"select {waiting}, (select max(id) from access.raw_reading), (select count(*) from notifier.notice)"
    end, last, calm = time.monotonic() + seconds, None, 0
    while calm < 4:
        assert time.monotonic() < end, f"not settled within {seconds} s"
        time.sleep(2)
        try:
            now = [demo.queued()[0], *map(int, (field or 0 for field in demo.ask(counts)[0]))]
        except (subprocess.CalledProcessError, OSError):
            now = None
        calm, last = calm + 1 if now and now == last and now[:2] == [0, 0] else 0, now


def is_right(demo: Demo, school: LargeSchool, crowd: Crowd, given_up: int) -> bool:
    """Prints the table; gives whether nothing is missing and nothing too much."""
    def ask(columns: str, table: str, more: str = "") -> list[list[str]]:
        return demo.ask(f"select {columns} from access.{table} t join access.device d on d.id = t.device_id"
                        f" where d.school_id = '{school.id}' {more}")

    recorded = defaultdict(list)
    for pupil, gate, way, at in ask("person_id, name, t.direction, extract(epoch from occurred_at)", "passage", "order by occurred_at"):
        recorded[pupil].append(Recorded(gate, WAYS.get(way, way), float(at)))
    readings = Counter({name: int(count) for name, count in ask("name, count(*)", "reading", "group by name")})
    happened = crowd.passages()
    # The nth passage of a pupil is compared with his nth.
    pairs = [pair for pupil, own in happened.items() for pair in zip(own, recorded[pupil], strict=False)]
    rows = []
    for kind in dict.fromkeys(touch.gate.kind for touch in crowd.touches):
        touches = Counter(touch.gate.name for touch in crowd.touches if touch.gate.kind == kind)
        rows.append((f"readings, {kind}", touches, Counter({name: readings[name] for name in touches})))
    rows += [
        ("passages: who, where, way",
         Counter((pupil, place, one.gate.name, one.way) for pupil, own in happened.items() for place, one in enumerate(own)),
         Counter((pupil, place, one.gate, one.way) for pupil, own in recorded.items() for place, one in enumerate(own))),
        ("passages at their time", Counter(id(touch) for touch, _ in pairs),
         Counter(id(touch) for touch, found in pairs if is_on_time(touch, found))),
        ("refusals", Counter(touch.gate.name for touch in crowd.touches if touch.what == REFUSED),
         Counter(name for [name] in ask("name", "refusal"))),
        ("inside at the end", Counter(crowd.inside()), Counter(pupil for [pupil] in demo.ask(
            f"select person_id from access.presence where school_id = '{school.id}' and is_inside and day = '{crowd.today}'"))),
        ("passages in the feed", Counter((touch.pupil.id, touch.way) for touch in crowd.touches if touch.what == PASSAGE),
         Counter((pupil, WAYS[kind]) for pupil, kind in demo.ask(
             "select child_id, kind from notifier.notice n join notifier.directory_pupil p on p.id = n.child_id"
             f" where p.school_id = '{school.id}' and kind in ('entered', 'left')"))),
        ("dead letters", Counter(), Counter(letters=given_up)),
    ]
    is_equal = print_table(rows)
    late = [found.at - touch.at.timestamp() for touch, found in pairs if not touch.is_timed and isinstance(touch.gate, OwnGate)]
    print(f"\n  {len(late):,} passages by wrong clocks were set right to within {max(map(abs, late), default=0):.0f} s")
    wrong = [pupil for pupil, own in happened.items() if not agree(own, recorded[pupil])]
    for pupil in wrong[:3]:
        show(pupil, happened[pupil], recorded[pupil])
    return is_equal


def print_table(rows: list[tuple[str, Counter, Counter]]) -> bool:
    """Prints what happened beside what was recorded; gives whether they are equal in every row."""
    print(f"\n  {'':28}{'happened':>10}{'recorded':>10}{'missing':>10}{'too many':>10}")
    for name, wanted, found in rows:
        print(f"  {name:28}{wanted.total():>10}{found.total():>10}{(wanted - found).total():>10}{(found - wanted).total():>10}")
    return all(+wanted == +found for _, wanted, found in rows)


def is_on_time(touch: Touch, found: Recorded) -> bool:
    """To the second by a right clock. A controller that has lost the time does not say so: its passage stands where it arrived."""
    late = found.at - touch.at.timestamp()
    if touch.is_timed:
        return abs(late) <= 1
    return -2 <= late <= (LONGEST_WAIT if isinstance(touch.gate, OwnGate) else time.time() - touch.at.timestamp())


def is_same(touch: Touch, found: Recorded) -> bool:
    return (touch.gate.name, touch.way) == found[:2] and is_on_time(touch, found)


def agree(happened: list[Touch], recorded: list[Recorded]) -> bool:
    return len(happened) == len(recorded) and all(map(is_same, happened, recorded))


def show(pupil: str, happened: list[Touch], recorded: list[Recorded]) -> None:
    """Where the two first differ."""
    pairs = list(zip(happened, recorded, strict=False))
    first = next((place for place, pair in enumerate(pairs) if not is_same(*pair)), len(pairs))
    print(f"\n  pupil {pupil}, from passage {first + 1}:")
    for touch in happened[first:first + 3]:
        print(f"    happened {touch.at.timestamp():.0f} {touch.gate.name} {touch.way}")
    for found in recorded[first:first + 3]:
        print(f"    recorded {found.at:.0f} {found.gate} {found.way}")
