"""What people, tills and gates do, and the record of what the installation has acknowledged to them."""

from __future__ import annotations

import asyncio
import contextlib
import datetime
import html
import itertools
import json
import re
import time
import urllib.parse
import uuid
from collections.abc import AsyncIterator
from typing import NamedTuple

import aio_pika

from . import clock, plan
from .cast import Cast, Lesson, Reader
from .client import FAULTS, Client
from .town import Town

LIVE = re.compile(r'data-live="([^"]*)"')
STREAM = {"Accept": "text/event-stream"}
#: At one mark a second, the gradebook sends so many in a request.
MARKS_AT_ONCE = 20
#: A till repeats one sale in so many, as if it had missed the answer.
REPEATED = 20


class Swipe(NamedTuple):
    person: str
    at: datetime.datetime
    sent: float


class Mark(NamedTuple):
    school_class: str
    number: int
    person: str


class Acts:
    def __init__(self, client: Client, cast: Cast, gates: aio_pika.abc.AbstractExchange) -> None:
        self.client, self.cast, self.gates = client, cast, gates
        self.swipes: list[Swipe] = []
        self.sales: list[str] = []
        self.marks: list[Mark] = []
        self.last_visitor: Reader | None = None
        self.boot, self.sequence = int(time.time()), itertools.count(1)

    async def home(self, person: str) -> str:
        """Returns the address of the page's stream."""
        page = await self.client.page("home", "/", person)
        if not (live := LIVE.search(page)):
            raise self.client.tally.refusal("home", "no child's day")
        await self.client.fragments(page, person)
        return html.unescape(live[1])

    async def _come(self, person: str) -> None:
        """The home page with an expired token, and its stream for a second."""
        self.client.expire_token(person)
        live = await self.home(person)
        try:
            async with await self.client.open("GET", live, person, STREAM) as stream:
                await asyncio.sleep(1)
        except FAULTS as fault:
            raise self.client.tally.refusal("stream", type(fault).__name__) from None
        if stream.status != 200:
            raise self.client.tally.refusal("stream", f"status {stream.status}")

    async def glance(self) -> None:
        await self._come(next(self.cast.guardians).id)

    async def visit(self) -> None:
        reader = next(self.cast.readers)
        await self._come(reader.id)
        self.last_visitor = reader
        await self.diary(reader.id, reader.children[0])

    async def diary(self, person: str, child: str) -> None:
        await self.client.page("diary", f"/journal/children/{child}/diary", person)

    async def report_card(self) -> None:
        """It belongs to a visit, whose token is fresh."""
        reader = self.last_visitor or next(self.cast.readers)
        await self.results(reader.id, reader.children[0])

    async def results(self, person: str, child: str) -> None:
        await self.client.page("report card", f"/journal/children/{child}/results", person)

    async def gradebook(self, lesson: Lesson) -> None:
        query = urllib.parse.urlencode({"subject": lesson.subject, "day": plan.TODAY})
        await self.client.page("gradebook", f"/journal/classes/{lesson.school_class}/gradebook?{query}", lesson.teacher)

    async def column(self, lesson: Lesson) -> None:
        path = f"/journal/classes/{lesson.school_class}/lessons/{plan.TODAY}/{lesson.number}/keypad"
        for start in range(0, len(lesson.pupils), MARKS_AT_ONCE):
            pupils = lesson.pupils[start:start + MARKS_AT_ONCE]
            presses = [
                ("presses", f"key=typed&press={uuid.uuid4()}&pupil={pupil}&work=1&cell-{pupil}={mark}")
                for pupil, mark in zip(pupils, itertools.cycle("543"))]
            answer = await self.client.ask("marks", "POST", path, lesson.teacher, {"Accept": "application/json"}, data=presses)
            for pupil, result in zip(pupils, json.loads(answer)["results"], strict=True):
                if result["status"] == 200:
                    self.marks.append(Mark(lesson.school_class, lesson.number, pupil))
                else:
                    self.client.tally.refusal("marks", f"a cell's status {result['status']}")

    async def lesson(self) -> None:
        lesson = next(self.cast.unwritten)
        self.client.expire_token(lesson.teacher)
        await self.gradebook(lesson)
        await self.column(lesson)
        await self.gradebook(lesson)

    async def sale(self) -> None:
        pupil, sale, number = next(self.cast.pupils), str(uuid.uuid4()), next(self.sequence)
        body = {
            "saleID": sale, "card": pupil.card, "items": [{"item": pupil.product, "quantity": 1}],
            "soldAt": f"{datetime.datetime.now(datetime.UTC):%Y-%m-%dT%H:%M:%SZ}"}
        headers = {"Accept": "application/json", "Authorization": f"Bearer {pupil.till}"}
        for _ in range(1 if number % REPEATED else 2):
            answer = json.loads(await self.client.ask("sale", "POST", "/canteen/tills/self/sales", None, headers, json=body))
            if answer["state"] != "completed":
                raise self.client.tally.refusal("sale", f"{answer['state']} {answer.get('reason', '')}")
        self.sales.append(sale)

    async def swipe(self) -> None:
        pupil, now = next(self.cast.pupils), clock.now()
        at = now.replace(microsecond=0)
        reading = {"seq": next(self.sequence), "at": at.isoformat(), "card": pupil.card, "direction": "in"}
        body = json.dumps({"boot": self.boot, "sentAt": now.isoformat(timespec="milliseconds"), "readings": [reading]})
        message = aio_pika.Message(body.encode(), content_type="application/json", delivery_mode=aio_pika.DeliveryMode.PERSISTENT)
        try:
            await self.gates.publish(message, f"device.{pupil.gate}.reading", timeout=30)
        except (aio_pika.AMQPException, TimeoutError, OSError) as fault:
            raise self.client.tally.refusal("swipe", type(fault).__name__) from None
        self.client.tally.waits["swipe"].append((time.time() - now.timestamp()) * 1000)
        self.swipes.append(Swipe(pupil.id, at, now.timestamp()))


@contextlib.asynccontextmanager
async def acting(town: Town, cast: Cast) -> AsyncIterator[Acts]:
    """All gates share one connection to the broker."""
    administrator = urllib.parse.urlsplit(town.demo.facts["management"]).netloc.partition("@")[0]
    client = Client(town)
    async with client.session, await aio_pika.connect(f"amqp://{administrator}@{town.demo.facts['amqp']}") as broker:
        channel = await broker.channel(on_return_raises=True)
        yield Acts(client, cast, await channel.get_exchange("school.edge", ensure=False))
