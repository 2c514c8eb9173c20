"""Erlang's ports 4369 and 25672. Whoever reaches them with the cookie runs code as the broker, so only a cluster has them open."""

import re
import socket
import subprocess
from pathlib import Path

from ..system import run, write_file
from .choices import LOOPBACK

FOLDER = Path("/etc/rabbitmq")
DATA = Path("/var/lib/rabbitmq/mnesia")
SOCKET = Path("/etc/systemd/system/epmd.socket.d/zvonok.conf")
MARK = "# Set by zvonok-setup."


def is_clustered() -> bool:
    """Whether the operator has configured a cluster, or has joined this node to one."""
    configurations = [*FOLDER.glob("rabbitmq.conf"), *FOLDER.glob("conf.d/*.conf")]
    if any(re.search(r"^\s*cluster_formation\.", file.read_text(encoding="utf-8"), re.MULTILINE) for file in configurations):
        return True
    return any(len(set(re.findall(r"[\w-]+@[\w.-]+", file.read_text()))) > 1 for file in DATA.glob("*/cluster_nodes.config"))


def settings() -> list[str]:
    """The lines for RabbitMQ's configuration."""
    return [] if is_clustered() else [f"distribution.listener.interface = {LOOPBACK}"]


def text_of(file: Path) -> str:
    return file.read_text(encoding="utf-8") if file.exists() else ""


def wanted_files() -> dict[Path, str]:
    """The text of each file that keeps the ports on the loopback; empty for a file that must not exist."""
    environment, hosts = FOLDER / "rabbitmq-env.conf", FOLDER / "zvonok-inetrc"
    others = "".join(f"{line}\n" for line in text_of(environment).splitlines() if not line.endswith(MARK))
    if is_clustered():
        return {environment: others, hosts: "", SOCKET: ""}
    name = socket.gethostname()
    return {
        environment: f"{others}export ERL_EPMD_ADDRESS={LOOPBACK} ERL_INETRC={hosts} {MARK}\n",
        # The broker and rabbitmqctl look for the node at the machine's name, which may have a public address.
        hosts: f'{{host, {{127,0,0,1}}, ["{name}", "{name.partition(".")[0]}"]}}.\n{{lookup, [file, native]}}.\n',
        SOCKET: f"{MARK}\n[Socket]\nListenStream=\nListenStream={LOOPBACK}:4369\n",
    }


def prepare() -> None:
    """Leaves the broker stopped if anything has changed."""
    changed = {file: text for file, text in wanted_files().items() if text != text_of(file)}
    if not changed:
        return
    run("systemctl", "stop", "rabbitmq-server")
    run("systemctl", "stop", "epmd.socket", "epmd.service")
    # Erlang starts a port mapper of its own where systemd's does not run. Usually there is none, and this fails.
    subprocess.run(["epmd", "-kill"], capture_output=True, check=False)
    for file, text in changed.items():
        if text:
            write_file(file, text, 0o644)
        else:
            file.unlink()
    run("systemctl", "daemon-reload")
