"""A parent's visit in Chromium: how long she waits, and what her home page costs the server.

She is a mother of two. Chromium has no service worker, and a warm cache except on a first visit. Its least time for a request or a redirect
hides a shorter time on the server. The requests that `home` counts are documents, fetches and event streams.
"""

from __future__ import annotations

import contextlib
import http.client
import os
import statistics
import urllib.parse

from browser import PHONE, browser
from comparison import Comparison, Figure, Figures
from context import scaled
from installations import SavedSchool
from processor import Meter, idle_second, median
from system import SERVICES

#: Milliseconds that each request takes at least, and the bytes a second of a first visit (1.6 Mbit/s).
LATENCY, SLOW_LINE, UNLIMITED = 150, 200_000, -1
#: Visits of each kind in a round.
WAITS, LOADS = scaled(7), scaled(15)
#: Milliseconds for which home stays open: enough for its fragments, and for what a stream's first event asks for.
STAY = 1000
HOME, RENEWAL = "home with all its requests", "renewing a token"
SESSION_COOKIE = "__Host-session"


@Comparison
def wait(system: SavedSchool, rounds: int) -> Figures:
    """From the tap to the page's load event."""
    cookies = _signed_in_earlier(system)
    expired = next(cookie for cookie in cookies if cookie.startswith(SESSION_COOKIE))
    homes, diaries, valid, first, renewals = [], [], [], [], []
    with browser(system, PHONE) as tab:
        tab("set_cookies", "; ".join(cookies))
        for _ in range(3):
            tab("open", "/")
            tab("follow", "Дневник")
        tab("slow_down", LATENCY, UNLIMITED)
        for _ in range(rounds * WAITS):
            tab("leave")
            valid.append(tab("open", "/"))
            tab("leave")
            renewed = _renewals(system)
            tab("set_cookies", expired)
            meter = Meter(system, ["identity"])
            homes.append(tab("open", "/"))
            renewals.append(meter.spent()._replace(proxy=0))
            # Otherwise one of home's own requests would meet the expired token and renew it.
            tab("stay", STAY)
            tab("set_cookies", expired)
            diaries.append(tab("follow", "Дневник"))
            if _renewals(system) < renewed + 2:
                raise RuntimeError("a page opened without a renewal of its expired token")
        tab("slow_down", LATENCY, SLOW_LINE)
        for _ in range(rounds * scaled(3)):
            tab("leave")
            tab("clear_cache")
            first.append(tab("open", "/"))
    return {
        "the wait for home with an expired token": _waited(homes, 0.4),
        "the wait for the diary from the menu with an expired token": _waited(diaries, 0.4),
        "redirects before home": Figure(max(one["redirects"] for one in homes), "", most=0),
        "redirects before the diary": Figure(max(one["redirects"] for one in diaries), "", most=0),
        "the wait for home with a valid token": _waited(valid),
        "the wait for home with an empty cache at 1.6 Mbit/s": _waited(first),
        RENEWAL: Figure.of(median(renewals)),
    }


def _waited(visits: list[dict[str, float]], most_times: float | None = None) -> Figure:
    whole, size = (statistics.median(one[key] for one in visits) for key in ("wait", "bytes"))
    return Figure(whole, "ms", f"{size / 1000:.0f} KB until the load event", most_times=most_times)


def _renewals(system: SavedSchool) -> int:
    return system.number("select count(*) from identity.renewal")


def _signed_in_earlier(system: SavedSchool) -> list[str]:
    """The mother's cookies from a replica of Identity whose clock is ten minutes behind, so that her token has expired."""
    facts = system.demo.facts
    mother = next(one for one in facts["signIns"] if one["who"] == "guardian")
    form = urllib.parse.urlencode({"login": mother["login"], "password": mother["password"]})
    headers = {"Origin": facts["address"], "Accept": "text/html", "Content-Type": "application/x-www-form-urlencoded"}
    with (
        system.replicas("identity", 1, ZVONOK_BENCH_SHIFT=str(int(os.environ["ZVONOK_BENCH_SHIFT"]) - 600)),
        contextlib.closing(http.client.HTTPConnection("127.0.0.1", system.spare_port, timeout=30)) as connection,
    ):
        connection.request("POST", "/identity/sign-in", form, headers)
        answer = connection.getresponse()
    if answer.status != 303:
        raise RuntimeError(f"the mother could not sign in: {answer.status}")
    return [cookie.split(";")[0] for cookie in answer.headers.get_all("Set-Cookie", [])]


@Comparison
def home(system: SavedSchool, rounds: int) -> Figures:
    """All services and their database sessions during one load, less what they use at rest. Medians leave out scheduled jobs."""
    times, requests = [], []
    with browser(system, PHONE) as tab:
        tab("set_cookies", system.cookies(system.demo.signed_in("guardian")))
        for _ in range(scaled(10)):
            tab("open", "/")
            tab("leave", 200)
        for _ in range(rounds * LOADS):
            # Each load has its own second at rest, so that a few busy seconds spoil only a few loads.
            idle = idle_second(system, SERVICES, 1)
            meter = Meter(system, SERVICES)
            tab("open", "/")
            requests.append(tab("leave", STAY))
            tab("stay", 50)
            times.append(meter.spent(idle))
    usual = sorted(requests, key=len)[len(requests) // 2]
    return {HOME: Figure.of(median(times), 0.55), "requests of home": Figure(len(usual), "", " ".join(usual), most=3)}


def benchmarks() -> dict:
    """By name."""
    return {"wait": wait, "home": home}
