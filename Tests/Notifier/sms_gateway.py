"""A gateway for short texts, for tests: says its port, then what it was asked to send. It is busy the first time.

Its argument is the secret, and then «never-busy» if it is to take the first request too.
Who asks is known by standardwebhooks, which knows nothing of ours.
"""

import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from standardwebhooks import Webhook, WebhookVerificationError

webhook = Webhook(sys.argv[1])


class Handler(BaseHTTPRequestHandler):
    count = 0

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        Handler.count += 1
        try:
            told, status = webhook.verify(body, {name.lower(): value for name, value in self.headers.items()}), 202
        except WebhookVerificationError as error:
            told, status = {"wrong": str(error)}, 401
        if Handler.count == 1 and "never-busy" not in sys.argv[2:]:
            status = 503
        print(json.dumps({"id": self.headers["webhook-id"], "status": status, **told}), flush=True)
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, format: str, *arguments: object) -> None:
        pass


def main() -> None:
    server = HTTPServer(("127.0.0.1", 0), Handler)
    print(server.server_port, flush=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    # Whoever started it is gone when its input ends.
    sys.stdin.read()


if __name__ == "__main__":
    main()
