"""What follows every restore, from dumps or from the WAL archive: republishing, checking, and listing what is lost."""

import contextlib
import datetime

from . import lost_payments
from .drill import data_checks
from .installation import Installation
from .protective_acts import Review
from .system import ERRORS, Failed, say

#: By owner and queue, the events that are no states. Nobody catches up on these, so they are republished for the lost period.
FACTS = {("ledger", "canteen.ledger"): "ledger.charges.booked.v1"}
#: What people have to do about the time that a service has forgotten.
LOST_STATEMENTS = "Tell each caterer's accountant: only she can load the caterer's statements again."
AFTERMATH = {
    "identity": "Tell the schools. Register the terminals of that time again.",
    "access": "Register the devices of that time again, and type their new passwords into them.",
    "ledger": f"{LOST_STATEMENTS} The sales of that time are charged again automatically, and listed on /canteen/sales/differences.",
    "canteen": (
        "Tell each school's accountant: the charges for the sales of that time stay, and are listed on /canteen/sales/differences. "
        "Add the tills of that time again."),
}
#: When both go back, neither remembers the sales for the other.
AFTERMATH_OF_BOTH = {
    "ledger": LOST_STATEMENTS,
    "canteen": (
        "Tell each school's accountant and canteen: sales that Ledger has lost too are neither charged nor listed anywhere. "
        "Add the tills of that time again."),
}


def known_schools(installation: Installation) -> dict[str, set[str]]:
    """The schools that each service of this machine knows; none where its database cannot be asked."""
    known: dict[str, set[str]] = {service: set() for service in installation.services()}
    for service in known:
        with contextlib.suppress(*ERRORS):
            known[service] = {row[0] for row in installation.schema(service).rows("directory_school", "id::text")}
    return known


def republications(services: list[str]) -> list[tuple[str, str]]:
    """The owners and queues of `FACTS` of which one of these services is the owner or the reader."""
    return [(owner, queue) for owner, queue in FACTS if owner in services or queue.partition(".")[0] in services]


def republish(installation: Installation, pairs: list[tuple[str, str]], since: datetime.date) -> list[str]:
    """Sends what no service asks for by itself. Returns what could not be done from here."""
    left = []
    schools = known_schools(installation)
    for owner, queue in pairs:
        words = ["republish", queue, "--since", since.isoformat(), "--only", FACTS[owner, queue]]
        if owner not in schools:
            left.append(f"on its machine: {owner} {' '.join(words)}")
        elif not schools[owner] and any(schools.values()):
            # What an owner does not name has ended, so one that has lost its data must not speak.
            left.append(f"{owner} knows no school or cannot be reached: restore it, or run {owner} {' '.join(words)}")
        else:
            try:
                counts = [line.partition("\t")[0] for line in installation.run(owner, *words).splitlines()]
                say(f"{owner}: {sum(int(count) for count in counts if count.isdigit())} messages for {queue}")
            except Failed as error:
                left.append(f"{owner} {' '.join(words)}, which failed: {error}")
    return left


def read_payments(installation: Installation, since: datetime.datetime) -> list[lost_payments.Row] | None:
    """Returns Ledger's recent payments before a restore replaces them; None on a staging copy, or if the books cannot be read."""
    with contextlib.suppress(*ERRORS):
        if not installation.is_staging and installation.schema("ledger").rows("directory_school", "id"):
            return lost_payments.read(installation.schema("ledger"), since)
    return None


def list_lost_payments(installation: Installation, payments: list[lost_payments.Row] | None) -> str:
    """Gives the accountants those of the replaced data's payments that the restored Ledger lacks, and returns what the operator is told."""
    if payments is None:
        return "Its payments of that time could not be read. Tell each school's accountant: she enters the payments and refunds again."
    schema = installation.schema("ledger")
    if not (lost := lost_payments.store(schema, payments)):
        return "It has lost no payment, refund or opening balance."
    if lost_payments.is_stored(schema):
        new = sum("is_new" in row for row in lost)
        earlier = f" Still open there from earlier restores: {len(lost) - new}." if new < len(lost) else ""
        return f"Payments, refunds and opening balances that this restore adds to the accountants' lists: {new}.{earlier}"
    return "\n".join(["The installed program cannot list these for the accountants, so pass them on:", *lost_payments.lines(lost)])


def conclude(installation: Installation, review: Review, restored_to: dict[str, str], left: list[str], payments: str) -> None:
    """Checks the data, and says what each service has lost and what is left to do. `payments` is the text of `list_lost_payments`."""
    for service in restored_to:
        try:
            for check in data_checks(service):
                say(f"{service}: " + installation.run(service, check).strip())
        except Failed as error:
            left.append(str(error))
    aftermath = AFTERMATH | (AFTERMATH_OF_BOTH if AFTERMATH_OF_BOTH.keys() <= restored_to.keys() else {})
    for service, moment in restored_to.items():
        if installation.is_staging:
            say(f"{service}: this staging copy has the data of {moment}")
        else:
            say(f"{service}: what it accepted after {moment} is lost. {aftermath.get(service, 'Tell the schools.')}")
            say(f"{service}: {review.outcome(service)}")
            if service == "ledger":
                say(f"ledger: {payments}")
    if left:
        raise Failed("the data is restored; this is left to you:\n" + "\n".join(f"- {line}" for line in left))
    say(f"restored: {', '.join(restored_to)}")
