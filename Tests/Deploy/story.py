"""What the stories of `deploy/test Packages` stand on: two machines with a bare Debian 12, an operator who types, and a browser.

systemd does not run there: `systemctl` beside this file starts the commands of the real units.
"""

import contextlib
import datetime
import json
import os
import select
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import another_clock
import pytest
from machine import Machine
from playwright.sync_api import Page, sync_playwright

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "Tests" / "Browser"), str(ROOT / "Tests" / "Operations"), str(ROOT / "deploy")]

import manual  # noqa: E402
from conftest import DESK, PASSWORD, press  # noqa: E402
from test_access import code_by_the_clock  # noqa: E402

ADDRESS = "https://cabinet.school"
LINES = manual.for_packages()
(DKIM,) = [block for block in manual.blocks(manual.DEPLOY / "manual" / "mail.md", "sh") if "genrsa" in block]
MAKE_KEY, PRINT_RECORD = DKIM.splitlines()
(MAIL_SETTINGS,) = manual.blocks(manual.OF_A_MACHINE[0], "yaml")


def wait_for(find: Callable[[], Any], what: str, seconds: float = 90) -> Any:
    """Asks once a second, because most questions start programs, which slow down what is awaited."""
    deadline = time.monotonic() + seconds
    while not (found := find()):
        assert time.monotonic() < deadline, f"{what}: not within {seconds} s"
        time.sleep(1)
    return found


