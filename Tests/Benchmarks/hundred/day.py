"""The city's day: its peaks with the pages open, then an import, a backup and the digests under that load.

The load begins at that of 50 schools, spread over all 100. It is halved until every peak leaves the cores under 80 % busy and 99 % of its
requests succeed, so the result is 50, 25, 12.5 or 6.25 schools. All peaks are played after 19:00 by the schools' clock, so the home page
has its evening form. In the evening each guardian and pupil comes twice for the home page and the diary, and opens one report card.

Every visit renews its token, loads the home page's fragments, and opens its stream on a new TLS connection. The gates share one AMQP
connection and ask no online questions.

At the carried load, one school imports marks during the morning, and all services are backed up during the evening and the break. At last
all digests become due during the evening. A swipe's delay runs from its publishing to the commit of its feed entry, and is measured during
the import and the 35 s after it.
"""

from __future__ import annotations

import asyncio
import gc
import os
import subprocess
import time

from system import SERVICES, percentile
from table import Row

from . import losses, plan
from .acts import Acts, acting
from .cast import Cast, schools
from .open_pages import OpenPages
from .peaks import Played, play
from .results import Results
from .town import Town, wait_for

#: The load is halved at most so often.
HALVINGS = 3
#: Seconds after which a peak does not wait for its import or backup any longer.
PATIENCE = 600


