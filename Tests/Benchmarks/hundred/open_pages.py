"""Home pages that stay open and visible: each follows its stream, or polls when Notifier tells it to.

Each page loads the fragments of its articles, and gets every article again once in five minutes, at a moment of its own.
"""

from __future__ import annotations

import asyncio
import collections
import contextlib
import random
import time
import urllib.parse

import aiohttp

from . import plan
from .acts import STREAM, Acts
from .cast import Reader
from .client import FAULTS, Refused

#: Seconds of a token's life. A stream ends with its token.
TOKEN_LIFE = 300
#: Pages that are being opened at one time.
OPENING = 4


class OpenPages:
    def __init__(self, acts: Acts) -> None:
        self.acts, self.client = acts, acts.client
        self.tasks: list[asyncio.Task[None]] = []
        self.states: dict[str, str] = {}
        self.articles = 0

    def __str__(self) -> str:
        return ", ".join(f"{count:,} {state}" for state, count in collections.Counter(self.states.values()).most_common())

    @property
    def alive(self) -> int:
        return sum(state != "broken" for state in self.states.values())

    async def open(self) -> None:
        """Drawing thousands of pages would take minutes, so one page's version of the feed serves the next hundred streams."""
        turn, version = asyncio.Semaphore(OPENING), ""
        for number in range(plan.OPEN_PAGES):
            reader = next(self.acts.cast.guardians)
            if number % 100 == 0:
                version = urllib.parse.parse_qs((await self.acts.home(reader.id)).partition("?")[2])["version"][0]
            await turn.acquire()
            self.tasks.append(asyncio.create_task(self._follow(reader, version, turn)))
        for _ in range(OPENING):
            await turn.acquire()

    async def close(self) -> None:
        for task in self.tasks:
            task.cancel()
        await asyncio.gather(*self.tasks, return_exceptions=True)

    async def _follow(self, reader: Reader, version: str, turn: asyncio.Semaphore | None) -> None:
        def opened(state: str) -> None:
            nonlocal turn
            self.states[reader.id] = state
            if turn:
                turn.release()
                turn = None

        address = "/notifier/live?" + urllib.parse.urlencode({"children": ",".join(reader.children), "version": version})
        # The pages were opened together, but their tokens end evenly, as in a city.
        life, after = random.uniform(1, TOKEN_LIFE), ""
        while True:
            try:
                await self.client.renew(reader.id)
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout_at(asyncio.get_running_loop().time() + life) as token:
                        while True:
                            async with await self.client.open(
                                    "GET", address + after, reader.id, STREAM, timeout=aiohttp.ClientTimeout()) as stream:
                                if stream.status != 200:
                                    raise self.client.tally.refusal("stream", f"status {stream.status}")
                                opened("streaming")
                                cursor, pause = await self._read(stream, reader)
                            opened("polling")
                            after = f"&after={cursor}"
                            await asyncio.sleep(pause)
                if not token.expired():
                    raise self.client.tally.refusal("stream", "TimeoutError")
            except (Refused, *FAULTS) as fault:
                if not isinstance(fault, Refused):
                    self.client.tally.refusal("stream", type(fault).__name__)
                opened("broken")
                await asyncio.sleep(15)
            opened(self.states.get(reader.id, "broken"))
            # A page with a new token gets every article again.
            life, after = TOKEN_LIFE - 5, "&after=0"

    async def _read(self, stream: aiohttp.ClientResponse, reader: Reader) -> tuple[str, float]:
        """Loads each article's fragments. Returns the cursor and the seconds of a poll's pause."""
        rest, began = b"", time.monotonic()
        async for chunk in stream.content.iter_any():
            *events, rest = (rest + chunk).split(b"\n\n")
            for event in map(bytes.decode, events):
                if "event: poll\n" in event:
                    fields = dict(line.partition(": ")[::2] for line in event.splitlines())
                    return fields["id"], int(fields["data"]) / 1000
                if "event: kid" in event:
                    self.articles += 1
                    with contextlib.suppress(Refused):
                        await self.client.fragments(event, reader.id)
        raise self.client.tally.refusal("stream", f"ended {'at once' if time.monotonic() - began < 1 else 'early'}")
