"""Requests through the proxy, as browsers and tills make them, and the tally of their outcomes."""

from __future__ import annotations

import asyncio
import collections
import html
import re
import ssl
import time
from dataclasses import dataclass, field
from typing import Any

import aiohttp
from yarl import URL

from .town import Town

SESSION, RENEWAL = "__Host-session", "__Host-renewal"
FAULTS = (aiohttp.ClientError, TimeoutError, OSError)
#: The second kind is an article's part that goes into a fold of the page.
FOLDED = re.compile(r'<details[^>]* data-lazy>.*?</details>|<template data-into="term-.*?</template>', re.DOTALL)
FRAGMENT = re.compile(r'data-fragment="([^"]*)"(?: data-batch="([^"]*)")?')


class Refused(Exception):
    """An answer that ends an act. The tally has it already."""


@dataclass
class Tally:
    #: Milliseconds until the whole answer, by the kind of request.
    waits: dict[str, list[float]] = field(default_factory=lambda: collections.defaultdict(list))
    #: By the kind of request and what went wrong.
    failures: collections.Counter[tuple[str, str]] = field(default_factory=collections.Counter)

    def refusal(self, kind: str, why: str) -> Refused:
        self.failures[kind, why] += 1
        return Refused(f"{kind}: {why}")


class Client:
    """Pages share kept connections of HTTP/1.1, and each stream has its own."""

    def __init__(self, town: Town) -> None:
        self.address, self.jars, self.tally = town.demo.facts["address"], town.jars, Tally()
        trust = ssl.create_default_context(cafile=town.demo.facts["authority"])
        self.session = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=0, ssl=trust), cookie_jar=aiohttp.DummyCookieJar(), timeout=aiohttp.ClientTimeout(30),
            headers={"Origin": self.address, "Accept-Encoding": "gzip"})

    def jar(self, person: str) -> dict[str, str]:
        return self.jars.setdefault(person, {RENEWAL: person})

    def expire_token(self, person: str) -> None:
        self.jar(person).pop(SESSION, None)

    async def open(self, method: str, path: str, person: str | None, headers: dict[str, str], **more: Any) -> aiohttp.ClientResponse:
        jar = self.jar(person) if person else {}
        cookies = {"Cookie": "; ".join(map("=".join, jar.items()))} if jar else {}
        answer = await self.session.request(
            method, URL(self.address + path, encoded=True), headers=headers | cookies, allow_redirects=False, **more)
        jar.update(cookie.partition(";")[0].partition("=")[::2] for cookie in answer.headers.getall("Set-Cookie", []))
        return answer

    async def ask(self, kind: str, method: str, path: str, person: str | None, headers: dict[str, str], **more: Any) -> str:
        began = time.monotonic()
        try:
            async with await self.open(method, path, person, headers, **more) as answer:
                text = (await answer.read()).decode()
        except FAULTS as fault:
            raise self.tally.refusal(kind, type(fault).__name__) from None
        if answer.status not in (200, 204):
            raise self.tally.refusal(kind, f"status {answer.status}")
        self.tally.waits[kind].append((time.monotonic() - began) * 1000)
        return text

    async def page(self, kind: str, path: str, person: str) -> str:
        """The proxy renews an expired token on the way."""
        return await self.ask(kind, "GET", path, person, {"Accept": "text/html,application/xhtml+xml"})

    async def renew(self, person: str) -> None:
        await self.ask("renewal", "POST", "/identity/session/renewal", person, {"Accept": "application/json"})

    async def fragments(self, markup: str, person: str) -> None:
        """Loads what `app.js` loads for this markup: the fragments that are not folded, in one request for each batch."""
        paths: list[str] = []
        batches: dict[str, list[tuple[str, str]]] = collections.defaultdict(list)
        for found in FRAGMENT.findall(FOLDED.sub("", markup)):
            own, batch = map(html.unescape, found)
            path, _, query = batch.partition("?")
            batches[path].append((own, f"{query}&{own.partition('?')[2]}"))
        for path, parts in batches.items():
            paths += [f"{path}?{'&'.join(query for _, query in parts)}"] if path and len(parts) > 1 else [own for own, _ in parts]
        await asyncio.gather(*(self.ask("fragment", "GET", path, person, {"Accept": "text/html"}) for path in paths))
