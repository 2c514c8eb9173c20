"""`zvonok-setup` keeps Erlang's ports on the loopback, and opens them for a cluster. `deploy/test Packages` looks at the real sockets."""

import sys
from pathlib import Path

import pytest
from repository import ROOT

# zvonok_tools imports Debian's psycopg2.
sys.path += [str(ROOT / "deploy"), "/usr/lib/python3/dist-packages"]
from zvonok_tools.setup import erlang  # noqa: E402

OWN = "#NODE_PORT=5672\nLOG_BASE=/srv/log\n"


@pytest.fixture
def commands(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Gives the set-up a folder of its own, and collects its commands instead of running them."""
    called: list[str] = []
    for name, path in (("FOLDER", tmp_path), ("DATA", tmp_path / "data"), ("SOCKET", tmp_path / "socket.conf")):
        monkeypatch.setattr(erlang, name, path)
    monkeypatch.setattr(erlang, "run", lambda *words: called.append(" ".join(words)))
    monkeypatch.setattr("subprocess.run", lambda words, **_: called.append(" ".join(words)))
    (tmp_path / "rabbitmq-env.conf").write_text(OWN)
    (tmp_path / "rabbitmq.conf").write_text("# cluster_formation.peer_discovery_backend = classic_config\n")
    (tmp_path / "data/rabbit@mq1").mkdir(parents=True)
    (tmp_path / "data/rabbit@mq1/cluster_nodes.config").write_text("{[rabbit@mq1],[rabbit@mq1]}.\n")
    return called


def test_a_single_node_is_confined_once(tmp_path: Path, commands: list[str]) -> None:
    erlang.prepare()
    assert commands[0] == "systemctl stop rabbitmq-server" and erlang.settings() == ["distribution.listener.interface = 127.0.0.1"]
    assert (tmp_path / "rabbitmq-env.conf").read_text().startswith(f"{OWN}export ERL_EPMD_ADDRESS=127.0.0.1 ")
    assert erlang.SOCKET.read_text().endswith("ListenStream=\nListenStream=127.0.0.1:4369\n")
    commands.clear()
    erlang.prepare()
    assert not commands


@pytest.mark.parametrize(("file", "text"), [
    ("rabbitmq.conf", "cluster_formation.classic_config.nodes.1 = rabbit@mq1\n"),
    ("data/rabbit@mq1/cluster_nodes.config", "{[rabbit@mq1,'rabbit@mq-2'],[rabbit@mq1]}.\n"),
])
def test_a_cluster_gets_its_ports_back(tmp_path: Path, commands: list[str], file: str, text: str) -> None:
    erlang.prepare()
    (tmp_path / file).write_text(text)
    erlang.prepare()
    assert (tmp_path / "rabbitmq-env.conf").read_text() == OWN and erlang.settings() == [] and not erlang.SOCKET.exists()
    assert commands.count("systemctl daemon-reload") == 2
