"""Drives Chromium for `browser.py`. It is a separate program because Playwright is among the tests' tools.

Each line of input is a JSON array with the name of a method of `Tab` and its arguments, and is answered by the result in JSON.
"""

import base64
import hashlib
import json
import ssl
import sys
import time
from typing import Any
from urllib.parse import urlsplit

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from playwright.sync_api import BrowserContext, Request, sync_playwright

CELLS = "main td.open input[data-cell]:first-child"
TIMING = """async () => {
    const [page] = performance.getEntriesByType("navigation");
    await document.fonts.ready;
    const bytes = [page, ...performance.getEntriesByType("resource")].reduce((sum, one) => sum + one.transferSize, 0);
    return { wait: page.loadEventStart, bytes };
}"""


class Tab:
    def __init__(self, context: BrowserContext, origin: str) -> None:
        self.context, self.origin, self.page = context, origin, context.new_page()
        self.asked: list[Request] = []
        self.page.on("request", lambda request: self.asked.append(request))
        self.tools = context.new_cdp_session(self.page)
        self.tools.send("Network.enable")

    def set_cookies(self, header: str) -> None:
        pairs = [cookie.split("=", 1) for cookie in header.split("; ")]
        self.context.add_cookies(
            [{"name": name, "value": value, "url": self.origin, "httpOnly": True, "sameSite": "Lax"} for name, value in pairs])

    def slow_down(self, latency: int, bytes_a_second: int) -> None:
        self.tools.send("Network.emulateNetworkConditions", {
            "offline": False, "latency": latency, "downloadThroughput": bytes_a_second, "uploadThroughput": bytes_a_second})

    def clear_cache(self) -> None:
        self.tools.send("Network.clearBrowserCache")

    def open(self, path: str) -> dict[str, Any]:
        self.asked.clear()
        return self._arrival(self.page.goto(self.origin + path))

    def follow(self, title: str) -> dict[str, Any]:
        """Taps a link of the phone's menu."""
        self.asked.clear()
        with self.page.expect_navigation() as navigation:
            self.page.locator("nav.tabs-foot").get_by_role("link", name=title).click()
        return self._arrival(navigation.value)

    def stay(self, milliseconds: int) -> None:
        self.page.wait_for_timeout(milliseconds)

    def leave(self, after: int = 0) -> list[str]:
        """Leaves the page after so many milliseconds, and returns its requests."""
        self.stay(after)
        self.page.goto("about:blank")
        return [urlsplit(one.url).path for one in self._requests()]

    def clear_column(self) -> int:
        """Empties the open lesson by the gradebook's form, and returns the number of its cells."""
        with self.page.expect_navigation():
            self.page.locator(CELLS).evaluate_all("cells => { cells.forEach(cell => cell.value = ''); cells[0].form.submit(); }")
        return self.page.locator(CELLS).count()

    def type_column(self, marks: str, pause: float) -> list[tuple[float, float]]:
        """Enters a mark for each pupil, and returns when each request began and ended. Release 1.0.0 saves only by its button."""
        self.asked.clear()
        cells, state = self.page.locator(CELLS), self.page.locator(".grid-state")
        if state.count():
            cells.first.click()
            began = time.monotonic()
            for place, mark in enumerate(marks):
                time.sleep(max(0, began + place * pause - time.monotonic()))
                self.page.keyboard.press(mark)
                self.page.keyboard.press("Enter")
            self.page.evaluate("document.activeElement.blur()")
            state.get_by_text("Все клетки записаны").wait_for()
        else:
            cells.evaluate_all("(cells, marks) => cells.forEach((cell, place) => cell.value = marks[place])", marks)
            with self.page.expect_navigation():
                self.page.locator("[data-save]").click()
        timings = [one.timing for one in self._requests()]
        return [(one["startTime"] / 1000, (one["startTime"] + max(one["responseStart"], one["responseEnd"])) / 1000) for one in timings]

    def _requests(self) -> list[Request]:
        return [one for one in self.asked if one.resource_type in ("document", "fetch", "eventsource")]

    def _arrival(self, answer: Any) -> dict[str, Any]:
        if answer.status != 200 or "/identity/" in self.page.url:
            raise RuntimeError(f"{answer.status} at {self.page.url}")
        redirects = sum(one.is_navigation_request() and one.redirected_from is not None for one in self.asked)
        return self.page.evaluate(TIMING) | {"redirects": redirects}


def main() -> None:
    origin, width = sys.argv[1], int(sys.argv[2])
    certificate = x509.load_pem_x509_certificate(ssl.get_server_certificate(("127.0.0.1", urlsplit(origin).port)).encode())
    key = hashlib.sha256(certificate.public_key().public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)).digest()
    # A browser that merely ignores a certificate's error caches nothing.
    options = ["--no-sandbox", f"--ignore-certificate-errors-spki-list={base64.b64encode(key).decode()}"]
    with sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path="/usr/bin/chromium-headless-shell", args=options)
        # The service worker fetches other pages for the time without a network.
        tab = Tab(browser.new_context(viewport={"width": width, "height": 844}, locale="ru-RU", service_workers="block"), origin)
        for line in sys.stdin:
            method, *arguments = json.loads(line)
            print(json.dumps(getattr(tab, method)(*arguments)), flush=True)


if __name__ == "__main__":
    main()
