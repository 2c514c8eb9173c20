"""The WAL archive with a real pgBackRest, on this installation's server. The tests are one story, in their order."""

import argparse
import os
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from site_of_tests import SERVICES, Site, eventually

# isort: split
from stack import services
from zvonok_tools.installation import Checkout
from zvonok_tools.pitr import archiving, health, moments, recovery
from zvonok_tools.pitr.archive import Archive
from zvonok_tools.pitr.command import back_up_if_due
from zvonok_tools.pitr.restoring import carry_acts
from zvonok_tools.pitr.server import Server, give_to_postgres
from zvonok_tools.protective_acts import Review
from zvonok_tools.system import Failed


@pytest.fixture(scope="module")
def archive(site: Site) -> Iterator[Archive]:
    class Supervised(Server):
        def control(self, verb: str) -> None:
            if verb == "stop":
                site.stop("postgres")
            else:
                (site.layout.hold / "postgres").unlink()

    # Not `tmp_path`, which PostgreSQL's account cannot enter.
    with tempfile.TemporaryDirectory() as name, pytest.MonkeyPatch.context() as patch:
        folder = Path(name)
        give_to_postgres(folder)
        patch.setenv("PGPASSWORD", services.secrets_file.load(site.layout.secrets, [])["postgres"])
        server = Supervised("15", str(site.layout.ports.postgres), Path(site.value("show data_directory")), folder)
        before = (server.data / "postgresql.auto.conf").read_text()
        # pgBackRest connects through a socket, as Debian's server has one.
        site.demo.ask(f"alter system set unix_socket_directories = '{folder}'")
        server.stop()
        server.start()
        made = Archive(server, folder / "settings.conf", folder / "pgbackrest.conf")
        made.create_settings(folder / "none")
        paths = "".join(f"\n{kind}-path={folder}" for kind in ("log", "lock", "spool"))
        made.settings.write_text(made.settings.read_text().replace("/var/lib/pgbackrest", f"{folder}/repository{paths}"))
        yield made
        server.stop()
        (server.data / "postgresql.auto.conf").write_text(before)
        server.control("start")
    services.wait_until_ready(site.layout, 180)


def enter(site: Site, number: str, name: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "pupils.csv").write_text(
            f"school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\nfive,1А,{number},{name},Ильинична,f,2019-06-01\n")
        site.demo.run("identity", "import-roster", folder)


def who_knows(site: Site, number: str) -> set[str]:
    question = f"select count(*) from {{}}.directory_pupil where roster_number = '{number}' and not ended"
    return {service for service in SERVICES if site.value(question.format(service)) == "1"}


def next_moment(site: Site) -> float:
    moment = site.value("select date_trunc('second', now()) + interval '2 seconds'")
    site.demo.ask(f"select pg_sleep_until('{moment}')")
    return moments.parsed(moment).at


def restore(site: Site, archive: Archive, target: float) -> recovery.Outcome:
    """Restores and starts the services, whose epochs and partners' numbers must end above those of before."""
    def counters() -> list[int]:
        epochs = [f"select epoch from {service}.owner_epoch" for service in SERVICES]
        return [int(site.value(sql)) for sql in [*epochs, "select last_value from ledger.partner_payment_own_number_seq"]]

    before = counters()
    review = Review(Checkout(), argparse.Namespace(leave_out=[], leave_out_from=None, list_acts=False))
    outcome = recovery.recover(Checkout(), archive, target, None, lambda server, _: carry_acts(Checkout(), review, server))
    for service in SERVICES:
        Checkout().start(service)
    eventually("every counter is ahead", lambda: all(new > old for new, old in zip(counters(), before, strict=True)))
    eventually("all have caught up", lambda: all(map(site.has_caught_up, SERVICES)))
    assert health.of_archive(archive).faults() == []
    return outcome


def drop_wal(archive: Archive) -> None:
    """With a bound of nothing, pgBackRest drops each segment as it does when the queue is full."""
    usual = archive.settings.read_text()
    archive.settings.write_text(usual.replace("4GiB", "0"))
    archive.write_config()
    archive.server.sql("select pg_logical_emit_message(true, '', ''); select pg_switch_wal()")
    eventually("the gap is reported", lambda: health.of_archive(archive).has_gap)
    archive.settings.write_text(usual)
    archive.write_config()
    archive.flush()


