"""Runs Debian's Kannel on loopback, for tests: says the port of `sendsms`, then each SMS that `fakesmsc` received, as JSON.

The user is `zvonok`, and the first argument is the password. Four further arguments name the ports; without them free ones are used.
With `--no-centre`, `fakesmsc` does not run, so Kannel's link to the SMS centre is down.
"""

import json
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import ExitStack
from pathlib import Path
from typing import IO
from urllib.parse import unquote_to_bytes

CONFIGURATION = """
group = core
admin-port = {admin}
admin-interface = 127.0.0.1
admin-password = unused
smsbox-port = {box}
smsbox-interface = 127.0.0.1

group = smsc
smsc = fake
port = {centre}
our-host = 127.0.0.1
connect-allow-ip = 127.0.0.1

group = smsbox
bearerbox-host = 127.0.0.1
sendsms-port = {sendsms}
sendsms-interface = 127.0.0.1
global-sender = Zvonok

group = sendsms-user
username = zvonok
password = "{password}"
max-messages = 3
concatenation = true
"""
RECEIVED = re.compile(r"Got message \d+: <(\S+) (\S+) (\S+) (.*)>")


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


def start(stack: ExitStack, log: Path, *command: str) -> subprocess.Popen[bytes]:
    """Starts a program that the kernel ends with this one, even when this one is killed."""
    output = stack.enter_context(log.open("wb"))
    process = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    stack.callback(process.wait)
    stack.callback(process.kill)
    return process


def wait_for(process: subprocess.Popen[bytes], log: Path, *phrases: str) -> None:
    deadline = time.monotonic() + 60
    while not all(phrase in log.read_text(errors="replace") for phrase in phrases):
        if process.poll() is not None or time.monotonic() > deadline:
            sys.exit(f"Kannel did not log {phrases}:\n{log.read_text(errors='replace')}")
        time.sleep(0.05)


def report(log: IO[str]) -> None:
    """Prints each message in the log. A part of a long message has the coding `udh`, and its text stays encoded."""
    line = ""
    while True:
        line += log.readline()
        if not line.endswith("\n"):
            time.sleep(0.05)
            continue
        if found := RECEIVED.search(line):
            sender, phone, coding, text = found.groups()
            if coding == "ucs-2":
                text = unquote_to_bytes(text.replace("+", " ")).decode("utf-16-be")
            print(json.dumps({"from": sender, "phone": phone, "coding": coding, "text": text}), flush=True)
        line = ""


def main() -> None:
    has_centre = "--no-centre" not in sys.argv
    admin, box, centre, sendsms = [int(word) for word in sys.argv[2:] if word.isdigit()] or free_ports(4)
    with ExitStack() as stack:
        with tempfile.TemporaryDirectory(prefix="kannel-") as name:
            file, bearer_log, box_log, phone_log = (Path(name, one) for one in ("kannel.conf", "bearerbox", "smsbox", "fakesmsc"))
            file.write_text(CONFIGURATION.format(admin=admin, box=box, centre=centre, sendsms=sendsms, password=sys.argv[1]))
            bearer = start(stack, bearer_log, "/usr/sbin/bearerbox", str(file))
            wait_for(bearer, bearer_log, "Start-up done")
            phone_log.touch()
            if has_centre:
                # With `-m 0` it only receives, but it still wants a message to send.
                start(stack, phone_log, "/usr/lib/kannel/test/fakesmsc", "-H", "127.0.0.1", "-r", str(centre), "-m", "0", "1 2 text none")
                wait_for(bearer, bearer_log, "Fakesmsc client connected")
            smsbox = start(stack, box_log, "/usr/sbin/smsbox", str(file))
            wait_for(smsbox, box_log, "Connected to bearerbox")
            wait_for(bearer, bearer_log, "Client connected from")
            # The open log outlives its folder, so that a killed run leaves no files.
            received = phone_log.open(errors="replace")
        print(sendsms, flush=True)
        threading.Thread(target=report, args=[received], daemon=True).start()
        # Whoever started it is gone when its input ends.
        sys.stdin.read()


if __name__ == "__main__":
    main()
