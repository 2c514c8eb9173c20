"""A browser lets itself be told under «Уведомления», and shows what it is told while no page is open."""

import json
from urllib.parse import urlsplit

import pytest
from conftest import DESK, PASSWORD, PHONE, fits, sign_in, wait_for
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
    page.get_by_role("heading", name="Настроить подробно").click()
    fits(page)
    expect(page.get_by_role("columnheader", name="на телефон").first).to_be_visible()
    page.get_by_role("button", name="Включить на этом устройстве").click()
    expect(page.get_by_text("через службу, с которой школа не работает")).to_be_visible()

    # Its worker is there now: a push service wakes it like this.
    devtools, known = phone.context.new_cdp_session(page), []
    devtools.on("ServiceWorker.workerRegistrationUpdated", lambda said: known.extend(said["registrations"]))
    devtools.send("ServiceWorker.enable")
    page.evaluate("navigator.serviceWorker.ready.then(() => true)")
    address = urlsplit(page.url)
    told = {"id": "1", "title": "Маша", "text": "Вошла в школу (главный вход), 8:09", "path": "/"}

    def shown_after_pushes():
        for content in (json.dumps(told), json.dumps(told), "no JSON"):
            devtools.send(
                "ServiceWorker.deliverPushMessage",
                {"origin": f"{address.scheme}://{address.netloc}", "registrationId": known[0]["registrationId"], "data": content},
            )
        page.wait_for_timeout(500)
        shown = page.evaluate(SHOWN)
        return len(shown) >= 2 and sorted(shown)

    # The same twice is one; what cannot be read is shown all the same, or the browser ends it.
    assert wait_for(shown_after_pushes, "two notifications") == [["Звонок", ""], ["Маша", "Вошла в школу (главный вход), 8:09"]]


#: In the worker: the browser has replaced its subscription. Gives what the worker posted, and the statuses that it got.
CHANGED = """async () => {
  const [real, posted] = [fetch, []];
  self.fetch = async (address, options) => {
    const answer = await real(address, options);
    posted.push([address, options.body?.get("previous") ?? null, answer.status]);
    return answer;
  };
  let work;
  dispatchEvent(Object.assign(new Event("pushsubscriptionchange"), {
    oldSubscription: { endpoint: "https://push.invalid/1" },
    newSubscription: { toJSON: () => ({ endpoint: "https://push.invalid/2", keys: { p256dh: "a", auth: "b" } }) },
    waitUntil: (promise) => { work = promise; },
  }));
  await work;
  self.fetch = real;
  return posted;
}"""
#: In the worker: from now on this step of the store fails as on a full telephone.
FULL = """(step) => {
  (step === "open" ? CacheStorage : Cache).prototype[step] = () => Promise.reject(new DOMException("full", "QuotaExceededError"));
}"""


def test_the_worker_renews_a_subscription_and_outlives_a_full_store(visitor, guardian):
    """BY-13, BY-17: a replaced subscription reaches Notifier signed in; no failure of the store costs a page or its files."""
    phone = visitor(size=PHONE)
    sign_in(phone.page, guardian().login, PASSWORD)
    page = phone.go("/notifier/subscription")
    with phone.context.expect_event("serviceworker") as started:
        page.evaluate("navigator.serviceWorker.register('/notifier/assets/worker.js', { scope: '/' }).then(() => true)")
    page.wait_for_function("() => navigator.serviceWorker.controller !== null")
    worker = started.value
    # 422 comes from behind the door: the school speaks to no push service of this name.
    assert worker.evaluate(CHANGED) == [
        ["/identity/session/renewal", None, 204],
        ["/notifier/devices/renewal", "https://push.invalid/1", 422],
    ]

    for step in ("put", "match", "open"):
        worker.evaluate("async () => { for (const name of await caches.keys()) await caches.delete(name); }")
        worker.evaluate(FULL, step)
        phone.go("/notifier/subscription")
        # subscribe.js shows it.
        expect(page.get_by_role("button", name="Включить на этом устройстве")).to_be_visible()
