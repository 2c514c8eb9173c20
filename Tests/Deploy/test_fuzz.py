"""The fuzzer is no part of the package, so nothing else would notice that a parser has moved away from under it."""

import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def test_the_fuzzer_compiles():
    done = subprocess.run([ROOT / "deploy" / "fuzz", "--check"], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
