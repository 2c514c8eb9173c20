"""What nginx logs with the site of deploy/proxy.conf."""

import http.server
from pathlib import Path

from lone_proxy import lone_proxy

POLLS = ["/notifier/polls", "/notifier/polls/1?done=answered", "/notifier/polls/1/edit", "/notifier/children/2/polls/1/answer",
         "/notifier/family-changes"]
TRIP = "/notifier/children/2/trips/1/answer"


class Service(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()

    def do_POST(self) -> None:
        """Hangs up without an answer, which nginx reports in its error log."""


def test_no_request_of_a_poll_is_logged(tmp_path: Path) -> None:
    """PO-4: neither log has a poll's request, whether it succeeds, fails or is too large. A trip's requests are in both."""
    with lone_proxy(tmp_path, Service) as nginx:
        def status(path: str, *options: str) -> str:
            return nginx.curl(path, "--http1.1", "--output", "page", "--write-out", "%{http_code}", *options)

        for path in [*POLLS, TRIP]:
            assert status(path) == "200"
            assert status(path, "--data", "") == "503"
            assert status(path, "--data", "", "--header", "Content-Length: 99000000") == "413"
    for name, count in (("access", 3), ("error", 2)):
        log = nginx.log(name)
        assert "polls" not in log and "family-changes" not in log, log
        assert len([line for line in log.splitlines() if TRIP in line]) >= count, log
