"""RabbitMQ as Debian installs it: plugins, listeners, the administrator, and the services' queues and users."""

import base64
import hashlib
import json
from pathlib import Path

from .. import management, message_size
from ..system import Failed, run, wait_for, write_file
from . import erlang, units
from .choices import LOOPBACK, Choices
from .proxy import TLS, expect_certificate

FOLDER = Path("/etc/rabbitmq")
CONFIG = FOLDER / "conf.d" / "50-zvonok.conf"
DEFINITIONS = FOLDER / "zvonok-definitions.json"
ENABLED_PLUGINS = FOLDER / "enabled_plugins"
PLUGINS = ["rabbitmq_management", "rabbitmq_mqtt", "rabbitmq_prometheus"]
AMQPS_PORT, MQTTS_PORT = 5671, 8883


def user(name: str, password: str, tag: str) -> dict[str, object]:
    # A derived salt keeps the file the same from run to run, and the broker imports only a file that has changed.
    salt = hashlib.sha256(f"{name}:{password}".encode()).digest()[:4]
    hashed = base64.b64encode(salt + hashlib.sha256(salt + password.encode()).digest()).decode()
    return {"name": name, "password_hash": hashed, "hashing_algorithm": "rabbit_password_hashing_sha256", "tags": [tag]}


def definitions(choices: Choices) -> str:
    """Loaded when the broker boots, so that no queue is missing when a turnstile speaks before the services do."""
    whole = json.loads(run("zvonok-topology", "print"))
    whole["users"] += [user("admin", choices.broker_password, "administrator"), user("observer", choices.observer_password, "management")]
    for name, rights in (("admin", ".*"), ("observer", "^$")):
        whole["permissions"].append({"user": name, "vhost": "/", "configure": rights, "write": rights, "read": rights})
    return json.dumps(whole, indent=1, sort_keys=True) + "\n"


def configuration(choices: Choices) -> str:
    """Without TLS the broker is reached from this machine and the private network only."""
    lines = ["# Written by zvonok-setup; put settings of your own into another file of this folder."]
    for number, address in enumerate(filter(None, [LOOPBACK, choices.private_address]), start=1):
        lines += [f"listeners.tcp.{number} = {address}:5672", f"mqtt.listeners.tcp.{number} = {address}:1883"]
    lines += [
        *erlang.settings(),
        f"listeners.ssl.default = {AMQPS_PORT}",
        f"mqtt.listeners.ssl.default = {MQTTS_PORT}",
        f"ssl_options.certfile = {FOLDER}/zvonok.pem",
        f"ssl_options.keyfile = {FOLDER}/zvonok.key",
        "ssl_options.verify = verify_none",
        "ssl_options.fail_if_no_peer_cert = false",
        "mqtt.exchange = school.edge",
        "mqtt.allow_anonymous = false",
        "mqtt.durable_queue_type = quorum",
        *message_size.settings(),
        f"management.tcp.ip = {LOOPBACK}",
        "management.tcp.port = 15672",
        f"prometheus.tcp.ip = {LOOPBACK}",
        "prometheus.tcp.port = 15692",
        # The default lets the log of quorum queues take 512 MB of memory.
        "raft.wal_max_size_bytes = 67108864",
        "definitions.import_backend = local_filesystem",
        f"definitions.local.path = {DEFINITIONS}",
        "definitions.skip_if_unchanged = true",
    ]
    return "\n".join(lines) + "\n"


def copy_certificate() -> None:
    for ending in ("pem", "key"):
        write_file(FOLDER / f"zvonok.{ending}", (TLS / f"proxy.{ending}").read_text(), 0o640, "rabbitmq")


def reload_certificate(choices: Choices) -> None:
    """Erlang reads the files again for new connections once its cache is empty. Open connections stay."""
    try:
        expect_certificate(AMQPS_PORT, choices)
    except Failed:
        run("rabbitmqctl", "eval", "ssl:clear_pem_cache().")
        wait_for(lambda: expect_certificate(AMQPS_PORT, choices), 60)


def prepare(choices: Choices) -> None:
    copy_certificate()
    write_file(DEFINITIONS, definitions(choices), 0o640, "rabbitmq")
    write_file(CONFIG, configuration(choices), 0o644)
    if not ENABLED_PLUGINS.exists() or not all(plugin in ENABLED_PLUGINS.read_text() for plugin in PLUGINS):
        run("rabbitmq-plugins", "enable", "--offline", *PLUGINS)
        ENABLED_PLUGINS.chmod(0o644)
    erlang.prepare()
    units.keep_current("rabbitmq-server", [CONFIG, ENABLED_PLUGINS])
    url = choices.management(is_administrator=True)

    def listens() -> None:
        # The port of AMQP opens last, well after the management interface answers.
        if not management.request(url, "health/checks/port-listener/5672"):
            raise Failed("the broker does not listen; see /var/log/rabbitmq")

    wait_for(listens)
    reload_certificate(choices)
    # Debian's broker has started once before it had our definitions, and made this administrator then.
    management.request(url, "users/guest", "DELETE")
    run("zvonok-topology", "apply", environment={"RABBITMQ_MANAGEMENT": url})
