"""Tests that cause faults. test_guard.py runs them in a pytest of their own, which must fail."""

import base64
import json
import time
import urllib.parse
import urllib.request

import pytest
from chaos import stopped
from conftest import wait_for


def get_500(visitor, path):
    one = visitor()
    one.page.route(f"**{path}", lambda route: route.fulfill(status=500, content_type="text/html", body="failed"))
    one.go(path, 500)


def test_browser_sees_500(visitor):
    get_500(visitor, "/undeclared")


@pytest.mark.provokes("500 in a browser /declared")
def test_browser_sees_declared_500(visitor):
    get_500(visitor, "/declared")


def test_service_is_down(demo):
    with stopped(demo, "access"):
        assert demo.request(demo.opener(), "/access/offline")[0] == 503


def test_message_is_parked(demo):
    # A line that is logged at the very start of a test may be blamed on the test before it.
    time.sleep(1)
    broker = urllib.parse.urlsplit(demo.facts["management"])
    user, _, host = broker.netloc.rpartition("@")
    properties = {"message_id": "unreadable-menu", "type": "canteen.menu.published.v1"}
    message = {"routing_key": "journal.menus", "properties": properties, "payload": "{", "payload_encoding": "string"}
    request = urllib.request.Request(
        f"http://{host}/api/exchanges/%2F/amq.default/publish", json.dumps(message).encode(),
        {"Authorization": "Basic " + base64.b64encode(user.encode()).decode()})
    with urllib.request.urlopen(request, timeout=20) as answer:
        assert json.load(answer)["routed"]
    wait_for(lambda: "unreadable-menu" in demo.run("journal", "dead-letters", "list", "--queue", "journal.menus"), "the dead letter")


def test_skips():
    pytest.skip("not today")


def test_last():
    """The faults that come to light at the end of a run are reported with its last test."""
