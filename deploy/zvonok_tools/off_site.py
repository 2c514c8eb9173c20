"""Copies of encrypted dumps on a remote of rclone, with their lists, stored files and keys.

Nothing there is overwritten, and no dump is deleted. A stored file is deleted once no dump names it, on the remote or here.
"""

import contextlib
import datetime
import fcntl
import json
import re
import shutil
import tempfile
from collections.abc import Collection, Iterator
from dataclasses import asdict, dataclass, field
from pathlib import Path

from . import encryption, file_store, saved_keys
from .dumps import BackupFolder, stamp_of
from .installation import Installation
from .system import ERRORS, Failed, ProgramFailed, run, say, write_file

#: In place of a remote: the operator copies the backups by other means, and wants no alarm.
NONE = "none"


def setting_file(installation: Installation) -> Path:
    return installation.configs / "backup-remote"


def setting(installation: Installation) -> str:
    """A remote like `safe:zvonok`, `NONE`, or nothing before the operator has chosen."""
    if installation.is_staging:
        return NONE
    return setting_file(installation).read_text().strip() if setting_file(installation).exists() else ""


def rclone_config(installation: Installation) -> Path:
    """In a folder of its own, where the backup's unit lets rclone store a refreshed token."""
    return installation.configs / "rclone" / "rclone.conf"


def rclone(installation: Installation, *words: str | Path) -> str:
    if not shutil.which("rclone"):
        raise Failed("copies off the machine need the package rclone")
    return run("rclone", *words, "--config", rclone_config(installation), "--ask-password=false", "--retries=1")


def refuse_unknown(installation: Installation, remote: str) -> None:
    # The text is not quoted: rclone's other spellings of a remote may hold a password.
    if not (named := re.fullmatch(r"(\w[\w. -]*:).*", remote)):
        raise Failed("name a remote of rclone with a folder, like safe:zvonok")
    if named[1] not in rclone(installation, "listremotes").splitlines():
        raise Failed(f"there is no remote «{named[1]}»; make it with: rclone --config {rclone_config(installation)} config")


@dataclass
class Copies:
    """What is known of the copies of one service, or of the keys, on a remote."""

    remote: str
    #: The dumps that were read back from the remote and found equal.
    checked: list[str] = field(default_factory=list)
    #: When the newest backup among them was made, in Unix time; 0 for none.
    newest: float = 0
    #: Why the last attempt failed; empty if it did not.
    failure: str = ""

    @staticmethod
    def file(installation: Installation, service: str) -> Path:
        return installation.backups / service / ".remote.json"

    @staticmethod
    def load(installation: Installation, service: str, remote: str) -> "Copies":
        """Without a readable record of this remote, every dump is checked anew."""
        try:
            known = Copies(**json.loads(Copies.file(installation, service).read_text()))
        except (OSError, ValueError, TypeError):
            return Copies(remote)
        return known if known.remote == remote else Copies(remote)


def made_at(dump: Path) -> float:
    return datetime.datetime.strptime(stamp_of(dump), "%Y%m%dT%H%M%S%z").timestamp()


@dataclass
class RemoteFolder:
    """The folder of one service, or of the keys, on the remote. Names are relative to it, as they are to `local`."""

    installation: Installation
    local: Path
    address: str

    @staticmethod
    def of(installation: Installation, remote: str, local: Path) -> "RemoteFolder":
        return RemoteFolder(installation, local, remote + ("" if remote.endswith((":", "/")) else "/") + local.name)

    def sizes(self) -> dict[str, int]:
        # On most storages a folder that does not exist cannot be listed.
        rclone(self.installation, "mkdir", self.address)
        return self.listed()

    def listed(self) -> dict[str, int]:
        """Returns the size of each file, and changes nothing."""
        try:
            lines = rclone(self.installation, "lsf", self.address, "--recursive", "--files-only", "--format=sp").splitlines()
        except ProgramFailed as error:
            raise Failed(f"{self.address} cannot be listed: {error}") from None
        return {name: int(size) for size, _, name in (line.partition(";") for line in lines)}

    def for_only(self, names: Collection[str], *words: str | Path) -> None:
        """Runs rclone for these files and no others."""
        if not names:
            return
        with tempfile.NamedTemporaryFile("w") as chosen:
            chosen.writelines(f"{name}\n" for name in sorted(names))
            chosen.flush()
            rclone(self.installation, *words, "--files-from-raw", chosen.name)

    def fetch(self, names: Collection[str]) -> None:
        self.local.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.for_only(names, "copy", self.address, self.local, "--ignore-times")
        for name in names:
            (self.local / name).chmod(0o600)

    def check(self, names: Collection[str]) -> None:
        # Many remotes have no checksums, and rclone would compare only sizes there.
        self.for_only(names, "check", self.local, self.address, "--download", "--one-way", "--match=-")

    def copy_and_check(self, names: set[str]) -> None:
        self.for_only(names, "copy", self.local, self.address, "--ignore-existing")
        try:
            self.check(names)
        except ProgramFailed as error:
            differing = names - set(error.printed.splitlines())
            # Usually the rest of an interrupted upload. It is kept under another name, since the damaged one may be ours.
            suffix = f".replaced-{datetime.datetime.now(datetime.UTC):%Y%m%dT%H%M%S%fZ}"
            self.for_only(differing, "copy", self.local, self.address, "--ignore-times", "--suffix", suffix)
            self.check(differing)

    def delete_unnamed_files(self, present: Collection[str], dumps_here: list[Path]) -> None:
        """The storage's own expiry goes by age, which says nothing about a file that newer dumps still name."""
        # Replaced and half uploaded copies begin with the name of their file.
        stored = {name: found[0] for name in present if (found := file_store.STORED.match(name))}
        unnamed = set(stored.values()) - file_store.named_by(dumps_here)
        lists = {file_store.list_name(name) for name in present if name.endswith(".dump.age")}.intersection(present)
        for name in sorted(lists - {file.name for file in map(file_store.list_beside, dumps_here) if file.exists()}):
            if unnamed:
                lines = rclone(self.installation, "cat", f"{self.address}/{name}").splitlines()
                unnamed -= {file for _, file in file_store.entries(lines)}
        try:
            self.for_only([name for name, file in stored.items() if file in unnamed], "delete", self.address)
        except Failed as error:
            raise Failed(f"expired handed-in files cannot be deleted there: {str(error).splitlines()[-1]}") from None


