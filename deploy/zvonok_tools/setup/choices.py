"""What the operator has chosen for this installation. It is remembered, so that a later run needs no options."""

import json
import secrets
from dataclasses import asdict, dataclass, field

from ..installation import CONFIGS, SERVICES
from ..system import Failed, write_file

FILE = CONFIGS / "setup.json"
LOOPBACK = "127.0.0.1"


def new_secret() -> str:
    """Needs no quoting in a URL, a connection string or YAML."""
    return secrets.token_hex(24)


def http_port(service: str) -> int:
    return 8001 + SERVICES.index(service)


@dataclass
class Choices:
    #: The name that people type.
    host: str = ""
    #: Where the proxy's certificate and key are taken from; a self-signed one is made without.
    certificate: str = ""
    key: str = ""
    #: This machine's address in the network that it shares with the machines of `places`.
    private_address: str = ""
    #: The address of each service that runs on another machine.
    places: dict[str, str] = field(default_factory=dict)
    database_password: str = field(default_factory=new_secret)
    broker_password: str = field(default_factory=new_secret)
    observer_password: str = field(default_factory=new_secret)

    @staticmethod
    def load() -> "Choices":
        try:
            return Choices(**json.loads(FILE.read_text())) if FILE.exists() else Choices()
        except (ValueError, TypeError) as error:
            raise Failed(f"{FILE} cannot be read: {error}") from None

    def save(self) -> None:
        write_file(FILE, json.dumps(asdict(self), indent=1) + "\n")

    def management(self, is_administrator: bool) -> str:
        login = f"admin:{self.broker_password}" if is_administrator else f"observer:{self.observer_password}"
        return f"http://{login}@{LOOPBACK}:15672"
