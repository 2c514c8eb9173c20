"""Puts a renewed certificate into service, from the files that zvonok-setup --certificate has named.

Proxy and broker keep running with their connections. Unlike zvonok-setup it upgrades nothing, so certbot may call it at any hour.
"""

import argparse
import fcntl
import os
import time
from pathlib import Path

from .. import tls
from ..system import Failed, say, wait_for
from . import broker, proxy
from .choices import FILE, Choices


def refuse_worse(chosen: Choices) -> None:
    """A wrong file must not replace a certificate that works."""
    proxy.refuse_unusable(chosen.certificate, chosen.key)
    new = Path(chosen.certificate)
    if tls.validity(new.read_text())[1] < time.time():
        raise Failed(f"{new} has expired")
    if proxy.is_for(chosen.host, proxy.TLS / "proxy.pem") and not proxy.is_for(chosen.host, new):
        raise Failed(f"{new} is not a certificate for {chosen.host}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--if-in", type=Path, metavar="FOLDER", help="do nothing unless the certificate is taken from this folder")
    folder = parser.parse_args().if_in
    if os.geteuid() != 0:
        raise Failed("run it as root")
    os.environ["PATH"] = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
    with open("/run/zvonok-setup.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        chosen = Choices.load()
        if folder and Path(chosen.certificate).resolve() not in [file.resolve() for file in folder.glob("*.pem")]:
            return
        if not FILE.exists():
            raise Failed("zvonok-setup has not set up the proxy and the broker of this machine, so their certificate is yours to replace")
        if chosen.certificate:
            refuse_worse(chosen)
        proxy.prepare_certificate(chosen)
        # First the files of both: a server that is down finds them at its start.
        broker.copy_certificate()
        proxy.reload()
        broker.reload_certificate(chosen)
        wait_for(lambda: proxy.expect_certificate(443, chosen), 60)
    say("proxy and broker present the certificate")
