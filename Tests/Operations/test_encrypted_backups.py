"""Backup, drill and restore on a machine that has only public keys."""

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from site_of_tests import Site
from test_backups import dump_with, outcome, untouched


def new_key(file: Path) -> str:
    subprocess.run(["age-keygen", "-o", file], check=True, capture_output=True)
    return subprocess.run(["age-keygen", "-y", file], check=True, capture_output=True, text=True).stdout


@pytest.fixture(scope="module", autouse=True)
def plain_backup(site: Site) -> None:
    site.deploy("backup", "access")


@pytest.fixture
def backup(site: Site, tmp_path: Path) -> Iterator[Path]:
    """One of Access below `tmp_path`, where the private keys `first` and `second` open it."""
    public_keys = site.layout.config / "backup-public-keys"
    public_keys.write_text(new_key(tmp_path / "first") + new_key(tmp_path / "second"))
    try:
        site.deploy("backup", "access", "--folder", tmp_path)
        (file,) = (tmp_path / "access").glob("access-*.dump.age")
        yield file
    finally:
        public_keys.unlink()
    assert [file for file in (tmp_path / "access").iterdir() if file.read_bytes().startswith(b"PGDMP")] == []


def test_age_alone_opens_a_backup_with_either_key(backup: Path, tmp_path: Path) -> None:
    assert backup.stat().st_mode & 0o077 == 0
    for key in ("first", "second"):
        assert subprocess.run(["age", "-d", "-i", tmp_path / key, backup], check=True, capture_output=True).stdout.startswith(b"PGDMP")


def test_old_files_go_whether_encrypted_or_not(site: Site, backup: Path, tmp_path: Path) -> None:
    for name in ("access-20200101T020000Z.dump", "access-20200102T020000Z.dump.age", "before-upgrade-20200101T090000Z.dump.age"):
        backup.with_name(name).touch()
    site.deploy("backup", "access", "--folder", tmp_path, "--keep-days", "1")
    assert list(backup.parent.glob("*-2020*")) == []


@pytest.mark.parametrize("keys", ["", "age1mistyped\n"])
def test_an_unusable_public_key_fails_the_backup(site: Site, backup: Path, tmp_path: Path, keys: str) -> None:
    (site.layout.config / "backup-public-keys").write_text(keys)
    assert "backup-public-keys" in site.refused("backup", "access", "--folder", tmp_path)
    assert {file.name for file in backup.parent.iterdir()} == {backup.name, ".lock"}
    assert outcome(site, "access", "backup")[0] == "t"


def test_the_drill_opens_the_newest_backup_or_makes_one(site: Site, backup: Path, tmp_path: Path) -> None:
    assert f"{backup} restores" in site.deploy("drill", "access", "--folder", tmp_path, "--private-key", tmp_path / "first")
    new_key(tmp_path / "other")
    assert "is not its key" in site.refused("drill", "access", "--folder", tmp_path, "--private-key", tmp_path / "other")
    assert outcome(site, "access", "drill")[0] == "t"
    said = site.deploy("drill", "access", "--folder", tmp_path)
    (made,) = set(backup.parent.glob("*.age")) - {backup}
    assert f"{made} restores" in said and outcome(site, "access", "drill") == ["f", "t"]


def test_keys_that_are_not_saved_fail_the_backup_and_the_drill(site: Site, backup: Path, tmp_path: Path) -> None:
    config, drill = site.layout.config / "ledger.yaml", ("drill", "ledger", "--folder", tmp_path, "--private-key", tmp_path / "first")
    site.deploy("backup", "ledger", "--folder", tmp_path)
    assert "they open its secrets" in site.deploy(*drill)
    in_use = config.read_text()
    try:
        config.write_text("secrets: [")
        assert "failed for keys" in site.refused("backup", "access", "--folder", tmp_path)
    finally:
        config.write_text(in_use)
    shutil.rmtree(tmp_path / "keys")
    assert "cannot be rebuilt" in site.refused(*drill)
    site.deploy("backup", "ledger", "--folder", tmp_path)
    site.deploy(*drill)


def test_a_restore_without_the_key_or_of_a_cut_file_changes_nothing(site: Site, backup: Path, tmp_path: Path) -> None:
    with untouched(site, "access"):
        assert "--private-key" in site.refused("restore", "access", "--folder", tmp_path)
        backup.write_bytes(backup.read_bytes()[:-1])
        assert "is damaged" in site.refused("restore", "access", "--folder", tmp_path, "--private-key", tmp_path / "first")


def test_a_restore_is_undone_from_its_encrypted_copy(site: Site, backup: Path, tmp_path: Path) -> None:
    later = "select count(*) from access.inbox where queue = 'after the encrypted backup'"
    site.demo.ask("insert into access.inbox (queue, message_id) values ('after the encrypted backup', gen_random_uuid())")
    site.deploy("restore", "access", "--folder", tmp_path, "--private-key", tmp_path / "first")
    assert site.value(later) == "0"
    (copy,) = backup.parent.glob("before-restore-*.dump.age")
    site.deploy("restore", "access", "--folder", tmp_path, "--private-key", tmp_path / "second", "--from", copy)
    assert site.value(later) == "1"


def test_a_failed_restore_puts_everything_back_without_a_key(site: Site, backup: Path, tmp_path: Path) -> None:
    change = "insert into migration (series, number, name, checksum) values ('access', 999, '999-later', '')"
    too_new = dump_with(site, "access", change, tmp_path / "dump")
    with untouched(site, "access"):
        assert "is put back" in site.refused("restore", "access", "--folder", tmp_path, "--from", too_new)
    assert list(backup.parent.glob("before-restore-*.dump.age"))
