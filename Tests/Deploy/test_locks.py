"""What is installed from PyPI is the same on every machine and every day."""

import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
LOCKS = {
    "running": "deploy/requirements.lock", "tests": "deploy/requirements-test.lock", "checks": "deploy/checks/requirements.lock",
    "generator": "deploy/requirements-generator.lock"}


@pytest.mark.parametrize("name", LOCKS)
def test_an_environment_holds_exactly_what_its_lock_names(name):
    installed = subprocess.run([ROOT / ".run-tools" / name / "bin/pip", "freeze"], check=True, capture_output=True, text=True).stdout
    assert installed.split() == (ROOT / LOCKS[name]).read_text().split(), f"delete {LOCKS[name]}; `deploy/install tests` writes it anew"
