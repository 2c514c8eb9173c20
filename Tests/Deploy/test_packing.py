"""What can be seen of the Debian packages without programs or root."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from repository import ROOT, anchors
from test_documents import links

sys.path.insert(0, str(ROOT / "deploy"))
from packing import documents


def test_the_tools_are_packed_with_a_manual_whose_links_resolve(tmp_path: Path) -> None:
    """In a copy of `deploy`, because the script replaces the package that was made before."""
    shutil.copytree(ROOT / "deploy", tmp_path / "deploy", ignore=shutil.ignore_patterns("demo", "__pycache__"))
    (tmp_path / "Shared/Service").mkdir(parents=True)
    shutil.copy(ROOT / "Shared/Service/Release.swift", tmp_path / "Shared/Service")
    (tmp_path / ".build/packages").mkdir(parents=True)
    for earlier in ("zvonok-ledger_0.1_amd64.deb", "zvonok-tools_0.1_all.deb"):
        (tmp_path / ".build/packages" / earlier).touch()
    subprocess.run([tmp_path / "deploy/package", "", "tools"], check=True)
    other, package = sorted((tmp_path / ".build/packages").iterdir())
    assert other.name == "zvonok-ledger_0.1_amd64.deb"
    assert re.fullmatch(r"zvonok-tools_\d+\.\d+\.\d+_all.deb", package.name)
    subprocess.run(["dpkg-deb", "--extract", package, tmp_path / "root"], check=True)
    found = {link for page in (tmp_path / "root/usr/share/doc/zvonok-tools/manual").glob("*.md") for link in links(page)}
    assert any(file.suffix == ".png" for file, _ in found)
    assert [(file, section) for file, section in found if not file.exists() or section and section not in anchors(file)] == []


def test_notices_have_every_licence_and_refuse_a_package_without_one(tmp_path: Path) -> None:
    texts = {"nio/LICENSE.txt": "Own terms", "nio/NOTICE.txt": "Own notice", "nio/Sources/Parser/LICENSE": "Embedded terms",
             "nio/Sources/Hash/sha1.c": "/*-\n * Terms in a comment\n */", "runtime": "Terms of the runtime", "nio/Package.swift": ""}
    for name, text in texts.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    notices = documents.notices(tmp_path, tmp_path / "runtime")
    assert [text for text in (*texts.values(), "ParaType", "Unicode") if text not in notices] == []
    (tmp_path / "bare").mkdir()
    (tmp_path / "bare/Package.swift").touch()
    with pytest.raises(SystemExit, match="bare has no licence"):
        documents.notices(tmp_path, tmp_path / "runtime")
