"""Three of the longest lists at once end with their previews within the unit's MemoryMax, while ordinary pages answer."""

import copy
import itertools
import re
import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait

import pytest
from conftest import Clerk, Meter, Site
from lists import IMPORTS
from site_of_tests import ROOT

SERVICES = list(dict.fromkeys(kind.service for kind in IMPORTS))


def send_three(site: Site, clerks: list[Clerk], service: str) -> tuple[float, float]:
    """Returns the service's peak in megabytes, and the seconds of its slowest ordinary page."""
    *senders, reader = tabs = [copy.copy(clerk) for clerk in clerks]
    kinds = list(itertools.islice(itertools.cycle(kind for kind in IMPORTS if kind.service == service), len(senders)))
    files = [kind.file(kind.longest) for kind in kinds]
    for tab in tabs:
        tab.slowest = 0
    meter = Meter(site, service)
    began = time.monotonic()
    with ThreadPoolExecutor(len(senders)) as pool:
        previews = [pool.submit(clerk.preview, kind, file) for clerk, kind, file in zip(senders, kinds, files, strict=True)]
        reports = 0
        while left := wait(previews, timeout=2).not_done:
            assert reader.open(reader.upload_page(kinds[0])).status == 200
            # The runner ends a command that prints no line for ten minutes, so an hour of reports is also the deadline.
            if reports < min(60, (time.monotonic() - began) // 60):
                reports += 1
                print(f"{service}: {len(left)} to go, at most {meter.peak():.0f} MB so far", flush=True)
    print(f"\n{service}: {time.monotonic() - began:.0f} s, {meter.seconds():.0f} s of processor time, {meter.before:.0f} MB before, "
          f"at most {meter.peak():.0f} MB; the slowest request took {max(clerk.slowest for clerk in senders):.1f} s, "
          f"the slowest ordinary page {reader.slowest:.1f} s; failures: {sum(bool(one.exception()) for one in previews)}", flush=True)
    for preview in previews:
        preview.result()
    return meter.peak(), reader.slowest


@pytest.fixture(scope="module")
def runs(site: Site, clerks: list[Clerk]) -> Iterator[dict[str, Future[tuple[float, float]]]]:
    """All services work at the same time, since each keeps only one core busy."""
    with ThreadPoolExecutor(len(SERVICES)) as pool:
        yield {service: pool.submit(send_three, site, clerks, service) for service in SERVICES}


@pytest.mark.parametrize("service", SERVICES)
def test_three_of_the_longest_lists(runs: dict[str, Future[tuple[float, float]]], service: str) -> None:
    peak, slowest_page = runs[service].result()
    assert peak < int(re.findall(r"MemoryMax=(\d+)M", (ROOT / "deploy" / "units" / "zvonok@.service").read_text())[0])
    assert slowest_page < 10
