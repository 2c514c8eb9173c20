"""Checks the emulator of SMS.RU with PyPI's `smsru-api`, which knows nothing of ours. It prints what the client read, as JSON.

The client has no option for its address, so this replaces a private attribute, and refuses every request that goes elsewhere.
"""

import json
import sys

import httpx
from smsru_api import Client


def client_of(address: str, key: str) -> Client:
    def refuse_others(request: httpx.Request) -> None:
        if request.url.host != "127.0.0.1" or not str(request.url).startswith(address + "/"):
            raise RuntimeError(f"the client left the emulator for {request.url}")

    client = Client(key)
    if not {"_base_url", "_client"} <= vars(client).keys():
        raise RuntimeError("this version of smsru-api cannot be pointed at the emulator")
    client._base_url = address
    client._client = httpx.Client(trust_env=False, event_hooks={"request": [refuse_others]})
    return client


def main() -> None:
    address, key = sys.argv[1:]
    for used in (key, key, key, "wrong"):
        with client_of(address, used) as client:
            answer = client.send("+79990000714", message="Маша вошла в школу в 8:09", ttl=30)
        print(json.dumps([answer["status_code"], *(one["status_code"] for one in answer.get("sms", {}).values())]))


if __name__ == "__main__":
    main()
