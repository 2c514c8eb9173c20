"""Builds services' images from their Debian packages with buildah, and writes each as an archive with its bill of materials."""

import argparse
import datetime
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from . import materials
from .documents import ROOT

CONTAINERFILE = ROOT / "deploy" / "Containerfile"
IMAGES = ROOT / ".build" / "images"


def output(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def field(package: Path, name: str) -> str:
    return output("dpkg-deb", "--field", package, name)


def tag_of(version: str) -> str:
    """A Debian version without its epoch, and with `_` for each character that a tag cannot have."""
    return re.sub(r"[^\w.-]", "_", version.split(":", 1)[-1])


def shared_dependencies(packages: list[Path]) -> list[str]:
    return sorted(set.intersection(*(set(field(package, "Depends").split(", ")) for package in packages)))


def revision() -> str:
    """Empty where the source code is no clone."""
    return output("git", "-C", ROOT, "rev-parse", "HEAD") if (ROOT / ".git").exists() else ""


def debian_contents(image: str) -> tuple[str, str]:
    """The image's release of Debian, and the list of its packages."""
    container = output("buildah", "from", "--pull-never", image)
    try:
        inside = ("buildah", "run", container, "--")
        return output(*inside, "cat", "/etc/debian_version"), output(*inside, "dpkg-query", "--show", "-f", materials.DPKG_FORMAT)
    finally:
        output("buildah", "rm", container)


def build(package: Path, shared: list[str], created: str, swift_code: list[materials.Component]) -> None:
    name, tag = field(package, "Package"), tag_of(field(package, "Version"))
    image, service = f"localhost/{name}:{tag}", name.removeprefix("zvonok-")
    values = {"SHARED": " ".join(shared), "SERVICE": service, "VERSION": tag, "REVISION": revision(), "CREATED": created}
    if base := os.environ.get("ZVONOK_BASE_IMAGE"):
        values["BASE"] = base
    with tempfile.TemporaryDirectory() as context:
        shutil.copy(package, context)
        arguments = [f"--build-arg={key}={value}" for key, value in values.items()]
        subprocess.run(["buildah", "build", "--layers", *arguments, "--file", CONTAINERFILE, "--tag", image, context], check=True)
    release, listing = debian_contents(image)
    image_id = output("buildah", "images", "--quiet", "--no-trunc", image)
    components = materials.debian_packages(listing, release.partition(".")[0]) + swift_code
    for earlier in IMAGES.glob(f"{name}_*"):
        earlier.unlink()
    archive = IMAGES / f"{name}_{tag}.tar"
    # Docker's format, because every runtime loads it.
    output("buildah", "push", "--quiet", image, f"docker-archive:{archive}:{image}")
    (IMAGES / f"{name}_{tag}.cdx.json").write_text(materials.bill(name, tag, image_id, created, release, components), encoding="utf-8")
    print(f"{archive}: {archive.stat().st_size / 1e6:.0f} MB", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("packages", nargs="+", type=Path, metavar="PACKAGE", help="the Debian package of a service")
    packages = parser.parse_args().packages
    # It needs no container runtime and no cgroups, so it also works where the build itself runs in a container.
    os.environ.setdefault("BUILDAH_ISOLATION", "chroot")
    IMAGES.mkdir(parents=True, exist_ok=True)
    created = f"{datetime.datetime.now(datetime.UTC):%Y-%m-%dT%H:%M:%SZ}"
    try:
        toolchain = re.findall(r"Swift version (\S+)", output("swiftc", "-print-target-info"))[0]
        swift_code = [
            materials.swift_runtime(toolchain), *materials.swift_packages(ROOT / ".build" / "workspace-state.json"),
            *materials.embedded_libraries()]
        for package in packages:
            build(package, shared_dependencies(packages), created, swift_code)
    except subprocess.CalledProcessError as error:
        raise SystemExit(f"{error.cmd[0]} {error.cmd[1]} ended with {error.returncode}") from None


if __name__ == "__main__":
    main()
