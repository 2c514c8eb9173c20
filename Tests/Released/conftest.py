"""The released versions as pytest's parameter, and which of them get a whole installation."""

from __future__ import annotations

import json
import os
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from installation import SERVICES, VERSIONS, Installation, MigratedData, StoredData, is_kept

#: The order of the files that share a release's installation. Each changes data that the earlier ones expect as they were saved.
ORDER = ["test_released.py", "test_waiting.py", "test_promises.py", "test_restore.py"]


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "long: the test is left out with --only-newest-installed")
    config.addinivalue_line("markers", "needs(record): the test is for the releases whose folder has this record")
    config.addinivalue_line("markers", "newest: the test is for the newest release alone")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--only-newest-installed", action="store_true", help="the data of older releases are restored and migrated, but no service starts")


def is_installed(released: Path, config: pytest.Config) -> bool:
    return released == VERSIONS[-1] or not config.getoption("--only-newest-installed")


def release_of(item: pytest.Function) -> Path | None:
    return item.callspec.params["released"] if "released" in item.fixturenames else None


def is_left_out(item: pytest.Function, config: pytest.Config) -> bool:
    if not (released := release_of(item)):
        return False
    if (item.get_closest_marker("long") or "whole_school" in item.fixturenames) and config.getoption("--only-newest-installed"):
        return True
    if item.get_closest_marker("newest") and released != VERSIONS[-1]:
        return True
    if not all(is_kept(released, *mark.args) for mark in item.iter_markers("needs")):
        return True
    return "installation" in item.fixturenames and not is_installed(released, config)


def place_of(item: pytest.Function) -> tuple[int, int]:
    released = release_of(item)
    return (VERSIONS.index(released), ORDER.index(item.path.name)) if released else (-1, 0)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    left_out = [item for item in items if is_left_out(item, config)]
    config.hook.pytest_deselected(items=left_out)
    items[:] = sorted((item for item in items if item not in left_out), key=place_of)


@pytest.fixture(scope="session", params=VERSIONS, ids=lambda folder: folder.name)
def released(request: pytest.FixtureRequest) -> Path:
    return request.param


@pytest.fixture(scope="session")
def opened(released: Path, pytestconfig: pytest.Config) -> Iterator[StoredData]:
    """The release's database after today's migrations."""
    folder = Path(os.environ.get("ZVONOK_RUN", tempfile.mkdtemp())) / f"released-{released.name}"
    kind = Installation if is_installed(released, pytestconfig) else MigratedData
    data = kind(released, folder, int(os.environ.get("ZVONOK_PORTS", "18900")))
    yield data
    data.end()


@pytest.fixture(scope="session")
def installation(opened: StoredData) -> Installation:
    """The same, with today's services running on it."""
    assert isinstance(opened, Installation)
    return opened


@pytest.fixture(scope="session")
def documents(opened: StoredData) -> list[dict[str, Any]]:
    """Today's OpenAPI documents, with the internal routes."""
    return [json.loads(opened.command(service, "openapi", "--all")) for service in SERVICES]
