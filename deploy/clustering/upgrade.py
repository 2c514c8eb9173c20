"""From a release to this checkout while the day goes on: the services in a seeded order, with no command but the upgrade's own."""

import random
from pathlib import Path

from stack.layout import SERVICES
from stack.servers import wait_until
from stack.services import lag

from clustering import school
from clustering.installation import Installation
from clustering.machines import APPLICATIONS
from clustering.traffic import Traffic


def play(installation: Installation, traffic: Traffic, programs: Path, seed: int) -> None:
    def begin(name: str) -> None:
        traffic.begin(name)
        print(name, flush=True)

    order = random.Random(seed).sample(SERVICES, len(SERVICES))
    print(f"seed {seed}: {', '.join(order)}", flush=True)
    traffic.phases[-1].name = "all old"
    school.change(installation, traffic.demo, traffic.phases[-1], 0)
    installation.programs = programs
    begin("topology apply")
    installation.broker.apply(programs)
    traffic.wait_for_steady_sales(60)
    for step, service in enumerate(order, start=1):
        begin(service)
        installation.run(service, "migrate")
        traffic.demo.facts["services"][service]["binary"] = str(installation.program(service))
        restart_copies(installation, traffic, service)
        school.change(installation, traffic.demo, traffic.phases[-1], step)
    begin("catching up")
    for service in SERVICES:
        wait_until_caught_up(installation, service)
    begin("all new")
    for service in SERVICES:
        installation.run(service, "check")
    traffic.wait_for_steady_sales(60)


def restart_copies(installation: Installation, traffic: Traffic, service: str) -> None:
    """One after another. A new copy that must not serve beside the old one says so, and then that one is restarted at once."""
    for machine in APPLICATIONS:
        installation.machines.stop(machine, service)
        installation.start_copy(machine, service)
        if waits_for_old_copy(installation, machine, service):
            traffic.phases[-1].note = "the first new copy waited until the last old one had stopped"
        else:
            traffic.wait_for_steady_sales(60)
    for machine in APPLICATIONS:
        installation.wait_for_copy(machine, service)


def waits_for_old_copy(installation: Installation, machine: str, service: str) -> bool:
    def is_waiting() -> bool:
        return "must not run beside" in str(installation.readiness(machine, service))

    log = installation.layout.logs / f"{machine}-{service}.log"
    wait_until(f"{service} on {machine} is ready or waits", 120, lambda: installation.is_ready(machine, service) or is_waiting(), log)
    return is_waiting()


def wait_until_caught_up(installation: Installation, service: str) -> None:
    log = installation.layout.logs / f"{APPLICATIONS[0]}-{service}.log"
    wait_until(f"{service} has caught up", 300, lambda: not lag(installation.readiness(APPLICATIONS[0], service)), log)
