"""PostgreSQL's client may be newer than the server. Shell scripts stand in for `pg_restore` and `psql`."""

import os
import sys
from pathlib import Path

import pytest
from repository import ROOT

# zvonok_tools needs Debian's psycopg2.
sys.path += [str(ROOT / "deploy"), "/usr/lib/python3/dist-packages"]
from zvonok_tools.dumps import Dump  # noqa: E402
from zvonok_tools.schema import Schema  # noqa: E402
from zvonok_tools.system import Failed, write_file  # noqa: E402

#: As pg_restore 17 writes them.
SETTINGS = "SET lock_timeout = 0;\nSET transaction_timeout = 0;\nSET client_encoding = 'UTF8';\n"
ROWS = "COPY ledger.note (text) FROM stdin;\nSET transaction_timeout = 0;\n\\.\n"


@pytest.fixture
def programs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    write_file(tmp_path / "pg_restore", f"#!/bin/sh\ncat {tmp_path}/dump\n", 0o700)
    return tmp_path


def test_a_setting_that_the_server_may_lack_is_set_only_if_known_and_rows_stay_as_they_are(programs: Path) -> None:
    write_file(programs / "dump", SETTINGS + ROWS)
    write_file(programs / "psql", f"#!/bin/sh\ncat >{programs}/script\n", 0o700)
    Schema("ledger", "").replace(programs / "dump")
    settings, found, rest = (programs / "script").read_text().partition(ROWS)
    assert found and rest.endswith("commit;\n") and "SET transaction_timeout" not in settings and "SET client_encoding" in settings


def test_a_server_that_refuses_a_long_script_is_reported(programs: Path) -> None:
    write_file(programs / "dump", SETTINGS + ROWS * 50_000)
    write_file(programs / "psql", "#!/bin/sh\necho no room >&2; exit 3\n", 0o700)
    with pytest.raises(Failed, match="no room"):
        Schema("ledger", "").replace(programs / "dump")


def test_a_dump_of_a_newer_client_is_not_called_unreadable(programs: Path) -> None:
    write_file(programs / "pg_restore", "#!/bin/sh\necho 'pg_restore: error: unsupported version (1.16) in file header'; exit 1\n", 0o700)
    with pytest.raises(Failed, match="made by a newer client"):
        Dump.read(programs / "dump", programs / "dump", "ledger")
