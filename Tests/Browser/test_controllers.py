"""Gates of the five kinds that call Zvonok, at the demo school, played by the simulators of Tests/Gates (AX-02, AX-04, BY-09)."""
import re
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
from conftest import DESK, PASSWORD, PHONE, ROOT, fits, sign_in, submit, wait_for
from playwright.sync_api import expect
from school import SCHOOL

sys.path.append(str(ROOT / "Tests" / "Gates"))
from entrance import Entrance  # noqa: E402
from lone_bridge import LoneBridge  # noqa: E402
from simulators.calls import Caller  # noqa: E402
from simulators.gate import Away, each  # noqa: E402

#: Nobody's.
STRANGER = 0xB16B00B5
#: Cards of which the school knows four bytes, as many as the widest of these readers sees.
WHOLE = "c.status = 'active' and c.kind <> 'temporary' and c.mask & 4294967295 = 4294967295"


@pytest.fixture(scope="module")
def gates(demo):
    """One of each kind, and the three controllers once more behind a bridge that runs alone. Afterwards they leave service."""
    entrance, bridge = Entrance(demo, SCHOOL, demo.zone), LoneBridge(demo, SCHOOL, demo.zone)
    beside = bridge.entrance
    kinds = [
        entrance.mqtt, lambda: entrance.amqp(asks_online=True), lambda: entrance.ironlogic(asks_online=True), entrance.sigur,
        entrance.zkteco, lambda: beside.ironlogic(bits=32, has_sensor=False, has_password_field=False), beside.sigur,
        lambda: beside.zkteco("legacy")]
    try:
        with ThreadPoolExecutor(2) as pool:
            list(pool.map(lambda make: make(), kinds))
        bridge.start()
        for gate in entrance.gates + beside.gates:
            gate.patience = 20
        yield entrance.gates + beside.gates
    finally:
        bridge.kill()
        entrance.close()
        operator = demo.signed_in("operator")
        names = ",".join(entrance.devices | beside.devices)
        for [device] in demo.ask(f"select id from access.device where name = any('{{{names}}}')"):
            demo.send(operator, f"/access/devices/{device}/end", {})


def test_each_kind_of_gate_gets_its_list_lets_a_pupil_through_and_refuses_a_stranger(demo, gates):
    pupils = demo.ask(f"""
        select p.id, min(c.value & 4294967295) from access.directory_pupil p join access.card c on c.person_id = p.id
        where {WHOLE} and not p.ended and p.roster_number like 'P%' group by p.id, p.roster_number order by p.roster_number desc""")
    cards = [int(card) for _, card in pupils]

    def rows(gate, columns, table):
        return demo.ask(f"select {columns} from access.{table} t join access.device d on d.id = t.device_id where d.name = '{gate.name}'")

    def play(gate):
        pupil, card = pupils[gates.index(gate)][0], cards[gates.index(gate)]
        if gate.kind != "Sigur":
            gate.until(lambda: all(map(gate.knows, cards)), "the list")
        # A Sigur server has no list of ours: where the bridge is too slow for it, the card is held to the gate again.
        gate.until(lambda: gate.touch(card, "in"), "it opens")
        assert gate.was_answered == gate.asks_online
        assert not gate.touch(STRANGER, "in")
        gate.loses_acknowledgement = True
        gate.tell_all()
        assert gate.touch(card, "out")
        gate.tell_all()
        wait_for(lambda: ["left"] in rows(gate, "t.direction", "passage"), f"the way out through {gate.name}")
        assert sorted(rows(gate, "person_id, t.direction", "passage")) == [[pupil, "entered"], [pupil, "left"]]
        # A ZKTeco terminal keeps to itself whom it has refused.
        if gate.kind != "ZKTeco":
            assert wait_for(lambda: rows(gate, "reason", "refusal"), f"the refusal at {gate.name}") == [["unknownCard"]]
        if gate.kind != "Sigur":
            gate.until(lambda: rows(gate, "held = sent", "list_delivery") == [["t"]], "Access knows that the list is there")

    each(gates, play)
    assert sorted(gate.kind for gate in gates if gate.asks_online) == ["AMQP", "IronLogic", "Sigur", "Sigur"]


