"""A Debian in a folder, with processes, mounts, a host name and a network of its own."""

import shutil
import subprocess
import sys
from pathlib import Path

PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#: The machine's first process: it adopts orphans, and when its input closes everything on the machine ends with it.
INIT = "import signal, sys; signal.signal(signal.SIGCHLD, signal.SIG_IGN); print(flush=True); sys.stdin.read()"
BOOT = 'mount -t proc proc "$1/proc" && mount -t tmpfs shm "$1/dev/shm" && hostname "$2" && ip link set lo up && exec "$3" -c "$4"'
#: It leads nowhere. With the loopback alone Chromium reports that it is offline, and pages then hold their forms back.
NETWORK_CARD = "ip link add card up type veth peer name socket; ip link set socket up; ip address add 192.0.2.1/32 dev card"
PIVOT = 'mount --rbind "$1" "$1"; cd "$1"; pivot_root . mnt; umount --lazy /mnt'


class Machine:
    def __init__(self, bare: Path, name: str) -> None:
        self.root = bare.with_name(name)
        self.chroot: list[str | Path] = ["chroot", self.root]
        subprocess.run(["cp", "-aH", bare, self.root], check=True)
        shutil.copy("/etc/resolv.conf", self.path("/etc/resolv.conf"))
        # As Debian's installer writes it, and the names that the manual uses.
        self.write("/etc/hosts", f"127.0.0.1 localhost cabinet.school db.school mq.school relay.school\n127.0.1.1 {name}\n")
        # Packages are fetched through the test's own network, where no server of theirs may start.
        self.write("/usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n", 0o755)
        self.holder = subprocess.Popen(
            ["unshare", "--pid", "--fork", "--kill-child", "--mount", "--uts", "--ipc", "--net", "sh", "-c", BOOT, "boot", self.root, name,
             sys.executable, INIT], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert self.holder.stdout and self.holder.stdout.readline(), f"{name} does not boot"
        self.init = Path(f"/proc/{self.holder.pid}/task/{self.holder.pid}/children").read_text().strip()
        #: Put before a program of the test's own machine, it runs in this machine's network.
        self.in_network = ["nsenter", "--target", self.init, "--net"]
        subprocess.run([*self.in_network, "sh", "-ec", NETWORK_CARD], check=True)

    def leave_chroot(self) -> None:
        """Makes the folder the root of the machine's mounts, which a container runtime needs."""
        subprocess.run(["nsenter", "--target", self.init, "--mount", "--pid", "sh", "-ec", PIVOT, "pivot", self.root], check=True)
        self.chroot = []

    def path(self, name: str) -> Path:
        return self.root / name.lstrip("/")

    def write(self, name: str, text: str, mode: int = 0o644) -> None:
        self.path(name).parent.mkdir(parents=True, exist_ok=True)
        self.path(name).write_text(text)
        self.path(name).chmod(mode)

    def attempt(self, script: str, is_online: bool = False) -> subprocess.CompletedProcess[str]:
        """Root's shell, in /srv."""
        enter = ["nsenter", "--target", self.init, "--mount", "--pid", "--uts", "--ipc", *([] if is_online else ["--net"])]
        shell = ["env", "-i", "-C", "/srv", PATH, "DEBIAN_FRONTEND=noninteractive", "bash", "-eo", "pipefail", "-c", script]
        return subprocess.run(
            [*enter, *self.chroot, *shell], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            check=False)

    def run(self, script: str, is_online: bool = False) -> str:
        done = self.attempt(script, is_online)
        assert done.returncode == 0, f"{script}\n{done.stdout[-4000:]}"
        return done.stdout

    def install_systemctl(self) -> None:
        """It needs Python, which comes with zvonok-tools."""
        shutil.copy(Path(__file__).with_name("systemctl"), self.path("/usr/local/bin"))

    def starts(self) -> list[str]:
        """The units that were started since the last call."""
        file = self.path("/var/log/units/starts")
        started = file.read_text().split()
        file.write_text("")
        return started

    def connect(self, address: str, other: "Machine", other_address: str) -> None:
        """A cable between the two."""
        cable = ["ip", "link", "add", "lan", "type", "veth", "peer", "name", "lan", "netns", other.init]
        subprocess.run([*self.in_network, *cable], check=True)
        for machine, its in ((self, address), (other, other_address)):
            subprocess.run([*machine.in_network, "sh", "-c", f"ip address add {its}/24 dev lan && ip link set lan up"], check=True)

    def switch_off(self) -> None:
        self.holder.communicate(timeout=60)
