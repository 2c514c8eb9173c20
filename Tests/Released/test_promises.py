"""What the newest release promised to programs, operators and browsers keeps working."""

from __future__ import annotations

import json
import tomllib
from pathlib import Path
from typing import Any

import exports
import interface
import pytest
import till_protocol
import tool_flags
from installation import ROOT, SERVICES, Installation, StoredData, kept

TABLES = tomllib.loads(Path(__file__).with_name("promised.toml").read_text())
#: By table of promised.toml, the entries of all its lists.
PROMISED = {table: [entry for entries in lists.values() for entry in entries] for table, lists in TABLES.items()}


def routes(documents: list[dict[str, Any]], calls: set[str]) -> interface.Interface:
    parts = [interface.of_openapi(document, calls) for document in documents]
    return interface.Interface(
        offers={line for part in parts for line in part.offers}, demands={line for part in parts for line in part.demands},
        choices={name: values for part in parts for name, values in part.choices.items()})


def assert_none(broken: list[str] | set[str]) -> None:
    assert not broken, "\n".join(sorted(broken))


def test_listeners_and_devices_find_their_messages(released: Path) -> None:
    """Every release is compared, because its messages may still wait in a queue."""
    today = json.loads((ROOT / "Shared" / "Events" / "asyncapi.json").read_text())
    assert_none(interface.of_asyncapi(kept(released, "asyncapi")).broken_by(interface.of_asyncapi(today)))


@pytest.mark.newest
@pytest.mark.parametrize("service", SERVICES)
def test_scripts_find_their_commands(opened: StoredData, released: Path, service: str) -> None:
    today = opened.program(service, "--experimental-dump-help")
    assert_none(interface.of_help(kept(released, f"help-{service}")).broken_by(interface.of_help(today)))


@pytest.mark.newest
@pytest.mark.parametrize("service", SERVICES)
def test_configurations_find_their_keys(opened: StoredData, released: Path, service: str) -> None:
    today = opened.program(service, "settings", "--json")
    assert_none(interface.of_settings(kept(released, f"settings-{service}")).broken_by(interface.of_settings(today)))


@pytest.mark.newest
def test_the_tools_keep_their_flags(opened: StoredData, released: Path) -> None:
    assert_none(set(kept(released, "tools")) - tool_flags.flags(opened))


@pytest.mark.newest
def test_promised_routes_keep_their_inputs(documents: list[dict[str, Any]], released: Path) -> None:
    calls = {interface.call_of(*entry.split()) for entry in PROMISED["inputs"]}
    before, today = routes([kept(released, f"openapi-{service}") for service in SERVICES], calls), routes(documents, calls)
    assert_none(calls - today.offers)
    assert_none(before.broken_by(today))


@pytest.mark.newest
def test_the_public_documents_list_the_promised_routes_alone(opened: StoredData) -> None:
    listed = {
        f"{method.upper()} {path}" for service in SERVICES for path, item in json.loads(opened.command(service, "openapi"))["paths"].items()
        for method in interface.METHODS if method in item and interface.API not in path}
    assert listed == {entry for name in ("tills", "payment-partners", "forms") for entry in TABLES["inputs"][name]}


@pytest.mark.newest
def test_addresses_that_people_hold_stay(documents: list[dict[str, Any]]) -> None:
    wanted = {interface.call_of("GET", entry.partition("?")[0]): entry.partition("?")[2] for entry in PROMISED["addresses"]}
    queries = {f"{call} query {name}" for call, query in wanted.items() for name in query.split("&") if name}
    today = routes(documents, set(wanted))
    assert_none({*wanted, *queries} - today.offers)
    needed = {line for line in today.demands if " needs query " in line and interface.API not in line}
    assert_none({line for line in needed if line.replace(" needs ", " ") not in queries})


@pytest.mark.newest
@pytest.mark.parametrize("address", PROMISED["workers"])
def test_browsers_find_their_service_worker(installation: Installation, address: str) -> None:
    with installation.demo.opener().open(installation.demo.facts["address"] + address, timeout=90) as answer:
        assert (answer.url.endswith(address), answer.headers.get_content_type()) == (True, "text/javascript")


@pytest.mark.newest
def test_a_till_sells_and_gets_the_fields_that_it_got(installation: Installation, released: Path) -> None:
    assert_none(set(kept(released, "till")) - till_protocol.answered_fields(installation))


@pytest.mark.newest
def test_exports_keep_their_files_and_columns(installation: Installation, released: Path) -> None:
    assert_none(set(kept(released, "exports")) - exports.columns(installation.demo))
