"""The time of a page of the API beside that of its own statements in psql.

    ZVONOK_DEMO=FILE python Tests/Benchmarks/api.py     runs it alone, on the running demo whose demo.json is named

PostgreSQL logs the statements while a page is requested, and psql then runs those same statements with the same parameters.
"""

from __future__ import annotations

import contextlib
import datetime
import re
import statistics
import subprocess
import sys
import time
import uuid
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import table
from context import Context
from installations import DemoSchool

from school import Demo  # isort: skip  (installations has made it known)
from stack.servers import wait_until  # isort: skip

GOAL: int = 3
#: A page with fewer rows is reported without a goal. The demo school has about 840 pupils.
LEAST_ROWS: int = 800
DAYS: int = 30
ROUNDS, REQUESTS = 3, 10
#: PostgreSQL decides on a prepared statement's plan after five executions.
WARMING: int = 7
OF_SCHOOL: list[str] = [
    "/identity/api/v1/schools/{place}/pupils", "/ledger/api/v1/schools/{place}/accounts",
    "/access/api/v1/schools/{place}/passages?{period}", "/ledger/api/v1/schools/{place}/movements?{period}",
    "/canteen/api/v1/schools/{place}/meals?{period}", "/journal/api/v1/schools/{place}/absences?{period}",
    "/journal/api/v1/schools/{place}/marks?{period}", "/journal/api/v1/schools/{place}/term-marks?{period}"]
OF_TOWN: list[str] = [
    "/journal/api/v1/municipalities/{place}/attendance?{period}", "/canteen/api/v1/municipalities/{place}/portions?{period}",
    "/ledger/api/v1/municipalities/{place}/free-meals?{period}"]
#: A statement in PostgreSQL's log. Its further lines begin with a tab, and its parameters follow as a detail.
LOGGED: re.Pattern[str] = re.compile(r" (\w+) LOG:  execute [^:]+: (.*\n(?:\t.*\n)*).* DETAIL:  parameters: (.*)")
PARAMETER: re.Pattern[str] = re.compile(r"\$\d+ = (NULL|'(?:[^']|'')*')")
#: How the literals of arrays begin.
ARRAYS: dict[str, str] = {"uuid[]": r"'\{[0-9a-f]{8}-", "date[]": r"'\{\d{4}-\d\d-\d\d", "timestamptz[]": r"""'\{"\d{4}-"""}


@dataclass(frozen=True)
class Statement:
    text: str
    #: As SQL literals.
    parameters: list[str]

    @property
    def types(self) -> str:
        """The log has no types. PostgreSQL infers them, but not those of the arrays that `unnest` takes."""
        return ", ".join(next((name for name, form in ARRAYS.items() if re.match(form, one)), "unknown") for one in self.parameters)


def psql(demo: Demo, script: str) -> str:
    command = ["psql", demo.facts["postgres"], "-XAtq", "--set=ON_ERROR_STOP=1"]
    return subprocess.run(command, input=script, stdout=subprocess.PIPE, text=True, check=True).stdout


@contextlib.contextmanager
def logging_statements(demo: Demo) -> Iterator[None]:
    psql(demo, "alter system set log_statement = 'all'; select pg_reload_conf(), pg_sleep(0.2);")
    try:
        yield
    finally:
        psql(demo, "alter system reset log_statement; select pg_reload_conf(), pg_sleep(0.2);")


def statements_of(demo: Demo, service: str, schools: list[str], request: Callable[[], str]) -> list[Statement]:
    """Returns the queries that read a page: each of three requests has them, and they name a school. The key's check is not among them."""
    seen: list[list[Statement]] = []
    with logging_statements(demo), open(Path(demo.facts["folders"]["logs"]) / "postgres.log", errors="replace") as log:
        for _ in range(3):
            log.seek(0, 2)
            request()
            seen.append([
                Statement(text, PARAMETER.findall(parameters)) for role, text, parameters in LOGGED.findall(log.read())
                if role == service and "directory_api_key" not in text and any(school in parameters for school in schools)])
    common = [one for one in seen[-1] if all(one.text in [other.text for other in others] for others in seen)]
    if not common:
        raise RuntimeError(f"PostgreSQL has logged no statement of {service}")
    return common


