"""The files that nightly dumps leave out. Each is stored once below `files`, and a plain list beside each dump names its files.

A line of a list is a stored file's path and the identifier of its row. The path has the SHA-256 of the content and, for an encrypted
file, a digest of the public keys: after a change of keys every file is stored anew, so a dump's key always opens its files.
"""

import hashlib
import re
from collections.abc import Iterable, Iterator
from pathlib import Path

from . import encryption
from .system import Failed

FOLDER = "files"
LIST_ENDING = ".files"
STORED = re.compile(rf"{FOLDER}/[0-9a-f]{{2}}/[0-9a-f]{{64}}(\.[0-9a-f]{{12}}\.age)?")
LINE = re.compile(rf"(?P<name>{STORED.pattern}) (?P<id>[0-9a-f-]{{36}})")


def ending_for(public_keys: Path | None) -> str:
    if not public_keys:
        return ""
    keys = sorted({line.strip() for line in public_keys.read_bytes().splitlines() if line.strip() and not line.startswith(b"#")})
    return f".{hashlib.sha256(b' '.join(keys)).hexdigest()[:12]}.age"


def name_for(content: bytes, ending: str) -> str:
    digest = hashlib.sha256(content).hexdigest()
    return f"{FOLDER}/{digest[:2]}/{digest}{ending}"


def ending_of(name: str) -> str:
    return "".join(name.partition(".")[1:])


def list_name(dump_name: str) -> str:
    return dump_name.removesuffix(".age").removesuffix(".dump") + LIST_ENDING


def list_beside(dump: Path) -> Path:
    return dump.with_name(list_name(dump.name))


def list_text(names: dict[str, str]) -> str:
    return "".join(f"{name} {file_id}\n" for file_id, name in sorted(names.items()))


def entries(lines: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yields the identifier and the stored file's name of each line. A damaged line names no file."""
    for line in lines:
        if found := LINE.fullmatch(line.rstrip()):
            yield found["id"], found["name"]


def listed(dump: Path) -> dict[str, str]:
    """Returns the names of a dump's stored files by identifier; none if it has no list."""
    try:
        with open(list_beside(dump), encoding="ascii", errors="replace") as lines:
            return dict(entries(lines))
    except FileNotFoundError:
        return {}


def named_by(dumps: Iterable[Path]) -> set[str]:
    return {name for dump in dumps for name in listed(dump).values()}


def is_stored(folder: Path, name: str, size: int) -> bool:
    """Returns whether the folder has this file with the length that content of `size` bytes gives it."""
    path = folder / name
    return path.exists() and (encryption.has_size_for(path, size) if ending_of(name) else path.stat().st_size == size)


def read(folder: Path, name: str, private_key: Path | None) -> bytes:
    """Returns a stored file's content. Fails unless that has the hash of its name."""
    path, ending = folder / name, ending_of(name)
    # The name decides, not the header: a pupil may hand in a file that is itself encrypted.
    if ending:
        with encryption.decrypted(path, private_key) as plain:
            content = plain.read_bytes()
    else:
        content = path.read_bytes()
    if name_for(content, ending) != name:
        raise Failed(f"{path} is damaged")
    return content


def delete_unnamed(folder: Path, dumps: list[Path]) -> None:
    """Deletes the lists and files that belong to none of these dumps, such as those of a backup that has failed."""
    for file in set(folder.glob(f"*{LIST_ENDING}")) - set(map(list_beside, dumps)):
        file.unlink()
    named = named_by(dumps)
    for file in folder.glob(f"{FOLDER}/*/*"):
        if STORED.fullmatch(name := str(file.relative_to(folder))) and name not in named:
            file.unlink()
