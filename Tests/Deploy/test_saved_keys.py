"""The keys in the backups, and their way to a new machine, with the real age and rclone. `deploy/test Packages` rebuilds a whole one."""

import io
import shutil
import subprocess
import sys
import time
from pathlib import Path

import pytest
from test_watch import DAY, InFolder

# isort: split
from zvonok_tools import arguments, drill, encryption, file_store, off_site, rebuild, saved_keys
from zvonok_tools.dumps import Dump
from zvonok_tools.installation import SERVICES
from zvonok_tools.schema import Schema
from zvonok_tools.system import Failed, write_file
from zvonok_tools.watch import machine

SECRET = "the-secret-of-identity"


class Whole(InFolder):
    """A machine with all six services, whose DKIM key lies outside the folder of configurations."""

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        shutil.rmtree(self.backups / "keys")
        self.private_key, self.dkim_key = root / "zvonok.key", root / "mail" / "dkim.pem"
        made = subprocess.run(["age-keygen", "-o", self.private_key], capture_output=True, text=True, check=True)
        self.public_keys.write_text(made.stderr.split()[-1] + "\n")
        for service in SERVICES:
            write_file(self.config(service), "postgres: {url: host=nowhere}\n")
        self.set_key(SECRET)
        write_file(self.config("notifier"), f"mail: {{dkimKey: {self.dkim_key}}}\n")
        write_file(self.dkim_key, b"\xff signs letters", 0o644)
        self.dkim_key.parent.chmod(0o700)
        write_file(self.archive_settings, "the passphrase")

    def services(self) -> list[str]:
        return SERVICES

    def set_key(self, key: str, snils_key: str = "hashes") -> None:
        write_file(self.config("identity"), f"secrets: {{key: {key}}}\ngosuslugi: {{snilsKey: {snils_key}}}\n")

    def save_keys(self, days_ago: float = 0) -> Path:
        saved_keys.save(self, self.backups)
        file = saved_keys.archives(self.backups)[-1]
        file = file.rename(file.with_name(f"keys-{stamp(days_ago)}.tar.age")) if days_ago else file
        off_site.send_keys(self, self.backups)
        return file

    def put_on_remote(self, service: str, days_ago: float, content: str) -> Path:
        file = self.storage / service / f"{service}-{stamp(days_ago)}.dump.age"
        file.parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(["age", "-R", self.public_keys, "-o", file], input=content, text=True, check=True)
        return file

    def lose(self) -> None:
        """Leaves the private key, and a login to the storage that is newer than the saved one."""
        login = off_site.rclone_config(self).read_text()
        for folder in (self.configs, self.backups, self.dkim_key.parent):
            shutil.rmtree(folder)
        write_file(off_site.rclone_config(self), f"{login}# typed again\n")

    def rebuild(self, *words: str) -> None:
        """The machine had servers of the operator's own, so the command ends before it would set any up."""
        rebuild.rebuild(self, rebuild.command_line().parse_args(["safe:", "--private-key", str(self.private_key), *words]))


def stamp(days_ago: float) -> str:
    return time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(time.time() - days_ago * DAY))


def files_in(*folders: Path) -> dict[Path, tuple[bytes, int]]:
    return {file: (file.read_bytes(), file.stat().st_mode) for folder in folders for file in folder.rglob("*") if file.is_file()}


@pytest.fixture
def here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Whole:
    """A dump is the list of its schools here."""
    monkeypatch.setattr(Dump, "read", lambda path, plain, _: Dump(path, plain, None, set(plain.read_text().split()), False))
    return Whole(tmp_path)


def test_the_keys_are_saved_encrypted_and_without_the_private_key(here: Whole) -> None:
    shutil.copy(here.private_key, here.configs)
    file = here.save_keys()
    assert file.stat().st_mode & 0o077 == 0 and (here.storage / "keys" / file.name).read_bytes() == file.read_bytes()
    assert not any(SECRET.encode() in content for content, _ in files_in(here.backups, here.storage).values())
    wanted = {file: content for file, (content, _) in files_in(here.configs, here.dkim_key.parent).items() if file.name != "zvonok.key"}
    assert saved_keys.SavedKeys.opened(file, here.private_key).contents == wanted


def test_without_encryption_no_keys_are_saved_and_the_check_says_so(here: Whole) -> None:
    here.choose("--backup-remote", "none")
    assert "cannot be rebuilt" in machine.remote(here).text
    here.save_keys()
    assert machine.remote(here) is None
    here.public_keys.unlink()
    saved_keys.save(here, here.backups)
    found = machine.remote(here)
    assert saved_keys.archives(here.backups) == [] and not found.is_ok and "not encrypted" in found.text and "be rebuilt" in found.text


