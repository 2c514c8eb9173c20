"""A device's connections to the broker, over MQTT or AMQP: it writes as `device.NAME` and listens as `gate.NAME`, with one password."""

import contextlib
import socket
import time
from collections.abc import Callable, Iterator
from typing import NoReturn

import paho.mqtt.client as mqtt
import pika
from pika.adapters.utils.connection_workflow import AMQPConnectorException

from .gate import Away, require

EXCHANGE = "school.edge"
#: Seconds for which a device waits for the broker.
PATIENCE = 20


class Line:
    """Topics are the last word of a key: `reading`, `list`. Whatever fails closes the line and is `Away`."""

    kind = ""

    def __init__(self, address: str, name: str, password: str) -> None:
        host, port = address.split(":")
        self.host, self.port, self.name, self.password = host, int(port), name, password
        self.writer = self.listener = None
        self.heard: list[tuple[str, bytes]] = []

    @property
    def is_open(self) -> bool:
        return self.writer is not None

    def open(self) -> None:
        raise NotImplementedError

    def send(self, topic: str, body: bytes, is_kept: bool = True) -> None:
        """With `is_kept` it returns when the broker has acknowledged the message."""
        raise NotImplementedError

    def receive(self, seconds: float) -> list[tuple[str, bytes]]:
        """What has come; waits so long for the first."""
        if not self.is_open:
            self._fail("no connection")
        end = time.monotonic() + seconds
        self._listen(0)
        while not self.heard and (left := end - time.monotonic()) > 0:
            self._listen(left)
        heard, self.heard = self.heard, []
        return heard

    def close(self) -> None:
        for connection in filter(None, (self.writer, self.listener)):
            self._end(connection)
        self.writer = self.listener = None

    def _listen(self, seconds: float) -> None:
        raise NotImplementedError

    def _end(self, connection) -> None:
        raise NotImplementedError

    def _fail(self, why: str) -> NoReturn:
        self.close()
        raise Away(f"{self.kind}: {why}")


class MQTTLine(Line):
    kind = "MQTT"

    def open(self) -> None:
        granted: list = []
        self.listener = self._connect(f"gate.{self.name}")
        self.listener.on_message = lambda _, __, message: self.heard.append((message.topic.rpartition("/")[2], message.payload))
        self.listener.on_subscribe = lambda _, __, ___, codes, ____: granted.extend(codes)
        self.listener.subscribe(f"gate/{self.name}/+", qos=1)
        self._until(self.listener, lambda: granted)
        require(not granted[0].is_failure, "a gate may not read its own topics", granted)
        self.writer = self._connect(f"device.{self.name}")

    def send(self, topic: str, body: bytes, is_kept: bool = True) -> None:
        sent = self.writer.publish(f"device/{self.name}/{topic}", body, qos=int(is_kept))
        if sent.rc:
            self._fail(mqtt.error_string(sent.rc))
        self._until(self.writer, sent.is_published)

    def _connect(self, user: str) -> mqtt.Client:
        client = mqtt.Client(mqtt.CallbackAPIVersion.VERSION2, user, protocol=mqtt.MQTTv311)
        client.username_pw_set(user, self.password)
        try:
            client.connect(self.host, self.port, keepalive=3600)
            client.socket().setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        except OSError as failure:
            self._fail(repr(failure))
        self._until(client, client.is_connected)
        return client

    def _listen(self, seconds: float) -> None:
        self._turn(self.listener, seconds)

    def _end(self, connection: mqtt.Client) -> None:
        connection.disconnect()

    def _turn(self, client: mqtt.Client, seconds: float) -> None:
        if code := client.loop(seconds):
            self._fail(mqtt.error_string(code))

    def _until(self, client: mqtt.Client, is_so: Callable[[], object]) -> None:
        end = time.monotonic() + PATIENCE
        while not is_so():
            if time.monotonic() > end:
                self._fail("the broker says nothing")
            self._turn(client, 1)


class AMQPLine(Line):
    kind = "AMQP"

    def open(self) -> None:
        with self._watched():
            self.listener = self._connect(f"gate.{self.name}")
            channel, queue = self.listener.channel(), f"gate.{self.name}"
            channel.queue_declare(queue, exclusive=True)
            channel.queue_bind(queue, EXCHANGE, f"gate.{self.name}.*")
            channel.basic_consume(queue, self._hear, auto_ack=True)
            self.writer = self._connect(f"device.{self.name}")
            self.plain, self.confirmed = self.writer.channel(), self.writer.channel()
            self.confirmed.confirm_delivery()

    def send(self, topic: str, body: bytes, is_kept: bool = True) -> None:
        properties = pika.BasicProperties(content_type="application/json", delivery_mode=2 if is_kept else 1)
        with self._watched():
            (self.confirmed if is_kept else self.plain).basic_publish(EXCHANGE, f"device.{self.name}.{topic}", body, properties)

    def _connect(self, user: str) -> pika.BlockingConnection:
        who = pika.PlainCredentials(user, self.password)
        return pika.BlockingConnection(pika.ConnectionParameters(self.host, self.port, credentials=who, heartbeat=0))

    def _listen(self, seconds: float) -> None:
        with self._watched():
            self.listener.process_data_events(seconds)

    def _end(self, connection: pika.BlockingConnection) -> None:
        with contextlib.suppress(pika.exceptions.AMQPError, OSError):
            connection.close()

    def _hear(self, _: object, delivery: pika.spec.Basic.Deliver, __: object, body: bytes) -> None:
        self.heard.append((delivery.routing_key.rpartition(".")[2], body))

    @contextlib.contextmanager
    def _watched(self) -> Iterator[None]:
        try:
            yield
        except (pika.exceptions.AMQPError, AMQPConnectorException, OSError) as failure:
            self._fail(repr(failure))
