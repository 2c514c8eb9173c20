"""Dumps that are encrypted with `age`. The machine holds only public keys."""

import contextlib
import math
import os
import re
import tempfile
from collections.abc import Iterator
from pathlib import Path

from .system import Failed, run, write_file

HEADER = b"age-encryption.org/"
#: After its header, a file of `age` has a nonce, and then the content in chunks, each with a tag. These are their sizes.
NONCE_BYTES, CHUNK_BYTES, TAG_BYTES = 16, 65536, 16


@contextlib.contextmanager
def nameless_file(folder: Path | None = None) -> Iterator[Path]:
    """A file that other programs can open but no folder lists: even a killed command leaves no readable dump behind."""
    with tempfile.TemporaryFile(dir=folder or os.environ.get("TMPDIR", "/var/tmp")) as file:
        yield Path("/proc/self").resolve() / "fd" / str(file.fileno())


@contextlib.contextmanager
def file_in_memory() -> Iterator[Path]:
    """A file that other programs can open and that lies on no disk."""
    with open(os.memfd_create("zvonok"), "rb") as file:
        yield Path("/proc/self").resolve() / "fd" / str(file.fileno())


def held_in_memory(key: bytes) -> Path:
    """Returns a file in memory that has this key until the command ends."""
    descriptor = os.memfd_create("zvonok")
    os.write(descriptor, key)
    return Path("/proc/self").resolve() / "fd" / str(descriptor)


def is_private_key(path: Path) -> bool:
    return bool(re.search(rb"(?m)^AGE-SECRET-KEY-1", path.read_bytes()))


def is_encrypted(path: Path) -> bool:
    if not path.is_file():
        return False
    with open(path, "rb") as file:
        return file.read(len(HEADER)) == HEADER


def has_size_for(path: Path, plain_size: int) -> bool:
    """Returns whether an encrypted file is as long as content of that size makes it. This needs no key."""
    chunks = max(1, math.ceil(plain_size / CHUNK_BYTES))
    with open(path, "rb") as file:
        # The header ends with the line of its checksum.
        if file.read(len(HEADER)) != HEADER or not any(line.startswith(b"--- ") for line in file):
            return False
        return path.stat().st_size - file.tell() == NONCE_BYTES + plain_size + chunks * TAG_BYTES


def encrypt(plain: Path, target: Path, public_keys: Path) -> None:
    run("age", "--encrypt", "--recipients-file", public_keys, "--output", target, plain)


def decrypt(path: Path, plain: Path, private_key: Path) -> None:
    try:
        run("age", "--decrypt", "--identity", private_key.absolute(), "--output", plain, path.absolute())
    except Failed as error:
        raise Failed(f"{path} is damaged, or {private_key} is not its key: {error}") from None


@contextlib.contextmanager
def decrypted(path: Path, private_key: Path | None) -> Iterator[Path]:
    """The file itself unless it is encrypted."""
    if not is_encrypted(path):
        yield path
        return
    if not private_key:
        raise Failed(f"{path} is encrypted: name the file of its key with --private-key")
    with nameless_file() as plain:
        decrypt(path, plain, private_key)
        yield plain


def save_public_keys(file: Path, keys: list[str]) -> None:
    """Replaces the keys to which backups are encrypted; the one word `none` ends the encryption."""
    if keys == ["none"]:
        file.unlink(missing_ok=True)
        return
    text = "".join(f"{key}\n" for key in keys)
    try:
        run("age", "--encrypt", "--armor", "--recipients-file", "-", os.devnull, given=text)
    except Failed:
        # The key is not quoted: it may be a private one, given by mistake.
        raise Failed("--encrypt-backups takes a public key, age1…, as age-keygen prints it") from None
    write_file(file, text)