def psql_times(demo: Demo, service: str, statements: list[Statement]) -> list[float]:
    """Returns the milliseconds of the statements together, prepared and with the settings of the service's sessions."""
    script = f"set search_path = {service}; set jit = off; set random_page_cost = 1.1;\n"
    script += "".join(f"prepare page{place} ({one.types}) as {one.text};\n" for place, one in enumerate(statements))
    page = "".join(f"execute page{place} ({', '.join(one.parameters)});\n" for place, one in enumerate(statements))
    printed = psql(demo, f"{script}\\o /dev/null\n{page * WARMING}\\timing on\n{page * REQUESTS}")
    times = [float(time) for time in re.findall(r"Time: ([\d.]+) ms", printed)]
    return [sum(times[start:start + len(statements)]) for start in range(0, len(times), len(statements))]


def compared(demo: Demo, key: str, address: str, schools: list[str]) -> table.Row:
    service, opener = address.split("/")[1], demo.opener()

    def request() -> str:
        status, text = demo.request(opener, address, headers={"Authorization": f"Bearer {key}"})
        if status != 200:
            raise RuntimeError(f"{address}: {status} {text}")
        return text

    def request_time() -> float:
        began = time.perf_counter()
        request()
        return (time.perf_counter() - began) * 1000

    statements = statements_of(demo, service, schools, request)
    for _ in range(WARMING):
        page = request()
    ours, theirs = [], []
    for _ in range(ROUNDS):
        ours += [request_time() for _ in range(REQUESTS)]
        theirs += psql_times(demo, service, statements)
    rows, wait, beside = page.count('{"id":'), statistics.median(ours), statistics.median(theirs)
    goal, met = (f"at most {GOAL} times", wait <= GOAL * beside) if rows >= LEAST_ROWS else ("", None)
    name = f"{address.split('?')[0].rsplit('/', 1)[1]}, {rows:,} rows in {len(page.encode()) // 1000} kB"
    return table.Row(name, "ms", wait, goal, met, f"psql, {len(statements)} statement{'s' * (len(statements) > 1)}", beside)


def pages(demo: Demo, code: str, identity: Callable[..., str]) -> Iterator[table.Row]:
    """Measures the lists of a school or a municipality with a key of its own. `identity` runs a command of that service."""
    [[place, is_town, day]] = demo.ask(
        f"select id, is_municipality, (now() at time zone time_zone)::date from identity.school where code = '{code}'")
    schools = [place, *(line[0] for line in demo.ask(f"select id from journal.directory_school where municipality_id = '{place}'"))]
    addresses, scopes = (OF_TOWN, ["town"]) if is_town == "t" else (OF_SCHOOL, ["roster", "passages", "money", "meals", "journal"])
    today, name = datetime.date.fromisoformat(day), f"Benchmark {uuid.uuid4()}"
    key = identity(
        "api-key", "issue", "--school", code, "--name", name, "--last-day", str(today + datetime.timedelta(days=1)),
        *(f"--scope={scope}" for scope in scopes)).strip()
    [[key_id, number]] = demo.ask(f"select id, number from identity.api_key where name = '{name}'")
    try:
        for address in addresses:
            known = f"select 1 from {address.split('/')[1]}.directory_api_key where id = '{key_id}'"
            wait_until("the service knows the key", 60, lambda known=known: bool(demo.ask(known)))
            period = f"from={today - datetime.timedelta(days=DAYS)}&to={today}"
            yield compared(demo, key, address.format(place=place, period=period), schools)
    finally:
        identity("api-key", "revoke", number)


def measure() -> Iterator[table.Row]:
    demo = Demo(stays_connected=True)
    yield from pages(demo, "demo", lambda *words: demo.run("identity", *words))


def api(context: Context) -> Iterator[table.Row]:
    DemoSchool.running(context).quiet()
    yield from measure()


def benchmarks() -> dict[str, Callable[[Context], Iterator[table.Row]]]:
    """By name."""
    return {"api": api}


if __name__ == "__main__":
    measured = list(measure())
    print(table.text(measured))
    sys.exit(any(row.met is False for row in measured))
