"""What nginx logs with the site of deploy/proxy.conf."""

import http.server
import signal
import subprocess
import sys
import threading
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
from stack import proxy, tls  # noqa: E402
from stack.layout import SERVICES, Layout, Ports  # noqa: E402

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
    layout = Layout(tmp_path, Ports(0))
    tls.prepare(layout)
    proxy.prepare(layout)

    def status(path: str, *options: str) -> str:
        command = ["curl", "--silent", "--noproxy", "*", "--unix-socket", "socket", "--cacert", str(layout.authority), "--http1.1",
                   "--output", "page", "--write-out", "%{http_code}", *options, f"https://localhost{path}"]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=60).stdout

    with http.server.HTTPServer(("127.0.0.1", 0), Service) as service:
        threading.Thread(target=service.serve_forever, daemon=True).start()
        (tmp_path / "nginx" / "site.conf").write_text(proxy.site(
            dict.fromkeys(SERVICES, service.server_port), listen="unix:socket", name="localhost", host="$host",
            tls=str(tmp_path / "tls"), log="logs/access.log"))
        with subprocess.Popen(proxy.command(layout)["command"], cwd=tmp_path) as nginx:
            try:
                assert status(POLLS[0], "--retry", "5", "--retry-all-errors") == "200"
                for path in [*POLLS, TRIP]:
                    assert status(path) == "200"
                    assert status(path, "--data", "") == "503"
                    assert status(path, "--data", "", "--header", "Content-Length: 99000000") == "413"
            finally:
                nginx.send_signal(signal.SIGQUIT)
                service.shutdown()
    for name, count in (("access.log", 3), ("error.log", 2)):
        log = (tmp_path / "nginx" / "logs" / name).read_text()
        assert "polls" not in log and "family-changes" not in log, log
        assert len([line for line in log.splitlines() if TRIP in line]) >= count, log
