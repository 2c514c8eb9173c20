"""`deploy/topology` on a broker of several nodes, whose management interface is imitated here; `deploy/cluster` runs it on real ones."""

import json
import re
import socket
import subprocess
import sys
import threading
import urllib.parse
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest

TOPOLOGY = Path(__file__).resolve().parents[2] / "deploy" / "topology"
QUEUES = ["canteen.ledger", "ledger.commands"]
SHARE = {
    "exchanges": [{"name": "school.events", "type": "topic", "isDurable": True, "arguments": {}}],
    "queues": [{"name": name, "isDurable": True, "arguments": {}} for name in QUEUES],
}


class Broker(HTTPServer):
    """Has the objects of the share, each queue with one member. Members are kept in a file, which RabbitMQ's tool changes too."""

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), Management)
        self.folder = folder
        self.nodes: dict[str, dict[str, Any]] = {name: {"running": True, "partitions": []} for name in ("mq1", "mq2", "mq3")}
        self.can_add_members = True
        (folder / "share.json").write_text(json.dumps(SHARE))
        (folder / "members").write_text("".join(f"{name} mq1\n" for name in QUEUES))

    def members(self, queue: str) -> list[str]:
        return [node for name, node in map(str.split, (self.folder / "members").read_text().splitlines()) if name == queue]

    def queue(self, name: str) -> dict[str, Any]:
        online = [node for node in self.members(name) if self.nodes[node]["running"]]
        return {"name": name, "type": "quorum", "durable": True, "arguments": {}, "members": self.members(name), "online": online}

    def install_tool(self) -> None:
        tool = self.folder / "rabbitmq-queues"
        tool.write_text(
            f"#!{sys.executable}\nimport re, sys\nwords = sys.argv\n"
            f"with open({str(self.folder / 'members')!r}, 'a') as members:\n"
            f"    for name in filter(re.compile(words[words.index('--queue-pattern') + 1]).search, {QUEUES!r}):\n"
            "        print(name, words[words.index('grow') + 1], file=members)\n")
        tool.chmod(0o755)

    def topology(self, what: str, hosts_before: str = "") -> tuple[int, str]:
        url = f"http://admin:secret@{hosts_before}127.0.0.1:{self.server_port}"
        words = [what, "--url", url, "--share", str(self.folder / "share.json")]
        done = subprocess.run([sys.executable, TOPOLOGY, *words], capture_output=True, text=True, env={"PATH": str(self.folder)})
        return done.returncode, done.stdout + done.stderr


class Management(BaseHTTPRequestHandler):
    server: Broker

    def do_GET(self) -> None:
        self.answer(200, {
            "nodes": [{"name": name, **node} for name, node in self.server.nodes.items()],
            "queues": [self.server.queue(name) for name in QUEUES],
            "exchanges": [{"name": "school.events", "type": "topic", "durable": True, "arguments": {}}],
        }.get(self.path.split("/")[2], []))

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if adding := re.fullmatch(r"/api/queues/quorum/%2F/(.+)/replicas/add", self.path):
            if not self.server.can_add_members:
                return self.answer(405, None)
            with open(self.server.folder / "members", "a") as members:
                print(urllib.parse.unquote(adding[1]), body["node"], file=members)
        self.answer(200, None)

    def answer(self, status: int, body: object) -> None:
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def broker(tmp_path: Path) -> Iterator[Broker]:
    with Broker(tmp_path) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield server
        server.shutdown()


@pytest.mark.parametrize("by_tool", [False, True])
def test_queues_with_too_few_members_fail_the_check_until_apply_has_grown_them(broker: Broker, by_tool: bool) -> None:
    if by_tool:
        broker.can_add_members = False
        broker.install_tool()
    status, said = broker.topology("check")
    assert status == 1 and "2 of 2 queues (canteen.ledger, ledger.commands): 1 of 3 members (mq1)" in said
    status, said = broker.topology("apply")
    assert status == 0 and "grew 2 queues onto mq2" in said
    assert [broker.members(name) for name in QUEUES] == [["mq1", "mq2", "mq3"]] * 2
    status, said = broker.topology("apply")
    assert status == 0 and "grew" not in said and "3 nodes run, without a partition" in said


def test_where_it_cannot_grow_queues_it_prints_the_command(broker: Broker) -> None:
    broker.can_add_members = False
    status, said = broker.topology("apply")
    assert status == 1 and "rabbitmq-queues --node mq3 grow mq3 all" in said
    assert "grew" not in said and "delete it" not in said


def test_five_nodes_share_three_members_of_each_queue(broker: Broker) -> None:
    broker.nodes |= {name: {"running": True, "partitions": []} for name in ("mq4", "mq5")}
    assert broker.topology("apply")[0] == 0
    assert [broker.members(name) for name in QUEUES] == [["mq1", "mq2", "mq3"], ["mq1", "mq4", "mq5"]]


def test_partitions_and_stopped_nodes_are_named(broker: Broker) -> None:
    broker.topology("apply")
    broker.nodes["mq1"]["partitions"] = ["mq3"]
    status, said = broker.topology("check")
    assert status == 1 and "node mq1 is partitioned from mq3" in said
    broker.nodes["mq1"]["partitions"] = []
    broker.nodes["mq2"]["running"] = False
    status, said = broker.topology("check")
    assert status == 1 and "node mq2 does not run" in said and "no working member on mq2" in said and "majority" not in said
    broker.nodes["mq3"]["running"] = False
    assert "no majority is left" in broker.topology("check")[1]


def test_one_node_needs_one_member(broker: Broker) -> None:
    broker.nodes = {"mq1": broker.nodes["mq1"]}
    assert broker.topology("check") == (0, "the broker is as the code names it\n")


def test_of_several_hosts_the_first_that_answers_is_asked(broker: Broker) -> None:
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        status, said = broker.topology("apply", hosts_before=f"127.0.0.1:{not_listening.getsockname()[1]},")
    assert status == 0 and said.count("asking the next host") == 1 and "secret" not in said


@pytest.mark.parametrize("hosts_before", [",", "127.0.0.1:port,"])
def test_a_mistyped_host_is_refused(broker: Broker, hosts_before: str) -> None:
    assert broker.topology("check", hosts_before) == (1, "topology: --url must look like http://user:password@host:15672\n")
