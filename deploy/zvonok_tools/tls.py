"""Certificates as servers present them, which may not be the ones in their files."""

import socket
import ssl

from .system import run


def connect(address: str, port: int, name: str) -> ssl.SSLSocket:
    """Trusts any certificate: a self-signed or expired one has to be read too, and nothing secret is sent."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    return context.wrap_socket(socket.create_connection((address, port), timeout=20), server_hostname=name)


def presented(address: str, port: int, name: str) -> str:
    """The server's certificate in PEM, without its chain."""
    with connect(address, port, name) as connection:
        return ssl.DER_cert_to_PEM_cert(connection.getpeercert(binary_form=True) or b"")


def validity(certificate: str) -> tuple[int, int]:
    """From when until when the first certificate of a PEM text is valid, in Unix time."""
    begins, ends = (line.partition("=")[2] for line in run("openssl", "x509", "-noout", "-dates", given=certificate).splitlines())
    return ssl.cert_time_to_seconds(begins), ssl.cert_time_to_seconds(ends)
