"""The decisions of a restore that need no server."""

import argparse
import sys
from pathlib import Path

import pytest
from repository import ROOT

# zvonok_tools imports Debian's psycopg2.
sys.path += [str(ROOT / "deploy"), "/usr/lib/python3/dist-packages"]
from zvonok_tools import after_restore, restore  # noqa: E402
from zvonok_tools.installation import Installation  # noqa: E402
from zvonok_tools.pitr import health, moments, recovery  # noqa: E402
from zvonok_tools.pitr.archive import Archive, BaseBackup, read_ini  # noqa: E402
from zvonok_tools.pitr.server import Server  # noqa: E402
from zvonok_tools.protective_acts import Review  # noqa: E402
from zvonok_tools.setup import staging  # noqa: E402
from zvonok_tools.system import Failed  # noqa: E402


def test_a_time_is_read_in_its_usual_spellings_and_never_without_its_offset() -> None:
    spellings = ["2026-12-26 11:40+03", "2026-12-26T08:40:00Z", " 26.12.2026  11:40 +03:00", "2026-12-26 3:40:00.0-0500"]
    spellings += [f"2026-12-26 {time}" for time in ("11:40+3", "11:40 MSK", "11:40 мск", "13:40 UTC+5", "8:40 UTC", "14:10+5:30")]
    assert {moments.parsed(text).at for text in [*spellings, moments.printed(1_798_274_400)]} == {1_798_274_400}
    for wrong in ["", "2026-12-26 11:40", "2026-12-26+03", "11:40+03", "2026-02-30 11:40+03", "2026-12-26 11:40+99", "yesterday"]:
        with pytest.raises(argparse.ArgumentTypeError):
            moments.parsed(wrong)


def test_a_time_is_answered_in_the_offset_that_was_typed() -> None:
    typed = moments.parsed("2026-12-26 11:40+07")
    with pytest.raises(Failed, match=r"begins at 2026-12-26 11:41:00\+07:00"):
        recovery.base_for(typed.at, [BaseBackup("", int(typed.at) + 59, "", "", 1, 0)], typed.zone)


@pytest.mark.parametrize("services", [["ledger"], ["canteen"], ["ledger", "canteen"]])
def test_lost_sales_are_promised_back_only_if_one_service_remembers_them(
    services: list[str], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setattr(after_restore, "data_checks", lambda *_: [])
    after_restore.conclude(Installation(), Review(Installation(), argparse.Namespace()), dict.fromkeys(services, "noon"), [], "")
    said = capsys.readouterr().out
    assert ("/canteen/sales/differences" in said, "neither charged" in said) == (len(services) == 1, len(services) == 2)


@pytest.mark.parametrize(("services", "page", "phrases"), [
    (["identity"], "backup.md", ["the schools must repeat them"]),
    (["ledger"], "backup.md", ["only she can load the caterer's statements again"]),
    (["ledger", "canteen"], "backup.md", ["only she can load the caterer's statements again"]),
    (["canteen"], "backup.md", ["Tell each school's accountant"]),
])
def test_a_restore_names_what_the_manual_leaves_to_people(
    services: list[str], page: str, phrases: list[str], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setattr(after_restore, "data_checks", lambda *_: [])
    after_restore.conclude(Installation(), Review(Installation(), argparse.Namespace()), dict.fromkeys(services, "noon"), [], "")
    said = capsys.readouterr().out
    manual = " ".join((ROOT / "deploy/manual" / page).read_text().split())
    assert [phrase for phrase in phrases if phrase not in said or phrase not in manual] == []


def test_a_restore_starts_from_the_last_base_backup_that_had_surely_ended() -> None:
    bases = [BaseBackup("", ended_at, "", "", 1, 0) for ended_at in (100, 200)]
    assert [recovery.base_for(target, bases).ended_at for target in (101, 200.5, 201, moments.LATEST)] == [100, 100, 200, 200]
    for target, known, complaint in [(100, bases, "begins at"), (1e11, bases, "future"), (moments.LATEST, [], "no base backup")]:
        with pytest.raises(Failed, match=complaint):
            recovery.base_for(target, known)


def test_segments_are_counted_across_the_carry_in_their_names() -> None:
    assert [health.segment_number(f"00000003{name}", 2**24) for name in ("00000000000000FF", "0000000100000000")] == [255, 256]


def test_a_handmade_archive_keeps_its_place_and_passphrase_and_gets_the_limits(tmp_path: Path) -> None:
    (tmp_path / "own").write_text("[global]\nrepo1-path=/mnt/wal\nrepo1-retention-full=2\nrepo1-cipher-pass=a%b=:#\n[zvonok]\n")
    Archive(Server("15", "5432", tmp_path), tmp_path / "new").create_settings(tmp_path / "own")
    assert dict(read_ini(tmp_path / "new")["global"]) == {
        "repo1-path": "/mnt/wal", "repo1-cipher-pass": "a%b=:#", "repo1-retention-full-type": "time", "repo1-retention-full": "14",
        "archive-push-queue-max": "4GiB"}


def test_a_staging_copy_keeps_only_settings_that_are_known_to_be_harmless() -> None:
    outside = [
        "mail.url", "mail.returnsBox", "gateway.url", "push.hosts", "acquirer.secret", "gosuslugi.protocol", "bridge.port", "mqtt.address",
        "rabbitmq.url", "rabbitmq.management", "postgres.url", "sms.sender", "sms.url", "invented.later"]
    harmless = {"school.timeZone": "Asia/Omsk", "gosuslugi.snilsKey": "key"}
    real = dict.fromkeys([*outside, "secrets.key"], "real") | harmless
    assert staging.without_outside_calls("ledger", real) == harmless
    assert staging.without_outside_calls("identity", real) == harmless | {"secrets.key": "real"}
    assert staging.without_outside_calls("notifier", real) == harmless | {"push.hosts": ""}


@pytest.mark.parametrize("words", ["all --staging staging.school", "--to latest"])
def test_missing_packages_are_named_before_anything_is_changed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, words: str) -> None:
    installation = Installation()
    installation.configs, installation.staging_mark = tmp_path, tmp_path / "staging"
    monkeypatch.setattr(installation, "program", lambda service: tmp_path / service if service == "journal" else Path("/bin/false"))
    monkeypatch.setattr(restore, "of_this_machine", lambda: installation)
    monkeypatch.setattr("os.geteuid", lambda: 0)
    monkeypatch.setattr(sys, "argv", ["zvonok-restore", *words.split()])
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(Failed, match="install these packages first: .*zvonok-journal$"):
        restore.main()
    assert not installation.is_staging