def test_the_installer_is_told_of_a_wrong_mode_and_password_behind_a_bridge_that_runs_alone(visitor, gates) -> None:
    beside = {gate.kind: gate for gate in gates}
    terminal = beside["ZKTeco"]
    controller = beside["IronLogic"]
    terminal.tell_all()
    terminal.call_in_access_control_mode()
    with pytest.raises(Away, match="401"):
        Caller(f"http://{controller.caller.host}").post_json(f"/ironlogic?key={controller.name}.wrong", {})
    page = visitor("operator", PHONE).go("/access/devices")

    def row(name: str) -> str:
        page.reload()
        return page.get_by_role("row").filter(has_text=name).inner_text()

    wait_for(lambda: "не может войти" in row(controller.name), "the refused call")
    wait_for(lambda: "A&C PUSH" in row(terminal.name), "the terminal's mode")
    fits(page)
    terminal.until(lambda: "A&C PUSH" not in row(terminal.name), "the warning goes when the terminal is switched")


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_card_lost_at_night_is_refused_and_a_temporary_one_opens_in_the_morning(visitor, demo, guardian, gates, size):
    """The gate decides by its own list, without asking."""
    gate = next(gate for gate in gates if gate.kind == "MQTT")
    found = []
    while not found:
        mother = guardian()
        child = mother.children[0]
        found = demo.ask(f"select written, value & 4294967295 from access.card c where person_id = '{child.id}' and {WHOLE}")
    written, own, name = found[0][0], int(found[0][1]), f"{child.surname} {child.given}"
    gate.until(lambda: gate.knows(own), "the list")

    home = visitor(size=size)
    sign_in(home.page, mother.login, PASSWORD)
    family = home.go("/access/security")
    with family.expect_navigation():
        family.get_by_role("listitem").filter(has_text=written).get_by_role("button").click()
    expect(family.get_by_role("status").filter(has_text="Карта заблокирована")).to_be_visible()
    gate.until(lambda: not gate.knows(own), "the card leaves the list")

    page = visitor("guard", size).go("/access/inside")
    assert not gate.touch(own, "in")
    gate.tell_all()
    refusal = page.get_by_role("listitem").filter(has_text=name).filter(has_text="Карта заблокирована").first
    expect(refusal).to_be_visible()
    fits(page)
    with page.expect_navigation():
        refusal.get_by_role("link", name="Карты").click()
    submit(page, "Выдать временную карту")
    expect(page.get_by_role("status").filter(has_text="Выдайте карту №")).to_be_visible()
    lent = int(demo.ask(f"select value from access.card where person_id = '{child.id}' and kind = 'temporary' and status = 'active'")[0][0])
    gate.until(lambda: gate.knows(lent), "the temporary card is in the list")
    assert gate.touch(lent, "in") and not gate.knows(own)
    gate.tell_all()
    wait_for(lambda: demo.ask(f"""
        select 1 from access.passage p join access.device d on d.id = p.device_id
        where person_id = '{child.id}' and d.name = '{gate.name}' and p.direction = 'entered'"""), "the passage is his")

    with page.expect_navigation():
        page.get_by_role("row").filter(has_text="временная карта").get_by_role("button", name=re.compile("Карту сдали")).click()
    gate.until(lambda: not gate.knows(lent), "the temporary card leaves the list")
    assert not gate.knows(own)
    family.reload()
    with family.expect_navigation():
        family.get_by_role("listitem").filter(has_text=written).get_by_role("button", name=re.compile("Разблокировать")).click()
    gate.until(lambda: gate.knows(own), "the found card is in the list again")
