"""Prometheus's rules and Grafana's dashboard, as far as they can be tested without a running installation.

Tests/Browser/test_metrics.py holds their names to what the services serve.
"""

import json
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest
import yaml
from repository import anchors

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
MONITORING = DEPLOY / "monitoring"
RULES = [rule for group in yaml.safe_load((MONITORING / "alerts.yml").read_text())["groups"] for rule in group["rules"]]
ALERTS = {rule["alert"]: rule for rule in RULES if "alert" in rule}


@dataclass
class Case:
    """What Prometheus has scraped, in promtool's notation, and all the alerts that fire at some minutes."""

    title: str
    series: dict[str, str]
    firing: dict[int, list[str]]
    #: Minutes between two values, and between two evaluations.
    step: int = 1


def up(service: str, instance: str) -> str:
    return f'up{{job="zvonok", service="{service}", instance="{instance}"}}'


def requests(status: int) -> str:
    return f'hb_requests_total{{job="zvonok", service="ledger", http_response_status_code="{status}"}}'


def rounds(pause: int, ended: str, failures: str) -> dict[str, str]:
    return {
        'zvonok_round_pause_seconds{work="w"}': f"{pause}x300",
        'zvonok_round_ended_timestamp_seconds{work="w"}': ended,
        'zvonok_round_failures_total{work="w"}': failures,
    }


def queue(name: str) -> str:
    return f'rabbitmq_detailed_queue_messages{{vhost="/", queue="{name}"}}'


def sales(**outcomes: str) -> dict[str, str]:
    return {f'canteen_till_sales_total{{outcome="{outcome}"}}': values for outcome, values in outcomes.items()}


def letters(**outcomes: str) -> dict[str, str]:
    return {f'notifier_letter_attempts_total{{outcome="{outcome}"}}': values for outcome, values in outcomes.items()}


def machine(**checks: str) -> dict[str, str]:
    return {f'zvonok_machine_check_failed{{check="{check}"}}': values for check, values in checks.items()}


def gate(name: str, readings: str, in_service: str = "1x700", school: str = "s") -> dict[str, str]:
    return {
        f'access_device_readings_total{{device="{name}"}}': readings,
        f'access_device_in_service{{device="{name}", school="{school}"}}': in_service,
    }


#: A week and seven hours, in steps of 15 minutes.
BUSY, BUSY_LAST_WEEK = "0+10x700", "0+10x30 300x670"
#: The minute at which the fifth hour of the second week begins.
NEXT_WEEK = (7 * 24 + 4) * 60

