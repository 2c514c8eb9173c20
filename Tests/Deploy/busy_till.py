"""`busy_till.py KEY CARD FILE`: sells to one card until the file exists, and prints the count of each outcome. A failed request ends it."""

import collections
import json
import ssl
import sys
import time
import urllib.request
import uuid
from pathlib import Path

key, card, last_file = sys.argv[1:]
# The test's authority is unknown to the machine.
context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
context.check_hostname, context.verify_mode = False, ssl.CERT_NONE


def ask(path: str, body: dict | None = None) -> dict:
    headers = {"Authorization": f"Bearer {key}", "Content-Type": "application/json", "Accept": "application/json"}
    request = urllib.request.Request(f"https://cabinet.school/canteen/tills/self/{path}", body and json.dumps(body).encode(), headers)
    with urllib.request.urlopen(request, timeout=60, context=context) as answer:
        return json.load(answer)


items = [{"item": ask("goods")["items"][0]["item"], "quantity": 1}]
outcomes: collections.Counter[str] = collections.Counter()
while not Path(last_file).exists():
    sale = ask("sales", {"saleID": str(uuid.uuid4()), "card": card, "items": items})
    outcomes[sale.get("reason") or sale["state"]] += 1
    time.sleep(0.2)
print(json.dumps(outcomes))
