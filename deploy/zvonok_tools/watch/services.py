"""The faults of the services that show at one glance. Those that need a history are left to Prometheus."""

import contextlib
import http.client
import re
import time
import urllib.request
from collections.abc import Iterator

import psycopg2

from ..installation import Installation
from ..schema import Schema
from ..setup import upgrade
from ..system import Failed
from . import history, schools
from .machine import BACKUP_AGE_SECONDS, Finding, moment, status_through_proxy

OLDEST_SECONDS = {"backup": BACKUP_AGE_SECONDS, "drill": 8 * 86400}
#: Metrics that are 0 while all is well.
MONEY_FAULTS = {
    "ledger_books_differ": "a balance is not the sum of its movements",
    "ledger_shops_unusable": "a shop of the acquirer takes no payments",
    "canteen_sale_differences": "differences between sales and charges wait for the accountant",
}


def faults_of_process(installation: Installation, service: str) -> Iterator[str]:
    try:
        readiness = installation.readiness(service)
    except Failed:
        # It may run on another machine, where only the proxy reaches it.
        with contextlib.suppress(Failed):
            if status_through_proxy(installation, f"/{service}/nowhere") < 500:
                return
        raise
    yield from (f"{check['name']}: {check['detail']}" for check in readiness["checks"] if not check["ok"])
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"{installation.health_address(service)}/metrics", timeout=20) as answer:
        metrics = dict(re.findall(r"(?m)^(\w+) (\S+)$", answer.read().decode()))
    yield from (text for name, text in MONEY_FAULTS.items() if float(metrics.get(name, 0)) > 0)


def faults_of_backups(installation: Installation, service: str) -> Iterator[str]:
    if installation.is_staging:
        return
    schema = Schema(service, installation.setting(service, "postgres.url"))
    outcomes = {task: rest for task, *rest in schema.rows("backup_outcome", "task, last_failed, succeeded_at")}
    for task, oldest in OLDEST_SECONDS.items():
        has_failed, succeeded_at = outcomes.get(task, (False, None))
        if has_failed:
            yield f"the last {task} failed"
        if not succeeded_at:
            yield f"no {task} has succeeded yet"
        elif time.time() - succeeded_at.timestamp() > oldest:
            yield f"the last good {task} is of {moment(succeeded_at.timestamp())}"


def faults_of_queues(installation: Installation, service: str) -> Iterator[str]:
    if parked := upgrade.dead_letters(installation, service):
        yield f"dead letters: {len(parked)}"


def faults_of(installation: Installation, service: str) -> list[str]:
    faults: list[str] = []
    for check in (faults_of_process, faults_of_backups, faults_of_queues):
        try:
            faults.extend(check(installation, service))
        except (Failed, OSError, ValueError, http.client.HTTPException, psycopg2.Error) as error:
            faults.append(" ".join(str(error).split())[:300])
    return faults


def findings(installation: Installation, services: list[str]) -> dict[str, Finding]:
    """One for each service, `schools` for the silent ones, and `history` for all whose database went back in time."""
    found, went_back = {}, {}
    for service in services:
        faults = []
        for fault in faults_of(installation, service):
            if report := history.REPORT.match(fault):
                went_back[service] = report
            else:
                faults.append(fault)
        found[service] = Finding(not faults, "; ".join(faults) or "runs")
    if "access" in services:
        # A database that cannot be read is among the faults of Access already.
        with contextlib.suppress(Failed, OSError, psycopg2.Error):
            found |= schools.findings(installation)
    if went_back:
        found["history"] = Finding(False, history.summary(went_back))
    return found
