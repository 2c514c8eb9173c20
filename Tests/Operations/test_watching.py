"""zvonok-watch beside a running installation, and while its servers are down."""

import re
import urllib.request
from pathlib import Path

from site_of_tests import Site, eventually
from test_backups import outcome
from test_encrypted_backups import new_key


def test_the_findings_reach_the_metrics(site: Site) -> None:
    report = site.refused("watch")
    assert all(line in report for line in ("ok    proxy", "ok    certificate", "FAULT remote: no backup leaves")), report

    def is_exported() -> bool:
        with urllib.request.urlopen(site.demo.facts["services"]["identity"]["health"] + "/metrics", timeout=60) as answer:
            return bool(re.search(r'zvonok_machine_check_failed\{check="remote"\} 1', answer.read().decode()))

    eventually("Identity exports the fault", is_exported)


def test_a_backup_counts_while_the_remote_is_away_and_leaves_later(site: Site, tmp_path: Path) -> None:
    storage, config = tmp_path / "storage", site.layout.config
    files = {
        "backup-public-keys": new_key(tmp_path / "key"), "backup-remote": f"safe:{storage}", "rclone/rclone.conf": "[safe]\ntype=local"}
    (config / "rclone").mkdir(exist_ok=True)
    for name, text in files.items():
        (config / name).write_text(text)
    try:
        storage.touch()
        assert "copy off the machine failed" in site.refused("backup", "access", "--folder", tmp_path)
        assert outcome(site, "access", "backup") == ["f", "t"]
        storage.unlink()
        assert site.deploy("backup", "access", "--folder", tmp_path).count("and checked") == 2
    finally:
        for name in files:
            (config / name).unlink()
    assert {file.name for file in storage.glob("access/*")} == {file.name for file in tmp_path.glob("access/*.age")}
    assert [file.name for file in storage.glob("keys/*")] == [max(tmp_path.glob("keys/*.age")).name]


def test_the_report_is_made_without_database_and_broker(site: Site) -> None:
    stopped = ("notifier", "rabbitmq", "postgres")
    try:
        for process in stopped:
            site.stop(process)
        report = site.refused("watch")
    finally:
        for process in stopped:
            (site.layout.hold / process).unlink(missing_ok=True)
        eventually("the services are back", lambda: all(map(site.has_caught_up, site.demo.facts["services"])), 600)
    print(report)
    assert all(line in report for line in ("FAULT database", "FAULT notifier: notifier does not answer", "FAULT ledger: database"))
    assert "; broker: " in report and "password=" not in report
