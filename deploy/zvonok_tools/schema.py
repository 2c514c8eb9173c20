"""A service's schema, reached as the service's own role: nothing here can touch another service's data."""

import contextlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import IO, Any

import psycopg2
from psycopg2.extensions import make_dsn, parse_dsn

from .system import ERRORS, Failed, run, wait_for

# The role may drop its schema but not make it again, so the schema stays and everything in it goes. Tables come first: their sequences
# cannot be dropped alone.
EMPTY_SCHEMA = """
set local client_min_messages = error;
set local lock_timeout = '60s';
do $$
declare found_one record;
begin
    loop
        select object.type, object.identity into found_one
        from pg_depend d, pg_identify_object(d.classid, d.objid, 0) object
        where d.refclassid = 'pg_namespace'::regclass and d.refobjid = '{schema}'::regnamespace and d.deptype = 'n'
        order by object.type <> 'table' limit 1;
        exit when not found;
        execute format('drop %s %s cascade', replace(found_one.type, 'statistics object', 'statistics'), found_one.identity);
    end loop;
end $$;
"""
#: pg_restore 17 and later sets this whatever the server's version is, and an older server refuses the name.
NEWER_SETTING = b"SET transaction_timeout = 0;\n"
IF_KNOWN = b"select set_config(name, '0', false) from pg_settings where name = 'transaction_timeout';\n"


def copy_script(script: IO[bytes], target: IO[bytes]) -> None:
    """Passes on a script of pg_restore so that a server older than the client accepts it. Only its opening settings are looked at."""
    for line in script:
        target.write(IF_KNOWN if line == NEWER_SETTING else line)
        if line.startswith(b"SET client_encoding"):
            break
    shutil.copyfileobj(script, target)


def parsed(conninfo: str) -> dict[str, str]:
    try:
        return parse_dsn(conninfo)
    except psycopg2.ProgrammingError:
        # libpq's own text quotes the string, which may hold a password.
        raise Failed("a connection string is like «host=db dbname=zvonok user=ledger password=…»; this one cannot be read") from None


def query(parameters: dict[str, str], sql: str, *values: object) -> list[Any]:
    """The rows of one statement, which commits by itself."""
    with contextlib.closing(psycopg2.connect(make_dsn(**parameters))) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute(sql, values or None)
        return cursor.fetchall() if cursor.description else []


def without_password(parameters: dict[str, str]) -> tuple[str, dict[str, str]]:
    """A connection string for a command line, and the environment that has its password."""
    conninfo = make_dsn(**{key: value for key, value in parameters.items() if key != "password"})
    return conninfo, {"PGPASSWORD": parameters["password"]} if "password" in parameters else {}


