"""From the last release to this checkout while the day goes on, in the order of deploy/manual/upgrading.md."""

from pathlib import Path

from stack.layout import SERVICES

from clustering.installation import Installation
from clustering.machines import APPLICATIONS
from clustering.traffic import Traffic

#: Identity is last, as the manual says.
ORDER = ["notifier", "canteen", "journal", "access", "ledger", "identity"]
#: Those of which the manual's notes on the next release let no old copy run beside a new one.
ALL_AT_ONCE: list[str] = []


def play(installation: Installation, traffic: Traffic, programs: Path) -> None:
    def begin(name: str) -> None:
        traffic.begin(name)
        print(name, flush=True)

    traffic.phases[-1].name = "all old"
    installation.programs = programs
    begin("topology apply")
    installation.broker.apply(programs)
    traffic.wait_for_steady_sales(60)
    begin("migrate")
    for service in SERVICES:
        installation.run(service, "migrate")
    traffic.wait_for_steady_sales(60)
    for service in ORDER:
        begin(f"{service}, {'both copies at once' if service in ALL_AT_ONCE else 'copy by copy'}")
        for machines in [APPLICATIONS] if service in ALL_AT_ONCE else [[machine] for machine in APPLICATIONS]:
            for machine in machines:
                installation.machines.stop(machine, service)
            for machine in machines:
                installation.start_copy(machine, service)
            for machine in machines:
                installation.wait_for_copy(machine, service)
            traffic.wait_for_steady_sales(60)
    begin("all new")
    for service in SERVICES:
        installation.run(service, "check")
    traffic.wait_for_steady_sales(60)
