"""A browser lets itself be told under «Подписка», and shows what it is told while no page is open."""

import json
from urllib.parse import urlsplit

import pytest
from conftest import DESK, PHONE
from playwright.sync_api import expect

#: What a browser's push service would give. None is asked, and the school speaks to none of this name.
GIVEN = """
PushManager.prototype.subscribe = async () => ({
  endpoint: "https://push.invalid/1",
  getKey: (name) => new Uint8Array(name === "auth" ? 16 : 65).buffer,
});
"""
SHOWN = "navigator.serviceWorker.ready.then((own) => own.getNotifications()).then((all) => all.map((one) => [one.title, one.body]))"


@pytest.fixture(scope="module")
def chromium(launch):
    """Only the whole browser shows notifications."""
    return launch("chromium")


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_browser_asks_and_shows(visitor, size):
    """NT-06, NT-09: the button asks the browser; the school says which push services it speaks to."""
    phone = visitor("guardian", size)
    phone.context.grant_permissions(["notifications"])
    phone.context.add_init_script(GIVEN)
    page = phone.go("/notifier/subscription")
    assert page.evaluate("document.documentElement.scrollWidth <= document.documentElement.clientWidth")
    expect(page.get_by_role("columnheader", name="на телефон").first).to_be_visible()
    page.get_by_role("button", name="Включить на этом устройстве").click()
    expect(page.get_by_text("через службу, с которой школа не работает")).to_be_visible()

    # Its worker is there now: a push service wakes it like this.
    devtools, known = phone.context.new_cdp_session(page), []
    devtools.on("ServiceWorker.workerRegistrationUpdated", lambda said: known.extend(said["registrations"]))
    devtools.send("ServiceWorker.enable")
    page.evaluate("navigator.serviceWorker.ready.then(() => true)")
    address = urlsplit(page.url)
    told = {"id": "1", "title": "Маша", "text": "Вошла, главный вход, 8:09", "path": "/"}
    for content in (json.dumps(told), json.dumps(told), "no JSON"):
        devtools.send(
            "ServiceWorker.deliverPushMessage",
            {"origin": f"{address.scheme}://{address.netloc}", "registrationId": known[0]["registrationId"], "data": content},
        )
    # The same twice is one; what cannot be read is shown all the same, or the browser ends it.
    page.wait_for_function(f"() => {SHOWN}.then((all) => all.length === 2)")
    assert sorted(page.evaluate(SHOWN)) == [["Звонок", ""], ["Маша", "Вошла, главный вход, 8:09"]]
