"""`deploy/test Restore`: each service of the demo loses its schema and is restored; the books and every page must be as before."""

import json
import os
import subprocess
import time
from collections.abc import Iterator
from typing import Any

import pytest
from site_of_tests import ROOT, SERVICES, Site, demo_layout

# isort: split
import gate_lists
import pages
from letters import inbox
from stack import servers, services, up

#: A start may count attendance and portions again. The figures are compared, and only the time of their count may move.
TIME_OF_COUNT = (".counted", ".dataTime")
#: Ends of an address and of a field's place that tell of the restore itself, or of the start that follows it.
OF_THE_RESTORE = [
    # In the export of a person's rows: versions hold the owner's epoch, states are heard again, and every start counts the standings.
    # Ledger answers a restored Journal's contracts again, so the versions inside the stored answers and certificates grow too.
    ("/kept", ("version", ".heard_at", ".counted_at")),
    # A contact that is heard again has its reader looked at, and a new row says when he is next: today, where the demo's
    # `send-digests --now` had left him until tomorrow. That no letter comes of it is counted.
    ("/notifier/kept", (".digest_due[].id", ".digest_due[].quiet_until")),
    # A corrected mark that is heard again forgets the value for undoing a slip, if its family has been told of the correction.
    ("/kept", (".notice[].facts.replaced",)),
    ("/canteen/sales/differences", (".compared",)),
    # No timer checks the demo's machine, so its only check grows old after a quarter of an hour.
    ("/identity/versions", (".machine.isStale",)),
]
#: A restored Access sends the gates their whole lists, and hears them confirm.
OF_THE_GATES = [("/devices", (".devices[].seen",))]


def of_the_town(facts: dict[str, Any]) -> list[str]:
    """«Who address» for the pages whose addresses name the municipality, the caterer or the small school."""
    town = f"municipalities/{facts['municipality']}"
    officers = [f"/journal/{town}/today", f"/canteen/{town}/today", f"/canteen/{town}/coverage", f"/ledger/{town}/month"]
    return [
        *(f"educationOfficer {page}" for page in officers),
        f"catererAccountant /ledger/caterers/{facts['caterer']}/acts",
        f"small-director /canteen/schools/{facts['smallSchool']}/opening-balances"]


def with_counts(answers: dict[str, Any], municipality: str) -> list[str]:
    """The pages that show a stored count, under every address that leads one of their readers to them."""
    shown = {page: (page.split()[0], answer.get("title")) for page, answer in answers.items() if isinstance(answer, dict)}
    counts = {shown[page] for page in shown if page.endswith((f"/{municipality}/today", "/canteen/caterer"))}
    return [page for page in shown if shown[page] in counts]


def by_table(kept: dict[str, Any]) -> dict[str, Any]:
    """The export of a person's rows with a place of its own for each table, and for each field of a message that a column holds."""
    def unfolded(text: str) -> Any:
        try:
            return json.loads(text) if text.startswith("{") else text
        except ValueError:
            return text

    tables: dict[str, list[dict[str, Any]]] = {
        part["table"]: [{column: unfolded(text) for column, text in row.items()} for row in part["rows"]] for part in kept["parts"]}
    # An empty list of unpaid dues says the same as none. A restored Ledger sends one for each account whose dues were all paid at once.
    unpaid: list[dict[str, Any]] = [row for row in tables.get("child_dues", []) if row["dues"] != "[]"]
    return kept | {"parts": tables | {"child_dues": unpaid}}


def differences(before: Any, now: Any, place: str = "") -> Iterator[tuple[str, Any, Any]]:
    if isinstance(before, dict) and isinstance(now, dict):
        for key in before.keys() | now.keys():
            yield from differences(before.get(key), now.get(key), f"{place}.{key}")
    elif isinstance(before, list) and isinstance(now, list) and len(before) == len(now):
        for one, other in zip(before, now, strict=True):
            yield from differences(one, other, f"{place}[]")
    elif before != now:
        yield place, before, now


