"""Backup, drill and restore against running services."""

import re
import subprocess
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from site_of_tests import SERVICES, Site, eventually, is_alive

# isort: split
from stack import services


@pytest.fixture(scope="module", autouse=True)
def backed_up(site: Site) -> None:
    site.deploy("backup", "all")


def outcome(site: Site, service: str, task: str) -> list[str]:
    return site.demo.ask(f"select last_failed, succeeded_at is not null from {service}.backup_outcome where task = '{task}'")[0]


def dump_with(site: Site, service: str, change: str, file: Path) -> Path:
    """The service's newest backup, changed in a database of its own."""
    other = site.demo.facts["postgres"].replace("dbname=zvonok", "dbname=changed")
    site.demo.ask("create database changed")
    try:
        subprocess.run(["pg_restore", "--exit-on-error", "--dbname", other, site.newest_backup(service)], check=True)
        subprocess.run(["psql", "-Xqc", f"set search_path = {service}; {change}", other], check=True)
        subprocess.run(["pg_dump", "-Fc", "--schema", service, "--file", file, other], check=True)
    finally:
        site.demo.ask("drop database changed")
    return file


@contextmanager
def untouched(site: Site, service: str) -> Iterator[None]:
    """What is newer than every backup is still there afterwards, and the service works."""
    site.demo.ask(f"insert into {service}.inbox (queue, message_id) values ('after the backup', gen_random_uuid())")
    state = f"""
        select (select count(*) from {service}.inbox where queue = 'after the backup'),
            (select string_agg(id::text, ',') from {service}.directory_school), (select count(*) from {service}.migration)"""
    before = site.demo.ask(state)
    yield
    assert site.demo.ask(state) == before
    services.wait_until_ready(site.layout, 180)


def test_a_backup_is_private_and_reported(site: Site) -> None:
    for service in SERVICES:
        file = site.newest_backup(service)
        assert file.stat().st_mode & 0o077 == file.parent.stat().st_mode & 0o077 == 0
        assert site.value(f"select size_bytes from {service}.backup_outcome where task = 'backup'") == str(file.stat().st_size)


def test_old_backups_go_only_after_a_good_one(site: Site, tmp_path: Path) -> None:
    folder = tmp_path / "access"
    folder.mkdir()
    old = ["access-20200101T020000Z.dump", "before-restore-20200101T090000Z.dump"]
    kept = ["access-20200301T020000Z.dump", "access-20200301T120000Z.dump", "access-mine.dump"]
    for name in old + kept:
        (folder / name).write_text("")
    site.demo.ask("create table access.not_ours ()")
    try:
        assert "permission denied" in site.refused("backup", "access", "--folder", tmp_path, "--keep-days", "2")
    finally:
        site.demo.ask("drop table access.not_ours")
    assert {file.name for file in folder.iterdir()} == {*old, *kept, ".lock"}
    assert outcome(site, "access", "backup") == ["t", "t"]
    site.deploy("backup", "access", "--folder", tmp_path, "--keep-days", "2")
    left = {file.name for file in folder.glob("*.dump")}
    assert len(left) == 4 and left > set(kept)
    assert outcome(site, "access", "backup") == ["f", "t"]


def test_the_drill_passes_for_every_service_and_leaves_nothing(site: Site) -> None:
    with untouched(site, "ledger"):
        site.deploy("drill", "all")
    assert [outcome(site, service, "drill") for service in SERVICES] == [["f", "t"]] * 6
    scratch = site.demo.facts["postgres"].replace("dbname=zvonok", "dbname=zvonok_drill")
    left = "select count(*) from pg_depend where refobjid in (select oid from pg_namespace where nspowner <> 10 and nspname <> 'public')"
    assert subprocess.run(["psql", "-XAtc", left, scratch], capture_output=True, text=True, check=True).stdout == "0\n"


@pytest.mark.parametrize(("service", "change", "complaint"), [
    ("ledger", "update meals_account set balance = balance + 1", "The books are wrong"),
    ("identity", "insert into second_factor select id, 'sealed elsewhere', now(), now() from person limit 1", "Neither secrets.key"),
])
def test_the_drill_fails_on_wrong_data(site: Site, tmp_path: Path, service: str, change: str, complaint: str) -> None:
    (tmp_path / service).mkdir()
    dump_with(site, service, change, tmp_path / service / f"{service}-20261226T020000Z.dump")
    assert complaint in site.refused("drill", service, "--folder", tmp_path, "--admin", site.demo.facts["postgres"])
    assert outcome(site, service, "drill")[0] == "t"


def test_what_is_no_whole_dump_of_this_service_is_refused_while_it_runs(site: Site, tmp_path: Path) -> None:
    whole = site.newest_backup("access").read_bytes()
    (tmp_path / "cut").write_bytes(whole[:-200])
    (tmp_path / "text").write_text("drop schema access cascade;")
    subprocess.run(["pg_dump", "-Fc", "--schema-only", "-n", "access", "-f", tmp_path / "bare", site.demo.facts["postgres"]], check=True)
    foreign = dump_with(site, "access", "update directory_school set id = gen_random_uuid()", tmp_path / "foreign")
    process = is_alive(site.layout.pids / "access")
    with untouched(site, "access"):
        for file, complaint in [
            (tmp_path / "cut", "no readable dump"), (tmp_path / "text", "no readable dump"), (tmp_path / "missing", "no readable dump"),
            (tmp_path / "bare", "holds no data"), (site.newest_backup("canteen"), "it holds canteen"), (foreign, "another installation's"),
        ]:
            assert complaint in site.refused("restore", "access", "--from", file)
    assert is_alive(site.layout.pids / "access") == process


