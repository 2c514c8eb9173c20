"""A live page on a crowded server and in a hidden tab."""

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
