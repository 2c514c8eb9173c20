"""nginx: the certificate and the site."""

import ipaddress
import re
import socket
import ssl
from pathlib import Path

from .. import tls
from ..installation import CONFIGS
from ..system import Failed, run, say, succeeds, write_file
from . import limits, units
from .choices import LOOPBACK, Choices, http_port

TLS = CONFIGS / "tls"
#: The site for cabinet.school with all services on this machine.
TEMPLATE = Path("/usr/share/zvonok/site.conf")
MAIN_CONFIG = Path("/etc/nginx/nginx.conf")
SITE = Path("/etc/nginx/sites-available/zvonok-setup")
ENABLED = Path("/etc/nginx/sites-enabled/zvonok-setup")
#: What access controllers call.
BRIDGE_PATHS = ["/ironlogic", "/sigur/", "/iclock/"]
#: Port 80 answers an ACME challenge itself, since the certificate behind the redirect may be self-signed or expired.
PLAIN_SERVER = """
server {{
    listen 80;
    server_name {host};
    location ^~ /.well-known/acme-challenge/ {{
        root /var/www/zvonok;
    }}
    location / {{
        return 301 https://$host$request_uri;
    }}
}}
"""


def is_address(host: str) -> bool:
    try:
        return bool(ipaddress.IPv4Address(host))
    except ValueError:
        return False


def has_ipv6() -> bool:
    """Whether nginx can listen on IPv6; it does not start with an address that it cannot bind."""
    try:
        with socket.socket(socket.AF_INET6) as probe:
            probe.bind(("::", 0))
    except OSError:
        return False
    return True


def refuse_unusable(certificate: str, key: str) -> None:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key, password="")
    except OSError as error:
        raise Failed(f"{certificate} and {key} are no certificate with its key, in PEM and without a password: {error}") from None


def is_for(host: str, certificate: Path) -> bool:
    return "does match" in run("openssl", "x509", "-noout", "-in", certificate, "-checkip" if is_address(host) else "-checkhost", host)


def prepare_certificate(choices: Choices) -> None:
    """Copies the operator's. Without one a self-signed one is made, and again when the name changes or a month is left."""
    certificate, key = TLS / "proxy.pem", TLS / "proxy.key"
    if choices.certificate:
        write_file(key, Path(choices.key).read_text())
        write_file(certificate, Path(choices.certificate).read_text(), 0o644)
        return
    kind = "IP" if is_address(choices.host) else "DNS"
    look = ["openssl", "x509", "-noout", "-in", str(certificate)]
    if key.exists() and succeeds(*look, "-checkend", str(30 * 86400)) and is_for(choices.host, certificate):
        return
    write_file(key, run("openssl", "genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048"))
    names = f"subjectAltName={kind}:{choices.host}"
    write_file(certificate, run("openssl", "req", "-x509", "-key", key, "-days", "825", "-subj", "/O=Zvonok", "-addext", names), 0o644)
    say("  made a self-signed certificate; browsers warn until --certificate and --key name a real one")


def expect_certificate(port: int, choices: Choices) -> None:
    """Fails unless this port of the machine presents the certificate of our file."""
    try:
        presented = tls.presented(LOOPBACK, port, choices.host)
    except OSError as error:
        raise Failed(f"port {port} presents no certificate: {error}") from None
    if presented != run("openssl", "x509", "-in", TLS / "proxy.pem"):
        raise Failed(f"port {port} presents another certificate than {TLS / 'proxy.pem'}")


def site(template: str, choices: Choices, bridge_port: str) -> str:
    text = "# Written by zvonok-setup at every run.\n\n" + template.partition("\n\n")[2].replace("cabinet.school", choices.host)
    for service, address in choices.places.items():
        text = text.replace(f"server {LOOPBACK}:{http_port(service)}", f"server {address}:{http_port(service)}")
    if bridge_port:
        bridge = f"{choices.places.get('access', LOOPBACK)}:{bridge_port}"
        locations = "".join(f"    location {path} {{\n        proxy_pass http://{bridge};\n    }}\n" for path in BRIDGE_PATHS)
        text = text.replace("    location /access/ {", f"{locations}    location /access/ {{")
    text += PLAIN_SERVER.format(host=choices.host)
    if has_ipv6():
        text = re.sub(r"(?m)^    listen ((?:80|443)\b.*)", r"\g<0>\n    listen [::]:\1", text)
    if choices.places:
        allowed = "".join(f"    allow {address};\n" for address in sorted(set(choices.places.values())))
        text += (
            "\n# The broker's management interface, for the services on other machines.\n"
            f"server {{\n    listen {choices.private_address}:15672;\n{allowed}    deny all;\n"
            f"    location / {{\n        proxy_pass http://{LOOPBACK}:15672;\n    }}\n}}\n")
    return text


def prepare(choices: Choices, bridge_port: str, schools: int) -> None:
    write_file(SITE, site(TEMPLATE.read_text(encoding="utf-8"), choices, bridge_port), 0o644)
    if not ENABLED.is_symlink():
        ENABLED.symlink_to(SITE)
    limits.write_for_proxy(MAIN_CONFIG, schools)
    reload()


def reload() -> None:
    """If the configuration or the certificate has changed. nginx finishes the requests that it has begun."""
    run("nginx", "-t")
    units.keep_current("nginx", [MAIN_CONFIG, SITE, TLS / "proxy.pem"], "reload-or-restart")
