"""Copies off the machine and zvonok-watch, with the real rclone, a TLS server and a relay, while database and services are down."""

import contextlib
import http.server
import json
import os
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from repository import ROOT

# zvonok_tools needs Debian's psycopg2.
sys.path += [str(ROOT / "deploy"), "/usr/lib/python3/dist-packages"]
from zvonok_tools import encryption, off_site  # noqa: E402
from zvonok_tools.dumps import BackupFolder  # noqa: E402
from zvonok_tools.installation import Installation  # noqa: E402
from zvonok_tools.setup import alarms, renewal  # noqa: E402
from zvonok_tools.setup import command as setup  # noqa: E402
from zvonok_tools.system import Failed, write_file  # noqa: E402
from zvonok_tools.watch import command, machine  # noqa: E402

DAY = 86_400


class InFolder(Installation):
    """A machine with Notifier alone, whose remote `safe:` is a folder. Its keys count as copied there."""

    def __init__(self, root: Path) -> None:
        self.configs, self.backups, self.staging_mark, self.storage = root / "etc", root / "backups", root / "staging", root / "storage"
        self.folder = BackupFolder(self.backups, "notifier", self.public_keys)
        self.folder.path.mkdir(parents=True)
        write_file(self.public_keys, "")
        write_file(off_site.rclone_config(self), f"[safe]\ntype = alias\nremote = {self.storage}\n")
        write_file(off_site.setting_file(self), "safe:\n")
        write_file(off_site.Copies.file(self, "keys"), json.dumps({"remote": "safe:", "newest": time.time()}))

    def program(self, service: str) -> Path:
        return Path("/bin/false")

    def services(self) -> list[str]:
        return ["notifier"]

    def choose(self, *words: str) -> None:
        options = setup.command_line().parse_args(words)
        alarms.refuse_unusable(self, options)
        alarms.save(self, options)

    def dump(self, days_ago: float, prefix: str = "notifier", header: bytes = encryption.HEADER) -> Path:
        file = self.folder.path / time.strftime(f"{prefix}-%Y%m%dT%H%M%SZ.dump.age", time.gmtime(time.time() - days_ago * DAY))
        file.write_bytes(header + file.name.encode())
        return file

    def send(self) -> dict[str, bytes]:
        off_site.send(self, self.folder)
        return {file.name: file.read_bytes() for file in self.storage.rglob("*") if file.is_file()}


@pytest.fixture
def here(tmp_path: Path) -> InFolder:
    return InFolder(tmp_path)


def test_only_encrypted_dumps_leave_and_nothing_on_the_remote_is_lost(here: InFolder) -> None:
    old, before_upgrade = here.dump(2), here.dump(0, "before-upgrade")
    here.dump(3, header=b"PGDMP")
    (here.folder.path / "zvonok.key.age").write_bytes(encryption.HEADER)
    first = here.send()
    assert first == {file.name: file.read_bytes() for file in (old, before_upgrade)}
    assert not machine.remote(here).is_ok, "the age is that of the backup, not of its copying"

    before_upgrade.unlink()
    old.write_bytes(encryption.HEADER + b"damaged")
    new = here.dump(0)
    same_size = bytes(new.stat().st_size)
    (here.storage / "notifier" / new.name).write_bytes(same_size)
    second = here.send()
    (replaced,) = (name for name in second if name.startswith(f"{new.name}.replaced-"))
    assert second == first | {new.name: new.read_bytes(), replaced: same_size} and machine.remote(here).is_ok

    here.choose("--backup-remote", "safe:other")
    assert machine.remote(here) == machine.Finding(False, f"no backup of notifier has left, so {machine.NO_REBUILD}", 0)


def test_a_failed_copy_is_reported_and_made_up_for(here: InFolder) -> None:
    missed = here.dump(0.5)
    here.storage.touch()
    with pytest.raises(Failed, match="copy off the machine failed"):
        here.send()
    assert "copying notifier failed" in machine.remote(here).text
    here.storage.unlink()
    assert list(here.send()) == [missed.name] and machine.remote(here).is_ok
    here.dump(0, header=b"PGDMP")
    with pytest.raises(Failed, match="not encrypted"):
        here.send()
    assert not machine.remote(here).is_ok


def test_a_staging_copy_sends_neither_dumps_nor_mail(here: InFolder) -> None:
    here.choose("--mail-faults-to", "admin@school.example")
    here.dump(0)
    here.staging_mark.touch()
    assert here.send() == {} and machine.remote(here) is None and command.mail.recipients(here) == []


@pytest.mark.parametrize(("words", "complaint"), [
    ("--backup-remote /mnt/disk", "like safe:zvonok"), ("--backup-remote sfae:zvonok", "there is no remote"),
    ("--encrypt-backups none", "only encrypted"), ("--mail-faults-to admin", "no address"), ("--mail-faults-to a@b..ru", "no address")])
def test_unusable_choices_are_refused(here: InFolder, words: str, complaint: str) -> None:
    with pytest.raises(Failed, match=complaint):
        here.choose(*words.split())


@pytest.mark.parametrize(("blocks", "inodes", "is_ok"), [(15, 90, True), (14, 90, False), (90, 3, False)])
def test_a_disk_runs_out_of_space_or_inodes(here: InFolder, monkeypatch: pytest.MonkeyPatch, blocks: int, inodes: int, is_ok: bool) -> None:
    roomy = os.statvfs_result((1, 1, 100, 99, 99, 0, 0, 0, 0, 255))
    tight = os.statvfs_result((1, 1, 105, blocks + 5, blocks, 100, inodes, inodes, 0, 255))
    monkeypatch.setattr(os, "statvfs", lambda folder: tight if folder == here.backups else roomy)
    found = machine.disk(here)
    assert (found.is_ok, found.value) == (is_ok, min(blocks, inodes) / 100) and str(here.backups) in found.text


