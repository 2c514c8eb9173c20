"""An emulator of SMS.RU's `/sms/send`, for tests: says its port, then each request as JSON.

Its first argument is the `api_id`. Each further one is the fate of one request, and later requests are accepted: `207` is the number's own
code, `all:201` the outer code, `http:502` a status, and `lost` accepts the message and closes the connection without an answer.
"""

import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl


class Emulator(ThreadingHTTPServer):
    def __init__(self, key: str, fates: list[str], port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), Handler)
        self.key, self.fates = key, fates
        self.lock = threading.Lock()


def status(code: int) -> dict[str, object]:
    return {"status": "OK" if code == 100 else "ERROR", "status_code": code}


def answer(numbers: list[str], text: str, fate: str) -> dict[str, object]:
    if fate.startswith("all:"):
        return status(int(fate.removeprefix("all:")))
    if not text:
        return status(203)
    messages = {}
    for number in numbers:
        code = int(fate) if len(number) == 11 and number.isdigit() else 202
        messages[number] = status(code) | ({"sms_id": "000000-10000000"} if code == 100 else {})
    return status(100) | {"sms": messages, "balance": 4122.56}


class Handler(BaseHTTPRequestHandler):
    # Connections stay open, so a client that silently repeats a request on a reused one is noticed.
    protocol_version = "HTTP/1.1"
    server: Emulator

    def do_POST(self) -> None:
        form = dict(parse_qsl(self.rfile.read(int(self.headers.get("content-length", 0))).decode()))
        if self.path != "/sms/send" or form.get("json") != "1":
            self.send_error(404)
            return
        # The provider documents `msg` and eleven digits, while `smsru-api` sends `text` and ten.
        text = form.get("msg") or form.get("text", "")
        numbers = ["7" + number if len(number) == 10 else number for number in form.get("to", "").split(",")]
        with self.server.lock:
            fates = self.server.fates
            fate = "all:200" if form.get("api_id") != self.server.key else fates.pop(0) if fates else "100"
            print(json.dumps({"phone": ",".join(numbers), "text": text, "ttl": form.get("ttl"), "fate": fate}), flush=True)
        if fate == "lost":
            self.close_connection = True
        elif fate.startswith("http:"):
            self.send_error(int(fate.removeprefix("http:")))
        else:
            body = json.dumps(answer(numbers, text, fate)).encode()
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, format: str, *arguments: object) -> None:
        pass


def main() -> None:
    server = Emulator(sys.argv[1], sys.argv[2:])
    print(server.server_port, flush=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    # Whoever started it is gone when its input ends.
    sys.stdin.read()


if __name__ == "__main__":
    main()