def test_an_empty_folder_becomes_an_archive_only_on_request(site: Site, archive: Archive) -> None:
    with pytest.raises(Failed, match="not mounted"):
        archiving.switch_on(archive, may_begin=False)
    archiving.switch_on(archive, may_begin=True)
    archiving.switch_on(archive, may_begin=False)
    assert len(archive.base_backups()) == 1 and health.of_archive(archive).faults() == []
    services.wait_until_ready(site.layout, 180)


def test_the_server_goes_to_a_moment_to_a_later_one_and_to_where_it_was(site: Site, archive: Archive) -> None:
    # At the first moment the news of a pupil is on its way to Journal. After the restore neither an outbox nor the broker has it.
    site.stop("journal")
    enter(site, "EARLY", "Рябова,Ольга")
    eventually("the others know her", lambda: who_knows(site, "EARLY") == set(SERVICES) - {"journal"})
    eventually("Identity has sent everything", lambda: site.value("select count(*) from identity.outbox") == "0")
    first = next_moment(site)
    Checkout().start("journal")
    enter(site, "LATE", "Зимина,Дарья")
    eventually("all know both", lambda: who_knows(site, "EARLY") == who_knows(site, "LATE") == set(SERVICES))
    second = next_moment(site)
    site.demo.run("identity", "set-password", "--number", "S001", "--login", "petrova")
    site.settle()
    dead_letters = site.demo.queued()[1]

    assert restore(site, archive, first).reached <= first
    assert who_knows(site, "EARLY") == set(SERVICES) and not who_knows(site, "LATE")
    assert site.value("select state from identity.protective_act where kind = 'password-changed' order by at desc limit 1") == "applied"
    assert float(site.value("select extract(epoch from max(at)) from identity.protective_act")) >= second
    enter(site, "BETWEEN", "Лосева,Анна")
    (undo,) = restore(site, archive, second).notes
    assert who_knows(site, "LATE") == set(SERVICES) and not who_knows(site, "BETWEEN")
    restore(site, archive, moments.parsed(undo.split('"')[1]).at)
    assert who_knows(site, "BETWEEN") == set(SERVICES) and not who_knows(site, "LATE")
    site.settle()
    assert "The books are right" in site.demo.run("ledger", "verify") and site.demo.queued()[1] == dead_letters
    assert os.listdir(archive.server.data.parent) == ["data"]


def test_a_failure_is_reported_while_it_lasts_and_a_gap_until_a_new_base_backup(archive: Archive) -> None:
    archive.server.sql("alter system set archive_command = 'false'; select pg_reload_conf()")
    eventually("the failure is reported", lambda: archive.server.sql("select pg_switch_wal()") and health.of_archive(archive).failure)
    assert not health.of_archive(archive).has_gap
    archiving.switch_on(archive, may_begin=False)
    eventually("the queue is archived", lambda: not health.of_archive(archive).faults())
    drop_wal(archive)
    state = health.of_archive(archive)
    assert state.has_gap and not state.failure
    back_up_if_due(archive)
    assert health.of_archive(archive).faults() == []


def test_a_moment_after_a_gap_changes_nothing_and_latest_says_where_it_stopped(site: Site, archive: Archive) -> None:
    drop_wal(archive)
    after_gap = time.time()
    enter(site, "BEYOND", "Белова,Ирина")
    with pytest.raises(Failed, match="has a gap before that time"):
        recovery.recover(Checkout(), archive, next_moment(site), None, lambda *_: None)
    eventually("all run and know her", lambda: all(map(site.has_caught_up, SERVICES)) and who_knows(site, "BEYOND") == set(SERVICES))
    outcome = restore(site, archive, moments.LATEST)
    assert outcome.reached < after_gap and not who_knows(site, "BEYOND")
    (kept,) = archive.server.data.parent.glob("data.before-restore-*")
    assert "has a gap" in outcome.notes[0] and str(kept) in outcome.notes[1]
