"""Machines as network namespaces on one bridge, the processes on them, and what can happen to a machine."""

import contextlib
import os
import signal
import socket
import subprocess
import threading
from pathlib import Path

from stack.layout import Layout
from stack.servers import Failed
from stack.supervisor import Supervisor

BROKERS = ["mq1", "mq2", "mq3"]
DATABASES = ["db1", "db2"]
#: Holds the third member of etcd.
WITNESS = "witness"
APPLICATIONS = ["app1", "app2"]
ADDRESSES = {name: f"10.77.0.{number}" for number, name in enumerate([*BROKERS, *DATABASES, WITNESS, *APPLICATIONS], start=11)}
#: The trial's folder once more, where PostgreSQL's account reaches it wherever the checkout is.
REACHABLE = Path("/run/zvonok-cluster")
ENVIRONMENT = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LANG": "C.UTF-8"}


def run(*command: object, environment: dict[str, str] | None = None, seconds: float = 300) -> str:
    """What a command prints; its failure ends the trial."""
    words = [str(word) for word in command]
    try:
        done = subprocess.run(words, capture_output=True, text=True, env=environment or ENVIRONMENT, timeout=seconds, cwd="/")
    except subprocess.TimeoutExpired:
        raise Failed(f"{' '.join(words)} did not end within {seconds:.0f} s") from None
    if done.returncode != 0:
        raise Failed(f"{' '.join(words)}\n{done.stdout}{done.stderr}")
    return done.stdout


def run_isolated(command: list[str]) -> int:
    """Runs a command with a network, mounts and processes of its own: it reaches nothing outside, and all of it ends with it."""
    # The shell stays as process 1, which reaps what killed servers leave behind.
    isolated = ["unshare", "--net", "--mount", "--ipc", "--pid", "--kill-child", "--mount-proc", "bash", "-c", '"$@"; exit $?', "-"]
    # A proxy of the environment cannot be reached from there.
    environment = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    return subprocess.run([*isolated, *command], env=environment).returncode


def on(machine: str, *command: object) -> list[str]:
    """The command line that runs a command on a machine."""
    return ["ip", "netns", "exec", machine, *map(str, command)]


class Machines:
    """Whoever makes it stands on the bridge himself, as the proxy, tills and turnstiles do. Only within `run_isolated`."""

    def __init__(self, layout: Layout) -> None:
        self.layout = layout
        self.supervisor = Supervisor(layout.folder)
        self.processes: dict[str, list[str]] = {name: [] for name in ADDRESSES}
        hosts = layout.folder / "hosts"
        lines = [f"127.0.0.1 localhost {socket.gethostname()}", *(f"{address} {name}" for name, address in ADDRESSES.items())]
        hosts.write_text("\n".join(lines) + "\n")
        hosts.chmod(0o644)
        run("mount", "--bind", hosts, "/etc/hosts")
        run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")
        run("mount", "-t", "tmpfs", "tmpfs", "/dev/shm")
        REACHABLE.mkdir()
        run("mount", "--bind", layout.folder, REACHABLE)
        run("ip", "link", "set", "lo", "up")
        run("ip", "link", "add", "switch", "type", "bridge")
        # A bridge without an address of its own takes one of its ports', and loses it when that port is cut off.
        run("ip", "link", "set", "switch", "address", "02:00:00:77:00:01", "up")
        run("ip", "address", "add", "10.77.0.1/24", "dev", "switch")
        for name, address in ADDRESSES.items():
            run("ip", "netns", "add", name)
            run("ip", "link", "add", name, "master", "switch", "up", "type", "veth", "peer", "name", "eth0", "netns", name)
            run("ip", "-n", name, "address", "add", f"{address}/24", "dev", "eth0")
            run("ip", "-n", name, "link", "set", "eth0", "up")
            run("ip", "-n", name, "link", "set", "lo", "up")
        threading.Thread(target=self.supervisor.watch, daemon=True).start()

    def start(self, machine: str, name: str, *command: object, environment: dict[str, str] | None = None) -> None:
        """Starts a process, and again whenever it ends, as systemd would. Its log is `logs/MACHINE-NAME.log`."""
        label = f"{machine}-{name}"
        if label not in self.processes[machine]:
            self.processes[machine].append(label)
        self.supervisor.start(label, {"command": on(machine, *command), "environment": ENVIRONMENT | (environment or {})})
        (self.layout.hold / label).unlink(missing_ok=True)

    def stop(self, machine: str, name: str) -> None:
        """Asks a process to end and waits for that; it stays down until `start`."""
        label = f"{machine}-{name}"
        (self.layout.hold / label).touch()
        self.supervisor.running[label].terminate()
        try:
            self.supervisor.running[label].wait(60)
        except subprocess.TimeoutExpired:
            raise Failed(f"{name} on {machine} did not stop within a minute") from None

    def kill(self, machine: str) -> None:
        """All its processes die; its kernel tells their peers."""
        for label in self.processes[machine]:
            (self.layout.hold / label).touch()
        # Stopped first, so that none of them reacts to the death of another.
        self.freeze(machine)
        self._signal(machine, signal.SIGKILL)

    def boot(self, machine: str) -> None:
        for label in self.processes[machine]:
            (self.layout.hold / label).unlink(missing_ok=True)

    def freeze(self, machine: str) -> None:
        """All its processes hang; its kernel still accepts connections and answers keepalives."""
        # Twice, for what was forked meanwhile.
        for _ in range(2):
            self._signal(machine, signal.SIGSTOP)

    def thaw(self, machine: str) -> None:
        self._signal(machine, signal.SIGCONT)

    def cut(self, machine: str) -> None:
        """Its packets vanish in both directions, and nobody is told."""
        run("ip", "link", "set", machine, "nomaster")

    def reconnect(self, machine: str) -> None:
        run("ip", "link", "set", machine, "master", "switch")

    @staticmethod
    def _signal(machine: str, number: int) -> None:
        for process in run("ip", "netns", "pids", machine).split():
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(process), number)
