"""The programs of the last release."""

import gzip
import json
import subprocess
from pathlib import Path

from stack.layout import ROOT, SERVICES
from stack.servers import Failed

COMMIT = "3a52811"


def programs(given: Path | None) -> Path:
    """The folder of its six programs: the given one, or else one that is built once."""
    folder = (given or build()).resolve()
    for service in SERVICES:
        program = folder / service.capitalize()
        if not program.is_file():
            raise Failed(f"{folder} has no program {program.name}")
        kept = json.loads(gzip.decompress((ROOT / "Tests" / "Released" / COMMIT / f"help-{service}.json.gz").read_bytes()))
        said = subprocess.run([program, "--experimental-dump-help"], capture_output=True, text=True)
        if said.returncode != 0 or json.loads(said.stdout) != kept:
            raise Failed(f"{program} is not of {COMMIT}: its commands are not those that Tests/Released keeps")
    return folder


def build() -> Path:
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
