"""What can be seen of the container images without building one."""

import ast
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from repository import ROOT

sys.path += [str(ROOT / "deploy"), str(ROOT / "Tests" / "Operations")]
import manual  # noqa: E402
from packing import images, materials  # noqa: E402


def workspace(folder: Path, state: dict) -> Path:
    reference = {"identity": "swift-log", "location": "https://github.com/apple/swift-log.git"}
    (folder / "state.json").write_text(json.dumps({"object": {"dependencies": [{"packageRef": reference, "state": state}]}}))
    return folder / "state.json"


@pytest.mark.parametrize(("version", "tag"), [("1:1.1.0", "1.1.0"), ("1.2.0~rc1+2", "1.2.0_rc1_2")])
def test_a_debian_version_becomes_a_tag(version: str, tag: str) -> None:
    assert images.tag_of(version) == tag


def test_the_bill_has_the_installed_packages_of_debian_with_their_sources() -> None:
    listing = (
        "installed\tlibstdc++6\t12.2.0-14+deb12u1\tamd64\tgcc-12\t12.2.0-14\n"
        "config-files\tgone\t1\tall\tgone\t1\n"
        "installed\tzvonok-ledger\t1:1.1.0\tamd64\tzvonok-ledger\t1:1.1.0\n")
    assert [one["purl"] for one in materials.debian_packages(listing, "12")] == [
        "pkg:deb/debian/libstdc%2B%2B6@12.2.0-14%2Bdeb12u1?arch=amd64&distro=debian-12&upstream=gcc-12%4012.2.0-14"]


@pytest.mark.parametrize(("checkout", "version"), [({"version": "1.6.0", "revision": "abc"}, "1.6.0"), ({"revision": "abc"}, "abc")])
def test_a_swift_package_is_named_by_its_version_or_its_commit(tmp_path: Path, checkout: dict, version: str) -> None:
    (package,) = materials.swift_packages(workspace(tmp_path, {"checkoutState": checkout}))
    assert package["purl"] == f"pkg:swift/github.com/apple/swift-log@{version}"


def test_no_bill_is_made_of_unknown_swift_code(tmp_path: Path) -> None:
    with pytest.raises(SystemExit, match="swift package resolve"):
        materials.swift_packages(tmp_path / "state.json")
    with pytest.raises(SystemExit, match="swift-log is a local or edited copy"):
        materials.swift_packages(workspace(tmp_path, {"name": "edited"}))


def test_the_bill_names_the_embedded_libraries() -> None:
    assert {"ICU", "LibYAML", "BoringSSL"} <= {one["name"] for one in materials.embedded_libraries()}


def test_the_trial_types_every_block_of_the_page() -> None:
    trial = ast.parse((ROOT / "Tests" / "Deploy" / "containers.py").read_text())
    calls = [node for node in ast.walk(trial) if isinstance(node, ast.Call)]
    calls = [call for call in calls if "story.type_block" in map(ast.unparse, [call.func, *call.args])]
    beginnings = [next(word.value for word in call.args if isinstance(word, ast.Constant)) for call in calls]
    blocks = manual.blocks(manual.OF_CONTAINERS, "sh")
    assert {manual.named(beginning, blocks) for beginning in beginnings} == set(blocks)


@pytest.mark.parametrize(("runtime", "words", "complaint"), [
    ("no-such-runtime", ["ledger"], "ZVONOK_RUNTIME names «no-such-runtime»"),
    ("true", ["ledger"], "the program zvonok-ledger"),
    ("true", ["--to", "latest"], "do not work on containers"),
])
def test_a_restore_of_containers_says_what_it_lacks(runtime: str, words: list[str], complaint: str) -> None:
    environment = os.environ | {"ZVONOK_RUNTIME": runtime}
    done = subprocess.run(["/usr/bin/python3", ROOT / "deploy" / "restore", *words], env=environment, capture_output=True, text=True)
    assert done.returncode == 1 and complaint in done.stderr