CASES = [
    Case("the only copy is down", {up("ledger", "a"): "1 0x20"}, {2: [], 15: ["ServiceDown"]}),
    Case("one of two copies is down", {up("ledger", "a"): "0x20", up("ledger", "b"): "1x20"}, {5: [], 15: ["CopyDown"]}),
    Case("a start is no alert, a lost database is", {'zvonok_check_ok{check="database"}': "0 1x9 0x30"}, {3: [], 30: ["ServiceNotReady"]}),
    Case("the relay takes no letters", {'zvonok_check_ok{check="letters"}': "0x20"}, {5: [], 20: ["CheckFailing"]}),
    Case("every tenth request fails", {requests(200): "0+90x20", requests(503): "0+10x20"}, {15: ["RequestsFailing"]}),
    Case("a few errors in a crowd", {requests(200): "0+1000x20", requests(404): "0+500x20", requests(500): "0+2x20"}, {15: []}),
    Case("the pool is exhausted once, then always", {"zvonok_database_pool_exhausted_total": "0 1x19 2+1x20"},
         {15: [], 40: ["DatabasePoolExhausted"]}),
    Case("a round fails for ever", rounds(3600, "0x300", "0+1x300"), {10: [], 30: ["RoundFailing"], 290: ["RoundFailing"]}),
    Case("a round fails now and then", rounds(10, "0+60x300", "0+1x300"), {30: [], 290: []}),
    Case("a round comes more often than Prometheus looks", rounds(1, "-15+60x300", "0x300"), {290: []}),
    Case("a round hangs", rounds(3600, "0x300", "0x300"), {170: [], 190: ["RoundOverdue"]}),
    Case("a round pauses for four hours", rounds(14400, "0x240 14460x60", "0x300"), {239: [], 290: []}),
    Case("a node of the broker is down", {'up{job="rabbitmq"}': "0x10"}, {2: [], 10: ["BrokerNodeDown"]}),
    Case("a message is parked", {queue("dead.ledger.directory"): "0x9 1x20"}, {9: [], 20: ["DeadLetters"]}),
    Case("a message finds no queue", {queue("unrouted"): "2000x40"}, {40: ["DeadLetters"]}),
    Case("events that nobody hears are no fault", {queue("unheard"): "1001x40"}, {40: []}),
    Case("a queue fills and stays full", {queue("notifier.feed"): "5000x40"}, {20: [], 40: ["QueueBacklog"]}),
    Case("one election, then a node that keeps failing", {"zvonok_broker_connections_lost_total": "0 8x49 9+1x40"},
         {45: [], 90: ["BrokerConnectionsUnstable"]}),
    Case("an owner is not upgraded",
         {'zvonok_catching_up_states{owner="journal"}': "3x130", 'zvonok_check_ok{check="catching up"}': "0x130"},
         {110: [], 130: ["CatchingUpStuck"]}),
    Case("a database goes back", {"zvonok_database_went_back_timestamp_seconds": "0 0 1800x110"},
         {15: [], 30: ["DatabaseWentBack"], 25 * 60: []}, step=15),
    Case("republishing goes on and on", {"zvonok_republishing_due": "1x70"}, {50: [], 70: ["RepublishingStuck"]}),
    Case("the standby dies and comes back", {"zvonok_database_standbys": "1x5 0x30 1x10"}, {10: [], 20: ["StandbyGone"], 40: []}),
    Case("the standby stays dead while a copy is replaced",
         {'zvonok_database_standbys{instance="a"}': "1 0 stale", 'zvonok_database_standbys{instance="b"}': "_ _ 0x350"},
         {13 * 24 * 60: ["StandbyGone"], 345 * 60: []}, step=60),
    Case("one server never had a standby, another keeps one of two",
         {'zvonok_database_standbys{service="journal"}': "0x30", 'zvonok_database_standbys{service="ledger"}': "2x5 1x25"}, {30: []}),
    Case("one school fails in a round and heals",
         {'zvonok_round_failing_items{item="school 1"}': "1x30 stale", 'zvonok_round_failing_items{item="others"}': "0x50"},
         {15: [], 25: ["RoundItemFailing"], 40: []}),
    Case("a card payment fails once", {'zvonok_round_failing_items{item="payment 1"}': "1x11 stale"}, {15: [], 20: []}),
    Case("a standby stays behind", {"ledger_standby_not_synchronous": "1x20", 'zvonok_check_ok{check="standby"}': "0x20"},
         {10: [], 20: ["StandbyNotSynchronous"]}),
    Case("a shop's secret is changed and entered again", {"ledger_shops_unusable": "0x5 1x15 0x5"},
         {10: [], 20: ["ShopTakesNoPayments"], 25: []}),
    Case("the books are wrong", {"ledger_books_differ": "0 0 1"}, {1: [], 2: ["BooksDiffer"]}),
    Case("a night is missed", {"ledger_books_checked_timestamp_seconds": "0x120", "canteen_sales_compared_timestamp_seconds": "0x120"},
         {25 * 60: [], 28 * 60: ["BooksNotVerified", "SalesNotCompared"]}, step=15),
    Case("a difference settles itself, another stays", {"canteen_sale_differences": "3x5 0x14 1x20"},
         {5: [], 40: ["SalesAndChargesDiffer"]}),
    Case("a backup and a drill fail", {"zvonok_backup_failed": "0 1 1", "zvonok_drill_failed": "0 0 1"},
         {0: [], 1: ["BackupFailed"], 2: ["BackupFailed", "DrillFailed"]}),
    Case("the timers stop", {"zvonok_backup_success_timestamp_seconds": "0x200", "zvonok_drill_success_timestamp_seconds": "0x200"},
         {25 * 60: [], 7 * 24 * 60: ["BackupOld"], 196 * 60: ["BackupOld", "DrillOld"]}, step=60),
    Case("proxy and archive fail one check, then all", machine(proxy="1x4 0x4 1x10", archive="1x4 0x4 1x10"),
         {4: [], 9: [], 20: ["ProxyDown", "WalArchiveFailing"]}),
    Case("a disk fills up", machine(disk="1x30") | {"zvonok_disk_free_ratio": "0.14x20 0x10"},
         {10: [], 20: ["DiskFilling"], 25: ["DiskFilling", "DiskFull"]}),
    Case("a certificate runs out", machine(certificate="1x40") | {"zvonok_certificate_end_timestamp_seconds": "88200x40"},
         {20: ["CertificateEnding"], 40: ["CertificateEnding", "CertificateLastDay"]}),
    Case("backups stay on the machine", machine(remote="1x70"), {50: [], 70: ["RemoteBackupMissing"]}),
    Case("a machine that was never checked has no full disk and no expired certificate",
         machine(disk="0x40") | dict.fromkeys(
             ["zvonok_machine_checked_timestamp_seconds", "zvonok_disk_free_ratio", "zvonok_certificate_end_timestamp_seconds"], "0x40"),
         {25: [], 40: ["MachineNotWatched"]}),
    Case("Ledger stops answering at lunch", sales(completed="0+20x10 200x10", unanswered="0x10 20+20x10"),
         {10: [], 14: ["SalesUnanswered"]}),
    Case("children without money, and one slow sale", sales(refused="0+5x20", unanswered="0x10 1x10"), {15: []}),
    Case("a class's meals wait", {"canteen_pending_sale_age_seconds": "0+60x20"}, {10: [], 20: ["SalesPending"]}),
    Case("one gate breaks", gate("a", BUSY) | gate("b", BUSY_LAST_WEEK), {900: [], NEXT_WEEK: ["GateSilent"]}, step=15),
    Case(
        "a holiday, a back door and a retired gate are silent by right",
        gate("a", BUSY) | gate("back", "0x700") | gate("retired", BUSY_LAST_WEEK, "1x30 0x670")
        | gate("c", BUSY_LAST_WEEK, school="closed") | gate("d", BUSY_LAST_WEEK, school="closed"),
        {NEXT_WEEK: []}, step=15),
    Case("a whole school goes dark", {'access_school_silent{school="a"}': "0x5 1x30"}, {5: [], 15: ["SchoolSilent"]}),
    Case("tills sell and no gate speaks", gate("a", "7x60") | sales(completed="0x30 5+5x30"), {30: [], 50: ["AllGatesSilent"]}),
    Case("tills sell after the morning's readings", gate("a", "0 500x400") | sales(completed="0+5x400"), {400: []}),
    Case("tills sell at a school without gates", gate("a", "0x60", "0x60") | sales(completed="0+5x60"), {50: []}),
    Case("a device sends nonsense once", {'access_unreadable_messages_total{device="a"}': "0x5 1x80"},
         {5: [], 7: ["ReadingsUnreadable"], 80: []}),
    Case("a letter waits", {"notifier_letter_delay_seconds": "0+60x90"}, {60: [], 80: ["LettersLate"]}),
    Case("the relay refuses half", letters(sent="0+10x30", refused="0+10x30"), {30: ["LettersRefused"]}),
    Case("the relay blocks the school", {"notifier_letter_kinds_paused": "0x5 1x30"}, {5: [], 15: ["LettersPaused"]}),
    Case("the day's quota is used up", {"notifier_letters_over_quota": "0x5 40x30"}, {15: [], 25: ["LettersOverQuota"]}),
    Case("more and more letters bounce because of the sender", {"notifier_bounces_of_sender": "0+1x10"}, {4: [], 6: ["LettersBounce"]}),
    Case("a few addresses are wrong", letters(sent="0+100x30", refused="0+2x30"), {30: []}),
]


