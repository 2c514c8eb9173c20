"""A page after the token's five minutes: the proxy renews the token, and the browser sees no redirect."""

from collections.abc import Callable

from conftest import PASSWORD, PHONE, sign_in, wait_for
from playwright.sync_api import Page, expect
from test_frame import follow
from test_offline import UNSTYLED, forgive, remembering

SESSION, RENEWAL = "__Host-session", "__Host-renewal"
LOAD = "performance.getEntriesByType('navigation')[0].toJSON()"
FRAME_FILES = "[...document.head.querySelectorAll('link[rel=stylesheet], script')].map((one) => one.href ?? one.src)"


def cookies(page: Page) -> dict[str, str]:
    return {one["name"]: one["value"] for one in page.context.cookies()}


def lose_token(page: Page) -> None:
    """Services treat a missing token as an expired one. The profile has no live part that would renew it meanwhile."""
    page.goto("/identity/profile", wait_until="networkidle")
    page.context.clear_cookies(name=SESSION)


def expect_unseen_renewal(page: Page, navigate: Callable[[], object], status: int = 200) -> None:
    """A page that takes seconds comes by a redirect, so a crowded machine gets further tries."""
    def is_unseen() -> bool:
        lose_token(page)
        spent = cookies(page)[RENEWAL]
        navigate()
        load = page.evaluate(LOAD)
        assert load["responseStatus"] == status and SESSION in cookies(page) and cookies(page)[RENEWAL] != spent
        return load["redirectCount"] == 0

    wait_for(is_unseen, "a page without a redirect")


def test_no_page_begins_with_a_redirect(visitor, guardian):
    parent, plain = guardian(), visitor(size=PHONE).page

    def walk(page: Page) -> None:
        expect_unseen_renewal(page, lambda: page.goto("/"))
        files = page.evaluate(FRAME_FILES)
        expect_unseen_renewal(page, lambda: follow(page, "Главные разделы", "Дневник"))
        assert page.url.endswith(f"/journal/children/{parent.children[0].id}/diary")
        assert page.evaluate(FRAME_FILES) == files and page.evaluate(UNSTYLED) == []
        expect_unseen_renewal(page, lambda: page.goto(f"/ledger/children/{parent.id}/statement"), 404)

    sign_in(plain, parent.login, PASSWORD)
    walk(plain)
    # A service worker fetches this phone's pages.
    walk(remembering(visitor, parent).page)


def test_two_tabs_and_an_aborted_load_keep_the_session_and_a_late_reuse_ends_it(visitor, guardian, demo):
    parent, phone, copy = guardian(), visitor(size=PHONE), visitor()
    page = phone.page
    sign_in(page, parent.login, PASSWORD)

    def shift_uses(interval: str) -> None:
        demo.ask(f"""
            update identity.renewal set used_at = used_at + interval '{interval}'
            where session_id in (select id from identity.session where person_id = '{parent.id}')""")

    lose_token(page)
    page.evaluate("() => { open('/ledger/money'); open('/canteen/meals'); }")
    wait_for(lambda: page.title() and len(phone.context.pages) == 3, "two more tabs")
    for tab in phone.context.pages[1:]:
        expect(tab.locator("main")).to_contain_text(parent.children[0].given)
        tab.close()
    # Whichever answer came last, its cookie is good after the grace.
    shift_uses("-1 hour")
    expect_unseen_renewal(page, lambda: page.goto("/identity/profile"))

    # The request reaches the proxy through another cookie jar, so its answer never reaches the phone.
    def lose_answer(route) -> None:
        copy.context.request.fetch(route.request)
        route.abort("aborted")

    lose_token(page)
    spent = phone.context.cookies()
    copy.context.add_cookies(spent)
    page.route("**/ledger/money", lose_answer, times=1)
    with page.expect_event("requestfailed", lambda request: request.is_navigation_request()):
        page.evaluate("location.assign('/ledger/money')")
    assert cookies(copy.page)[RENEWAL] != cookies(page)[RENEWAL]
    shift_uses("-1 hour")
    expect(phone.go("/ledger/money").locator("main")).to_contain_text(parent.children[0].given)

    # The lost answer's cookie has been replaced, so whoever has it is a thief.
    lose_token(page)
    copy.context.clear_cookies(name=SESSION)
    for one in (copy, phone):
        assert "why=over" in one.go("/ledger/money").url and RENEWAL not in cookies(one.page)
    forgive(phone)
