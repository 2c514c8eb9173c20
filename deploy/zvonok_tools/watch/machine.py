"""The checks that no service can make: proxy, disks, certificate, copies off the machine, and the WAL archive."""

import contextlib
import datetime
import http.client
import os
import time
import urllib.parse
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from .. import off_site, saved_keys, tls
from ..installation import SERVICES, Installation
from ..pitr import health
from ..setup import broker, choices
from ..system import ERRORS, Failed

LEAST_FREE_SHARE = 0.15
CERTIFICATE_NOTICE_SECONDS = 14 * 86400
#: A day, the timer's random delay, and time for the work.
BACKUP_AGE_SECONDS = 27 * 3600
NO_REBUILD = "the machine cannot be rebuilt from its backups"
#: Folders that grow, each of which may be a disk of its own.
GROWING = ["var/log", "var/tmp", "var/lib/postgresql/*/*", "var/lib/postgresql/*/*/pg_wal", "var/lib/rabbitmq", "var/lib/pgbackrest"]


@dataclass
class Finding:
    is_ok: bool
    text: str
    #: A free share or a Unix time, as Identity's table `machine_check` takes it.
    value: float | None = None


def moment(seconds: float) -> str:
    return f"{datetime.datetime.fromtimestamp(seconds, datetime.UTC):%Y-%m-%d %H:%M} UTC"


def has_servers(installation: Installation) -> bool:
    """Whether zvonok-setup has put proxy and broker on this machine."""
    return (installation.configs / choices.FILE.name).exists()


def public_address(installation: Installation) -> urllib.parse.SplitResult:
    return urllib.parse.urlsplit(installation.settings(installation.services()[0]).get("http.publicAddress") or "https://localhost")


def proxy_endpoint(installation: Installation) -> tuple[str, int, str]:
    """Address, port and name. Behind a router a machine often cannot reach itself by its public name."""
    public = public_address(installation)
    name = public.hostname or ""
    return choices.LOOPBACK if has_servers(installation) else name, public.port or (443 if public.scheme == "https" else 80), name


def status_through_proxy(installation: Installation, path: str) -> int:
    address, port, name = proxy_endpoint(installation)
    try:
        with contextlib.closing(http.client.HTTPConnection(address, port, timeout=20)) as connection:
            if public_address(installation).scheme == "https":
                connection.sock = tls.connect(address, port, name)
            connection.request("GET", path, headers={"Host": public_address(installation).netloc})
            return connection.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        raise Failed(f"the proxy does not answer at {address}:{port}: {error}") from None


def proxy(installation: Installation) -> Finding:
    """One stopped service is no fault of the proxy."""
    status = status_through_proxy(installation, "/identity/sign-in")
    if 400 <= status < 500:
        return Finding(False, f"the proxy answers {status} instead of the sign-in page")
    if status >= 500 and all(status_through_proxy(installation, f"/{service}/nowhere") >= 500 for service in SERVICES):
        return Finding(False, "the proxy reaches no service")
    return Finding(True, f"{public_address(installation).geturl()} answers")


def disk(installation: Installation) -> Finding:
    """The fullest one, as `df` counts: without the blocks that only root may use."""
    shares = []
    for folder in [Path("/"), installation.backups, *(found for pattern in GROWING for found in Path("/").glob(pattern))]:
        if not os.path.exists(folder):
            continue
        usage = os.statvfs(folder)
        if usable := usage.f_blocks - usage.f_bfree + usage.f_bavail:
            shares.append((usage.f_bavail / usable, str(folder), f"space ({usage.f_bavail * usage.f_frsize / 1e9:.1f} GB)"))
        if usage.f_files:
            shares.append((usage.f_favail / usage.f_files, str(folder), "inodes"))
    share, name, what = min(shares)
    return Finding(share >= LEAST_FREE_SHARE, f"the disk of {name} has {int(share * 100)} % of its {what} free", share)


def certificate(installation: Installation) -> Finding | None:
    """The presented one that ends first. A server that is down has another alarm."""
    address, proxy_port, name = proxy_endpoint(installation)
    found = []
    for port in [proxy_port, broker.AMQPS_PORT] if has_servers(installation) else [proxy_port]:
        with contextlib.suppress(OSError):
            begins, ends = tls.validity(tls.presented(address, port, name))
            found.append((ends, begins, port))
    if not found:
        return None
    ends, begins, port = min(found)
    left = ends - time.time()
    # A short-lived certificate is renewed when a third of its life is left.
    is_ok = left > min(CERTIFICATE_NOTICE_SECONDS, (ends - begins) / 4)
    return Finding(is_ok, f"the certificate at port {port} {'expires' if left > 0 else 'expired'} on {moment(ends)}", max(0, ends))


def keys_on_machine(installation: Installation) -> Finding | None:
    """For an operator who copies the backups by other means: only a fault is reported."""
    archives = saved_keys.archives(installation.backups)
    if archives and time.time() - off_site.made_at(archives[-1]) < BACKUP_AGE_SECONDS:
        return None
    return Finding(False, f"{NO_REBUILD}: the last backups lack {installation.configs}; run zvonok-backup all", 0)


def remote(installation: Installation) -> Finding | None:
    """Whether the machine could be rebuilt, by the oldest of the newest copies. A machine with single services makes no backups."""
    chosen = off_site.setting(installation)
    if installation.is_staging or (chosen in ("", off_site.NONE) and installation.services() != SERVICES):
        return None
    lacks = [] if chosen else ["no backup leaves this machine: name a remote with zvonok-setup --backup-remote"]
    if not installation.public_keys.exists():
        lacks.append(f"backups are not encrypted, so they lack the keys in {installation.configs}: see zvonok-setup --encrypt-backups")
    if lacks:
        return Finding(False, "; ".join([*lacks, NO_REBUILD]), 0)
    if chosen == off_site.NONE:
        return keys_on_machine(installation)
    copies = {name: off_site.Copies.load(installation, name, chosen) for name in [*installation.services(), saved_keys.FOLDER]}
    name = min(copies, key=lambda name: copies[name].newest)
    newest = copies[name].newest
    text = f"the last backup of {name} that left the machine is of {moment(newest)}"
    failures = [f"copying {name} failed: {known.failure}" for name, known in copies.items() if known.failure]
    lines = [text if newest else f"no backup of {name} has left, so {NO_REBUILD}", *failures[:1]]
    return Finding(not failures and time.time() - newest < BACKUP_AGE_SECONDS, "; ".join(lines), newest)


def archive(installation: Installation) -> Finding | None:
    state = health.of_this_machine(installation)
    return Finding(not state.faults(), "; ".join(state.faults()) or "WAL is archived") if state else None


CHECKS: dict[str, Callable[[Installation], Finding | None]] = {
    "proxy": proxy, "disk": disk, "certificate": certificate, "remote": remote, "archive": archive}


def findings(installation: Installation) -> dict[str, Finding]:
    """Of the checks that apply to this machine. One that cannot be made has failed, and does not stop the others."""
    found = {}
    for name, check in CHECKS.items():
        try:
            if finding := check(installation):
                found[name] = finding
        except ERRORS as error:
            found[name] = Finding(False, str(error))
    return found
