"""Whom nginx asks, with the site of deploy/proxy.conf, when a service does not answer."""

import http.server
import signal
import subprocess
import sys
import threading
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
from stack import proxy, tls  # noqa: E402
from stack.layout import SERVICES, Layout, Ports  # noqa: E402


class Services(http.server.BaseHTTPRequestHandler):
    #: What each service answers. The others hang up.
    statuses: dict[str, int] = {}

    def do_GET(self) -> None:
        if status := self.statuses.get(self.path.split("/")[1]):
            self.send_response(status)
            self.end_headers()
            fields = [self.headers[name] or "-" for name in ("Zvonok-Failed", "Cookie", "Content-Length")]
            self.wfile.write(" ".join([self.path, *fields]).encode())

    def do_POST(self) -> None:
        """Hangs up without an answer."""


def test_any_running_service_stands_in(tmp_path: Path) -> None:
    """It gets the cookies and never the form. Stopped and older services are passed over, and a poll stays out of the logs."""
    layout = Layout(tmp_path, Ports(0))
    tls.prepare(layout)
    proxy.prepare(layout)

    def ask(path: str, *options: str, accept: str = "text/html", **statuses: int) -> str:
        Services.statuses = statuses
        command = ["curl", "--silent", "--noproxy", "*", "--unix-socket", "socket", "--cacert", str(layout.authority), "--cookie", "a=1",
                   "--header", f"Accept: {accept}", "--write-out", " %{http_code}", *options, f"https://localhost{path}"]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, timeout=60).stdout

    with http.server.HTTPServer(("127.0.0.1", 0), Services) as services:
        threading.Thread(target=services.serve_forever, daemon=True).start()
        (tmp_path / "nginx" / "site.conf").write_text(proxy.site(
            dict.fromkeys(SERVICES, services.server_port), listen="unix:socket", name="localhost", host="$host",
            tls=str(tmp_path / "tls"), log="logs/access.log"))
        with subprocess.Popen(proxy.command(layout)["command"], cwd=tmp_path) as nginx:
            try:
                assert ask("/", "--retry", "5", "--retry-all-errors", notifier=200).endswith("200")
                for stopped, running in zip(SERVICES, reversed(SERVICES), strict=True):
                    assert ask(f"/{stopped}/a?b=c", **{running: 503}) == f"/{running}/outage GET /{stopped}/a?b=c a=1 - 503"
                assert ask("/", identity=404, ledger=303) == "/ledger/outage GET / a=1 - 303"
                assert ask("/notifier/polls", "--data", "vote=1", journal=503) == "/journal/outage POST /notifier/polls a=1 - 503"
                for fixed in (ask("/"), ask("/ledger/a", notifier=404), ask("/", accept="application/json", identity=303)):
                    assert "не отвечает" in fixed and fixed.endswith("503")
            finally:
                nginx.send_signal(signal.SIGQUIT)
                services.shutdown()
    access, errors = ((tmp_path / "nginx" / "logs" / name).read_text() for name in ("access.log", "error.log"))
    assert "GET /journal/a 503" in access and "POST" not in access and "polls" not in errors
