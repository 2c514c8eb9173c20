"""Finds the SQL files of a series: the migrations and the function files of one service or shared module."""

import hashlib
from dataclasses import dataclass
from pathlib import Path

from stack.layout import ROOT, SERVICES

GENERATED = "schema.sql"


@dataclass(frozen=True)
class SourceFile:
    series: str
    path: Path

    @property
    def is_migration(self) -> bool:
        return self.path.parent.name == "Migrations"

    @property
    def checksum(self) -> str:
        """The checksum that a program records when it applies the file."""
        return hashlib.sha256(self.path.read_bytes()).hexdigest()


def folder_of(series: str) -> Path:
    folders = (ROOT / ("Services" if series in SERVICES else "Shared")).iterdir()
    return next(folder for folder in folders if folder.name.lower() == series)


def files_of(series: str) -> list[SourceFile]:
    """Returns the files in the order in which they are applied: migrations by number, then function files by name."""
    files = [SourceFile(series, path) for path in folder_of(series).rglob("*.sql") if path.name != GENERATED]
    migrations = sorted((file for file in files if file.is_migration), key=lambda file: int(file.path.name.partition("-")[0]))
    return migrations + sorted((file for file in files if not file.is_migration), key=lambda file: file.path.name)