class Day:
    def __init__(self, town: Town, acts: Acts, results: Results) -> None:
        self.town, self.acts, self.results, self.pages = town, acts, results, OpenPages(acts)
        self.schools = plan.SCHOOLS / 2
        self.played: list[Played] = []

    async def play(self, peak: str, name: str = "", beside: subprocess.Popen[bytes] | None = None) -> Played:
        end = time.monotonic() + PATIENCE
        played = await play(
            self.town, self.acts, peak, self.schools, name, lambda: bool(beside and beside.poll() is None and time.monotonic() < end))
        self.played.append(played)
        self.results.add(played.row())
        return played

    async def open_pages(self) -> None:
        began = time.monotonic()
        await self.pages.open()
        plan.say(f"pages are open after {time.monotonic() - began:.0f} s: {self.pages}; failures: {dict(self.acts.client.tally.failures)}")

    async def find_load(self) -> None:
        carried: list[Played] = []
        for halving in range(HALVINGS + 1):
            self.schools, carried = plan.SCHOOLS / 2 ** (halving + 1), []
            for peak in plan.PEAKS:
                if not (played := await self.play(peak)).is_carried:
                    break
                carried.append(played)
            else:
                break
        is_found = len(carried) == len(plan.PEAKS)
        note = "; ".join(f"{one.name} {one.busy:.0%} busy" for one in carried) if is_found else f"not even {self.schools:g}"
        self.results.add(Row(
            f"schools whose peaks {os.cpu_count()} cores carried", "", self.schools if is_found else 0, "", None,
            note=f"{note}; open pages: {self.pages}"))

    async def import_term(self) -> None:
        """Repeats the morning. Without a carried load, it is compared with a morning that is played for this."""
        mornings = [one for one in self.played if one.name == "morning" and one.schools == self.schools]
        usual = mornings[-1] if mornings else await self.play("morning")
        town, file = self.town, self.town.folder / "term.csv"
        school, code = schools(town)[-1]
        file.write_text(await asyncio.to_thread(town.script, "term_marks.sql", school=school, count=plan.TERM_MARKS))
        marks = f"select count(*) from journal.lesson l join journal.mark m on m.lesson_id = l.id where l.school_id = '{school}'"
        before = town.number(marks)
        journal = town.demo.facts["services"]["journal"]
        command = [journal["binary"], "import-marks", str(file), "--school", code, "--config", journal["config"]]
        with (
            open(town.layout.logs / "import.log", "w") as log,
            subprocess.Popen(command, stdout=log, stderr=log, env=dict(os.environ, PGAPPNAME="tool")) as importing,
        ):
            busy = await self.play("morning", "morning during the import", importing)
            # An import commits at its end, and its events are sent only then.
            sending = await self.play("morning", "morning while the import's events are sent")
        stored = town.number(marks) - before
        if importing.returncode or stored != len(file.read_text().splitlines()) - 1:
            raise RuntimeError(f"the import ended with {importing.returncode}, and stored {stored:,} marks; see import.log")
        waiting = town.number("select count(*) from journal.outbox")
        swipes = busy.swipes + sending.swipes
        await asyncio.to_thread(wait_for, lambda: len(losses.feed_delays(town, swipes)) >= len(swipes), 60, 2)
        without, writing, afterwards = (losses.feed_delays(town, one.swipes) for one in (usual, busy, sending))
        during, alone = percentile(writing + afterwards, 0.99), percentile(without, 0.99)
        self.results.add(Row(
            "swipe to feed during the import, p99", "ms", during, "twice that without the import",
            during <= 2 * alone and len(writing + afterwards) == len(swipes), "without the import", alone,
            f"{len(writing + afterwards):,} of {len(swipes):,} swipes arrived, p50 {percentile(writing + afterwards, 0.5):.0f} ms against "
            f"{percentile(without, 0.5):.0f}; p99 {percentile(writing, 0.99):.0f} ms while {stored:,} marks were written and "
            f"{percentile(afterwards, 0.99):.0f} ms after that; {waiting:,} events were still in Journal's outbox"))

    async def back_up(self) -> None:
        """Journal comes last, so that its backup is not older than it need be."""
        began = time.monotonic()
        for peak, names in (("evening", [name for name in SERVICES if name != "journal"]), ("break", ["journal"])):
            with self.town.tool("backup", *names) as backup:
                await self.play(peak, f"{peak} during the backup", backup)
            if backup.returncode:
                raise RuntimeError(f"the backup ended with {backup.returncode}")
        plan.say(f"the backups are made after {time.monotonic() - began:.0f} s")

    async def send_digests(self) -> None:
        """All become due at once, and are sent for one phase. The others are put off, to leave the cores to the next step."""
        sent = "select count(*) from notifier.letter where kind = 'digest' and state = 'sent'"
        readers = self.town.number("select count(distinct person_id) from notifier.digest_due")
        await asyncio.to_thread(self.town.rows, "update notifier.digest_due set quiet_until = now()")
        try:
            # The job looks every 20 seconds.
            await asyncio.to_thread(wait_for, lambda: self.town.number(sent), 60)
            before, began = self.town.number(sent), time.monotonic()
            await self.play("evening", "evening during the digests")
            count, seconds = self.town.number(sent) - before, time.monotonic() - began
        finally:
            await asyncio.to_thread(self.town.rows, """
                update notifier.digest_due set quiet_until = now() + interval '1 year'
                where id in (select id from notifier.digest_due where quiet_until <= now() for update skip locked)""")
        self.results.add(Row("digests sent during the evening's load", "a second", count / seconds, "", None,
                             note=f"{count:,} in {seconds:.0f} s, when {readers:,} readers were due"))

    def count_failures(self) -> None:
        """Phases in which the load was too high count too."""
        asked = {kind: sum(len(one.tally.waits[kind]) for one in self.played) for kind in ("sale", "swipe")}
        failed = [(kind, count) for one in self.played for (kind, _), count in one.tally.failures.items()]
        refused = sum(count for kind, count in failed if kind in asked)
        self.results.add(Row(
            "refused requests of tills and gates", "", refused, "none", False if refused else all(asked.values()) or None,
            note=f"{asked['sale']:,} answers to tills and {asked['swipe']:,} confirmed swipes"))
        self.results.add(Row("failed requests of pages", "", sum(count for _, count in failed) - refused, "", None))
        self.results.add(Row("pages that are open at the end", "", self.pages.alive, "", None,
                             note=f"{self.pages}; they have got {self.pages.articles:,} articles"))


async def play_day(town: Town, results: Results) -> None:
    async with acting(town, Cast(town)) as acts:
        # Collecting the city's people would stall the generator.
        gc.freeze()
        day = Day(town, acts, results)
        for step in (day.open_pages, day.find_load, day.import_term, day.back_up, day.send_digests):
            with results.step(step.__name__.replace("_", " ")):
                await step()
        day.count_failures()
        await day.pages.close()
    await asyncio.to_thread(town.calm_down, 30)
    results.add(losses.lost_or_doubled(town, acts))
