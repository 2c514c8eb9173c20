"""The services' configuration files. One that exists is the operator's: its secrets and his additions stay."""

import contextlib
import json
import re
from pathlib import Path
from typing import Any

import yaml
from psycopg2.extensions import make_dsn

from ..installation import CONFIGS, SERVICES, Installation
from ..system import run, say, write_file
from .choices import LOOPBACK, Choices, http_port, new_secret

ELSEWHERE = CONFIGS / "elsewhere"


def as_yaml(about: str, settings: dict[str, Any]) -> str:
    tree: dict[str, Any] = {}
    for key, value in settings.items():
        *path, last = key.split(".")
        level = tree
        for part in path:
            level = level.setdefault(part, {})
        level[last] = value
    return f"# {about}\n" + yaml.safe_dump(tree, allow_unicode=True, sort_keys=False, width=1000)


def of_this_machine(service: str, choices: Choices, database_port: str, database_password: str, broker_password: str) -> dict[str, Any]:
    """The settings that connect a service to this machine's database, broker and proxy."""
    return {
        "postgres.url": f"host={LOOPBACK} port={database_port} dbname=zvonok user={service} password={database_password}",
        "rabbitmq.url": f"amqp://{service}:{broker_password}@{LOOPBACK}:5672",
        # Access makes the users of turnstiles. The others only read what a queue is bound to.
        "rabbitmq.management": choices.management(is_administrator=service == "access"),
        "http.port": http_port(service),
        "http.publicAddress": f"https://{choices.host}",
        "health.port": http_port(service) + 1000,
    }


def write_new(installation: Installation, service: str, choices: Choices, database_port: str) -> None:
    settings = of_this_machine(service, choices, database_port, new_secret(), new_secret())
    for setting in json.loads(run(installation.program(service), "settings", "--json")):
        # Ledger runs without a secrets.key, but then no school can enter its shop.
        if setting["key"] == "secrets.key" or setting["isRequired"] and setting["isSecret"]:
            settings.setdefault(setting["key"], new_secret())
    about = f"Yours to edit; run zvonok-setup afterwards. /usr/share/doc/zvonok-{service}/{service}.yaml explains every key."
    write_file(installation.config(service), as_yaml(about, settings))
    say(f"  wrote {installation.config(service)}")


def prepare(installation: Installation, choices: Choices, database_port: str) -> None:
    for service in SERVICES:
        file = installation.config(service)
        if not file.exists():
            write_new(installation, service, choices, database_port)
        old, new = installation.setting(service, "http.publicAddress"), f"https://{choices.host}"
        if old != new:
            write_file(file, re.sub(rf"(publicAddress:\s*[\"']?){re.escape(old)}", rf"\g<1>{new}", file.read_text(encoding="utf-8")))
        # A slip of the pen is refused before any server is touched.
        installation.run(service, "check", "--offline")


def typed(installation: Installation, service: str, texts: dict[str, str]) -> dict[str, Any]:
    """A service reads a number or a flag only where it stands without quotes."""
    settings: dict[str, Any] = dict(texts)
    for setting in json.loads(run(installation.program(service), "settings", "--json")):
        if setting["kind"] != "text" and setting["key"] in settings:
            text = settings[setting["key"]]
            # A mistyped value stays a text, which the service's `check` then names.
            with contextlib.suppress(ValueError):
                settings[setting["key"]] = int(text) if setting["kind"] == "number" else json.loads(text.lower())
    return settings


def for_other_machine(installation: Installation, service: str, choices: Choices) -> Path:
    """The service's configuration as it reads from the machine that it is placed on."""
    settings = typed(installation, service, installation.settings(service))
    settings["postgres.url"] = make_dsn(settings["postgres.url"], host=choices.private_address)
    for key in ("rabbitmq.url", "rabbitmq.management"):
        settings[key] = installation.setting(service, key).replace(f"@{LOOPBACK}", f"@{choices.private_address}")
    settings["http.host"] = choices.places[service]
    if "bridge.port" in settings:
        settings |= {"bridge.host": choices.places[service], "bridge.proxies": choices.private_address}
    file = ELSEWHERE / f"{service}.yaml"
    about = f"Made by zvonok-setup from {installation.config(service)} of {choices.private_address}: edit it there."
    write_file(file, as_yaml(about, settings))
    return file
