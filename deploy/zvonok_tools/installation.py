"""The services of this machine: their programs, configurations and processes."""

import http.client
import json
import os
import re
import shutil
import signal
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import yaml

from .programs import Programs
from .schema import Schema
from .system import Failed, ProgramFailed, run, succeeds, wait_for

SERVICES = ["identity", "ledger", "canteen", "access", "journal", "notifier"]
CONFIGS = Path("/etc/zvonok")
#: The oldest release whose programs may run beside today's, as `Release.previous` of the services.
PREVIOUS_RELEASE = "1.2.0"


def numbers_of(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]


def flattened(tree: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, str]]:
    for key, value in tree.items():
        if isinstance(value, dict):
            yield from flattened(value, f"{prefix}{key}.")
        else:
            yield f"{prefix}{key}", value


def settings_in(text: str, file: Path) -> dict[str, str]:
    """What a service's configuration says, by keys like `postgres.url`. `file` names it in an error."""
    try:
        # This loader leaves every value the text that it is.
        tree = yaml.load(text, yaml.BaseLoader)
    except yaml.MarkedYAMLError as error:
        # Its own text quotes the line, which may hold a password.
        line = error.problem_mark.line + 1 if error.problem_mark else 1
        raise Failed(f"{file}:{line}: {error.problem}") from None
    return dict(flattened(tree)) if isinstance(tree, dict) else {}


class Installation:
    """Installed from the Debian packages, and run by systemd."""

    configs = CONFIGS
    backups = Path("/var/backups/zvonok")
    #: It lies outside the configurations, which a staging copy gets from the real installation.
    staging_mark = Path("/var/lib/zvonok/staging")

    @property
    def is_staging(self) -> bool:
        return os.path.exists(self.staging_mark)

    @property
    def archive_settings(self) -> Path:
        """Exists once `zvonok-setup --pitr` has run."""
        return self.configs / "pgbackrest.conf"

    @property
    def archives_wal(self) -> bool:
        return self.archive_settings.exists() and not self.is_staging

    @property
    def public_keys(self) -> Path:
        """Backups are encrypted to the keys of this file, if it exists."""
        return self.configs / "backup-public-keys"

    def program(self, service: str) -> Path:
        return Programs(service).current / service

    def config(self, service: str) -> Path:
        return self.configs / f"{service}.yaml"

    def services(self) -> list[str]:
        """Those whose commands can be run here."""
        return [service for service in SERVICES if self.program(service).exists() and self.config(service).exists()]

    def settings(self, service: str) -> dict[str, str]:
        return settings_in(self.config(service).read_text(encoding="utf-8"), self.config(service))

    def setting(self, service: str, key: str) -> str:
        if value := self.settings(service).get(key):
            return value
        raise Failed(f"{self.config(service)} has no {key}")

    def schema(self, service: str) -> Schema:
        return Schema(service, self.setting(service, "postgres.url"))

    def virtual_host(self, service: str) -> str:
        return urllib.parse.unquote(urllib.parse.urlsplit(self.setting(service, "rabbitmq.url")).path[1:]) or "/"

    def command(self, service: str, variables: Iterable[str] = ()) -> list[str | Path]:
        """The words that start the service's program, so that it gets these variables of the caller's environment."""
        return [self.program(service)]

    def version(self, service: str) -> list[int]:
        return numbers_of(run(*self.command(service), "--version"))

    def is_too_old(self, service: str) -> bool:
        """Whether the program fails to name the previous release or a later one as its version."""
        try:
            return self.version(service) < numbers_of(PREVIOUS_RELEASE)
        except ProgramFailed:
            return True

    def refuse_too_old(self, services: Iterable[str]) -> None:
        if old := [service for service in services if self.is_too_old(service)]:
            raise Failed(
                f"nothing is changed, because these programs are older than {PREVIOUS_RELEASE} or do not start: {', '.join(old)}. "
                "Upgrade them together with the others, or use the zvonok-tools of their own release")

    def run(self, service: str, *words: str, environment: dict[str, str] | None = None, shows_log: bool = False) -> str:
        """A command of a service, on the database of its file whatever the caller's environment says."""
        environment = {"POSTGRES_URL": self.setting(service, "postgres.url"), **(environment or {})}
        program = self.command(service, environment)
        return run(*program, *words, "--config", self.config(service), environment=environment, shows_log=shows_log)

    def administrator(self) -> str | None:
        """The connection string of an administrator of PostgreSQL, where the operator need not name one."""
        return None

    def runs_here(self, service: str) -> bool:
        return succeeds("systemctl", "is-enabled", f"zvonok-{service}") or succeeds("systemctl", "is-active", f"zvonok-{service}")

    def stop(self, service: str) -> bool:
        """Stops the service, and tells whether this machine is meant to run it."""
        runs_here = self.runs_here(service)
        if runs_here:
            run("systemctl", "stop", f"zvonok-{service}")
        return runs_here

    def start(self, service: str) -> None:
        run("systemctl", "start", f"zvonok-{service}")

    def health_address(self, service: str) -> str:
        settings = self.settings(service)
        return f"http://{settings.get('health.host', '127.0.0.1')}:{settings.get('health.port', '9080')}"

    def readiness(self, service: str) -> dict[str, Any]:
        """The answer of `/ready`, be it 200 or 503."""
        address = f"{self.health_address(service)}/ready"
        try:
            try:
                answer = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(address, timeout=10)
            except urllib.error.HTTPError as refusal:
                answer = refusal
            with answer:
                return json.load(answer)
        except (OSError, ValueError, http.client.HTTPException) as error:
            raise Failed(f"{service} does not answer at {address} ({error}); see its log") from None

    def wait_until_ready(self, service: str) -> None:
        def ask() -> None:
            readiness = self.readiness(service)
            if not readiness["ready"]:
                faults = [f"{check['name']}: {check['detail']}" for check in readiness["checks"] if not check["ok"]]
                raise Failed(f"{service} is not ready: {'; '.join(faults)}")

        wait_for(ask)


