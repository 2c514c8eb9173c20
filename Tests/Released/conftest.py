"""The released versions as pytest's parameter, and which of them get a whole installation."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
from installation import VERSIONS, Installation, MigratedData, StoredData


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--only-newest-installed", action="store_true", help="the data of older releases are restored and migrated, but no service starts")


def is_installed(released: Path, config: pytest.Config) -> bool:
    return released == VERSIONS[-1] or not config.getoption("--only-newest-installed")


def is_left_out(item: pytest.Function, config: pytest.Config) -> bool:
    is_long = "whole_school" in item.fixturenames or item.path.name == "test_released_programs.py"
    if is_long and config.getoption("--only-newest-installed"):
        return True
    if item.originalname == "test_the_whole_school_has_the_figures_that_it_had":
        # Format 1 has no averages, reports or acts.
        return item.callspec.params["released"] == VERSIONS[0]
    return "installation" in item.fixturenames and not is_installed(item.callspec.params["released"], config)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    left_out = [item for item in items if is_left_out(item, config)]
    config.hook.pytest_deselected(items=left_out)
    items[:] = [item for item in items if item not in left_out]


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
