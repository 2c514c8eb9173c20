"""A push service with its browsers, for tests: says its port, then where each browser is told, then what it was told.

Arguments: certificate and key for `localhost`. A browser's first path says how it is served: taken | gone (410) | busy (503 once, then
taken) | moved (a redirect to one that takes) | throttled (406 once, then taken) | stalled (never answered) | refusing (403). Messages are
read by http_ece and their senders known by py_vapid, which know nothing of ours.
"""

import base64
import json
import os
import ssl
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import http_ece
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from py_vapid import Vapid02

WAYS = ["taken", "taken", "gone", "busy", "moved", "throttled", "stalled", "refusing"]
busy, throttled = threading.Lock(), threading.Lock()


def say(what: dict[str, object]) -> None:
    # In one piece: many threads speak.
    sys.stdout.write(json.dumps(what) + "\n")
    sys.stdout.flush()


def text(content: bytes) -> str:
    return base64.urlsafe_b64encode(content).decode().rstrip("=")


def claims(authorization: str) -> dict[str, object]:
    part = authorization.split("t=")[1].split(".")[1]
    return json.loads(base64.urlsafe_b64decode(part + "=" * (-len(part) % 4)))


class Browser:
    def __init__(self, way: str, number: int) -> None:
        self.way, self.path = way, f"/{way}/{number}"
        self.key, self.secret = ec.generate_private_key(ec.SECP256R1()), os.urandom(16)

    def subscription(self, port: int) -> dict[str, object]:
        public = self.key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
        address = f"https://localhost:{port}{self.path}"
        return {"way": self.way, "address": address, "key": text(public), "secret": text(self.secret)}


browsers = {browser.path: browser for browser in (Browser(way, number) for number, way in enumerate(WAYS))}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        at, body = time.time(), self.rfile.read(int(self.headers.get("content-length", 0)))
        browser = browsers[self.path]
        sender = self.headers["authorization"]
        said: dict[str, object] = {
            "path": self.path,
            "at": at,
            # It wants no blank between its parts; RFC 8292 and browsers have one.
            "isSigned": Vapid02.verify(sender.replace(", ", ",")),
            "authorization": sender,
            "claims": claims(sender),
            "ttl": int(self.headers["ttl"]),
            "urgency": self.headers["urgency"],
            "topic": self.headers["topic"],
            "size": len(body),
        }
        if self.headers["content-encoding"] == "aes128gcm":
            content = http_ece.decrypt(body, private_key=browser.key, auth_secret=browser.secret, version="aes128gcm")
            said["content"] = json.loads(content)
        say(said)
        match browser.way:
            case "gone":
                self.answer(410)
            case "busy" if busy.acquire(blocking=False):
                self.answer(503, {"Retry-After": "1"})
            case "moved":
                self.answer(307, {"Location": "/taken/0"})
            case "throttled" if throttled.acquire(blocking=False):
                self.answer(406, {"Retry-After": "120"})
            case "stalled":
                threading.Event().wait()
            case "refusing":
                self.answer(403)
            case _:
                self.answer(201)

    def answer(self, status: int, fields: dict[str, str] | None = None) -> None:
        self.send_response(status)
        for name, value in {"Content-Length": "0", **(fields or {})}.items():
            self.send_header(name, value)
        self.end_headers()

    def log_message(self, format: str, *arguments: object) -> None:
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 256


def main() -> None:
    server = Server(("127.0.0.1", 0), Handler)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[1], sys.argv[2])
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    print(server.server_port, flush=True)
    for browser in browsers.values():
        say(browser.subscription(server.server_port))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    # Whoever started it is gone when its input ends.
    sys.stdin.read()


if __name__ == "__main__":
    main()