class Checkout(Installation):
    """The installation of `deploy/up`, whose supervisor keeps a process down while a file of its name lies in `hold`."""

    def __init__(self) -> None:
        from stack.layout import demo_layout

        self.layout = demo_layout()
        self.configs = self.layout.config
        self.backups = self.layout.folder / "backups"
        self.staging_mark = self.layout.folder / "staging"

    def program(self, service: str) -> Path:
        return self.layout.binary(service)

    def administrator(self) -> str:
        from stack import secrets_file, services

        return services.connection(self.layout, "postgres", secrets_file.load(self.layout.secrets, [])["postgres"])

    def stop(self, service: str) -> bool:
        from stack.supervisor import is_alive

        def has_ended() -> None:
            if is_alive(self.layout.pids / service):
                raise Failed(f"{service} does not stop")

        (self.layout.hold / service).touch()
        if process := is_alive(self.layout.pids / service):
            os.kill(process, signal.SIGTERM)
        wait_for(has_ended)
        return True

    def start(self, service: str) -> None:
        (self.layout.hold / service).unlink(missing_ok=True)


class Containers(Installation):
    """Containers named `zvonok-SERVICE` in the machine's network. Each has its configuration mounted at the path that it has here."""

    def __init__(self, runtime: str) -> None:
        if not shutil.which(runtime):
            raise Failed(f"ZVONOK_RUNTIME names «{runtime}», which is no program of this machine")
        self.runtime = runtime

    def program(self, service: str) -> Path:
        """The container's name, for messages about what is missing."""
        return Path(f"zvonok-{service}")

    def services(self) -> list[str]:
        names = run(self.runtime, "ps", "--all", "--format", "{{.Names}}").split()
        return [service for service in SERVICES if f"zvonok-{service}" in names and self.config(service).exists()]

    def command(self, service: str, variables: Iterable[str] = ()) -> list[str | Path]:
        """A temporary container, because the service's own may be stopped. Variables go by name: their values are secrets."""
        name = f"zvonok-{service}"
        image = run(self.runtime, "container", "inspect", "--format", "{{.Image}}", name).strip()
        passed = [f"--env={variable}" for variable in sorted({"PGPASSWORD", *variables})]
        return [self.runtime, "run", "--rm", "--network=host", "--cap-drop=all", f"--volumes-from={name}", *passed, image]

    def runs_here(self, service: str) -> bool:
        return service in self.services()

    def stop(self, service: str) -> bool:
        run(self.runtime, "stop", f"zvonok-{service}")
        return True

    def start(self, service: str) -> None:
        run(self.runtime, "start", f"zvonok-{service}")


def of_this_machine() -> Installation:
    if runtime := os.environ.get("ZVONOK_RUNTIME"):
        return Containers(runtime)
    return Checkout() if (Path(__file__).resolve().parents[2] / "Package.swift").exists() else Installation()
