"""RabbitMQ as three nodes."""

import base64
import json
import subprocess
import urllib.request
from collections import Counter
from pathlib import Path
from typing import Any

from stack import secrets_file
from stack.layout import RABBITMQ_PROGRAMS, ROOT
from stack.servers import Failed, wait_until
from zvonok_tools import message_size

from clustering.machines import BROKERS, ENVIRONMENT, Machines, run

#: What a node of a cluster needs beyond the configuration of a single one; the manual explains each line.
CLUSTER = [
    "cluster_formation.peer_discovery_backend = classic_config",
    *(f"cluster_formation.classic_config.nodes.{number} = rabbit@{name}" for number, name in enumerate(BROKERS, start=1)),
    "cluster_partition_handling = pause_minority",
    "net_ticktime = 4",
]
SINGLE = [
    "mqtt.exchange = school.edge", "mqtt.allow_anonymous = false", "mqtt.durable_queue_type = quorum", "raft.wal_max_size_bytes = 67108864",
    "vm_memory_high_watermark.absolute = 1GB", "disk_free_limit.absolute = 200MB", "log.console = true", "log.file = false",
]


class Broker:
    def __init__(self, machines: Machines, secrets: dict[str, str]) -> None:
        self.machines, self.password = machines, secrets["rabbitmq"]
        self.folder = machines.layout.folder / "rabbitmq"
        secrets_file.write_private(self.folder / ".erlang.cookie", secrets["cookie"])
        (self.folder / "enabled_plugins").write_text("[rabbitmq_management,rabbitmq_mqtt].\n")
        lines = [*SINGLE, *message_size.settings(RABBITMQ_PROGRAMS), *CLUSTER, "default_user = admin", f"default_pass = {self.password}"]
        secrets_file.write_private(self.folder / "rabbitmq.conf", "\n".join(lines) + "\n")
        # Debian's wrappers of the tools change to an account that has another cookie.
        self.tools = ENVIRONMENT | {"HOME": str(self.folder), "PATH": f"{RABBITMQ_PROGRAMS}:{ENVIRONMENT['PATH']}"}

    def start(self, node: str) -> None:
        self.machines.start(node, "rabbitmq", RABBITMQ_PROGRAMS / "rabbitmq-server", environment={
            "HOME": str(self.folder), "RABBITMQ_NODENAME": f"rabbit@{node}", "RABBITMQ_CONF_ENV_FILE": "/dev/null",
            "RABBITMQ_CONFIG_FILE": str(self.folder / "rabbitmq.conf"), "RABBITMQ_MNESIA_BASE": str(self.folder / "data"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(self.folder / "enabled_plugins"), "RABBITMQ_LOG_BASE": str(self.folder / "log")})

    def wait_for(self, node: str) -> None:
        log = self.machines.layout.logs / f"{node}-rabbitmq.log"
        wait_until(f"{node} answers", 240, lambda: self.answers(node), log)

    def answers(self, node: str) -> bool:
        return self.ask("health/checks/port-listener/5672", node) is not None

    def management(self, node: str = BROKERS[0]) -> str:
        return f"http://admin:{self.password}@{node}:15672"

    def ask(self, path: str, node: str = BROKERS[0]) -> Any:
        """What a node's management interface answers; `None` while it does not."""
        credentials = base64.b64encode(f"admin:{self.password}".encode()).decode()
        request = urllib.request.Request(f"http://{node}:15672/api/{path}", headers={"Authorization": f"Basic {credentials}"})
        try:
            with urllib.request.urlopen(request, timeout=10) as answer:
                return json.load(answer)
        except (OSError, ValueError):
            return None

    def topology(self, what: str, programs: Path) -> tuple[bool, str]:
        """Runs `deploy/topology`; whether it was content, and what it said."""
        command = [ROOT / "deploy" / "topology", what, "--programs", programs, "--configs", self.machines.layout.config]
        environment = self.tools | {"RABBITMQ_MANAGEMENT": self.management()}
        done = subprocess.run([str(word) for word in command], capture_output=True, text=True, env=environment)
        return done.returncode == 0, (done.stdout + done.stderr).strip()

    def apply(self, programs: Path) -> str:
        is_content, said = self.topology("apply", programs)
        if not is_content:
            raise Failed(f"deploy/topology apply: {said}")
        return said

    def grow_from_one_node(self, programs: Path) -> None:
        """The manual's way: queues are made on the first node, which runs already; the others join, and the queues grow."""
        self.wait_for(BROKERS[0])
        self.apply(programs)
        for node in BROKERS[1:]:
            self.start(node)
        for node in BROKERS[1:]:
            self.wait_for(node)
        wait_until("all nodes have joined", 60, lambda: len([node for node in self.ask("nodes") or [] if node["running"]]) == len(BROKERS))
        is_content, said = self.topology("check", programs)
        if is_content:
            raise Failed("deploy/topology check is content with queues of one member")
        print(f"  check: {said.splitlines()[-1]}\n  apply: {self.apply(programs).splitlines()[-1]}", flush=True)

    def busiest(self) -> str:
        """The node whose loss hurts most: the one with most of the services' connections."""
        connections = Counter(one["node"] for one in self.ask("connections?columns=node") or [])
        if not connections:
            raise Failed("the broker names no connection")
        return connections.most_common(1)[0][0].partition("@")[2]

    def is_whole(self) -> bool:
        """Whether every node sees every other, and every member of every quorum queue works."""
        for asked in BROKERS:
            nodes = self.ask("nodes", asked)
            if not nodes or not self.answers(asked) or any(not node["running"] or node.get("partitions") for node in nodes):
                return False
        queues = [queue for queue in self.ask("queues") or [] if queue.get("type") != "classic"]
        return bool(queues) and all(len(queue.get("online", [])) == len(BROKERS) for queue in queues)

    def is_partitioned(self) -> bool:
        return any(node.get("partitions") for asked in BROKERS for node in self.ask("nodes", asked) or [])

    def restart(self, node: str) -> None:
        for word in ("stop_app", "start_app"):
            run("rabbitmqctl", "--node", f"rabbit@{node}", word, environment=self.tools)
