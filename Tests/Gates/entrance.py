"""Brings simulated gates into service at a school of a running installation, as an installer does."""

import functools
import json
import re
import secrets
import sys
from collections.abc import Callable
from pathlib import Path
from zoneinfo import ZoneInfo

from simulators.calls import Caller
from simulators.gate import Gate
from simulators.ironlogic import IronLogic
from simulators.lines import AMQPLine, MQTTLine
from simulators.own import OwnGate
from simulators.perco import PercoController, PercoServer
from simulators.sigur import SigurPoint, SigurServer
from simulators.zkteco import ZKTeco

ROOT = Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / "deploy" / "demo"), str(ROOT / "deploy")]
from school import Demo  # noqa: E402

POLL_SECONDS = 2


class Entrance:
    """Each kind of gate writes the same card in another way. Controllers call the bridge inside Access, unless `bridge` names another."""

    def __init__(self, demo: Demo, school: str, zone: ZoneInfo, bridge: str | None = None) -> None:
        self.demo, self.school, self.zone, self.bridge = demo, school, zone, bridge or demo.facts["bridge"]
        self.gates: list[Gate] = []
        #: By name: password and settings, in the words of the file of a bridge that runs alone.
        self.devices: dict[str, dict] = {}

    def mqtt(self, keeps_list: bool = True, asks_online: bool = False) -> OwnGate:
        """Hexadecimal, low byte first."""
        name, password = self._register("mqtt", list=keeps_list, online=asks_online, notation="hex", bits=32, reversed=True)
        line = MQTTLine(self.demo.facts["mqtt"], name, password)
        return self._add(OwnGate(name, self.zone, line, lambda card: card.to_bytes(4, "little").hex().upper(), keeps_list, asks_online))

    def amqp(self, keeps_list: bool = True, asks_online: bool = False) -> OwnGate:
        """Ten decimal digits, as they are printed on a card."""
        name, password = self._register("amqp", list=keeps_list, online=asks_online, notation="dez10")
        line = AMQPLine(self.demo.facts["amqp"], name, password)
        return self._add(OwnGate(name, self.zone, line, "{:010d}".format, keeps_list, asks_online))

    def ironlogic(
        self, keeps_list: bool = True, asks_online: bool = False, bits: int = 24, has_sensor: bool = True, has_password_field: bool = True,
    ) -> IronLogic:
        """The Wiegand mode is left for the controller to tell."""
        width = {} if bits == 24 else {"bits": bits}
        name, password = self._register(
            "ironlogic", make="ironlogic", list=keeps_list, online=asks_online, passageSensor=has_sensor, poll=POLL_SECONDS, **width)
        caller = Caller(self.bridge, name, password) if has_password_field else Caller(self.bridge)
        gate = IronLogic(name, self.zone, bits, caller, has_sensor)
        if not has_password_field:
            gate.path += f"?key={name}.{password}"
        return self._add(gate)

    def sigur(self, points: int = 1) -> list[SigurPoint]:
        """The access points of one server, which signs in as the first of them."""
        settings = {"make": "sigur", "online": True, "bits": 24}
        first, password = self._register("sigur", serial="1", **settings)
        names = [first, *(self._register("sigur", serial=str(point), server=first, **settings)[0] for point in range(2, points + 1))]
        server = SigurServer(Caller(self.bridge, first, password))
        return [self._add(SigurPoint(name, self.zone, server, point)) for point, name in enumerate(names, 1)]

    def zkteco(self, firmware: str = "push2") -> ZKTeco:
        serial = f"SIM{secrets.token_hex(5).upper()}"
        name, _ = self._register("zkteco", make="zkteco", list=True, serial=serial, addresses="127.0.0.1", poll=POLL_SECONDS)
        return self._add(ZKTeco(name, self.zone, Caller(self.bridge), serial, firmware))

    def perco(self, server: PercoServer, device: int, bits: int, position: Callable[[str], int]) -> PercoController:
        """A series and a number at 24 bits, and otherwise a decimal number. Only a bridge that runs alone polls the server."""
        first = [gate.name for gate in self.gates if isinstance(gate, PercoController) and gate.server is server][:1]
        name, _ = self._register("perco", make="perco", serial=str(device), bits=bits, **({"server": first[0]} if first else {}))
        return self._add(PercoController(name, self.zone, bits, server, device, functools.partial(position, name)))

    def close(self) -> None:
        for gate in self.gates:
            gate.close()

    def _register(self, kind: str, **settings: object) -> tuple[str, str]:
        """Gives the device's name and password."""
        name = f"{kind}-{secrets.token_hex(3)}"
        words = ["register-device", "--name", name, "--place", f"Турникет {name}", "--school", self.school]
        for key, value in settings.items():
            flag = "--address" if key == "addresses" else "--" + re.sub("([A-Z])", r"-\1", key).lower()
            words += [flag] * value if isinstance(value, bool) else [flag, value]
        password = json.loads(self.demo.run("access", *words))["password"]
        self.devices[name] = settings | {"password": password}
        return name, password

    def _add(self, gate):
        self.gates.append(gate)
        return gate
