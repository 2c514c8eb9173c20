"""A program's copy of a school, which it keeps through a client that openapi-python-client generates from the served documents."""

import datetime
import importlib
import json
import os
import ssl
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import UUID

from school import Demo

GENERATOR: Path = Path(__file__).resolve().parents[2] / ".run-tools" / "generator" / "bin" / "openapi-python-client"
SERVICES: list[str] = ["identity", "access", "ledger", "canteen", "journal"]

Row = dict[str, Any]


@dataclass(frozen=True)
class Resource:
    """A list of the API, as an OpenAPI document describes it."""

    service: str
    scope: str
    #: «school» or «municipality»; None if the path names neither.
    place: str | None
    is_dated: bool


def generate(demo: Demo, folder: Path) -> dict[str, Resource]:
    """Writes a package `zvonok_<service>` for each service into the folder, and returns the lists by their operations."""
    resources: dict[str, Resource] = {}
    # The hooks would only format the generated code.
    (folder / "config.json").write_text(json.dumps({"post_hooks": []}))
    for service in SERVICES:
        status, text = demo.request(demo.opener(), f"/{service}/openapi.json")
        assert status == 200, text
        (folder / f"{service}.json").write_text(text)
        done = subprocess.run(
            [GENERATOR, "generate", "--path", f"{service}.json", "--config", "config.json", "--meta", "none", "--fail-on-warning",
             "--output-path", f"zvonok_{service}"], cwd=folder, capture_output=True, text=True, check=False,
            env={name: value for name, value in os.environ.items() if name != "LD_PRELOAD"})
        assert done.returncode == 0, done.stdout + done.stderr
        for path, item in json.loads(text)["paths"].items():
            if path.startswith(f"/{service}/api/"):
                place = next((one["name"] for one in item["parameters"]), None)
                is_dated = any(one["name"] == "from" for one in item["get"]["parameters"])
                resources[item["get"]["operationId"]] = Resource(service, item["get"]["tags"][0], place, is_dated)
    return resources


class Copy:
    """The rows of every list by their identifiers. The generated packages must be importable."""

    def __init__(self, demo: Demo, resources: dict[str, Resource], places: dict[str, str], keys: dict[str, str]) -> None:
        """`places` has the identifiers of the «school» and the «municipality», and `keys` the secret of each."""
        self.resources: dict[str, Resource] = resources
        self.places: dict[str, str] = places
        self.rows: dict[str, dict[str, Row]] = {operation: {} for operation in resources}
        trusted = ssl.create_default_context(cafile=demo.facts["authority"])
        self.clients: dict[tuple[str, str], Any] = {
            (service, place): importlib.import_module(f"zvonok_{service}").AuthenticatedClient(
                base_url=demo.facts["address"], token=key, verify_ssl=trusted, raise_on_unexpected_status=True)
            for service in SERVICES for place, key in keys.items()}

    def close(self) -> None:
        for client in self.clients.values():
            client.get_httpx_client().close()

    def pages(self, operation: str, first: datetime.date, last: datetime.date, **filters: object) -> Iterator[list[Row]]:
        """Makes one request for each page."""
        resource = self.resources[operation]
        module = importlib.import_module(f"zvonok_{resource.service}.api.{resource.scope}.{operation}")
        arguments = filters | {"client": self.clients[resource.service, resource.place or "school"]}
        if resource.place:
            arguments[resource.place] = UUID(self.places[resource.place])
        if resource.is_dated:
            arguments |= {"from_": first, "to": last}
        while True:
            answer = module.sync_detailed(**arguments)
            assert answer.status_code == 200, f"{operation}: {answer.content.decode()}"
            yield [row.to_dict() for row in answer.parsed.data]
            if not answer.parsed.has_more:
                return
            arguments["cursor"] = answer.parsed.next_cursor

    def replace(self, operation: str, first: datetime.date, last: datetime.date) -> None:
        """Drops the rows that the period covers, and stores what the list has instead. A row that comes twice fails."""
        def is_covered(row: Row) -> bool:
            if not self.resources[operation].is_dated:
                return True
            if "year" in row:
                return school_year(first) <= row["year"] <= school_year(last)
            if "month" in row:
                return str(first.replace(day=1)) <= row["month"] <= str(last)
            return str(first) <= row["day"] <= str(last)

        kept = {key: row for key, row in self.rows[operation].items() if not is_covered(row)}
        for page in self.pages(operation, first, last):
            for row in page:
                assert row["id"] not in kept, f"{operation} repeats {row}"
                kept[row["id"]] = row
        self.rows[operation] = kept


def school_year(day: datetime.date) -> int:
    return day.year - (day.month < 9)
