"""A list of ten times the usual size takes at most twelve times as long from its upload to its preview, and limited memory per row."""

import statistics

import pytest
from conftest import Clerk, Meter, Site
from lists import IMPORTS, Import

USUAL_ROWS = 1000
#: At this rate the longest list, of 50,000 rows, takes about 300 MB. Beside an idle service, that fits into the unit's MemoryMax.
KILOBYTES_PER_ROW = 6


def cost(site: Site, clerk: Clerk, kind: Import, rows: int) -> tuple[float, float]:
    """Returns the processor seconds and the added megabytes."""
    # Empty lines make a short list count as long. After it the service returns its freed memory, whose reuse would hide the growth.
    clerk.preview(kind, kind.file(20) + b"\n" * 3000)
    meter = Meter(site, kind.service)
    clerk.preview(kind, kind.file(rows))
    return meter.seconds(), meter.peak() - meter.before


@pytest.mark.parametrize("kind", IMPORTS, ids=str)
def test_a_tenfold_list(site: Site, clerks: list[Clerk], kind: Import) -> None:
    usual = [cost(site, clerks[0], kind, USUAL_ROWS) for _ in range(3)]
    seconds, memory = map(statistics.median, zip(*usual, strict=True))
    long_seconds, long_memory = cost(site, clerks[0], kind, 10 * USUAL_ROWS)
    print(f"\n{kind}: {seconds:.2f} s and {long_seconds:.2f} s, {memory:.1f} MB and {long_memory:.1f} MB")
    assert long_seconds <= 12 * seconds
    assert long_memory * 1024 / (10 * USUAL_ROWS) <= KILOBYTES_PER_ROW
