"""HTTP as controllers speak it: a connection for each call, and a password only after it was asked for."""

import base64
import http.client
import json
import urllib.parse
from typing import NamedTuple

from .gate import Away, require


class Reply(NamedTuple):
    """An answer, with the names that the ZKTeco simulator expects of one."""

    status_code: int
    content: bytes
    headers: http.client.HTTPMessage

    def object(self) -> dict:
        try:
            found = json.loads(self.content)
        except ValueError:
            found = None
        require(isinstance(found, dict), "the answer is no JSON object", self.content)
        return found


class OldConnection(http.client.HTTPConnection):
    _http_vsn, _http_vsn_str = 10, "HTTP/1.0"


class Caller:
    """Calls one server. Anything but 200 is `Away`: a controller knows no other failure."""

    def __init__(self, address: str, user: str = "", password: str = "") -> None:
        self.host = urllib.parse.urlsplit(address).netloc
        self.secret = "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode() if user else None
        self.was_challenged = False

    def call(self, method: str, path: str, body: bytes | None = None, content_type: str = "", seconds: float = 30) -> Reply:
        headers = {"Host": self.host} | ({"Content-Type": content_type} if content_type else {})
        signed = headers | {"Authorization": self.secret}
        reply = self._once(http.client.HTTPConnection, method, path, body, signed if self.was_challenged else headers, seconds)
        if self.secret and not self.was_challenged:
            require(reply.status_code != 200, "a call without a password was taken", path)
            if reply.status_code == 401:
                challenge = reply.headers.get("WWW-Authenticate", "")
                require(challenge.startswith("Basic "), "401 does not ask for Basic", challenge)
                self.was_challenged = True
                # IronLogic repeats the call in HTTP/1.0.
                reply = self._once(OldConnection, method, path, body, signed, seconds)
        if reply.status_code != 200:
            raise Away(f"{path}: {reply.status_code} {reply.content[:100].decode(errors='replace')}")
        return reply

    def post_json(self, path: str, body: dict, seconds: float = 30) -> Reply:
        return self.call("POST", path, json.dumps(body).encode(), "application/json", seconds)

    def _once(self, kind: type, method: str, path: str, body: bytes | None, headers: dict, seconds: float) -> Reply:
        connection = kind(self.host, timeout=seconds)
        try:
            connection.request(method, path, body, headers)
            answer = connection.getresponse()
            return Reply(answer.status, answer.read(), answer.headers)
        except (OSError, http.client.HTTPException) as failure:
            raise Away(f"{path}: {failure!r}") from None
        finally:
            connection.close()
