"""A live page on a crowded server and in a hidden tab."""

import re
from typing import Any

from playwright.sync_api import expect

HIDE = """hidden => {
    Object.defineProperty(document, 'hidden', {value: hidden, configurable: true});
    document.dispatchEvent(new Event('visibilitychange'));
}"""


def test_a_page_polls_until_it_gets_a_stream_and_catches_up_after_it_was_hidden(visitor: Any, family: Any) -> None:
    mother = visitor("guardian")
    page = mother.page
    poll = "retry: 60000\nid: mark\nevent: poll\ndata: 10\n\n"
    page.route("**/notifier/live?*", lambda route: route.fulfill(content_type="text/event-stream", body=poll), times=1)
    with page.expect_response(lambda response: response.url.endswith("&after=mark") and response.ok):
        mother.go("/")
    with page.expect_event("requestfailed", lambda request: request.url.endswith("&after=mark")):
        page.evaluate(HIDE, True)
    brief = page.locator(f"#brief-{family[0]['id']}")
    brief.evaluate("place => place.replaceChildren()")
    with page.expect_response(lambda response: response.url.endswith("&after=0")):
        page.evaluate(HIDE, False)
    expect(brief).to_contain_text(family[0]["given"])
    expect(page.locator("#offline")).to_be_hidden()


def catch_up_with(page: Any, address: str, events: str) -> None:
    """Hides and shows the tab, and answers its streams with these events."""
    page.evaluate(HIDE, True)
    page.route(address, lambda route: route.fulfill(content_type="text/event-stream", body=f"retry: 60000\n{events}"))
    page.evaluate(HIDE, False)


def test_the_week_and_the_month_follow_a_change_of_today(visitor: Any) -> None:
    page = visitor("guardian").go("/access/attendance")
    today = page.locator("[data-refreshes]").first
    sums = page.locator(f"#{today.get_attribute('data-refreshes')}")
    sums.evaluate("place => place.replaceChildren('stale')")
    present = "".join(f"data: {line}\n" for line in today.inner_html().splitlines())
    catch_up_with(page, f"**{today.get_attribute('data-live')}?*", f"event: change\ndata: earlier\n\nevent: change\n{present}\n")
    expect(sums.locator("details.calendar")).to_have_count(1)
    expect(sums).not_to_contain_text("stale")


def test_the_count_of_messages_and_the_footer_follow_the_stream(visitor: Any) -> None:
    page = visitor("guardian").go("/")
    footer = page.locator("footer [data-as-of]").first
    footer.evaluate("line => line.replaceChildren()")
    catch_up_with(page, "**/notifier/live?*", 'event: unread\ndata: {"section":"messages","count":77,"words":"unread"}\n\n')
    expect(page.locator("[data-unread=messages]").first).to_have_text("77, unread")
    expect(footer).to_have_text(re.compile(r"^Данные на \d+ [а-я]+, \d+:\d\d\.$"))