class Schema:
    def __init__(self, service: str, conninfo: str) -> None:
        self.name = service
        # Of several hosts the primary, as the service chooses.
        self.parameters = {"target_session_attrs": "read-write", "connect_timeout": "20", **parsed(conninfo)}
        self.parameters["application_name"] = "zvonok-tools"

    @property
    def conninfo(self) -> str:
        return make_dsn(**self.parameters)

    def query(self, sql: str, *values: object) -> list[Any]:
        return query(self.parameters, sql, *values)

    @contextlib.contextmanager
    def session(self) -> Iterator[Any]:
        """Gives a cursor without time limits. A transaction that it begins and does not commit is rolled back."""
        with contextlib.closing(psycopg2.connect(self.conninfo)) as connection:
            connection.autocommit = True
            cursor = connection.cursor()
            cursor.execute("set statement_timeout = 0; set idle_in_transaction_session_timeout = 0")
            yield cursor

    def exists(self) -> bool:
        return self.query("select to_regnamespace(%s) is not null", self.name)[0][0]

    def has_table(self, table: str) -> bool:
        return self.query("select to_regclass(%s) is not null", f"{self.name}.{table}")[0][0]

    def rows(self, table: str, columns: str = "*") -> list[Any]:
        """None of a table that is missing or damaged: a restore must not depend on what it replaces."""
        try:
            return self.query(f"select {columns} from {self.name}.{table}")
        except (psycopg2.ProgrammingError, psycopg2.InternalError):
            return []

    def other_sessions(self) -> list[str]:
        """From where the service's role is connected, these tools apart."""
        rows = self.query("""
            select distinct application_name || ' from ' || coalesce(host(client_addr), 'the server') from pg_stat_activity
            where usename = current_user and datname = current_database() and application_name <> 'zvonok-tools'""")
        return [row[0] for row in rows]

    def refuse_other_sessions(self) -> None:
        def are_gone() -> None:
            if sessions := self.other_sessions():
                raise Failed(f"stop every copy of {self.name} first; still connected: {', '.join(sessions)}")

        # The server notices a moment later that a process has left.
        wait_for(are_gone, seconds=5)

    def dump(self, target: Path, *options: str) -> None:
        conninfo, environment = without_password(self.parameters)
        run("pg_dump", "--format=custom", "--schema", self.name, *options, "--file", target, "--dbname", conninfo, environment=environment)

    def empty(self) -> None:
        self.query(EMPTY_SCHEMA.format(schema=self.name))

    def replace(self, dump: Path, afterwards: str = "") -> None:
        """Puts a dump in the place of what the schema holds and runs `afterwards`, all in one transaction."""
        conninfo, environment = without_password(self.parameters)
        with tempfile.TemporaryFile("w+", errors="replace") as errors:
            psql = subprocess.Popen(
                ["psql", "-Xq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=terse", "--dbname", conninfo], env=os.environ | environment,
                stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=errors)
            assert psql.stdin
            is_whole = False
            try:
                psql.stdin.write(f"begin;\n{EMPTY_SCHEMA.format(schema=self.name)}".encode())
                script = ["pg_restore", "--schema", self.name, "--no-owner", "--no-privileges", "--file", "-", str(dump)]
                with subprocess.Popen(script, stdout=subprocess.PIPE, stderr=errors) as reader:
                    assert reader.stdout
                    copy_script(reader.stdout, psql.stdin)
                is_whole = reader.returncode == 0
                # Only a whole script is followed by a commit; at the end of any other psql rolls back.
                if is_whole:
                    psql.stdin.write(f"{afterwards};\ncommit;\n".encode())
            except BrokenPipeError:
                is_whole = False
            finally:
                with contextlib.suppress(BrokenPipeError):
                    psql.stdin.close()
                psql.wait()
            if psql.returncode != 0 or not is_whole:
                errors.seek(0)
                raise Failed(f"the dump of {self.name} cannot be loaded:\n{errors.read()[:2000].strip()}")

    def analyze(self) -> None:
        """A dump has no statistics, and queries are slow without them."""
        tables = self.query("select format('%%I.%%I', schemaname, tablename) from pg_tables where schemaname = %s", self.name)
        self.query("analyze " + ", ".join(row[0] for row in tables))

    def record_success(self, task: str, size: int, seconds: float) -> None:
        """For the service's metrics."""
        self.record(
            "values (%s, false, now(), %s, %s) on conflict (task) do update set (last_failed, succeeded_at, size_bytes, duration_seconds) ="
            " (false, excluded.succeeded_at, excluded.size_bytes, excluded.duration_seconds)", task, size, seconds)

    @contextlib.contextmanager
    def recording_failure(self, task: str) -> Iterator[None]:
        try:
            yield
        except BaseException:
            # Where the database itself is away, the age of the last success tells.
            with contextlib.suppress(*ERRORS):
                self.record("values (%s, true) on conflict (task) do update set last_failed = true", task)
            raise

    def record(self, rest: str, *values: object) -> None:
        # The backup before an upgrade may meet a schema that does not have the table yet.
        if self.has_table("backup_outcome"):
            self.query(f"insert into {self.name}.backup_outcome {rest}", *values)
