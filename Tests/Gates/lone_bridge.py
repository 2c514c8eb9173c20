"""The bridge as a process of its own, as it stands beside the gates of a closed network."""

import json
import secrets
import socket
import subprocess
from pathlib import Path
from zoneinfo import ZoneInfo

from entrance import POLL_SECONDS, Demo, Entrance
from simulators.perco import PercoController, PercoServer


class LoneBridge:
    """It knows the broker and the controllers of its `entrance`, and nothing else of the installation."""

    def __init__(self, demo: Demo, school: str, zone: ZoneInfo) -> None:
        with socket.socket() as door:
            door.bind(("127.0.0.1", 0))
            self.port = door.getsockname()[1]
        self.demo, self.entrance = demo, Entrance(demo, school, zone, f"http://127.0.0.1:{self.port}")
        self.folder = demo.file.parent / f"bridge-{secrets.token_hex(3)}"
        self.folder.mkdir(mode=0o700)
        self.process: subprocess.Popen | None = None
        #: The file's section about the PERCo-Web server, if there is one.
        self.polled: dict[str, dict] = {}

    def perco(self, widths: list[int]) -> list[PercoController]:
        """Starts the school's PERCo-Web server, with a turnstile for each width of reader."""
        server = PercoServer(self.entrance.zone)
        self.polled = {"perco": {"url": server.url, "login": server.login, "password": server.password, "pollSeconds": POLL_SECONDS}}
        return [self.entrance.perco(server, device, bits, self.position) for device, bits in enumerate(widths, 7)]

    def position(self, device: str) -> int:
        """Returns the number of the last event of PERCo-Web that the bridge has dealt with for a device."""
        file = self.folder / f"{device}.state.json"
        return json.loads(file.read_text()).get("perco", {}).get("last", {}).get("id", 0) if file.exists() else 0

    @property
    def log(self) -> Path:
        return Path(self.demo.facts["folders"]["logs"]) / "bridge.log"

    def start(self) -> None:
        """With the controllers that are registered by now. They call again until it listens."""
        file = self.folder / "bridge.yaml"
        # What is JSON is YAML.
        file.write_text(json.dumps({
            "bridge": {"port": self.port, "folder": str(self.folder)}, "rabbitmq": {"url": f"amqp://{self.demo.facts['amqp']}"},
            "school": {"timeZone": self.entrance.zone.key}, "devices": self.entrance.devices, **self.polled}, indent=1))
        with self.log.open("ab") as log:
            command = [self.demo.facts["services"]["access"]["binary"], "bridge", "--config", file]
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
