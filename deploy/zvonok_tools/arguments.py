"""What the command lines of backup, drill and restore have in common."""

import argparse
import getpass
import sys
from collections.abc import Callable
from pathlib import Path

from . import encryption
from .installation import SERVICES, Installation
from .system import ERRORS, Failed


def service_name(text: str) -> str:
    if text not in (*SERVICES, "all"):
        raise argparse.ArgumentTypeError(f"«{text}» is none of {', '.join(SERVICES)}, all")
    return text


def parser_for(description: str | None, installation: Installation, needs_services: bool = True) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument(
        "services", nargs="+" if needs_services else "*", type=service_name, metavar="SERVICE", help=f"{', '.join(SERVICES)}, or all")
    parser.add_argument("--folder", type=Path, default=installation.backups, help="has a folder for each service (%(default)s)")
    return parser


def private_key(text: str) -> Path:
    if text != "-":
        return Path(text)
    key = getpass.getpass("The private key, AGE-SECRET-KEY-1…: ").encode() if sys.stdin.isatty() else sys.stdin.buffer.read()
    return encryption.held_in_memory(key)


def add_private_key(parser: argparse.ArgumentParser, is_required: bool = False) -> None:
    about = "opens encrypted backups: the file that age-keygen wrote, or `-` to read the key from the standard input and store it nowhere"
    parser.add_argument("--private-key", type=private_key, metavar="FILE", required=is_required, help=about)


def chosen(names: list[str], installation: Installation) -> list[str]:
    """The named services in their usual order; `all` are those of this machine."""
    here = installation.services()
    if not here:
        lines = ["no service has both its program and its configuration on this machine. These files are missing:"]
        for service in SERVICES:
            files = {"program": installation.program(service), "configuration": installation.config(service)}
            lines.append(f"- {service}: " + " and ".join(f"the {kind} {file}" for kind, file in files.items() if not file.exists()))
        raise Failed("\n".join([*lines, "If the services run as containers, create those first and set ZVONOK_RUNTIME=podman."]))
    for name in set(names) - {"all", *here}:
        raise Failed(f"{name} needs {installation.program(name)} and {installation.config(name)} on this machine")
    return [service for service in here if service in names or "all" in names]


def for_each(services: list[str], task: Callable[[str], None]) -> None:
    """One service's failure does not keep the others from their turn."""
    failed = []
    for service in services:
        try:
            task(service)
        except ERRORS as error:
            print(f"{service}: {str(error).strip()}", file=sys.stderr, flush=True)
            failed.append(service)
    if failed:
        raise Failed(f"failed for {', '.join(failed)}")
