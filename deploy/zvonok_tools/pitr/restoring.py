"""Restores all services to one moment of the WAL archive."""

import datetime
import subprocess

from .. import lost_payments, protective_acts
from ..after_restore import FACTS, conclude, list_lost_payments, read_payments, republish
from ..installation import SERVICES, Installation
from ..protective_acts import Review
from ..setup import database
from ..system import say
from . import moments, recovery
from .archive import Archive
from .server import Server


def run_setup(*options: str) -> bool:
    return subprocess.run(["zvonok-setup", *options], check=False).returncode == 0


def carry_acts(installation: Installation, review: Review, restored: Server) -> None:
    """Writes the live server's protective acts into the restored one, before it takes the live one's place."""
    acts = []
    for service in SERVICES:
        table = f"{service}.{protective_acts.TABLE}"
        has_table = restored.sql(f"select to_regclass('{table}')", "zvonok")
        restored_ids = restored.sql(f"select id from {table}", "zvonok").split() if has_table else []
        acts += review.read(installation.schema(service), set(restored_ids))
    review.choose(acts)
    for service in filter(review.has_acts_for, SERVICES):
        restored.sql(review.insertion(service), "zvonok")


def restore_to_moment(installation: Installation, target: moments.Moment, review: Review) -> None:
    review.begin([act for service in SERVICES for act in review.read(installation.schema(service), set()) if act.at >= target.at])
    if review.options.list_acts:
        return
    payments: list[lost_payments.Row] | None = None

    def carry_over(restored: Server, reached: float) -> None:
        nonlocal payments
        carry_acts(installation, review, restored)
        payments = read_payments(installation, datetime.datetime.fromtimestamp(reached, datetime.UTC))

    outcome = recovery.recover(installation, Archive.of(installation), target.at, target.zone, carry_over)
    reached = moments.printed(outcome.reached, target.zone)
    try:
        # The restored server has the passwords and the migrations of its time, and so may lack the tables for what is carried over.
        for service in SERVICES:
            if review.has_acts_for(service) or (service == "ledger" and payments is not None):
                database.set_password(installation, service)
                installation.run(service, "migrate")
                installation.schema(service).query(review.insertion(service))
        listed = list_lost_payments(installation, payments)
        if run_setup():
            # What was in the broker at that moment is in no database.
            left = republish(installation, list(FACTS), datetime.date.fromtimestamp(outcome.reached) - datetime.timedelta(days=1))
        else:
            left = ["zvonok-setup has failed, as it says above: remove the cause and run it again"]
        conclude(installation, review, dict.fromkeys(SERVICES, reached), left, listed)
    finally:
        say("\n".join([f"The restore reached {reached}, the time of its last transaction.", *outcome.notes]))
