"""A web server for the client's tests: every path is a way to answer. Says its port first, then who came to wait and who went."""

import contextlib
import json
import ssl
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlsplit

TOGETHER = 40
together = threading.Barrier(TOGETHER)


def say(line: str) -> None:
    # In one piece: many threads speak.
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def answer(self) -> None:
        parts = urlsplit(self.path)
        asked = {name: values[0] for name, values in parse_qs(parts.query).items()}
        match parts.path:
            case "/echo":
                body = self.rfile.read(int(self.headers.get("content-length", 0)))
                told = {
                    "method": self.command,
                    "path": self.path,
                    "fields": {name.lower(): value for name, value in self.headers.items()},
                    "body": body.decode(),
                    "port": self.client_address[1],
                }
                self.send(200, json.dumps(told).encode(), **({"Connection": "close"} if "close" in asked else {}))
            case "/status":
                self.send(int(asked["code"]), b"" if asked["code"] == "204" else b"so it is")
            case "/redirect":
                self.send(302, b"elsewhere", location="/echo")
            case "/size":
                self.send(200, b"x" * int(asked["bytes"]))
            case "/endless":
                self.send_response(200)
                self.end_headers()
                self.pour(b"x" * 65536)
            case "/endless-head":
                self.send_response(200)
                self.flush_headers()
                self.pour(b"X-More: " + b"x" * 1000 + b"\r\n")
            case "/drip":
                self.send_response(200)
                self.send_header("Content-Length", "1000")
                self.end_headers()
                self.wfile.write(b"one byte, and then no other")
                self.wait()
            case "/silence":
                self.wait()
            case "/together":
                together.wait()
                self.send(200, b"all are here")

    do_GET = do_POST = do_PUT = do_DELETE = do_HEAD = answer

    def send(self, status: int, body: bytes, **fields: str) -> None:
        self.send_response(status)
        for name, value in fields.items():
            self.send_header(name, value)
        if status != 204:
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def pour(self, piece: bytes) -> None:
        self.close_connection = True
        try:
            while True:
                self.wfile.write(piece)
        except OSError:
            say("gone")

    def wait(self) -> None:
        """Until the other side closes the connection."""
        self.close_connection = True
        say("waits")
        with contextlib.suppress(OSError):
            self.connection.recv(1)
        say("gone")

    def log_message(self, format: str, *arguments: object) -> None:
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = TOGETHER

    def handle_error(self, request: object, client_address: object) -> None:
        """Whoever does not trust us goes in the middle of a word."""


server = Server(("127.0.0.1", 0), Handler)
if len(sys.argv) == 3:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(sys.argv[1], sys.argv[2])
    server.socket = context.wrap_socket(server.socket, server_side=True)
threading.Thread(target=server.serve_forever, daemon=True).start()
say(str(server.server_port))
# Until whoever started us is gone.
sys.stdin.read()