@contextlib.contextmanager
def proxy(folder: Path, days: int, statuses: dict[str, int]) -> Iterator[int]:
    """Gives the port of a server that answers 503 to every other path. Its certificate and key are in `folder`."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_error(statuses.get(self.path, 503))

    request = f"openssl req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -days {days}"
    subprocess.run([*request.split(), "-keyout", "key", "-out", "pem"], cwd=folder, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "pem", folder / "key")
    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


@pytest.mark.parametrize(("life", "age", "is_ok"), [(90, 75, True), (90, 77, False), (90, 91, False), (6, 4, True), (6, 5, False)])
def test_a_certificate_ends(here: InFolder, monkeypatch: pytest.MonkeyPatch, life: int, age: int, is_ok: bool) -> None:
    with proxy(here.configs, life, {"/ledger/nowhere": 404}) as port:
        here.config("notifier").write_text(json.dumps({"http": {"publicAddress": f"https://127.0.0.1:{port}"}}))
        later = time.time() + age * DAY
        monkeypatch.setattr(time, "time", lambda: later)
        found = machine.findings(here)
    assert found["certificate"].is_ok == is_ok and ("expired" in found["certificate"].text) == (age > life)
    assert found["proxy"].is_ok, "stopped services are no fault of the proxy"


def test_a_renewal_refuses_another_name_and_an_expired_certificate(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def made(file: str, host: str) -> renewal.Choices:
        request = f"openssl req -x509 -newkey ed25519 -nodes -days 1 -subj /CN={host} -keyout {file}.key -out {file}.pem"
        subprocess.run(request.split(), cwd=tmp_path, check=True, capture_output=True)
        return renewal.Choices("cabinet.school", f"{tmp_path}/{file}.pem", f"{tmp_path}/{file}.key")

    monkeypatch.setattr(renewal.proxy, "TLS", tmp_path)
    right = made("proxy", "cabinet.school")
    renewal.refuse_worse(right)
    with pytest.raises(Failed, match="not a certificate for cabinet.school"):
        renewal.refuse_worse(made("other", "shop.school"))
    later = time.time() + 2 * DAY
    monkeypatch.setattr(time, "time", lambda: later)
    with pytest.raises(Failed, match="has expired"):
        renewal.refuse_worse(right)


def test_the_operator_is_mailed_while_everything_is_down_and_not_while_all_is_well(here: InFolder, monkeypatch: pytest.MonkeyPatch) -> None:
    def watch(*words: str) -> int:
        return command.watch(here, command.command_line().parse_args(words))

    here.choose("--mail-faults-to", "admin@пример.рф")
    start = [sys.executable, ROOT / "Tests/Support/smtp_server.py", "tls", here.configs / "pem", here.configs / "key"]
    with proxy(here.configs, 90, {}) as port, subprocess.Popen(start, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as relay:
        here.config("notifier").write_text(json.dumps({
            "http": {"publicAddress": f"https://127.0.0.1:{port}"}, "health": {"port": port}, "postgres": {"url": f"host={here.configs}"},
            "mail": {"url": f"smtp://127.0.0.1:{int(relay.stdout.readline())}", "user": "zvonok", "password": "right horse",
                     "from": "Школа <zvonok@school.example>", "authority": str(here.configs / "pem")}}))
        assert (watch(), watch("--mail")) == (1, 0)
        monkeypatch.setattr(machine, "CHECKS", {"certificate": machine.certificate})
        monkeypatch.setattr(command.services, "faults_of", lambda *_: [])
        assert (watch(), watch("--mail"), watch("--test-mail")) == (0, 0, 0)
        alarm, test = map(json.loads, relay.communicate()[0].splitlines())
    assert alarm["tls"] and alarm["to"] == ["admin@xn--e1afmkfd.xn--p1ai"] and test["subject"].endswith("all is well")
    for line in ("FAULT proxy: the proxy reaches no service", "FAULT remote", "FAULT notifier: notifier does not answer", "ok    certif"):
        assert line in alarm["parts"]["text/plain"]


def test_a_database_that_went_back_is_reported_once_with_each_lost_period(here: InFolder, monkeypatch: pytest.MonkeyPatch) -> None:
    def went_back(start: str, end: str, states: str = "republished") -> str:
        return f"history: the database went back in time: why. Writes from {start} to {end} may be lost. The states are {states}"

    faults = {
        "ledger": [went_back("10:01", "10:07"), "dead letters: 1"], "canteen": [went_back("10:00", "10:08", "being republished")],
        "access": [went_back("03:00", "04:00")], "journal": []}
    monkeypatch.setattr(command.services, "faults_of", lambda _, service: faults[service])
    assert command.report(command.services.findings(here, list(faults))).splitlines() == [
        "FAULT ledger: dead letters: 1",
        "FAULT history: the database went back in time. Writes of access from 03:00 to 04:00 may be lost: why. "
        "Writes of canteen, ledger from 10:00 to 10:08 may be lost: why. The states of canteen are being republished. "
        "See failover.md of the manual",
        "ok    canteen: runs", "ok    access: runs", "ok    journal: runs"]
