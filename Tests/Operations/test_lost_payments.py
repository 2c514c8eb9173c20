"""The accountant's list over several restores, on the books of release 1.2.0 in a PostgreSQL of its own."""

import json
import lzma
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
import site_of_tests  # noqa: F401

# isort: split
from zvonok_tools import lost_payments
from zvonok_tools.installation import SERVICES
from zvonok_tools.pitr.replay import shut_down
from zvonok_tools.pitr.server import Server, as_postgres, give_to_postgres
from zvonok_tools.schema import Schema

ROOT = Path(__file__).parents[2]


@pytest.fixture
def ledger() -> Iterator[Schema]:
    with tempfile.TemporaryDirectory(dir="/tmp") as name:
        server = Server("15", "5432", Path(name) / "data", Path(name))
        give_to_postgres(server.sockets)
        as_postgres(server.program("initdb"), "--no-sync", "-E", "UTF8", "-U", "postgres", server.data)
        options = f"-c listen_addresses='' -c fsync=off -k {name}"
        as_postgres(server.program("pg_ctl"), "start", "-D", server.data, "-o", options, "--log", server.sockets / "log")
        try:
            schema = Schema("ledger", f"host={name} user=postgres dbname=postgres")
            schema.query("".join(f"create role {service};" for service in SERVICES))
            dump = lzma.decompress((ROOT / "Tests/Released/f54ffbce/school.sql.xz").read_bytes())
            subprocess.run(["psql", "-Xq", "-v", "ON_ERROR_STOP=1", schema.conninfo], input=dump, stdout=subprocess.DEVNULL, check=True)
            yield schema
        finally:
            shut_down(server)


def restore_without(ledger: Schema, *transfers: str) -> list[lost_payments.Row]:
    """Restores a backup that lacks these transfers and has no list yet."""
    rows = json.loads(json.dumps(lost_payments.read(ledger)))
    ledger.query("set session_replication_role = replica; delete from ledger.transfer where id = any(%s::uuid[])", list(transfers))
    if lost_payments.is_stored(ledger):
        ledger.query("delete from ledger.lost_payment")
    return lost_payments.store(ledger, rows)


def test_only_what_the_backup_lacks_is_listed_and_a_second_restore_keeps_the_list(ledger: Schema) -> None:
    cash = [row for row in lost_payments.read(ledger) if row["method"] == "cashDesk"]
    printed, ticked, unticked, later = (row["id"] for row in cash[:4])
    [line] = lost_payments.lines(restore_without(ledger, printed))
    assert not lost_payments.is_stored(ledger)
    assert cash[0]["account_number"] in line and cash[0]["receipt"] in line

    ledger.query("set search_path = ledger;" + (ROOT / "Services/Ledger/Migrations/2432-lost-payments.sql").read_text())
    assert {row["id"] for row in restore_without(ledger, ticked, unticked)} == {ticked, unticked}
    ledger.query("update ledger.lost_payment set checked_at = now() where id = %s", ticked)
    assert {row["id"]: "is_new" in row for row in restore_without(ledger, later)} == {unticked: False, later: True}
    assert dict(ledger.rows("lost_payment", "id::text, checked_at is null")) == {ticked: False, unticked: True, later: True}


def test_a_line_keeps_the_roster_number_and_class_only_if_its_account_is_lost_too(ledger: Schema) -> None:
    ledger.query("set search_path = ledger;" + (ROOT / "Services/Ledger/Migrations/2432-lost-payments.sql").read_text())
    ledger.query("update ledger.directory_pupil set roster_number = 'К-17'")
    rows = lost_payments.read(ledger)
    gone, kept, *_ = {row["account_id"]: row for row in rows if row["class_name"]}.values()
    ledger.query(
        "set session_replication_role = replica; delete from ledger.transfer where id in (%s, %s);"
        "delete from ledger.meals_account where id = %s", gone["id"], kept["id"], gone["account_id"])
    lost_payments.store(ledger, rows)
    assert dict(ledger.rows("lost_payment", "id::text, roster_number || class_name")) == {
        gone["id"]: "К-17" + gone["class_name"], kept["id"]: None}