@pytest.mark.parametrize(("change", "complaint"), [
    ("insert into migration (series, number, name, checksum) values ('access', 999, '999-later', '')", "it is too old"),
    ("create table public.outside (id int primary key); create table half (id int references public.outside)", "cannot be loaded"),
])
def test_a_dump_that_fails_on_the_way_destroys_nothing(site: Site, tmp_path: Path, change: str, complaint: str) -> None:
    dump = dump_with(site, "access", change, tmp_path / "dump")
    with untouched(site, "access"):
        assert complaint in site.refused("restore", "access", "--from", dump)


def test_the_empty_backups_of_a_new_machine_do_not_hide_the_real_one(site: Site, tmp_path: Path) -> None:
    def next_partner_number() -> int:
        return int(site.value("select nextval('ledger.partner_payment_own_number_seq')"))

    site.deploy("backup", "ledger", "--folder", tmp_path)
    lost_number = next_partner_number()
    site.lose("ledger")
    for _night in range(2):
        site.deploy("backup", "ledger", "--folder", tmp_path)
    real = min(tmp_path.glob("ledger/ledger-*"))
    assert f"has no school, but {real.name} has" in site.refused("restore", "ledger", "--folder", tmp_path, "--other-schools")
    assert f"from {real}" in site.deploy("restore", "ledger", "--folder", tmp_path, "--skip-empty")
    assert next_partner_number() > lost_number
    real.write_text("damaged")
    assert "an older backup cannot be checked" in site.refused("restore", "ledger", "--folder", tmp_path, "--skip-empty")
    real.unlink()
    assert "Bring the real backups" in site.refused("restore", "ledger", "--folder", tmp_path, "--skip-empty")


def test_a_copy_that_is_still_connected_stops_the_restore(site: Site) -> None:
    secrets = services.secrets_file.load(site.layout.secrets, [])
    conninfo = services.connection(site.layout, "access", secrets["postgres.access"])
    with untouched(site, "access"), subprocess.Popen(["psql", "-Xq", conninfo], stdin=subprocess.PIPE):
        assert "stop every copy of access" in site.refused("restore", "access")


def test_a_restored_reader_learns_what_it_missed_and_a_restored_owner_wins(site: Site, tmp_path: Path) -> None:
    def known_to(service: str) -> bool:
        return site.value(f"select count(*) from {service}.directory_pupil where roster_number = 'P3' and not ended") == "1"

    (tmp_path / "pupils.csv").write_text(
        "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\nfive,1А,P3,Орлова,Нина,Петровна,f,2019-05-01\n")
    site.demo.run("identity", "import-roster", tmp_path, "--wait")
    eventually("all know the new pupil", lambda: all(map(known_to, SERVICES)))
    site.deploy("restore", "journal")
    assert known_to("journal")
    said = site.deploy("restore", "identity")
    assert re.search(r"what it accepted after [\d-]{10} [\d:]{8} is lost\. Tell the schools", said)
    eventually("all have forgotten her with Identity", lambda: not any(map(known_to, SERVICES)))
    assert list((site.layout.folder / "backups" / "identity").glob("before-restore-*.dump"))


def test_each_restore_of_one_backup_gets_a_new_epoch_and_keeps_the_metrics(site: Site) -> None:
    def epoch() -> int:
        return int(site.value("select epoch from access.owner_epoch"))

    def reports_backup() -> bool:
        with urllib.request.urlopen(site.demo.facts["services"]["access"]["health"] + "/metrics", timeout=30) as answer:
            values = dict(line.rsplit(" ", 1) for line in answer.read().decode().splitlines() if not line.startswith("#"))
        return float(values.get("zvonok_backup_success_timestamp_seconds", 0)) > 0

    first = epoch()
    site.deploy("restore", "access")
    second = epoch()
    eventually("the metrics tell of the backup", reports_backup)
    site.lose("access")
    site.deploy("restore", "access")
    assert first < second < epoch()
    assert site.value("select count(*) from access.directory_school") == "1"


def test_an_owner_that_has_lost_its_data_is_named_and_not_waited_for(site: Site) -> None:
    site.lose("identity")
    assert re.search("journal still waits for .*identity", site.deploy("restore", "journal"))
    assert site.value("select count(*) from identity.outbox") == "0"
    site.deploy("restore", "identity")
    eventually("Journal catches up", lambda: site.has_caught_up("journal"))


def test_a_restore_republishes_only_what_nobody_asks_for(site: Site) -> None:
    assert re.findall(r"(\w+): \d+ messages for (\S+)", site.deploy("restore", "canteen")) == [("ledger", "canteen.ledger")]


def test_a_restore_starts_no_program_older_than_the_previous_release(site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    epoch = site.value("select epoch from canteen.owner_epoch")
    (tmp_path / "Canteen").write_text("#!/bin/sh\necho 1.1.0\n")
    (tmp_path / "Canteen").chmod(0o755)
    monkeypatch.setenv("ZVONOK_BIN", str(tmp_path))
    assert "nothing is changed, because these programs are older" in site.refused("restore", "canteen")
    assert site.value("select epoch from canteen.owner_epoch") == epoch
