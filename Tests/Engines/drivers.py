"""Debian's Firefox and WebKitGTK, driven by WebDriver's commands. Playwright drives only its own builds of these engines."""

import contextlib
import json
import os
import signal
import socket
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

#: Sends one command of a session, and returns its value.
Send = Callable[[str, dict[str, Any]], Any]

#: Each command's path in WebDriver's HTTP protocol, by its name in Marionette.
PATHS = {"Navigate": "url", "ExecuteScript": "execute/sync", "PerformActions": "actions", "SetWindowRect": "window/rect"}
CAPABILITIES = {"acceptInsecureCerts": True}
FIREFOX_PREFERENCES = {
    "marionette.port": 0, "intl.accept_languages": "ru",
    # Firefox then finds no host but the loopback.
    "network.dns.disabled": True, "network.proxy.type": 0, "network.trr.mode": 5,
    "network.captive-portal-service.enabled": False, "network.connectivity-service.enabled": False,
}
#: In seconds. A crowded machine shows the same page later.
PATIENCE = 90


class DriverError(Exception):
    """The browser has refused a command."""


def wait_for(find: Callable[[], Any], what: str) -> Any:
    """Returns the first result of `find` that is not empty. A page that is being replaced refuses scripts, so refusals are repeated."""
    end = time.monotonic() + PATIENCE
    while True:
        refusal = ""
        try:
            if found := find():
                return found
        except (DriverError, ConnectionError, urllib.error.URLError) as error:
            refusal = str(error)
        assert time.monotonic() < end, f"{what}: not within {PATIENCE} s. {refusal}"
        time.sleep(0.2)


@contextlib.contextmanager
def running(command: list[str], folder: Path, **variables: str) -> Iterator[None]:
    """Runs a program with `folder` as its home, and ends it with all its children."""
    environment = os.environ | {"HOME": str(folder), **variables}
    with (folder / f"{Path(command[0]).name}.log").open("w") as log:
        process = subprocess.Popen(command, env=environment, stdout=log, stderr=log, start_new_session=True)
    try:
        yield
    finally:
        os.killpg(process.pid, signal.SIGTERM)
        process.wait()


def written(file: Path) -> str:
    return file.read_text().strip() if file.exists() else ""


@contextlib.contextmanager
def firefox(folder: Path) -> Iterator[Send]:
    """Debian has no geckodriver, so the commands go straight to Marionette, Firefox's own WebDriver server."""
    lines = [f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in FIREFOX_PREFERENCES.items()]
    (folder / "user.js").write_text("".join(lines))
    # Firefox does not start under libfaketime, so it keeps the machine's date.
    with running(["firefox-esr", "--headless", "--marionette", "--no-remote", "--profile", str(folder)], folder, LD_PRELOAD=""):
        port = int(wait_for(lambda: written(folder / "MarionetteActivePort"), "Firefox starts"))
        with socket.create_connection(("127.0.0.1", port), timeout=PATIENCE) as connection, connection.makefile("rb") as stream:

            def receive() -> Any:
                length = b"".join(iter(lambda: stream.read(1).strip(b":"), b""))
                return json.loads(stream.read(int(length)))

            def send(command: str, parameters: dict[str, Any]) -> Any:
                message = json.dumps([0, 1, f"WebDriver:{command}", parameters]).encode()
                connection.sendall(b"%d:%s" % (len(message), message))
                _, _, error, result = receive()
                if error:
                    raise DriverError(f"{error['error']}: {error['message']}")
                return result.get("value")

            receive()
            send("NewSession", CAPABILITIES)
            yield send


@contextlib.contextmanager
def webkit(folder: Path) -> Iterator[Send]:
    """WebKitGTK has no headless mode, so its window opens on a display of Xvfb."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def post(path: str, parameters: dict[str, Any]) -> Any:
        request = urllib.request.Request(f"http://127.0.0.1:{port}/{path}", json.dumps(parameters).encode())
        try:
            with opener.open(request, timeout=PATIENCE) as response:
                return json.load(response)["value"]
        except urllib.error.HTTPError as error:
            raise DriverError(error.read().decode()) from None

    # Xvfb prints the number of the free display that it has taken.
    with running(["Xvfb", "-displayfd", "1", "-screen", "0", "1400x1100x24", "-nolisten", "tcp"], folder):
        display = wait_for(lambda: next(filter(str.isdigit, written(folder / "Xvfb.log").splitlines()), None), "Xvfb starts")
        variables = {"DISPLAY": f":{display}", "WEBKIT_DISABLE_COMPOSITING_MODE": "1", "NO_AT_BRIDGE": "1"}
        with running(["WebKitWebDriver", f"--port={port}"], folder, **variables):
            capabilities = {"capabilities": {"alwaysMatch": CAPABILITIES | {"proxy": {"proxyType": "direct"}}}}
            session = wait_for(lambda: post("session", capabilities), "WebKitGTK starts")["sessionId"]
            yield lambda command, parameters: post(f"session/{session}/{PATHS[command]}", parameters)
