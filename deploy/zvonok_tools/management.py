"""The broker's management interface."""

import base64
import json
import urllib.error
import urllib.parse
import urllib.request
from typing import Any

from .system import Failed


def request(url: str, path: str, method: str = "GET") -> Any:
    """The answer to `/api/PATH`, None for 404. `url` is like `http://user:password@host:15672`; of several hosts the first that answers."""
    parts = urllib.parse.urlsplit(url)
    login, _, hosts = parts.netloc.rpartition("@")
    headers = {"Authorization": "Basic " + base64.b64encode(urllib.parse.unquote(login).encode()).decode()}
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    errors = []
    for host in hosts.split(","):
        address = f"{parts.scheme}://{host}/api/{path}"
        try:
            with opener.open(urllib.request.Request(address, method=method, headers=headers), timeout=30) as answer:
                return json.loads(answer.read() or "null")
        except (OSError, ValueError) as error:
            if isinstance(error, urllib.error.HTTPError) and error.code == 404:
                return None
            errors.append(f"{address}: {error}")
    raise Failed("the broker's management interface does not answer: " + "; ".join(errors))
