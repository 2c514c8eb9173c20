"""Whom nginx asks, with the site of deploy/proxy.conf, when a service does not answer."""

import http.server
import json
from pathlib import Path

from lone_proxy import SERVICES, lone_proxy


class Services(http.server.BaseHTTPRequestHandler):
    #: What each service answers. The others hang up.
    statuses: dict[str, int] = {}

    def do_GET(self) -> None:
        if status := self.statuses.get(self.path.split("/")[1]):
            self.send_response(status)
            self.end_headers()
            fields = [self.headers[name] or "-" for name in ("Zvonok-Failed", "Cookie", "Content-Length")]
            self.wfile.write(" ".join([self.path, *fields, *self.headers.get_all("Authorization", [])]).encode())

    def do_POST(self) -> None:
        """Hangs up without an answer."""


def test_any_running_service_stands_in(tmp_path: Path) -> None:
    """It gets the cookies and never the form. Stopped and failing services are passed over, and a poll stays out of the logs."""
    with lone_proxy(tmp_path, Services) as nginx:
        def ask(path: str, *options: str, accept: str = "text/html", cookie: str = "a=1", **statuses: int) -> str:
            Services.statuses = statuses
            return nginx.curl(path, "--cookie", cookie, "--header", f"Accept: {accept}", "--write-out", " %{http_code}", *options)

        assert ask("/", "--header", "Zvonok-Failed: GET /", notifier=200) == "/notifier/home - a=1 - 200"
        assert ask("/identity/a", cookie="__Host-renewal=1", ledger=503) == "/ledger/outage GET /identity/a __Host-renewal=hidden - 503"
        for stopped, running in zip(SERVICES, reversed(SERVICES), strict=True):
            assert ask(f"/{stopped}/a?b=c", **{running: 503}) == f"/{running}/outage GET /{stopped}/a?b=c a=1 - 503"
        assert ask("/", identity=500, ledger=303) == "/ledger/outage GET / a=1 - 303"
        assert ask("/notifier/polls", "--data", "vote=1", journal=503) == "/journal/outage POST /notifier/polls a=1 - 503"
        for fixed in (ask("/"), ask("/ledger/a", notifier=500), ask("/", accept="application/json", identity=303)):
            assert "не отвечает" in fixed and fixed.endswith("503")
    assert "GET /journal/a 503" in nginx.log("access") and "POST" not in nginx.log("access") and "polls" not in nginx.log("error")


def test_the_api_gets_its_key_and_a_problem_in_an_outage(tmp_path: Path) -> None:
    with lone_proxy(tmp_path, Services) as nginx:
        def ask(**statuses: int) -> str:
            Services.statuses = statuses
            return nginx.curl(
                "/access/api/v1/a", "--oauth2-bearer", "zvk_secret", "--header", "Accept: text/html", "--write-out", "\n%{content_type}")

        assert ask(access=200).startswith("/access/api/v1/a - - - Bearer zvk_secret\n")
        body, kind = ask(identity=503).split("\n")
        assert (json.loads(body)["status"], kind) == (503, "application/problem+json")
    assert "zvk_secret" not in nginx.log("access") + nginx.log("error")