def test_dumps_on_the_remote_without_keys_fail_the_check(here: Whole, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(here, "services", lambda: ["notifier"])
    here.dump(0)
    off_site.send(here, here.folder)
    assert machine.remote(here) == machine.Finding(False, f"no backup of keys has left, so {machine.NO_REBUILD}", 0)
    here.save_keys(2)
    assert not machine.remote(here).is_ok
    here.save_keys()
    assert machine.remote(here).is_ok


def test_a_staging_copy_saves_no_keys(here: Whole) -> None:
    here.staging_mark.touch()
    saved_keys.save(here, here.backups)
    off_site.send_keys(here, here.backups)
    assert saved_keys.archives(here.backups) == [] and not here.storage.exists()


def test_keys_stay_as_long_as_a_dump_of_their_time(here: Whole) -> None:
    here.dump(2.5)
    saved = [here.save_keys(days_ago) for days_ago in (4, 3, 2, 0)]
    assert saved_keys.archives(here.backups) == saved[1:]


def test_a_key_from_the_standard_input_opens_backups_again_and_again(here: Whole, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(here.private_key.read_bytes())))
    key, file = arguments.private_key("-"), here.save_keys()
    assert all(saved_keys.SavedKeys.opened(file, key).is_current(here.config("identity")) for _ in range(2))
    assert "memfd" in str(key.readlink())


def test_the_drill_uses_the_saved_keys_and_compares_those_that_open_nothing(here: Whole, monkeypatch: pytest.MonkeyPatch) -> None:
    def reseal(*_: str, environment: dict[str, str]) -> None:
        if SECRET not in (environment["SECRETS_KEY"], environment["SECRETS_PREVIOUS_KEY"]):
            raise Failed("neither key opens 1")

    def prove(service: str) -> None:
        drill.prove_saved_keys(here, Schema(service, "dbname=drill"), here.backups, here.private_key)

    monkeypatch.setattr(here, "run", reseal)
    with pytest.raises(Failed, match="no saved keys"):
        prove("identity")
    here.set_key("mistyped")
    here.save_keys()
    here.set_key(SECRET)
    with pytest.raises(Failed, match="do not open the secrets"):
        prove("identity")
    here.save_keys()
    prove("identity")
    prove("notifier")
    here.set_key(SECRET, snils_key="other")
    here.dkim_key.write_text("other")
    here.archive_settings.write_text("other")
    for service, name in (("identity", "snilsKey"), ("notifier", "dkim.pem"), ("journal", "pgbackrest.conf")):
        with pytest.raises(Failed, match=f"lacks today's .*{name}"):
            prove(service)


def test_a_new_machine_gets_the_keys_and_dumps_of_the_school_and_not_those_of_an_empty_setup(here: Whole) -> None:
    here.save_keys(3)
    before = files_in(here.configs, here.dkim_key.parent)
    dumps = {service: here.put_on_remote(service, 2, "school") for service in SERVICES}
    handed_in = file_store.name_for(b"photo", ".0123456789ab.age")
    write_file(here.storage / "journal" / handed_in, encryption.HEADER)
    write_file(file_store.list_beside(dumps["journal"]), file_store.list_text({"0" * 36: handed_in}))
    here.set_key("of-a-fresh-setup")
    here.save_keys()
    here.put_on_remote("identity", 0, "")
    on_remote = files_in(here.storage)
    here.lose()
    login = files_in(here.configs)
    with pytest.raises(Failed, match="the keys and the dumps are back"):
        here.rebuild()
    assert files_in(here.configs, here.dkim_key.parent) == before | login and here.dkim_key.parent.stat().st_mode & 0o077 == 0
    assert sorted(file.name for file in here.backups.glob("*/*.age")) == sorted(dump.name for dump in dumps.values())
    assert (here.backups / "journal" / handed_in).exists() and files_in(here.storage) == on_remote
    assert off_site.Copies.load(here, "journal", "safe:").checked == [dumps["journal"].name]
    with pytest.raises(Failed, match="has configurations already"):
        here.rebuild()


def test_later_keys_of_the_same_installation_are_taken_in_spite_of_empty_dumps(here: Whole) -> None:
    here.save_keys(3)
    for service in SERVICES:
        here.put_on_remote(service, 2, "school")
    here.put_on_remote("identity", 1, "")
    write_file(here.configs / "pgbackrest.conf", "the archive's passphrase")
    here.save_keys()
    here.lose()
    with pytest.raises(Failed, match="the keys and the dumps are back"):
        here.rebuild()
    assert (here.configs / "pgbackrest.conf").exists()


def test_only_the_operator_passes_over_an_unreadable_backup(here: Whole) -> None:
    here.save_keys()
    older, newest = (here.put_on_remote("identity", days_ago, "school") for days_ago in (1, 0))
    newest.write_bytes(newest.read_bytes()[:-1])
    here.lose()
    with pytest.raises(Failed, match="(?s)is damaged.*--skip-unreadable"):
        here.rebuild()
    assert not here.config("identity").exists()
    with pytest.raises(Failed, match="ledger"):
        here.rebuild("--skip-unreadable")
    assert [file.name for file in here.backups.glob("identity/*.age")] == [older.name]


def test_other_keys_on_the_machine_are_never_replaced(here: Whole) -> None:
    saved = saved_keys.SavedKeys.opened(here.save_keys(), here.private_key)
    here.set_key("newer")
    with pytest.raises(Failed, match="other keys than the saved ones"):
        rebuild.put_back(here, saved, "safe:")
    assert here.setting("identity", "secrets.key") == "newer"