class Story:
    """The two machines, and what the operator and the curator have learnt so far."""

    def __init__(self, bare: Path) -> None:
        self.first, self.second = Machine(bare, "first"), Machine(bare, "second")
        self.typed: set[str] = set()
        self.invitation = self.login = ""
        #: The secrets of people's authenticators, by their names.
        self.authenticators: dict[str, str] = {}
        self.gate: dict[str, str] = {}
        self.readings = 0

    def type(self, line: str, on: Machine | None = None, values: dict[str, str] | None = None, before: str = "") -> str:
        """Types a line of the manual, which may be named by its beginning; `values` replace its placeholders."""
        printed = manual.named(line, LINES)
        self.typed.add(printed)
        for placeholder, value in (values or {}).items():
            printed = printed.replace(placeholder, value)
        if printed.startswith("apt "):
            return (on or self.first).run(f"apt-get update -q; {printed}", is_online=True)
        return (on or self.first).run(f". /usr/share/zvonok/commands.sh; {before} {printed}")

    def sql(self, question: str) -> str:
        return self.first.run(f"runuser -u postgres -- psql -XAtq zvonok -c {shlex.quote(question)}").strip()

    def command(self, line: str) -> str:
        """A command of a service that the two pages do not print."""
        return self.first.run(f". /usr/share/zvonok/commands.sh; {line}")

    def start_servers(self) -> None:
        """What apt does where systemd runs: the broker's first start makes its cookie and the user `guest`."""
        self.first.install_systemctl()
        self.first.run("systemctl start postgresql rabbitmq-server nginx")
        wait_for(lambda: self.first.attempt("echo >/dev/tcp/127.0.0.1/5672").returncode == 0, "Debian's broker listens", 300)

    def sign_in(self, page: Page, login: str, who: str = "curator") -> None:
        page.goto("/identity/sign-in")
        page.fill("input[name=login]", login)
        page.fill("input[name=password]", PASSWORD)
        press(page, "Enter")
        self.take_second_step(page, who)

    def take_second_step(self, page: Page, who: str = "curator") -> None:
        """The school requires it: whoever comes for the first time sets it up."""
        is_first = who not in self.authenticators
        if is_first:
            self.authenticators[who] = "".join(page.locator(".code-shown").inner_text().split())
        page.fill("#code", code_by_the_clock(self.authenticators[who]))
        press(page, "Enter")
        if is_first:
            page.locator("a.btn--main").click()
        page.wait_for_url(lambda address: "sign-in" not in address)

    def pass_the_turnstile(self) -> None:
        """The next pupil shows his card, and the turnstile tells it over MQTT with TLS."""
        self.readings += 1
        now = datetime.datetime.now(datetime.UTC).isoformat()
        reading = {"seq": self.readings, "at": now, "card": f"{4_000_000 + 977 * self.readings:010}", "direction": "entered"}
        certificate = self.first.path("/etc/zvonok/tls/proxy.pem")
        command = [
            *self.first.in_network, "mosquitto_pub", "-h", "127.0.0.1", "-p", "8883", "--cafile", certificate,
            "--insecure", "-u", self.gate["user"], "-P", self.gate["password"], "-i", self.gate["user"], "-q", "1", "-t",
            self.gate["mqttTopic"], "-m", json.dumps({"boot": 1, "sentAt": now, "readings": [reading]})]
        wait_for(lambda: subprocess.run(command, capture_output=True, timeout=60).returncode == 0, "the broker takes the reading", 180)
        wait_for(lambda: self.sql("select count(*) from access.passage") == str(self.readings), "the passage is recorded")

    @contextlib.contextmanager
    def relay(self) -> Iterator[Callable[[], dict]]:
        """A mail server, which the settings then name, and a key for DKIM. Gives what waits for the next letter."""
        record = self.first.run(f"{MAKE_KEY} 2>/dev/null; {PRINT_RECORD}").strip()
        command = [*self.first.in_network, sys.executable, ROOT / "Tests" / "Support" / "smtp_server.py", "signed", record]
        # The evening's letter is sent ahead of its hour, and a signature that is dated in the future does not hold.
        tomorrow = os.environ | another_clock.environment(datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=1))
        # Without a buffer, which would hide a second letter from `select`.
        with subprocess.Popen(command, env=tomorrow, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as server:
            def next_letter() -> dict:
                assert select.select([server.stdout], [], [], 180)[0], "no letter came"
                return json.loads(server.stdout.readline())

            with open(self.first.path("/etc/zvonok/notifier.yaml"), "a") as config:
                config.write(MAIL_SETTINGS.replace("587", server.stdout.readline().decode().strip()) + "  requireTLS: false\n")
            yield next_letter


def todays_packages() -> list[Path]:
    subprocess.run(["deploy/package"], cwd=ROOT, check=True)
    return sorted((ROOT / ".build" / "packages").glob("*.deb"))


@contextlib.contextmanager
def on_bare_debian(name: str, packages: Callable[[], list[Path]], kind: type[Story] = Story) -> Iterator[Story]:
    """A story in `.run-tests`, whose machines have these packages in /srv. Afterwards only their logs are left.

    `ZVONOK_DEBIAN` names a folder with a Debian to copy instead of fetching one.
    """
    if os.geteuid() != 0:
        pytest.fail("a Debian in a folder needs root")
    folder, files = ROOT / ".run-tests" / name, packages()
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    if image := os.environ.get("ZVONOK_DEBIAN"):
        (folder / "bare").symlink_to(Path(image).resolve())
    else:
        subprocess.run(["debootstrap", "--variant=minbase", "bookworm", folder / "bare"], check=True, stdout=subprocess.DEVNULL)
    story = kind(folder / "bare")
    try:
        for package in files:
            for machine in (story.first, story.second):
                shutil.copy(package, machine.path("/srv"))
            print(f"{package.name}: {package.stat().st_size / 1e6:.1f} MB")
        yield story
    finally:
        for machine in (story.first, story.second):
            machine.switch_off()
            logs = folder.with_name(f"{name}-logs") / machine.root.name
            shutil.copytree(machine.path("/var/log"), logs, dirs_exist_ok=True, ignore_dangling_symlinks=True)
        shutil.rmtree(folder)


@contextlib.contextmanager
def browser_beside(story: Story) -> Iterator[Callable[[], Page]]:
    """A Chromium in the first machine's network. Gives what opens a page for one more person."""
    program = story.first.root.with_name("chromium")
    program.write_text(f'#!/bin/sh\nexec {shlex.join(story.first.in_network)} /usr/bin/chromium-headless-shell "$@"\n')
    program.chmod(0o755)
    with sync_playwright() as driver:
        browser = driver.chromium.launch(
            executable_path=program, args=["--no-sandbox", "--host-resolver-rules=MAP cabinet.school 127.0.0.1"])

        def new_page() -> Page:
            context = browser.new_context(ignore_https_errors=True, locale="ru-RU", viewport=DESK, base_url=ADDRESS)
            context.set_default_timeout(60_000)
            return context.new_page()

        yield new_page
        browser.close()
