"""What was released keeps working: stored data opens, pages say what they said, programs find what they were written against."""

from __future__ import annotations

import gzip
import json
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import corrections
import interface
import pages
import pytest
from installation import ROOT, SERVICES, Installation

HERE = Path(__file__).resolve().parent
VERSIONS = sorted(folder.parent for folder in HERE.glob("*/school.sql.xz"))


def kept(released: Path, name: str) -> Any:
    return json.loads(gzip.decompress((released / f"{name}.json.gz").read_bytes()))


@pytest.fixture(scope="session", params=VERSIONS, ids=lambda folder: folder.name)
def released(request: pytest.FixtureRequest) -> Path:
    return request.param


@pytest.fixture(scope="session")
def installation(released: Path) -> Iterator[Installation]:
    folder = Path(os.environ.get("ZVONOK_RUN", tempfile.mkdtemp())) / f"released-{released.name}"
    opened = Installation(released, folder, int(os.environ.get("ZVONOK_PORTS", "18900")))
    yield opened
    opened.end()


@pytest.mark.parametrize("service", SERVICES)
def test_programs_find_their_routes(installation: Installation, released: Path, service: str) -> None:
    today = installation.program(service, "openapi", "--config", str(installation.layout.config_file(service)))
    broken = interface.of_openapi(kept(released, f"openapi-{service}")).broken_by(interface.of_openapi(today))
    assert not broken, "\n".join(broken)


@pytest.mark.parametrize("service", SERVICES)
def test_scripts_find_their_commands(installation: Installation, released: Path, service: str) -> None:
    today = installation.program(service, "--experimental-dump-help")
    broken = interface.of_help(kept(released, f"help-{service}")).broken_by(interface.of_help(today))
    assert not broken, "\n".join(broken)


def test_listeners_find_their_messages(released: Path) -> None:
    today = json.loads((ROOT / "Shared" / "Events" / "asyncapi.json").read_text())
    broken = interface.of_asyncapi(kept(released, "asyncapi")).broken_by(interface.of_asyncapi(today))
    assert not broken, "\n".join(broken)


def test_pages_say_what_they_said(installation: Installation, released: Path) -> None:
    before = kept(released, "pages")
    lost = corrections.unexplained(pages.lost(before, pages.asked(installation.demo, before)), corrections.of(released))
    assert not lost, "\n".join(lost[:200])


def test_the_books_are_right(installation: Installation) -> None:
    assert "The books are right" in installation.demo.run("ledger", "verify")
