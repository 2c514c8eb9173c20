"""What `deploy/test Containers` stands on: the images, and a bare Debian 12 on which Podman runs."""

import os
import shlex
import subprocess
import tempfile
from pathlib import Path

from story import ROOT, Story

# isort: split
import manual

BLOCKS = manual.blocks(manual.OF_CONTAINERS, "sh")
SHORT_FORMS = "/etc/zvonok/commands.sh"
#: All that differs from Debian's Podman: no systemd, no cgroup controllers, and no limits above those of the test's own process.
PODMAN_SETTINGS = """
[containers]
cgroups = "no-conmon"
default_ulimits = ["nofile=8192:8192", "nproc=8192:8192"]
log_driver = "k8s-file"
pids_limit = 0

[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
"""
#: With these Podman's storage and runc find what a booted machine has.
MOUNTS = "mount -t sysfs sys /sys; mount -t cgroup2 cgroup2 /sys/fs/cgroup"
#: Makes the base image of a bare Debian, and the six on it.
BUILD = """
container=$(buildah from scratch)
buildah add --quiet $container "$1/" /
buildah run --isolation chroot $container -- sh -c 'apt-get clean; rm -rf /var/lib/apt/lists/*'
buildah commit --quiet --rm $container localhost/debian
ZVONOK_BASE_IMAGE=localhost/debian deploy/package --images
"""


def todays_images(bare: Path) -> list[Path]:
    """The archives and the package of the tools. `ZVONOK_IMAGES` names a folder of ready archives to take instead of building them."""
    if folder := os.environ.get("ZVONOK_IMAGES"):
        subprocess.run(["deploy/package", "", "tools"], cwd=ROOT, check=True)
    else:
        with tempfile.TemporaryDirectory(dir=bare.parent) as store:
            settings = Path(store, "storage.conf")
            settings.write_text(f'[storage]\ndriver = "overlay"\ngraphroot = "{store}/images"\nrunroot = "{store}/run"\n')
            environment = os.environ | {"CONTAINERS_STORAGE_CONF": str(settings)}
            with open(ROOT / ".run-tests" / "containers-build.log", "w") as log:
                command = ["unshare", "--mount", "bash", "-ec", BUILD, "build", bare]
                subprocess.run(command, cwd=ROOT, env=environment, stdout=log, stderr=log, check=True)
    images = Path(folder) if folder else ROOT / ".build" / "images"
    return [*sorted(images.glob("zvonok-*")), *(ROOT / ".build" / "packages").glob("zvonok-tools_*.deb")]


def manual_block(beginning: str) -> str:
    return manual.named(beginning, BLOCKS)


class PodmanStory(Story):
    def __init__(self, bare: Path) -> None:
        super().__init__(bare)
        self.first.write("/etc/containers/containers.conf", PODMAN_SETTINGS)

    def boot(self) -> None:
        self.first.leave_chroot()
        self.first.run(MOUNTS)

    def type_block(self, beginning: str, **values: str) -> str:
        """Types a block of the manual's page; `values` replace its placeholders."""
        block = manual_block(beginning)
        self.typed.add(block)
        for placeholder, value in values.items():
            block = block.replace(placeholder, value)
        if block.startswith("apt "):
            return self.first.run(f"apt-get update -q; {block}", is_online=True)
        return self.command(block)

    def command(self, line: str) -> str:
        return self.first.run(f"[ ! -e {SHORT_FORMS} ] || . {SHORT_FORMS}\n{line}")

    def inspect(self, service: str, template: str) -> str:
        return self.first.run(f"podman container inspect --format {shlex.quote(template)} zvonok-{service}").strip()

    def remove_containers(self) -> None:
        """Their cgroups are the one thing that would outlive the machine. Their logs go to the machine's."""
        self.first.attempt("""
            for name in $(podman ps --all --format '{{.Names}}'); do podman logs $name >/var/log/$name.log 2>&1; done
            podman rm --all --force --time 1
            rmdir /sys/fs/cgroup/libpod_parent""")
