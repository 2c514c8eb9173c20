"""The demo school is backed up as all other tests have left it, and its Ledger is restored. `deploy/test Restore` does far more."""

import os
import subprocess
import uuid
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from conftest import ROOT, wait_for
from waiting import settled


def deploy(demo, command, *words):
    place = {
        "ZVONOK_RUN": str(demo.file.parent), "ZVONOK_PORTS": str(urlsplit(demo.facts["address"]).port),
        "ZVONOK_BIN": str(Path(demo.facts["services"]["ledger"]["binary"]).parent)}
    done = subprocess.run([ROOT / "deploy" / command, *words], env=os.environ | place, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.last
def test_ledger_comes_back_from_a_backup(demo, family):
    """What was paid in after the backup is lost, the books are as they were, and the till hears of both that and the next payment."""
    child = family[0]["id"]

    def balances():
        return {person: int(balance) for person, balance in demo.ask("select person_id, balance from ledger.meals_account")}

    def top_up(roubles):
        form = {"id": uuid.uuid4(), "amount": roubles, "receipt": uuid.uuid4().hex[:8]}
        demo.send(demo.signed_in("accountant"), f"/ledger/children/{child}/top-ups", form)

    def await_at_the_till(kopecks):
        asked = f"select balance_kopecks from canteen.account_hint where person_id = '{child}'"
        wait_for(lambda: demo.ask(asked) == [[str(kopecks)]], f"Canteen knows of a balance of {kopecks}")

    assert settled(demo)
    before, books = balances(), demo.run("ledger", "verify")
    assert len(before) > 800 and any(before.values())
    deploy(demo, "backup", "all")
    for service in demo.facts["services"]:
        assert list((demo.file.parent / "backups" / service).glob(f"{service}-*.dump")), service
    top_up(700)
    await_at_the_till(before[child] + 70_000)

    deploy(demo, "restore", "ledger")
    assert balances() == before
    assert demo.run("ledger", "verify") == books
    assert demo.send(demo.signed_in("guardian"), f"/ledger/children/{child}/balance.json")["purse"]["balance"] == before[child]
    await_at_the_till(before[child])
    top_up(30)
    await_at_the_till(before[child] + 3_000)