def promtool(*words: str | Path) -> None:
    done = subprocess.run(["promtool", *words], capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


def test_prometheus_takes_the_configuration_with_its_rules() -> None:
    promtool("check", "config", "--lint-fatal", MONITORING / "prometheus.yml")


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.title)
def test_these_alerts_fire_and_no_others(case: Case, tmp_path: Path) -> None:
    expected = [
        {
            "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
            "eval_time": f"{minute}m",
            "exp_samples": [{"labels": f'{{alertname="{name}"}}', "value": 1} for name in names],
        }
        for minute, names in case.firing.items()
    ]
    series = [{"series": name, "values": values} for name, values in case.series.items()]
    test = {"interval": f"{case.step}m", "input_series": series, "promql_expr_test": expected}
    file = tmp_path / "test.yml"
    file.write_text(json.dumps({"rule_files": [str(MONITORING / "alerts.yml")], "evaluation_interval": f"{case.step}m", "tests": [test]}))
    promtool("test", "rules", file)


def test_every_alert_fires_in_some_case() -> None:
    assert {name for case in CASES for names in case.firing.values() for name in names} == set(ALERTS)


@pytest.mark.parametrize("name", ALERTS)
def test_an_alert_names_its_section_of_the_manual_and_stands_in_the_list(name: str) -> None:
    alert = ALERTS[name]
    page, section = alert["annotations"]["manual"].split("#")
    assert section in anchors(DEPLOY / "manual" / page)
    assert alert["annotations"]["summary"] and alert["labels"]["severity"] in ("critical", "warning")
    link = alert["annotations"]["manual"].removeprefix("watching.md")
    assert f"| [`{name}`]({link}) | {alert['labels']['severity']} |" in (DEPLOY / "manual" / "watching.md").read_text()


def test_every_query_of_the_dashboard_is_promql(tmp_path: Path) -> None:
    panels: list[dict[str, Any]] = json.loads((MONITORING / "dashboard.json").read_text())["panels"]
    assert len({panel["id"] for panel in panels}) == len(panels)
    queries = [target["expr"] for panel in panels if panel["type"] != "row" for target in panel["targets"]]
    rules = [{"record": f"query{number}", "expr": query.replace("$__rate_interval", "1m")} for number, query in enumerate(queries)]
    assert rules
    file = tmp_path / "queries.yml"
    file.write_text(json.dumps({"groups": [{"name": "dashboard", "rules": rules}]}))
    promtool("check", "rules", file)
