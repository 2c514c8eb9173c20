"""HTTP: sends each request to the API, the controls or the pages."""
import json
import urllib.parse
import uuid
from http.server import BaseHTTPRequestHandler

from . import api, controls, pages
from .bank import Bank
from .protocol import Refused


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    bank: Bank

    def log_message(self, format: str, *args: object) -> None:
        pass

    def do_GET(self) -> None:
        self.serve("GET", b"")

    def do_POST(self) -> None:
        self.serve("POST", self.rfile.read(int(self.headers.get("Content-Length") or 0)))

    def serve(self, method: str, raw: bytes) -> None:
        try:
            with self.bank.lock:
                for shop in self.bank.shops.values():
                    shop.expire()
                status, fields, text = self.answer(method, raw)
            data = text.encode()
            self.send_response(status)
            for name, value in {**fields, "Content-Length": str(len(data))}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(data)
        except (api.Lost, BrokenPipeError, ConnectionResetError):
            self.close_connection = True

    def answer(self, method: str, raw: bytes) -> tuple[int, dict[str, str], str]:
        address = urllib.parse.urlparse(self.path)
        path, query = address.path, dict(urllib.parse.parse_qsl(address.query))
        status = 200
        try:
            if path.startswith("/v3/"):
                told = api.answer(self.bank, method, path.removeprefix("/v3"), query, self.headers, raw)
            elif path.startswith("/emulator/") and (method == "POST" or path == "/emulator/state"):
                told = controls.answer(self.bank, path.removeprefix("/emulator/"), json.loads(raw) if raw else query)
            else:
                form = dict(urllib.parse.parse_qsl(raw.decode())) if method == "POST" else None
                return 200, {"Content-Type": "text/html; charset=utf-8"}, pages.answer(self.bank, path, form)
        except pages.SeeOther as way:
            return 303, {"Location": str(way)}, ""
        except Refused as refusal:
            status = refusal.status
            told = {"type": "error", "id": str(uuid.uuid4()), "code": refusal.code, "description": refusal.description}
            if refusal.parameter:
                told["parameter"] = refusal.parameter
        return status, {"Content-Type": "application/json; charset=utf-8"}, json.dumps(told, ensure_ascii=False)
