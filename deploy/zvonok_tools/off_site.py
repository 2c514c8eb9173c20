"""Copies of encrypted dumps on a remote of rclone. Nothing there is ever deleted or overwritten."""

import datetime
import fcntl
import json
import re
import shutil
from dataclasses import asdict, dataclass, field
from pathlib import Path

from . import encryption
from .dumps import BackupFolder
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
        raise Failed("--backup-remote takes a remote of rclone with a folder, like safe:zvonok")
    if named[1] not in rclone(installation, "listremotes").splitlines():
        raise Failed(f"there is no remote «{named[1]}»; make it with: rclone --config {rclone_config(installation)} config")


@dataclass
class Copies:
    """What is known of one service's copies on a remote."""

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
    return datetime.datetime.strptime(dump.name.rpartition("-")[2].partition(".")[0], "%Y%m%dT%H%M%S%z").timestamp()


def copy_and_check(installation: Installation, dump: Path, target: str) -> None:
    only_it: list[str | Path] = [dump.parent, target, "--include", f"/{dump.name}"]
    rclone(installation, "copy", *only_it, "--ignore-existing")
    try:
        # Many remotes have no checksums, and rclone would compare only sizes there.
        rclone(installation, "check", *only_it, "--download")
    except ProgramFailed:
        # Usually the rest of an interrupted upload. It is kept under another name, since the damaged one may be ours.
        suffix = f".replaced-{datetime.datetime.now(datetime.UTC):%Y%m%dT%H%M%S%fZ}"
        rclone(installation, "copy", *only_it, "--ignore-times", "--suffix", suffix)
        rclone(installation, "check", *only_it, "--download")


def send_missing(installation: Installation, folder: BackupFolder, copies: Copies) -> None:
    """The newest backup goes first, so that neither a slow line nor a bad old file holds it back."""
    backups = folder.backups()
    dumps = [file for file in folder.named("before-[a-z]+") + backups if not file.is_symlink() and encryption.is_encrypted(file)]
    if folder.newest() not in dumps:
        raise Failed("the newest backup is not encrypted, and only encrypted ones leave the machine: see zvonok-setup --encrypt-backups")
    target = copies.remote + ("" if copies.remote.endswith((":", "/")) else "/") + folder.service
    copies.checked = [dump.name for dump in dumps if dump.name in copies.checked]
    for dump in reversed(dumps):
        if dump.name not in copies.checked:
            copy_and_check(installation, dump, target)
            copies.checked.append(dump.name)
            say(f"{folder.service}: copied to {target}/{dump.name} and checked")
        if dump == backups[-1]:
            copies.newest = made_at(dump)


def send(installation: Installation, folder: BackupFolder) -> None:
    """Copies the dumps that the remote lacks, if one is set, and records the outcome for zvonok-watch."""
    if (remote := setting(installation)) in ("", NONE):
        return
    record = Copies.file(installation, folder.service)
    record.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    # Not the folder's lock: a restore must not wait for an upload.
    with open(record.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        copies = Copies.load(installation, folder.service, remote)
        copies.failure = "it was interrupted"
        try:
            refuse_unknown(installation, remote)
            send_missing(installation, folder, copies)
            copies.failure = ""
        except ERRORS as error:
            copies.failure = str(error).strip().splitlines()[-1]
            raise Failed(f"the copy off the machine failed: {error}") from None
        finally:
            write_file(record, json.dumps(asdict(copies)))