class Pages:
    """Every page that one of the demo's sign-ins gets, field by field."""

    def __init__(self, site: Site) -> None:
        self.demo = site.demo
        town = of_the_town(self.demo.facts)
        # The first reading marks things as read.
        first = pages.asked(self.demo, [*pages.askable(self.demo, site.openapi()), *town])
        assert {page: first[page] for page in town if isinstance(first[page], int)} == {}
        self.of_the_restore = OF_THE_RESTORE + [(page, TIME_OF_COUNT) for page in with_counts(first, self.demo.facts["municipality"])]
        # The audit log, and the looks in a child's export, grow by this very reading.
        self.addresses = [
            page for page, answer in first.items() if not isinstance(answer, int) and not page.endswith(("/audit", "/export"))]
        self.known = self.read()
        #: What differs between two readings with no restore between them: tokens of forms, sessions, the time.
        self.unsteady: set[tuple[str, str]] = set()
        time.sleep(60)
        self.unsteady = {(page, place) for page, place, _, _ in self.changes(self.of_the_restore)}

    def read(self) -> dict[str, Any]:
        # A sign-in counts as a wrong password until it is verified, so that page is read while nobody else signs in.
        alone = [page for page in self.addresses if page.endswith("/identity/guesses")]
        answers = pages.asked(self.demo, set(self.addresses) - set(alone))
        for page in alone:
            answers |= pages.asked(self.demo, [page])
        return answers | {page: by_table(kept) for page, kept in answers.items() if page.endswith("/kept") and isinstance(kept, dict)}

    def changes(self, expected: list[tuple[str, tuple[str, ...]]]) -> list[tuple[str, str, Any, Any]]:
        """Since the last reading. Of those that are expected, one for each place is printed."""
        before, self.known = self.known, self.read()
        found, excused = [], {}
        for page in self.addresses:
            for place, old, new in differences(before[page], self.known[page]):
                if any(page.endswith(address) and place.endswith(places) for address, places in expected):
                    excused[place] = f"  as expected: {page} {place}: {old} → {new}"
                elif (page, place) not in self.unsteady:
                    found.append((page, place, old, new))
        print(*sorted(excused.values()), sep="\n")
        return found


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    if "ZVONOK_RUN" not in os.environ:
        os.environ.update(ZVONOK_RUN=str(ROOT / ".run-tests" / "restore"), ZVONOK_PORTS=os.environ.get("ZVONOK_TEST_PORTS", "26000"))
        # What a killed run has left may be half restored.
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], stdout=subprocess.DEVNULL)
    up.build(demo_layout())
    demo = Site("--whole-past")
    try:
        # Hourly work also runs at every start. It has not run since the demo was loaded, and would pass for an effect of the restore.
        for service in SERVICES:
            demo.stop(service)
            (demo.layout.hold / service).unlink()
        services.wait_until_ready(demo.layout, 180)
        demo.settle()
        # Alerts of that work may wait ten minutes, or a night, and their letters would pass for a restore's.
        demo.demo.ask("delete from notifier.alert where state = 'waiting'")
        yield demo
    finally:
        demo.end()


@pytest.fixture(scope="module")
def shown(site: Site) -> Pages:
    read = Pages(site)
    fields = {(page, place) for page, answer in read.known.items() for place, _ in pages.leaves(answer)}
    print(f"\n{len(read.addresses)} pages with {len(fields)} fields, of which {len(read.unsteady)} change by themselves")
    print(*sorted({f"  {page.rpartition('/')[2]} {place}" for page, place in read.unsteady}), sep="\n")
    assert len(read.addresses) > 500
    return read


@pytest.mark.parametrize("service", SERVICES)
def test_a_restored_service_changes_nothing(site: Site, shown: Pages, service: str) -> None:
    def state() -> dict[str, object]:
        return {
            "books": site.demo.run("ledger", "verify"), "letters": len(json.loads(inbox(site.demo))["messages"]),
            "alerts": site.value("select count(*) from notifier.alert"), "dead letters": site.demo.queued()[1]}

    site.settle()
    before = state()
    site.deploy("backup", service)
    site.lose(service)
    began = time.monotonic()
    site.deploy("restore", service)
    restored = time.monotonic()
    site.settle()
    size = site.newest_backup(service).stat().st_size / 1e6
    print(f"\n{service}: {size:.1f} MB, restored in {restored - began:.0f} s, all queues empty after {time.monotonic() - began:.0f} s")
    # Each state that is heard again adds a row for its readers, and Notifier's next round merges them.
    unmerged = "select count(*) - count(distinct person_id) from notifier.digest_due"
    servers.wait_until("Notifier has looked at its readers", 300, lambda: site.demo.ask(unmerged) == [["0"]])
    expected = shown.of_the_restore
    if service == "access":
        # The demo's gates answer only while a day is played; after a minute without an answer the operator would be warned of them.
        for name in (name for name, device in site.demo.facts["devices"].items() if device["keepsList"]):
            print(gate_lists.confirm(site.demo, name))
        site.settle()
        expected = expected + OF_THE_GATES
    changes = {f"{page} {place}": f"{str(old)[:150]} → {str(new)[:150]}" for page, place, old, new in shown.changes(expected)}
    changes |= {place: f"{old} → {new}" for place, old, new in differences(before, state())}
    assert not changes, f"{len(changes)} changes:\n" + "\n".join(map(": ".join, list(changes.items())[:60]))