def may_leave(file: Path) -> bool:
    return not file.is_symlink() and encryption.is_encrypted(file)


def send_dump(remote: RemoteFolder, dump: Path, sizes: dict[str, int], settled: set[str], is_checked: bool) -> None:
    """Sends what the remote lacks of a dump. The files go first and the dump last, so that a dump there is complete.

    `settled` holds the files that need no further look, and gets this dump's.
    """
    due = {name for name in file_store.named_by([dump]) - settled if file_store.ending_of(name) and may_leave(remote.local / name)}
    remote.copy_and_check(due)
    settled |= due
    if due:
        say(f"{remote.local.name}: handed-in files copied to {remote.address} and compared: {len(due)}")
    its_list = file_store.list_beside(dump)
    if its_list.is_file() and not its_list.is_symlink() and (not is_checked or sizes.get(its_list.name) != its_list.stat().st_size):
        remote.copy_and_check({its_list.name})
    if not is_checked:
        remote.copy_and_check({dump.name})
        say(f"{remote.local.name}: copied to {remote.address}/{dump.name} and checked")


def send_missing(installation: Installation, folder: BackupFolder, copies: Copies) -> None:
    """The newest backup goes first, so that neither a slow line nor a bad old file holds it back."""
    backups = folder.backups()
    dumps = list(filter(may_leave, folder.named("before-[a-z]+") + backups))
    if folder.newest() not in dumps:
        raise Failed("the newest backup is not encrypted, and only encrypted ones leave the machine: see zvonok-setup --encrypt-backups")
    remote = RemoteFolder.of(installation, copies.remote, folder.path)
    sizes = remote.sizes()
    copies.checked = [dump.name for dump in dumps if dump.name in copies.checked and dump.name in sizes]
    # A file that was compared for an earlier dump is not downloaded again.
    compared = file_store.named_by(dump for dump in dumps if dump.name in copies.checked)
    settled = {name for name in compared if (file := folder.path / name).exists() and sizes.get(name) == file.stat().st_size}
    for dump in reversed(dumps):
        send_dump(remote, dump, sizes, settled, is_checked=dump.name in copies.checked)
        if dump.name not in copies.checked:
            copies.checked.append(dump.name)
        if dump == backups[-1]:
            copies.newest = made_at(dump)
    remote.delete_unnamed_files(sizes, dumps)


@contextlib.contextmanager
def recorded(installation: Installation, name: str, remote: str) -> Iterator[Copies]:
    """Gives the record of a folder's copies, and stores it with the outcome for zvonok-watch."""
    record = Copies.file(installation, name)
    record.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    # Not the folder's lock: a restore must not wait for an upload.
    with open(record.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        copies = Copies.load(installation, name, remote)
        copies.failure = "it was interrupted"
        try:
            refuse_unknown(installation, remote)
            yield copies
            copies.failure = ""
        except ERRORS as error:
            copies.failure = str(error).strip().splitlines()[-1]
            raise Failed(f"the copy off the machine failed: {error}") from None
        finally:
            write_file(record, json.dumps(asdict(copies)))


def send(installation: Installation, folder: BackupFolder) -> None:
    """Copies what the remote lacks of a service's backups, if a remote is set."""
    if (remote := setting(installation)) not in ("", NONE):
        with recorded(installation, folder.service, remote) as copies:
            send_missing(installation, folder, copies)


def send_keys(installation: Installation, root: Path) -> None:
    """Copies the newest saved keys below `root`, if a remote is set. Each backup saves new ones, so they never expire there."""
    if (remote := setting(installation)) in ("", NONE):
        return
    with recorded(installation, saved_keys.FOLDER, remote) as copies:
        if not (archives := list(filter(may_leave, saved_keys.archives(root.absolute())))):
            raise Failed("no keys are saved, and only encrypted ones leave the machine: see zvonok-setup --encrypt-backups")
        folder = RemoteFolder.of(installation, remote, archives[-1].parent)
        folder.copy_and_check({archives[-1].name})
        copies.newest = made_at(archives[-1])
        say(f"{saved_keys.FOLDER}: copied to {folder.address}/{archives[-1].name} and compared")
