"""nginx with the site of deploy/proxy.conf, in front of one mock that plays all services."""

import contextlib
import http.server
import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
from stack import proxy, tls  # noqa: E402
from stack.layout import SERVICES, Layout, Ports  # noqa: E402


class LoneProxy:
    def __init__(self, folder: Path) -> None:
        self.layout = Layout(folder, Ports(0))

    def curl(self, path: str, *options: str) -> str:
        command = ["curl", "--silent", "--noproxy", "*", "--unix-socket", "socket", "--cacert", str(self.layout.authority), *options]
        return subprocess.run(
            [*command, f"https://localhost{path}"], cwd=self.layout.folder, capture_output=True, text=True, timeout=120).stdout

    def log(self, name: str) -> str:
        """The log `access` or `error`, which is complete once nginx has stopped."""
        return (self.layout.folder / "nginx" / "logs" / f"{name}.log").read_text()


@contextlib.contextmanager
def lone_proxy(folder: Path, mock: type[http.server.BaseHTTPRequestHandler]) -> Iterator[LoneProxy]:
    lone = LoneProxy(folder)
    tls.prepare(lone.layout)
    proxy.prepare(lone.layout)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), mock) as services:
        threading.Thread(target=services.serve_forever, daemon=True).start()
        (folder / "nginx" / "site.conf").write_text(proxy.site(
            dict.fromkeys(SERVICES, services.server_port), listen="unix:socket", name="localhost", host="$host",
            tls=str(folder / "tls"), log="logs/access.log"))
        with subprocess.Popen(proxy.command(lone.layout)["command"], cwd=folder) as nginx:
            try:
                assert lone.curl("/fonts/", "--retry", "5", "--retry-all-errors"), lone.log("error")
                yield lone
            finally:
                nginx.send_signal(signal.SIGQUIT)
                services.shutdown()
