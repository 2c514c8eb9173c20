"""A release's own programs work with today's services: its demo loader and its simulated day use most routes and commands."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path

import pytest
from installation import VERSIONS, StoredData

# isort: split
from clustering import release
from stack import portal

#: Format 5 is 1.1.0, the first release whose programs are run.
WITH_PROGRAMS = VERSIONS[4:]


@pytest.mark.parametrize("version", WITH_PROGRAMS, ids=lambda folder: folder.name)
def test_its_demo_loader_and_its_day_work_with_todays_services(version: Path) -> None:
    folder = Path(os.environ.get("ZVONOK_RUN", tempfile.mkdtemp())) / f"programs-{version.name}"
    # On ports of its own, because the installation of another test may still be running.
    system = StoredData(version, folder, int(os.environ.get("ZVONOK_PORTS", "18900")) + 100, begins="18:00")
    system.environment["ZVONOK_DEMO"] = str(system.layout.demo)
    programs = release.sources(version.name) / "deploy"
    try:
        system.layout.make()
        # The demo signs in through the emulator of Gosuslugi, which an empty installation has only when its folder exists.
        portal.prepare(system.layout)
        system.deploy("up", "--empty", "--detach", "--for-tests")
        assert "the demo school is loaded" in system.run(str(programs / "demo" / "load"))
        # The day fails by itself when anything is lost, doubled, unanswered or dead-lettered.
        assert "The books are right" in system.run(str(programs / "day"))
    finally:
        system.end()
