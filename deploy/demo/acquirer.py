#!/usr/bin/env python3
"""An emulator of ЮKassa's API v3 for the demo and the tests. It keeps the protocol: HTTP Basic, keys of idempotence
that live a day, final states, lists with cursors, error bodies, and notifications that are repeated until somebody
answers 200. It remembers nothing beyond its own run.

    acquirer.py --port PORT --shop SHOP [--secret SECRET] [--notify URL] [--cafile FILE]

The secret may come in the environment as ACQUIRER_SECRET. With port 0 it takes a free one; the port is the first line
it prints. Its first page lists the shops, opens new ones and leads to each shop's own cabinet. The first shop says
that it is a test shop and, unlike a real test shop, has СБП and links a card without a payment. Sums have the real
limits, and a payment expires after an hour. acquiring/controls.py lists how tests bend it.
"""
import argparse
import os
import sys
import threading
from http.server import ThreadingHTTPServer

from acquiring.bank import Bank
from acquiring.server import Handler


def leave_when_input_ends(server: ThreadingHTTPServer) -> None:
    sys.stdin.read()
    server.shutdown()


def main() -> None:
    parser = argparse.ArgumentParser()
    parser.add_argument("--port", type=int, default=0)
    parser.add_argument("--shop", required=True)
    parser.add_argument("--secret", default=os.environ.get("ACQUIRER_SECRET"))
    parser.add_argument("--notify", default="")
    parser.add_argument("--cafile", default="")
    parser.add_argument(
        "--until-input-ends", action="store_true", help="for tests: leave when the standard input is closed")
    options = parser.parse_args()
    server = ThreadingHTTPServer(("127.0.0.1", options.port), Handler)
    options.port = server.server_address[1]
    Handler.bank = Bank(options)
    print(options.port, flush=True)
    if options.until_input_ends:
        threading.Thread(target=leave_when_input_ends, args=(server,), daemon=True).start()
    server.serve_forever()


if __name__ == "__main__":
    main()
