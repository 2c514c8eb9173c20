"""The broker's limit on the size of a message.

A device resends whatever the broker refuses, so the limit lies far above the 16 MiB from which Access parks a message of readings.
"""

from pathlib import Path

MOST_BYTES = 128 << 20
#: RabbitMQ 4 accepts 16 MiB over MQTT unless this is set, and RabbitMQ 3.10 does not boot if it is.
MQTT_LIMIT = "mqtt.max_packet_size_authenticated"


def settings(programs: Path = Path("/usr/lib/rabbitmq/bin")) -> list[str]:
    """The lines of `rabbitmq.conf` for the broker whose programs are in a folder."""
    home = (programs / "rabbitmq-server").resolve().parents[1]
    schemas = home.glob("plugins/rabbitmq_mqtt-*/priv/schema/rabbitmq_mqtt.schema")
    limits_mqtt = any(f'"{MQTT_LIMIT}"' in schema.read_text() for schema in schemas)
    return [f"{key} = {MOST_BYTES}" for key in ["max_message_size", *([MQTT_LIMIT] if limits_mqtt else [])]]
