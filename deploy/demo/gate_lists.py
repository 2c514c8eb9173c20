"""The demo's turnstiles take their allow-lists over MQTT and confirm them, as deploy/manual/turnstiles.md says."""

import json
import queue
import subprocess
import threading
import time
from typing import IO, Any

from school import Demo


class Listener:
    """What a gate hears, through `mosquitto_sub`, and the status that it sends."""

    def __init__(self, demo: Demo, name: str) -> None:
        host, port = demo.facts["mqtt"].split(":")
        self.name, self.device = name, demo.facts["devices"][name]
        self.broker = ["-h", host, "-p", port, "-P", self.device["password"], "-q", "1"]
        self.heard: queue.Queue[dict[str, Any]] = queue.Queue()
        command = ["mosquitto_sub", *self.broker, "-u", f"gate.{name}", "-i", f"gate.{name}", "-t", f"gate/{name}/+"]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self.read, args=(self.process.stdout,), daemon=True).start()

    def read(self, lines: IO[str]) -> None:
        for line in lines:
            self.heard.put(json.loads(line))

    def hold(self, version: int) -> None:
        """Says which version it holds; 0 asks for the whole list."""
        user = self.device["user"]
        words = ["-u", user, "-i", user, "-t", f"device/{self.name}/status", "-m", json.dumps({"list": version})]
        subprocess.run(["mosquitto_pub", *self.broker, *words], check=True, timeout=60)

    def whole_list(self) -> list[dict[str, Any]]:
        """Its parts. It asks again while nothing comes: the first time it may not have been subscribed yet."""
        end = time.monotonic() + 120
        parts: dict[int, dict[int, dict[str, Any]]] = {}
        while time.monotonic() < end:
            try:
                part = self.heard.get(timeout=1)
            except queue.Empty:
                self.hold(0)
                continue
            if "version" in part and "since" not in part:
                found = parts.setdefault(part["version"], {})
                found[part["part"]] = part
                if len(found) == part["parts"]:
                    return list(found.values())
        raise SystemExit(f"{self.name} got no list within two minutes")


def confirm(demo: Demo, name: str) -> str:
    listener = Listener(demo, name)
    try:
        parts = listener.whole_list()
        listener.hold(parts[0]["version"])
    finally:
        # mosquitto_sub deadlocks in its signal handler if SIGTERM comes while it acknowledges a message.
        listener.process.kill()
        listener.process.wait()
    return f"{name} has confirmed its list of {sum(len(part['add']) for part in parts)} cards"
