"""Handed-in files stay out of Journal's nightly dumps, and come back with them."""

import hashlib
import subprocess
import uuid
from collections.abc import Iterator
from pathlib import Path

import pytest
from site_of_tests import Site
from test_backups import outcome
from test_encrypted_backups import new_key

# isort: split
from zvonok_tools import file_store
from zvonok_tools.dumps import BackupFolder
from zvonok_tools.installation import Checkout
from zvonok_tools.schema import Schema

PHOTO = bytes(range(256))
#: A pupil's file may look like one that the backup has encrypted.
LOOKS_ENCRYPTED = b"age-encryption.org/v1\n"


@pytest.fixture(autouse=True)
def without_files(site: Site) -> Iterator[None]:
    yield
    site.demo.ask("delete from journal.submission_file")
    for name in ("backup-public-keys", "backup-remote", "rclone/rclone.conf"):
        (site.layout.config / name).unlink(missing_ok=True)


def hand_in(site: Site, content: bytes, name: str = "photo.jpg") -> str:
    file = str(uuid.uuid4())
    site.demo.ask(f"""
        insert into journal.submission_file (id, task_id, school_id, person_id, name, size, is_kept, changed_at)
        select '{file}', gen_random_uuid(), id, gen_random_uuid(), '{name}', {len(content)}, true, now() from journal.directory_school;
        insert into journal.submission_content values ('{file}', '\\x{content.hex()}')""")
    return file


def erase(site: Site, file: str) -> None:
    site.demo.ask(f"delete from journal.submission_file where id = '{file}'")


def in_database(site: Site) -> dict[str, bytes]:
    rows = site.demo.ask(
        "select id, encode(content, 'hex') from journal.submission_file left join journal.submission_content on file_id = id")
    return {file: bytes.fromhex(content) for file, content in rows}


def back_up(site: Site, root: Path, *options: str) -> Path:
    site.deploy("backup", "journal", "--folder", root, *options)
    return max(root.glob("journal/journal-*.dump*"))


def stored(root: Path) -> dict[Path, int]:
    return {file: file.stat().st_mtime_ns for file in root.glob("journal/files/*/*")}


def rows_of(dump: Path, table: str) -> str:
    return subprocess.run(["pg_restore", "-a", "-t", table, "-f", "-", dump], capture_output=True, text=True, check=True).stdout


def live_schema() -> Schema:
    return Schema("journal", Checkout().setting("journal", "postgres.url"))


def test_each_file_is_stored_once_and_goes_with_its_last_dump(site: Site, tmp_path: Path) -> None:
    photo, same, erased = hand_in(site, PHOTO), hand_in(site, PHOTO), hand_in(site, b"of a pupil who is erased")
    first = back_up(site, tmp_path)
    assert PHOTO.hex() not in rows_of(first, "submission_content") and photo in rows_of(first, "submission_file")
    names, before = file_store.listed(first), stored(tmp_path)
    assert names.keys() == {photo, same, erased} and len(before) == 2
    assert names[photo].endswith(hashlib.sha256(PHOTO).hexdigest()) and (first.parent / names[photo]).read_bytes() == PHOTO
    assert [path for path in first.parent.rglob("*") if path.stat().st_mode & 0o077] == []

    erase(site, erased)
    for file in (first, file_store.list_beside(first)):
        file.rename(file.with_stem("journal-20200101T020000Z"))
    assert file_store.listed(back_up(site, tmp_path)).keys() == {photo, same} and stored(tmp_path) == before
    back_up(site, tmp_path, "--keep-days", "1")
    assert list(stored(tmp_path)) == [first.parent / names[photo]]


