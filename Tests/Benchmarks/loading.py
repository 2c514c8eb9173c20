"""Loads a page in Chromium, with all that its scripts ask for.

A program of its own, because Playwright is among the tests' tools. Each line of its input is JSON with `address`,
`cookies` and `times`, and is answered by the number of requests of the last load.
"""

import json
import sys

from playwright.sync_api import Request, sync_playwright

#: Milliseconds for which a page stays open: enough for its fragments, and for what a stream's first event asks for.
STAY = 1000


def main() -> None:
    with sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path="/usr/bin/chromium-headless-shell", args=["--no-sandbox"])
        # The service worker fetches other pages for the time without a network.
        context = browser.new_context(ignore_https_errors=True, service_workers="block")
        page = context.new_page()
        asked: list[Request] = []
        page.on("request", lambda request: asked.append(request))
        for line in sys.stdin:
            order = json.loads(line)
            origin = "/".join(order["address"].split("/")[:3])
            pairs = [cookie.split("=", 1) for cookie in order["cookies"].split("; ")]
            context.add_cookies([{"name": name, "value": value, "url": origin} for name, value in pairs])
            for _ in range(order["times"]):
                asked.clear()
                answer = page.goto(order["address"])
                if not answer or answer.status != 200 or page.url != order["address"]:
                    sys.exit(f"{order['address']} led to {page.url}")
                page.wait_for_timeout(STAY)
                page.goto("about:blank")
            print(sum(one.resource_type in ("document", "fetch", "eventsource") for one in asked), flush=True)


if __name__ == "__main__":
    main()
