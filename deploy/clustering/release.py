"""The programs of the last release."""

import gzip
import json
import subprocess
from pathlib import Path

from stack.layout import ROOT, SERVICES
from stack.servers import Failed

COMMIT = "840b9156"


def verify(folder: Path) -> None:
    """Refuses a folder whose programs have other commands than the release had."""
    for service in SERVICES:
        program = folder.resolve() / service.capitalize()
        if not program.is_file():
            raise Failed(f"{folder} has no program {program.name}")
        kept = json.loads(gzip.decompress((ROOT / "Tests" / "Released" / COMMIT / f"help-{service}.json.gz").read_bytes()))
        said = subprocess.run([program, "--experimental-dump-help"], capture_output=True, text=True)
        if said.returncode != 0 or json.loads(said.stdout) != kept:
            raise Failed(f"{program} is not of {COMMIT}: its commands are not those that Tests/Released keeps")


def build() -> Path:
    """Builds its six programs beside the checkout's own; gives their folder."""
    source = ROOT / f".build-{COMMIT}"
    if not (source / "Package.swift").exists():
        archive = subprocess.run(["git", "archive", COMMIT], cwd=ROOT, capture_output=True)
        if archive.returncode != 0:
            raise Failed(f"this clone does not have {COMMIT}: git fetch --unshallow, or name its programs with --old")
        source.mkdir(exist_ok=True)
        subprocess.run(["tar", "-x", "-C", source], input=archive.stdout, check=True)
    print(f"building {COMMIT} (the first time takes minutes)", flush=True)
    for service in SERVICES:
        if subprocess.run(["swift", "build", "--product", service.capitalize()], cwd=source).returncode != 0:
            raise Failed(f"the build of {COMMIT} failed")
    return source / ".build" / "debug"
