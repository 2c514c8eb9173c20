"""Browsers have the same date as the school, also when that is not the machine's."""

import datetime


def test_a_page_and_its_service_worker_have_the_schools_time(visitor, demo):
    def at_school():
        return datetime.datetime.fromisoformat(demo.ask("select now()")[0][0]).timestamp()

    one = visitor("guardian")
    before = at_school()
    page = one.go("/notifier/subscription")
    with one.context.expect_event("serviceworker") as started:
        page.evaluate("navigator.serviceWorker.register('/notifier/assets/worker.js', { scope: '/' }).then(() => true)")
    seen = [place.evaluate("Date.now() / 1000") for place in (page, started.value)]
    assert all(before - 1 <= moment <= at_school() + 1 for moment in seen), (before, seen)
