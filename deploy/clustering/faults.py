"""One machine after another fails and comes back."""

import time

from stack.servers import Failed

from clustering.installation import Installation
from clustering.traffic import Traffic

#: By victim, the most seconds without sales that are wanted.
GOALS = {"broker": 10, "primary": 45, "standby": None, "services": None}
NAMES = [f"{harm}-{victim}" for victim in GOALS for harm in ("kill", "freeze", "cut")]
#: A machine stays away at least so long, and then until sales go on without it.
LEAST_SECONDS = 10


def victim(installation: Installation, kind: str) -> str:
    """The machine of that kind whose loss hurts most."""
    if kind == "broker":
        return installation.broker.busiest()
    if kind == "services":
        return installation.machine_that_sends("canteen")
    return installation.database.roles()["leader" if kind == "primary" else "sync_standby"]


def play(installation: Installation, traffic: Traffic, names: list[str]) -> None:
    machines = installation.machines
    harms = {"kill": (machines.kill, machines.boot), "freeze": (machines.freeze, machines.thaw), "cut": (machines.cut, machines.reconnect)}
    for name in names:
        harm, kind = name.split("-")
        machine = victim(installation, kind)
        fail, heal = harms[harm]
        phase = traffic.begin(name, GOALS[kind])
        print(f"{time.strftime('%T')} {name}: {machine}", flush=True)
        fail(machine)
        time.sleep(LEAST_SECONDS)
        try:
            traffic.wait_for_steady_sales(100)
        except Failed:
            traffic.errors.append(f"{name}: sales did not go on without {machine}")
        phase.healed = time.monotonic()
        gap = traffic.longest_gap(phase.began, phase.healed)
        print(f"{time.strftime('%T')}   no sales for {gap:.1f} s; {machine} comes back", flush=True)
        heal(machine)
        phase.note = recover(installation, machine)
        traffic.wait_for_steady_sales(100)


def recover(installation: Installation, machine: str) -> str:
    """Waits until the next fault can be borne; tells what an operator had to do for that."""
    began, note = time.monotonic(), ""
    while not installation.is_whole():
        waited = time.monotonic() - began
        if waited > 240:
            raise Failed(f"the installation is not whole again: {installation.broker.topology('check', installation.programs)[1]}")
        if waited > 10 and not note and installation.broker.is_partitioned():
            print("  check:", installation.broker.topology("check", installation.programs)[1].replace("\n", "\n         "), flush=True)
            installation.broker.restart(machine)
            note = "stayed partitioned and was restarted"
        time.sleep(2)
    return note
