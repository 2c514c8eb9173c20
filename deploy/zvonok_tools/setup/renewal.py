"""Puts a renewed certificate into service, from the files that zvonok-setup --certificate has named.

Proxy and broker keep running with their connections. Unlike zvonok-setup it upgrades nothing, so certbot may call it at any hour.
"""

import argparse
import fcntl
import os
from pathlib import Path

from ..system import Failed, say, wait_for
from . import broker, proxy
from .choices import FILE, Choices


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
            proxy.refuse_unusable(chosen.certificate, chosen.key)
        proxy.prepare_certificate(chosen)
        # First the files of both: a server that is down finds them at its start.
        broker.copy_certificate()
        proxy.reload()
        broker.reload_certificate(chosen)
        wait_for(lambda: proxy.expect_certificate(443, chosen), 60)
    say("proxy and broker present the certificate")
