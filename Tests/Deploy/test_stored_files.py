"""Handed-in files beside the dumps: when they go, and what the remote gets. Tests/Operations has the tests that need a database."""

import subprocess
import uuid
from pathlib import Path

import pytest
from test_watch import InFolder

# isort: split
from zvonok_tools import arguments, encryption, file_store, off_site
from zvonok_tools.installation import Installation
from zvonok_tools.system import Failed

ENDING = ".0123456789ab.age"
KEPT, ERASED, NEW = (file_store.name_for(content, ENDING) for content in (b"kept", b"erased", b"new"))


def back_up(here: InFolder, days_ago: float, *names: str) -> Path:
    for name in names:
        (here.folder.path / name).parent.mkdir(parents=True, exist_ok=True)
        (here.folder.path / name).write_bytes(encryption.HEADER + name.encode())
    dump = here.dump(days_ago)
    file_store.list_beside(dump).write_text(file_store.list_text({str(uuid.uuid4()): name for name in names}))
    return dump


def contents(folder: Path, pattern: str = "files/*/*") -> dict[str, bytes]:
    return {str(file.relative_to(folder)): file.read_bytes() for file in folder.glob(pattern)}


def test_a_file_goes_with_the_last_dump_that_names_it(tmp_path: Path) -> None:
    here = InFolder(tmp_path)
    back_up(here, 2, KEPT, ERASED)
    back_up(here, 1, KEPT, ERASED)
    newest = back_up(here, 0, KEPT)
    # A backup that failed has left its list and a file.
    back_up(here, 0.5, NEW).unlink()
    here.folder.prune(2, spared=newest)
    assert contents(here.folder.path).keys() == {KEPT, ERASED}
    here.folder.prune(1, spared=newest)
    assert contents(here.folder.path).keys() == {KEPT} and list(here.folder.path.glob("*.files")) == [file_store.list_beside(newest)]
    for file in (newest, file_store.list_beside(newest)):
        file.rename(file.with_name(f"mine.{file.name.partition('.')[2]}"))
    here.folder.prune(1, spared=back_up(here, 0))
    assert contents(here.folder.path).keys() == {KEPT}


def test_a_damaged_line_names_no_file() -> None:
    row = str(uuid.uuid4())
    assert list(file_store.entries([f"../{KEPT} {row}", f"{KEPT[:-5]} {row}", "", f"{KEPT} {row}\r\n", KEPT])) == [(row, KEPT)]


@pytest.mark.parametrize("size", [0, 1, 65535, 65536, 65537, 131072])
@pytest.mark.parametrize("keys", [0, 1, 2])
def test_a_file_of_the_wrong_size_does_not_count_as_stored(tmp_path: Path, size: int, keys: int) -> None:
    here, plain = InFolder(tmp_path), tmp_path / "plain"
    plain.write_bytes(bytes(size))
    made = [subprocess.run(["age-keygen"], capture_output=True, text=True, check=True).stdout for _ in range(keys)]
    here.public_keys.write_text("".join(text.split("public key: ")[1].splitlines(keepends=True)[0] for text in made))
    here.folder.public_keys = here.public_keys if keys else None
    name = file_store.name_for(bytes(size), file_store.ending_for(here.folder.public_keys))
    assert not file_store.is_stored(here.folder.path, name, size)
    file = here.folder.path / name
    file.parent.mkdir(parents=True)
    here.folder.save(plain, file)
    assert file_store.is_stored(here.folder.path, name, size)
    whole = file.read_bytes()
    for damaged in {b"", whole[:40], whole[:-1], whole + b"!"} - {whole}:
        file.write_bytes(damaged)
        assert not file_store.is_stored(here.folder.path, name, size)


def test_the_remote_gets_a_file_that_was_sent_truncated_and_stored_again(tmp_path: Path) -> None:
    here = InFolder(tmp_path)
    back_up(here, 1, KEPT)
    (here.folder.path / KEPT).write_bytes(encryption.HEADER)
    here.send()
    back_up(here, 0, KEPT)
    here.send()
    assert contents(here.storage / "notifier")[KEPT] == encryption.HEADER + KEPT.encode()


def test_a_backup_without_services_names_the_missing_files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    here = InFolder(tmp_path)
    monkeypatch.setattr(here, "program", lambda service: tmp_path / "bin" / service)
    monkeypatch.setattr(here, "services", lambda: Installation.services(here))
    here.config("ledger").touch()
    with pytest.raises(Failed) as refusal:
        arguments.chosen(["all"], here)
    lines = str(refusal.value).splitlines()
    assert f"- ledger: the program {tmp_path}/bin/ledger" in lines
    assert f"- access: the program {tmp_path}/bin/access and the configuration {here.configs}/access.yaml" in lines


def test_the_remote_gets_what_it_lacks_and_loses_only_files_that_no_dump_names(tmp_path: Path) -> None:
    here = InFolder(tmp_path)
    local, remote = here.folder.path, here.storage / "notifier"
    readable = file_store.name_for(b"stored before encryption", "")
    old = back_up(here, 1, KEPT, ERASED, readable)
    here.send()
    assert contents(remote).keys() == {KEPT, ERASED}

    # The machine's copy of the old dump expires. On the remote one file has expired by age, and an upload was cut short.
    newest = back_up(here, 0, KEPT, NEW)
    here.folder.prune(1, spared=newest)
    (remote / KEPT).unlink()
    (remote / NEW).parent.mkdir()
    (remote / NEW).write_bytes(b"half")
    here.send()
    (replaced,) = (name for name in contents(remote) if name.startswith(f"{NEW}.replaced-"))
    assert contents(remote) == contents(local) | {ERASED: encryption.HEADER + ERASED.encode(), replaced: b"half"}

    # The old dump expires there too, and the storage loses parts of a checked backup.
    (remote / f"{ERASED}.replaced-1").touch()
    for name in (old.name, NEW, newest.name, file_store.list_name(newest.name)):
        (remote / name).unlink()
    here.send()
    assert contents(remote) == contents(local) | {replaced: b"half"}
    assert contents(local, "notifier-*").items() <= contents(remote, "notifier-*").items()


def test_a_checked_dump_gets_back_a_lost_file_and_a_refused_deletion_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str],
) -> None:
    here = InFolder(tmp_path)
    remote, rclone = here.storage / "notifier", off_site.rclone
    back_up(here, 0, KEPT, NEW)
    here.send()
    capsys.readouterr()
    (remote / ERASED).parent.mkdir()
    (remote / KEPT).rename(remote / ERASED)

    def without_deleting(installation: InFolder, *words: str) -> str:
        if words[0] == "delete":
            raise Failed("access denied")
        return rclone(installation, *words)

    monkeypatch.setattr(off_site, "rclone", without_deleting)
    with pytest.raises(Failed, match="expired handed-in files cannot be deleted there: access denied"):
        here.send()
    assert contents(remote).keys() == {KEPT, NEW, ERASED}
    assert capsys.readouterr().out.endswith("and compared: 1\n")
