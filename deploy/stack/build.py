"""Builds the six services for `deploy/up`, with one line of progress in place of the compiler's thousands."""

import re
import shutil
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path
from typing import TextIO

from .layout import ROOT, SERVICES
from .servers import Failed

LOG = ROOT / ".build" / "build.log"
#: How SwiftPM reports a module or a file that is done: `[612/680] Compiling Web Page.swift`. Its counts are no measure of progress:
#: it is past nine tenths of them after a fifth of the time.
DONE = re.compile(r"^\[\d+/\d+\] (?:Compiling|Linking) (?!plugin )(\S+)", re.MULTILINE)
STEPS = ["fetching libraries and planning the build", "compiling libraries and shared code", "compiling the six services"]
#: The last shared module that services wait for.
BEFORE_SERVICES = "Service"
#: Where the output is no terminal, a line cannot be rewritten, so a new one comes after this many seconds.
SECONDS_BETWEEN_LINES = 60


def build_services(configuration: str) -> None:
    """Builds the six executables and nothing else, in one call. `configuration` is `debug` or `release`."""
    swift = "deploy/swift" if configuration == "debug" else "swift"
    with_progress(["env", "ZVONOK_ONLY_SERVICES=1", swift, "build", "-c", configuration], LOG, sys.stdout)


def with_progress(command: Sequence[str], log: Path, screen: TextIO) -> None:
    """Runs a build whose output goes to the log. When it fails, the log is printed."""
    log.parent.mkdir(exist_ok=True)
    began = shown = time.monotonic()
    step, last = 0, ""
    rewrite = "\r\x1b[K" if screen.isatty() else ""
    print(f"building (the first time takes minutes); the compiler's output is in {log}", file=screen, flush=True)
    with open(log, "w") as written, open(log, errors="replace") as read:
        compiler = subprocess.Popen(command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=written, stderr=subprocess.STDOUT)
        while not has_ended(compiler):
            for name in DONE.findall(read.read()):
                is_service = name == BEFORE_SERVICES or name.lower() in SERVICES
                step, last = max(step, 2 if is_service else 1), f" ({name} is done)"
            line = f"{clock(time.monotonic() - began)}  step {step + 1} of {len(STEPS)}: {STEPS[step]}{last}"
            if rewrite:
                print(rewrite + line[:shutil.get_terminal_size().columns - 1], end="", file=screen, flush=True)
            elif time.monotonic() - shown >= SECONDS_BETWEEN_LINES:
                shown = time.monotonic()
                print(line, file=screen, flush=True)
    if compiler.returncode != 0:
        print(rewrite + log.read_text(errors="replace"), file=screen, flush=True)
        raise Failed(f"the build failed; the compiler's output is above, and in {log}")
    print(f"{rewrite}built in {clock(time.monotonic() - began)}", file=screen, flush=True)


def has_ended(process: "subprocess.Popen[bytes]") -> bool:
    """Waits for a second at most."""
    try:
        process.wait(1)
    except subprocess.TimeoutExpired:
        return False
    return True


def clock(seconds: float) -> str:
    return f"{round(seconds) // 60}:{round(seconds) % 60:02}"