def test_the_list_and_the_dump_are_of_one_snapshot(site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    schema, early = live_schema(), hand_in(site, b"early")
    dump_schema = schema.dump

    def dump_during_changes(target: Path, *options: str) -> None:
        erase(site, early)
        hand_in(site, b"before pg_dump")
        dump_schema(target, *options)
        hand_in(site, b"after pg_dump")

    monkeypatch.setattr(schema, "dump", dump_during_changes)
    folder = BackupFolder(tmp_path, "journal", tmp_path / "no keys")
    with folder.locked(), folder.new_dump(schema, "journal") as dump:
        assert [line[:36] for line in rows_of(dump.path, "submission_file").splitlines() if "photo.jpg" in line] == [early]
        assert {file: file_store.read(folder.path, name, None) for file, name in file_store.listed(dump.path).items()} == {early: b"early"}


def test_a_restore_names_missing_files_and_a_whole_dump_undoes_it(site: Site, tmp_path: Path) -> None:
    good = {hand_in(site, content): content for content in (PHOTO, LOOKS_ENCRYPTED)}
    lost, damaged = hand_in(site, b"lost", "lost.jpg"), hand_in(site, b"damaged", "damaged.jpg")
    dump = back_up(site, tmp_path)
    names = file_store.listed(dump)
    (dump.parent / names[lost]).unlink()
    (dump.parent / names[damaged]).write_bytes(b"DAMAGED")
    hand_in(site, b"after the backup")
    before = in_database(site)

    said = site.refused("restore", "journal", "--folder", tmp_path)
    assert all(words in said for words in (f"{names[lost]} is missing", f"{names[damaged]} is damaged", "'lost.jpg' of pupil", "lacks 2"))
    assert in_database(site) == good and site.has_caught_up("journal")

    # The copy is a dump like the backups of earlier releases.
    (copy,) = dump.parent.glob("before-restore-*")
    site.deploy("restore", "journal", "--folder", tmp_path, "--from", copy.rename(copy.with_name("journal-20200101T020000Z.dump")))
    assert in_database(site) == before


def test_the_dump_before_an_upgrade_is_whole(site: Site, tmp_path: Path) -> None:
    hand_in(site, PHOTO)
    folder = BackupFolder(tmp_path, "journal", tmp_path / "no keys")
    with folder.locked(), folder.new_dump(live_schema(), "before-upgrade") as dump:
        assert PHOTO.hex() in rows_of(dump.path, "submission_content") and not dump.has_files_apart
    assert {file.name for file in folder.path.iterdir()} == {dump.path.name, ".lock"}


def test_the_drill_finds_a_damaged_file_and_the_next_backup_replaces_a_missing_one(site: Site, tmp_path: Path) -> None:
    hand_in(site, PHOTO)
    back_up(site, tmp_path)
    (file,) = stored(tmp_path)
    file.write_bytes(PHOTO[::-1])
    assert f"{file} is damaged" in site.refused("drill", "journal", "--folder", tmp_path)
    assert outcome(site, "journal", "drill")[0] == "t"
    file.unlink()
    dump = back_up(site, tmp_path)
    site.deploy("drill", "journal", "--folder", tmp_path)
    file_store.list_beside(dump).unlink()
    assert ".files is missing" in site.refused("drill", "journal", "--folder", tmp_path)


@pytest.mark.parametrize("is_encrypted", [False, True])
def test_the_next_backup_stores_a_truncated_file_again(site: Site, tmp_path: Path, is_encrypted: bool) -> None:
    key = tmp_path / "key"
    if is_encrypted:
        (site.layout.config / "backup-public-keys").write_text(new_key(key))
    cut, whole = hand_in(site, PHOTO), hand_in(site, LOOKS_ENCRYPTED)
    folder, names = tmp_path / "journal", file_store.listed(back_up(site, tmp_path))
    before = stored(tmp_path)
    (folder / names[cut]).write_bytes((folder / names[cut]).read_bytes()[:-1])
    back_up(site, tmp_path)
    assert file_store.read(folder, names[cut], key) == PHOTO
    assert stored(tmp_path)[folder / names[whole]] == before[folder / names[whole]]


def test_a_new_key_alone_restores_all_files_from_the_remote(site: Site, tmp_path: Path) -> None:
    config, root, storage = site.layout.config, tmp_path / "backups", tmp_path / "storage"
    files = {hand_in(site, content): content for content in (PHOTO, LOOKS_ENCRYPTED)}
    back_up(site, root)
    (config / "rclone").mkdir(exist_ok=True)
    (config / "rclone" / "rclone.conf").write_text("[safe]\ntype=local")
    (config / "backup-remote").write_text(f"safe:{storage}")
    for key in ("replaced", "new"):
        (config / "backup-public-keys").write_text(new_key(tmp_path / key))
        back_up(site, root)
    assert len(stored(root)) == 6 and len(stored(storage)) == 4
    assert not any(PHOTO in file.read_bytes() for file in storage.rglob("*") if file.is_file())
    site.deploy("drill", "journal", "--folder", root)
    cut = root / "journal" / min(file_store.named_by([max(root.glob("journal/*.dump.age"))]))
    cut.write_bytes(cut.read_bytes()[:-1])
    assert f"{cut} is damaged" in site.refused("drill", "journal", "--folder", root, "--private-key", tmp_path / "new")
    site.deploy("drill", "journal", "--folder", storage, "--private-key", tmp_path / "new")
    site.lose("journal")
    site.deploy("restore", "journal", "--folder", storage, "--private-key", tmp_path / "new")
    assert in_database(site) == files
