"""The demo school of an earlier version, run by that version's programs, and then upgraded."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any, ClassVar

from context import Context
from empty_system import EmptySystem
from system import ROOT, System

#: The commit of the programs in `ZVONOK_BENCH_BEFORE`.
COMMIT = "840b9156"


class EarlierSystem(EmptySystem):
    """Runs within `with`, loaded by the commit's own scripts: today's use forms that earlier programs lack."""

    def __init__(self, context: Context, programs: Path) -> None:
        super().__init__(context)
        self.programs = programs.resolve()

    def __enter__(self) -> EarlierSystem:
        from school import Demo

        System.stop()
        self._wipe()
        sources = self.folder.parent / COMMIT
        shutil.rmtree(sources, ignore_errors=True)
        sources.mkdir(parents=True)
        archive = subprocess.run(["git", "archive", COMMIT], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout
        subprocess.run(["tar", "-x", "-C", sources], input=archive, check=True)
        os.symlink(ROOT / ".run-tools", sources / ".run-tools")
        try:
            # Not its deploy/up, which would install its own versions of the tools over today's.
            # «For tests» only the family's classes have a past, as in today's plain demo, and the database does not flush.
            subprocess.run(
                ["/usr/bin/python3", "-m", "stack.up", "--detach", "--for-tests"], cwd=sources / "deploy",
                env=self.environment | {"ZVONOK_BIN": str(self.programs)}, check=True, stdout=sys.stderr)
            self.demo = Demo()
            self.demo.ask("alter system set fsync = on")
            self.demo.ask("select pg_reload_conf()")
        except BaseException:
            self._wipe()
            raise
        return self

    def upgrade(self) -> None:
        """Today's programs take over the same database and broker."""
        for command in (["down"], ["up", "--detach"]):
            subprocess.run(
                [ROOT / "deploy" / command[0], *command[1:]], env=self.environment, check=True, stdout=sys.stderr)
        self.demo = type(self.demo)()


class Comparison:
    """A benchmark's measurement before and after the upgrade. All of a run share one school, for it takes minutes."""

    _all: ClassVar[list[Comparison]] = []

    def __init__(self, name: str, measure: Callable[[System, int], Any], adds_data: bool = False) -> None:
        self.name, self.measure, self.adds_data = name, measure, adds_data
        #: What each side gave, or the exception that it raised.
        self.taken: list[Any] = []
        self._all.append(self)

    def before_and_after(self, context: Context) -> tuple[Any, Any]:
        """Without `ZVONOK_BENCH_BEFORE` there is nothing before, and the running system is measured."""
        programs = os.environ.get("ZVONOK_BENCH_BEFORE")
        if not programs:
            return None, self.measure(System.running(context), context.rounds)
        if len(self.taken) < 2:
            # What adds data goes first and last, so that the others find the same school on both sides.
            chosen = sorted((one for one in self._all if one.name in context.names), key=lambda one: one.adds_data)
            with EarlierSystem(context, Path(programs)) as system:
                for one in reversed(chosen):
                    one.taken = [one._take(system, context)]
                system.upgrade()
                for one in chosen:
                    one.taken.append(one._take(system, context))
        for side in self.taken:
            if isinstance(side, Exception):
                raise side
        return self.taken[0], self.taken[1]

    def _take(self, system: System, context: Context) -> Any:
        try:
            return self.measure(system, context.rounds)
        except Exception as error:
            # The others are worth having all the same.
            return error
