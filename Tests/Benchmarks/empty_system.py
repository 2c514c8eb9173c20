"""An installation without the demo school, for benchmarks that bring their own data."""

from __future__ import annotations

import os
import subprocess
import sys

from context import Context
from system import ROOT, System


class EmptySystem(System):
    """Runs within `with`, in the place of the system with the demo school, where `deploy/bench` looks for what it has to stop."""

    def __init__(self, context: Context) -> None:
        self.folder, self.raw, self.bin = context.raw.parent / "system", context.raw, context.bin
        os.environ["ZVONOK_DEMO"] = str(self.folder / "demo.json")
        self.environment = os.environ | {
            "ZVONOK_RUN": str(self.folder), "ZVONOK_PORTS": str(context.ports + 100), "ZVONOK_BIN": str(context.bin)}

    def __enter__(self) -> EmptySystem:
        from school import Demo

        System.stop()
        self._wipe()
        try:
            subprocess.run([ROOT / "deploy" / "up", "--detach", "--empty"], env=self.environment, check=True, stdout=sys.stderr)
            self.demo = Demo()
        except BaseException:
            self._wipe()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self._wipe()

    def _wipe(self) -> None:
        subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=self.environment, stdout=subprocess.DEVNULL)
