"""Hands rows to `deploy/bench` as soon as they are known, and keeps one step's failure from the others."""

from __future__ import annotations

import contextlib
import dataclasses
import json
import os
import traceback
from collections.abc import Iterator

import table

from . import plan


class Results:
    def __init__(self) -> None:
        # Whatever else this process or its children print goes among the progress.
        self.output = os.fdopen(os.dup(1), "w")
        os.dup2(2, 1)
        self.begun: list[str] = []
        self.failed: list[str] = []

    def add(self, *rows: table.Row) -> None:
        for row in rows:
            print(json.dumps(dataclasses.asdict(row)), file=self.output, flush=True)
            plan.say("\n        ".join(table.text([row]).splitlines()[2:]))

    @contextlib.contextmanager
    def step(self, name: str) -> Iterator[None]:
        plan.say(f"{name} …")
        self.begun.append(name)
        try:
            yield
        except Exception as failure:
            traceback.print_exc()
            self.failed.append(name)
            self.add(table.Row(f"the step «{name}»", "failure", 1, "runs to its end", False, note=" ".join(str(failure).split())[:300]))
