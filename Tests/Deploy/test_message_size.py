"""The broker's limit on a message lies far above that of Access, on every version of RabbitMQ."""

import sys
from pathlib import Path

import pytest
from repository import ROOT

sys.path.append(str(ROOT / "deploy"))
from zvonok_tools import message_size  # noqa: E402


@pytest.mark.parametrize(("setting", "keys"), [
    ("mqtt.exchange", ["max_message_size"]),
    ("mqtt.max_packet_size_authenticated", ["max_message_size", "mqtt.max_packet_size_authenticated"]),
])
def test_mqtt_gets_the_limit_only_where_the_broker_knows_its_setting(tmp_path: Path, setting: str, keys: list[str]) -> None:
    schema = tmp_path / "plugins/rabbitmq_mqtt-1.0/priv/schema/rabbitmq_mqtt.schema"
    schema.parent.mkdir(parents=True)
    schema.write_text(f'{{mapping, "{setting}", "", []}}.')
    assert message_size.settings(tmp_path / "sbin") == [f"{key} = 134217728" for key in keys]
