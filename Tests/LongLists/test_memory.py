"""Three of the longest lists at once end with their previews within the unit's MemoryMax, while ordinary pages answer."""

import itertools
import re
import time
from concurrent.futures import ThreadPoolExecutor, wait

import pytest
from conftest import Clerk, Meter, Site
from lists import IMPORTS
from site_of_tests import ROOT


@pytest.mark.parametrize("service", dict.fromkeys(kind.service for kind in IMPORTS))
def test_three_of_the_longest_lists(site: Site, clerks: list[Clerk], service: str) -> None:
    *senders, reader = clerks
    kinds = list(itertools.islice(itertools.cycle(kind for kind in IMPORTS if kind.service == service), len(senders)))
    files = [kind.file(kind.longest) for kind in kinds]
    for clerk in clerks:
        clerk.slowest = 0
    meter = Meter(site, service)
    began = time.monotonic()
    with ThreadPoolExecutor(len(senders)) as pool:
        previews = [pool.submit(clerk.preview, kind, file) for clerk, kind, file in zip(senders, kinds, files, strict=True)]
        while wait(previews, timeout=2).not_done:
            assert reader.open(reader.upload_page(kinds[0])).status == 200
            print(end=".", flush=True)
    print(f"\n{service}: {time.monotonic() - began:.0f} s, {meter.seconds():.0f} s of processor time, {meter.before:.0f} MB before, "
          f"at most {meter.peak():.0f} MB; the slowest request took {max(clerk.slowest for clerk in senders):.1f} s, "
          f"the slowest ordinary page {reader.slowest:.1f} s")
    for preview in previews:
        preview.result()
    assert meter.peak() < int(re.findall(r"MemoryMax=(\d+)M", (ROOT / "deploy" / "units" / "zvonok@.service").read_text())[0])
    assert reader.slowest < 10
