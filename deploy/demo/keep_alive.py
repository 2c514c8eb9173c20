"""Requests over connections that stay open: a handshake of TLS costs both sides more than many a request."""

import http.client
import io
import ssl
import threading
import time
import urllib.request
import urllib.response

#: Far less than the proxy waits, so that it never closes a connection under a request.
IDLE = 20


class Connections(threading.local):
    """Each thread's own, by host, with the time of its last answer."""

    def __init__(self) -> None:
        self.open: dict[str, tuple[http.client.HTTPSConnection, float]] = {}


class KeepAlive(urllib.request.HTTPSHandler):
    """Cookies go with each request, so browsers of different people may share their connections."""

    def __init__(self, context: ssl.SSLContext, connections: Connections) -> None:
        super().__init__(context=context)
        self.context, self.connections = context, connections

    def https_open(self, request: urllib.request.Request) -> urllib.response.addinfourl:  # type: ignore[override]
        connection, used = self.connections.open.pop(request.host, (None, 0.0))
        if connection and time.monotonic() - used > IDLE:
            connection.close()
        connection = connection or http.client.HTTPSConnection(request.host, context=self.context)
        connection.timeout = request.timeout if isinstance(request.timeout, int | float) else None
        if connection.sock:
            connection.sock.settimeout(connection.timeout)
        try:
            connection.request(request.get_method(), request.selector, request.data, dict(request.header_items()))
            answer = connection.getresponse()
            whole = urllib.response.addinfourl(io.BytesIO(answer.read()), answer.headers, request.full_url, answer.status)
        except BaseException:
            connection.close()
            raise
        self.connections.open[request.host] = connection, time.monotonic()
        # Where urllib's other handlers look for the words of the status.
        whole.msg = answer.reason  # type: ignore[attr-defined]
        return whole
