"""A tab of Chromium for a benchmark."""

from __future__ import annotations

import contextlib
import json
import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from system import ROOT, System

PHONE, DESK = 390, 1280


@contextlib.contextmanager
def browser(system: System, width: int) -> Iterator[Callable[..., Any]]:
    """Gives a function that calls a method of `browsing.Tab` by its name."""
    python, program = ROOT / ".run-tools" / "tests" / "bin" / "python", Path(__file__).with_name("browsing.py")
    command = [python, program, system.demo.facts["address"], str(width)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        def call(*words: object) -> Any:
            assert process.stdin and process.stdout
            print(json.dumps(words), file=process.stdin, flush=True)
            if not (answer := process.stdout.readline()):
                raise RuntimeError(f"the browser failed at {words[0]}")
            return json.loads(answer)

        yield call
