"""Which program a unit starts after apt, zvonok-setup and `--back`, and that no migration is declared compatible without its trial."""

import hashlib
import lzma
import os
import random
import re
import subprocess
import sys
from pathlib import Path

import pytest
from repository import ROOT, files

sys.path.insert(0, str(ROOT / "deploy"))
from zvonok_tools import programs


def install(root: Path, installed: int | None, version: int) -> None:
    """Calls the maintainer script in dpkg's order. The program is a file with its version."""
    def script(name: str, *words: object) -> None:
        given = {"DPKG_ROOT": str(root), "DPKG_MAINTSCRIPT_PACKAGE": "zvonok-ledger", "DPKG_MAINTSCRIPT_NAME": name}
        subprocess.run([ROOT / "deploy/packing/maintainer-script", *map(str, words)], env=os.environ | given, check=True)

    script("preinst", *(("upgrade", installed) if installed else ("install",)))
    (root / "usr/lib/zvonok/ledger").mkdir(parents=True, exist_ok=True)
    (root / "usr/lib/zvonok/ledger/ledger").write_text(str(version))
    if installed:
        script("postrm", "upgrade", version)
    script("postinst", "configure")


@pytest.mark.parametrize("seed", range(6))
def test_a_newer_program_starts_only_after_the_switch(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, seed: int) -> None:
    chance, kept = random.Random(seed), programs.Programs("ledger", tmp_path / "usr/lib/zvonok")
    # Flushing a busy disk takes long.
    monkeypatch.setattr(programs, "flush", lambda *_: None)
    (tmp_path / "sync").symlink_to("/bin/true")
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    installed = current = 100
    previous = rejected = None
    install(tmp_path, None, installed)
    for step in chance.choices(["apt", "setup", "back"], [3, 3, 2], k=40):
        if step == "apt":
            install(tmp_path, installed, installed := installed + chance.choice([-1, 0, 1, 1, 2]))
            if installed < current:
                current, previous, rejected = installed, None, None
        elif step == "setup":
            kept.switch(str(installed))
            kept.delete_unused()
            if installed != rejected:
                current, previous, rejected = installed, previous if installed == current else current, None
            assert len(list(kept.folder.glob("program-*"))) == len({current, previous, rejected} - {None})
        else:
            kept.go_back()
            if previous:
                current, previous, rejected = previous, None, current
        assert int((kept.current / "ledger").read_text()) == current
        assert int((kept.wanted() / "ledger").read_text()) == (current if installed == rejected else installed)


def faults_of_declaration(text: str, tested: str) -> list[str]:
    """Every release from the named one on must have the file, or have passed the trial with it."""
    line = re.search(r"(?im)^\s*--\s*compatible\b.*", text)
    if not line:
        return []
    commits = dict(re.findall(r"(?m)^\| ([\d.]+) \| \d+ \| `(\w+)` \|$", (ROOT / "deploy/manual/upgrading.md").read_text()))
    oldest, checksum = line[0].removeprefix("-- compatible with "), hashlib.sha256(text.encode()).hexdigest()
    if oldest not in commits:
        return ["write «-- compatible with» and a released version"]
    return [
        f"run Tests/Released/go-back with the programs of {version}" for version in list(commits)[list(commits).index(oldest):]
        if f"{checksum} {version} " not in tested
        and checksum.encode() not in lzma.decompress((ROOT / "Tests/Released" / commits[version] / "school.sql.xz").read_bytes())]


def test_what_is_declared_compatible_has_passed_the_trial() -> None:
    tested = (ROOT / "Tests/Released/compatible.txt").read_text()
    faults = {file.name: found for file in files("*.sql") if (found := faults_of_declaration(file.read_text(), tested))}
    assert faults == {}
    sample = "-- compatible with 1.0.0\ncreate table later ();\n"
    untested = faults_of_declaration(sample, tested)
    assert "1.0.0" in untested[0] and faults_of_declaration(sample.replace("1.0.0", "1.0"), tested)
    assert faults_of_declaration(sample, f"{hashlib.sha256(sample.encode()).hexdigest()} 1.0.0 later") == untested[1:]
