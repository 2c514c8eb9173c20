"""Other programs, files and waiting, with errors that an operator can read."""

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import psycopg2


class Failed(Exception):
    """Ends a command with this text instead of a traceback."""


class ProgramFailed(Failed):
    def __init__(self, text: str, printed: str) -> None:
        super().__init__(text)
        self.printed = printed


#: What goes wrong around a command rather than in it.
ERRORS = (Failed, OSError, psycopg2.Error)


def run_command(main: Callable[[], None]) -> None:
    """Runs a command's `main`. SIGTERM is handled like Ctrl-C, so that either lets it clean up."""
    name = Path(sys.argv[0]).name
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    os.umask(0o077)
    try:
        main()
    except ERRORS as error:
        sys.exit(f"{name}: {str(error).strip()}")
    except KeyboardInterrupt:
        sys.exit(f"{name}: interrupted")


def say(text: str) -> None:
    print(text, flush=True)


def run(*command: str | Path, environment: dict[str, str] | None = None, given: str = "", shows_log: bool = False) -> str:
    """What a program prints. Secrets belong into `environment` or `given`: every user of the machine can read a command line."""
    done = subprocess.run(
        command, input=given, stdout=subprocess.PIPE, stderr=None if shows_log else subprocess.PIPE, text=True, errors="replace", cwd="/",
        umask=0o022, env=os.environ | (environment or {}))
    if done.returncode != 0:
        name = " ".join([Path(command[0]).name, *map(str, command[1:2])])
        end = (done.stdout + (done.stderr or ""))[-2000:].strip()
        raise ProgramFailed(f"{name} ended with {done.returncode}" + (f":\n{end}" if end else ""), done.stdout)
    return done.stdout


def succeeds(*command: str | Path) -> bool:
    return subprocess.run(command, capture_output=True, check=False).returncode == 0


def write_file(path: Path, content: str | bytes, mode: int = 0o600, group: str | None = None) -> None:
    """Replaces a file at once; nobody can read it before it has its mode."""
    for folder in reversed(path.parents):
        if not folder.exists():
            folder.mkdir()
            folder.chmod(0o755)
    partial = path.with_name(f".{path.name}.partial")
    partial.unlink(missing_ok=True)
    with os.fdopen(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(content.encode() if isinstance(content, str) else content)
        file.flush()
        os.fsync(file.fileno())
    if group:
        shutil.chown(partial, group=group)
    partial.chmod(mode)
    partial.rename(path)


def wait_for(condition: Callable[[], object], seconds: float = 180) -> None:
    """Calls `condition` until it raises nothing; after `seconds` its error is passed on."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            condition()
            return
        except ERRORS:
            if time.monotonic() > deadline:
                raise
        time.sleep(0.3)
