"""Broker, database, two copies of each service and the proxy, put together."""

import json
from pathlib import Path
from typing import Any

from stack import proxy, secrets_file, services, tls
from stack.layout import SERVICES, Layout
from stack.servers import wait_until

from clustering.broker import Broker
from clustering.database import Database
from clustering.machines import ADDRESSES, APPLICATIONS, BROKERS, Machines, run


class Installation:
    def __init__(self, layout: Layout, programs: Path) -> None:
        self.layout = layout
        #: Those that administration commands use; the copies may still run others.
        self.programs = programs
        own = [f"{kind}.{name}" for name in SERVICES for kind in ("postgres", "rabbitmq")]
        self.secrets = secrets_file.load(layout.secrets, ["postgres", "replication", "rabbitmq", "cookie", "secrets.key", *own])
        self.machines = Machines(layout)
        self.broker = Broker(self.machines, self.secrets)
        self.database = Database(self.machines, self.secrets)

    def start(self) -> None:
        print("starting the broker and the database", flush=True)
        self.broker.start(BROKERS[0])
        self.database.start()
        for service in SERVICES:
            self.configure(service)
        self.broker.grow_from_one_node(self.programs)
        self.database.create()
        print("starting the services and the proxy", flush=True)
        for service in SERVICES:
            self.run(service, "migrate", "--admin", self.database.url("postgres"))
            for machine in APPLICATIONS:
                self.start_copy(machine, service)
        self.start_proxy()
        for service in SERVICES:
            for machine in APPLICATIONS:
                self.wait_for_copy(machine, service)

    def configure(self, service: str) -> None:
        """One file for both copies, with no key that the previous release does not know."""
        ports = self.layout.ports
        values: dict[str, Any] = {
            "postgres": {"url": self.database.url(service)},
            "rabbitmq": {"url": f"amqp://{service}:{self.secrets[f'rabbitmq.{service}']}@{','.join(BROKERS)}"},
            "http": {"host": "0.0.0.0", "port": ports.http[service], "publicAddress": self.layout.public_address},
            "health": {"host": "0.0.0.0", "port": ports.health[service]},
            "log": {"format": "json", "spans": False},
        }
        if service == "access":
            values["rabbitmq"]["management"] = self.broker.management()
        if service == "identity":
            values["secrets"] = {"key": self.secrets["secrets.key"]}
            values["newSchools"] = {"requireSecondStep": False}
        # What is JSON is YAML.
        secrets_file.write_private(self.layout.config_file(service), json.dumps(values, indent=1))

    def program(self, service: str) -> Path:
        return self.programs / service.capitalize()

    def run(self, service: str, *words: str) -> str:
        return run(self.program(service), *words, "--config", self.layout.config_file(service))

    def start_copy(self, machine: str, service: str) -> None:
        self.machines.start(machine, service, self.program(service), "serve", "--config", self.layout.config_file(service))

    def readiness(self, machine: str, service: str) -> dict[str, Any] | None:
        return services.readiness(self.layout, service, machine)

    def is_ready(self, machine: str, service: str) -> bool:
        return bool((self.readiness(machine, service) or {}).get("ready"))

    def wait_for_copy(self, machine: str, service: str) -> None:
        log = self.layout.logs / f"{machine}-{service}.log"
        wait_until(f"{service} on {machine} is ready", 120, lambda: self.is_ready(machine, service), log)

    def is_whole(self) -> bool:
        copies = (self.is_ready(machine, service) for machine in APPLICATIONS for service in SERVICES)
        return self.database.is_whole() and self.broker.is_whole() and all(copies)

    def machine_that_sends(self, service: str) -> str:
        """Where the copy runs whose relay holds the lock."""
        address = self.database.ask(
            "select host(client_addr) from pg_locks join pg_stat_activity using (pid)"
            f" where locktype = 'advisory' and granted and application_name like 'zvonok {service} relay%'")
        return next((machine for machine in APPLICATIONS if ADDRESSES[machine] == address), APPLICATIONS[0])

    def start_proxy(self) -> None:
        """The site of one machine, with two servers in each upstream."""
        tls.prepare(self.layout)
        proxy.prepare(self.layout)
        site = self.layout.folder / "nginx" / "site.conf"
        text = site.read_text()
        for port in self.layout.ports.http.values():
            copies = "\n    ".join(f"server {ADDRESSES[machine]}:{port} max_fails=1 fail_timeout=3s;" for machine in APPLICATIONS)
            text = text.replace(f"server 127.0.0.1:{port} max_fails=0;", copies)
        site.write_text(text)
        self.machines.supervisor.start("proxy", proxy.command(self.layout))
