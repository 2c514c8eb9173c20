"""The configurations and keys of a machine, as encrypted archives beside the dumps. They are never written unencrypted.

An archive is a tar file of the folder of configurations and of the files that these name elsewhere, with paths relative to `/`.
"""

import contextlib
import datetime
import fcntl
import io
import os
import re
import tarfile
from dataclasses import dataclass
from pathlib import Path

from . import encryption
from .dumps import STAMP, BackupFolder, stamp_of
from .installation import SERVICES, Installation, settings_in
from .programs import flush
from .schema import parsed
from .setup.units import FILE_SETTINGS
from .system import Failed, say, write_file

#: The archives' folder, beside those of the services.
FOLDER = "keys"
NAME = re.compile(rf"{FOLDER}-{STAMP}\.tar\.age")
#: The parameters of `postgres.url` that name a file.
CONNECTION_FILES = ("sslrootcert", "sslcert", "sslkey", "passfile")


def named_files(settings: dict[str, str]) -> set[Path]:
    """Returns the keys and certificates that a service's settings name."""
    connection = parsed(settings.get("postgres.url", ""))
    names = [settings.get(key, "") for key in FILE_SETTINGS] + [connection.get(key, "") for key in CONNECTION_FILES]
    return {Path(os.path.normpath(name)) for name in names if os.path.isabs(name)}


def files_to_save(installation: Installation) -> list[Path]:
    def fail(error: OSError) -> None:
        raise error

    files = {Path(folder, name) for folder, _, names in os.walk(installation.configs, onerror=fail, followlinks=True) for name in names}
    for service in SERVICES:
        if installation.config(service).exists():
            files |= named_files(installation.settings(service))
    # A private key of the backups that was left here must not come back on the next machine.
    return sorted(file for file in files if file.is_file() and not encryption.is_private_key(file))


def archives(root: Path) -> list[Path]:
    """Returns the archives below a folder of backups, oldest first."""
    return sorted(file for file in (root / FOLDER).glob("*") if NAME.fullmatch(file.name))


def write_archive(installation: Installation, folder: Path) -> Path:
    moment = datetime.datetime.now(datetime.UTC)
    while (target := folder / f"{FOLDER}-{moment:%Y%m%dT%H%M%SZ}.tar.age").exists():
        moment += datetime.timedelta(seconds=1)
    partial = folder / ".partial"
    try:
        with encryption.file_in_memory() as plain:
            with tarfile.open(plain, "w", dereference=True) as archive:
                files = files_to_save(installation)
                # The folders come along for their modes, which may be all that protects a file.
                for path in sorted({*files, *(folder for file in files for folder in file.parents[:-1])}):
                    archive.add(path, recursive=False)
            partial.touch(mode=0o600)
            encryption.encrypt(plain, partial, installation.public_keys)
        flush(partial)
        return partial.rename(target)
    finally:
        partial.unlink(missing_ok=True)


def prune(installation: Installation, root: Path, spared: Path | None) -> None:
    """Keeps the archive that was saved last before the oldest encrypted dump, and all later ones."""
    dumps = [dump for service in SERVICES for dump in BackupFolder(root, service, installation.public_keys).backups()]
    oldest = min((stamp_of(dump) for dump in dumps if dump.suffix == ".age"), default=None)
    expired = [file for file in archives(root) if stamp_of(file) <= oldest][:-1] if oldest else archives(root)
    for file in expired:
        if file != spared:
            file.unlink()


def save(installation: Installation, root: Path) -> None:
    """Saves the keys below `root` if backups are encrypted, and deletes the archives that no dump needs."""
    is_encrypted = os.path.lexists(installation.public_keys)
    if installation.is_staging or not (is_encrypted or archives(root)):
        return
    folder = root.absolute() / FOLDER
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with open(folder / ".lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        saved = write_archive(installation, folder) if is_encrypted else None
        prune(installation, root.absolute(), spared=saved)
    if saved:
        say(f"{FOLDER}: {installation.configs} is saved in {saved}")


@dataclass
class SavedKeys:
    """An opened archive. Its contents are held in memory only."""

    path: Path
    contents: dict[Path, bytes]
    #: The mode and the owner of each file and folder.
    members: dict[Path, tarfile.TarInfo]

    @staticmethod
    def opened(path: Path, private_key: Path) -> "SavedKeys":
        saved = SavedKeys(path, {}, {})
        with encryption.file_in_memory() as plain:
            encryption.decrypt(path, plain, private_key)
            try:
                with tarfile.open(fileobj=io.BytesIO(plain.read_bytes())) as archive:
                    for member in archive:
                        file = Path(os.path.normpath(Path("/", member.name)))
                        saved.members[file] = member
                        if member.isfile() and (content := archive.extractfile(member)):
                            saved.contents[file] = content.read()
            except tarfile.TarError as error:
                raise Failed(f"{path} is no archive of keys: {error}") from None
        return saved

    def settings(self, installation: Installation, service: str) -> dict[str, str]:
        file = installation.config(service)
        if file not in self.contents:
            raise Failed(f"{self.path} lacks {file}")
        return settings_in(self.contents[file].decode(), file)

    def is_current(self, file: Path) -> bool:
        """Returns whether the machine's file, if there is one, is saved as it is."""
        with contextlib.suppress(FileNotFoundError):
            return file.read_bytes() == self.contents.get(file)
        return True

    def write_missing(self, installation: Installation) -> None:
        """Writes what the machine lacks of the folder of configurations and of the files that these name. It replaces no file."""
        named = {file for service in SERVICES for file in named_files(self.settings(installation, service))}
        files = {file for file in self.contents if file.is_relative_to(installation.configs) or file in named}
        for path in sorted({*files, *(folder for file in files for folder in file.parents)} & self.members.keys()):
            if path.exists() and (path in files or not path.is_relative_to(installation.configs)):
                continue
            if path in files:
                write_file(path, self.contents[path])
            else:
                path.mkdir(mode=0o700, exist_ok=True)
            os.chown(path, self.members[path].uid, self.members[path].gid)
            path.chmod(self.members[path].mode & 0o755)
