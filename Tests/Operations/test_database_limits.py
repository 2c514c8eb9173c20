"""`zvonok-setup --size` against a PostgreSQL of its own, whose files are laid out like Debian's."""

import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest
import site_of_tests  # noqa: F401

# isort: split
from zvonok_tools.pitr.replay import shut_down
from zvonok_tools.pitr.server import Server, as_postgres, give_to_postgres
from zvonok_tools.setup import limits, sizes
from zvonok_tools.system import Failed


def restart(server: Server) -> None:
    shut_down(server)
    as_postgres(server.program("pg_ctl"), "start", "-D", server.data, "--log", server.sockets / "log")


def add_line(server: Server, line: str) -> None:
    with open(server.data / "postgresql.conf", "a") as file:
        print(line, file=file)


def settings(server: Server) -> list[str]:
    return server.sql("show max_connections; show shared_buffers; show max_wal_size").split()


@pytest.fixture
def server() -> Iterator[Server]:
    with tempfile.TemporaryDirectory(dir="/tmp") as name:
        server = Server("15", "5432", Path(name) / "data", Path(name))
        give_to_postgres(server.sockets)
        as_postgres(server.program("initdb"), "--no-sync", "-U", "postgres", server.data)
        (server.data / "conf.d").mkdir()
        give_to_postgres(server.data / "conf.d")
        add_line(server, f"listen_addresses = ''\nunix_socket_directories = '{name}'\nfsync = off\ninclude_dir = 'conf.d'")
        restart(server)
        try:
            yield server
        finally:
            shut_down(server)


def test_the_limits_follow_the_size_and_the_operators_stay(server: Server, capsys: pytest.CaptureFixture[str]) -> None:
    assert not limits.write_for_database(1, server.sql)
    assert limits.write_for_database(5, server.sql)
    assert limits.write_for_database(5, server.sql), "an interrupted run still owes the restart"
    restart(server)
    assert settings(server) == ["108", "256MB", "1152MB"]
    assert not limits.write_for_database(5, server.sql) and capsys.readouterr().out == ""

    # The operator's line stands before the included folder, whose file would override it.
    config = server.data / "postgresql.conf"
    config.write_text(config.read_text().replace("shared_buffers = 128MB", "shared_buffers = 64MB"))
    server.sql("alter system set max_connections = 50")
    assert limits.write_for_database(9, server.sql) and capsys.readouterr().out.count(" stays; ") == 2
    restart(server)
    assert settings(server) == ["50", "64MB", "1280MB"]

    (server.data / "conf.d" / limits.DATABASE_FILE).write_text("max_wal_size = 3GB\n")
    assert not limits.write_for_database(20, server.sql) and "as you have edited it" in capsys.readouterr().out
    restart(server)
    assert settings(server) == ["50", "64MB", "3GB"]


@pytest.mark.parametrize("line", ["work_mem = plenty", "wrok_mem = 4MB", "work_mem = = 4MB"])
def test_a_faulty_configuration_causes_no_restart(server: Server, line: str) -> None:
    add_line(server, line)
    with pytest.raises(Failed, match=r"postgresql\.conf:\d+"):
        limits.write_for_database(5, server.sql)


def test_a_folder_that_is_not_included_is_reported(server: Server, capsys: pytest.CaptureFixture[str]) -> None:
    config = server.data / "postgresql.conf"
    config.write_text(config.read_text().replace("\ninclude_dir", "\n#include_dir"))
    assert not limits.write_for_database(5, server.sql) and "needs include_dir" in capsys.readouterr().out


def test_the_buffers_fit_the_machine() -> None:
    assert [sizes.of_database(100, memory)["shared_buffers"] for memory in (256, 4096, 65536)] == ["128MB", "1024MB", "3296MB"]
