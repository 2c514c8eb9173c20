"""Journal's handed-in files on their way between its tables and the store of a backup folder."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from . import file_store
from .schema import Schema
from .system import Failed, say

#: The table whose rows nightly dumps leave out. A row never changes: its identifier is derived from its content.
CONTENTS = "submission_content"
#: The table of names, owners and sizes, which stays in the dumps.
FILES = "submission_file"


def sizes(schema: Schema) -> dict[str, int]:
    """Returns the size of every file by identifier, without reading the contents."""
    return dict(schema.query(f"select file_id::text, octet_length(content) from {schema.name}.{CONTENTS}"))


def collect(cursor: Any, service: str, known: dict[str, str], store: Callable[[bytes], str]) -> dict[str, str]:
    """Returns the stored name of every file that the cursor sees, by identifier. Only those that are not `known` are read and stored."""
    names = {}
    cursor.execute(f"select file_id::text from {service}.{CONTENTS}")
    for (file_id,) in cursor.fetchall():
        if file_id in known:
            names[file_id] = known[file_id]
            continue
        cursor.execute(f"select content from {service}.{CONTENTS} where file_id = %s", [file_id])
        # Outside a snapshot the file may have been deleted meanwhile.
        if row := cursor.fetchone():
            names[file_id] = store(bytes(row[0]))
    return names


def dump_apart(schema: Schema, target: Path, known: dict[str, str], store: Callable[[bytes], str]) -> dict[str, str]:
    """Dumps the schema without the files' contents, and stores those. Returns the list, which is of the dump's own snapshot."""
    with schema.session() as cursor:
        # Most files are stored beforehand, because an open snapshot keeps dead rows in the whole database.
        known = collect(cursor, schema.name, known, store)
        cursor.execute("begin isolation level repeatable read read only; select pg_export_snapshot()")
        schema.dump(target, f"--snapshot={cursor.fetchone()[0]}", f"--exclude-table-data={schema.name}.{CONTENTS}")
        return collect(cursor, schema.name, known, store)


def stored_names(schema: Schema, dump: Path) -> Iterator[tuple[str, str | None]]:
    """Yields each file of a dump that is loaded into the schema, with its name in the dump's list."""
    names = file_store.listed(dump)
    for (file_id,) in schema.query(f"select id::text from {schema.name}.{FILES}"):
        yield file_id, names.get(file_id)


def content_of(dump: Path, name: str | None, private_key: Path | None) -> bytes:
    if not name:
        file = file_store.list_beside(dump)
        raise Failed(f"{file} does not name it" if file.exists() else f"{file} is missing")
    try:
        return file_store.read(dump.parent, name, private_key)
    except FileNotFoundError:
        raise Failed(f"{dump.parent / name} is missing") from None
    except OSError as error:
        raise Failed(f"{dump.parent / name} cannot be read: {error}") from None


def load(schema: Schema, dump: Path, private_key: Path | None) -> int:
    """Adds the files to their freshly loaded dump. Names those that it cannot read, and returns their number.

    The row of such a file is deleted, as it is when its term ends: pages say that the file is gone, and the pupil can send it again.
    """
    missing = 0
    with schema.session() as cursor:
        cursor.execute("begin")
        for file_id, name in stored_names(schema, dump):
            try:
                content = content_of(dump, name, private_key)
            except Failed as error:
                cursor.execute(f"delete from {schema.name}.{FILES} where id = %s returning name, person_id, task_id", [file_id])
                title, pupil, task = cursor.fetchone()
                say(f"{schema.name}: {title!r} of pupil {pupil} for task {task} is not restored: {error}")
                missing += 1
            else:
                cursor.execute(f"insert into {schema.name}.{CONTENTS} (file_id, content) values (%s, %s)", [file_id, content])
        cursor.execute("commit")
    return missing


def verify(schema: Schema, dump: Path, private_key: Path | None) -> None:
    """Fails unless `load` would find every file. Without the key, it is enough that an encrypted file exists."""
    faults = set()
    for _, name in stored_names(schema, dump):
        if name and name.endswith(".age") and not private_key and (dump.parent / name).exists():
            continue
        try:
            content_of(dump, name, private_key)
        except Failed as error:
            faults.add(str(error))
    if faults:
        raise Failed("\n".join([f"{dump} lacks handed-in files. Delete the damaged ones, and back up again:", *sorted(faults)]))
