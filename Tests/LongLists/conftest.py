"""An installation with one small school, and three employees who may use every import."""

import contextlib
import re
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from http.cookiejar import CookieJar
from pathlib import Path

import pytest
from lists import CLERKS, PUPILS, SCHOOL, Import

sys.path.append(str(Path(__file__).resolve().parents[1] / "Operations"))
from site_of_tests import Site, eventually

# isort: split
from school import Stay
from sign_ins import new_password


@dataclass
class Seen:
    status: int
    text: str
    address: str


class Clerk:
    """A browser without scripts, whose user checks a page of progress again until it gives way."""

    def __init__(self, site: Site, number: str, password: str) -> None:
        self.origin = site.demo.facts["address"]
        self.school = site.value("select id from identity.school")
        self.opener = site.demo.opener(CookieJar())
        self.opener.add_handler(Stay())
        site.demo.request(self.opener, "/identity/sign-in", form={"login": f"clerk-{number.lower()}", "password": password})
        #: The longest that any one request took, in seconds.
        self.slowest = 0.0

    def open(self, address: str, body: bytes | None = None) -> Seen:
        headers = {"Origin": self.origin, "Accept": "text/html", "Sec-Fetch-Mode": "navigate"}
        while True:
            kind = {"Content-Type": "multipart/form-data; boundary=part"} if body else {}
            began = time.monotonic()
            try:
                answer = self.opener.open(urllib.request.Request(self.origin + address, body, headers | kind), timeout=90)
            except urllib.error.HTTPError as refusal:
                answer = refusal
            text = answer.read().decode()
            self.slowest = max(self.slowest, time.monotonic() - began)
            if answer.status in (303, 307):
                address, body = answer.headers["Location"], body if answer.status == 307 else None
            elif "<progress" in text:
                time.sleep(2)
            else:
                return Seen(answer.status, text, address)

    def upload_page(self, kind: Import) -> str:
        return f"/{kind.service}/schools/{self.school}/{kind.name}"

    def preview(self, kind: Import, file: bytes) -> Seen:
        parts = [(f'name="{name}"', value.encode()) for name, value in kind.fields.items()] + [('name="file"; filename="list.csv"', file)]
        body = b"".join(f"--part\r\nContent-Disposition: form-data; {head}\r\n\r\n".encode() + value + b"\r\n" for head, value in parts)
        seen = self.open(self.upload_page(kind), body + b"--part--\r\n")
        is_preview = seen.status == 200 and re.search(r"/[0-9a-f-]{36}(\?deferred=.*)?$", seen.address)
        assert is_preview, (str(kind), seen.status, seen.address, re.findall(r'(?:<h1|class="wrong")[^>]*>([^<]*)', seen.text))
        return seen


class Meter:
    """Measures a service from now on: its memory, and the processor time that it and its database sessions take."""

    def __init__(self, site: Site, service: str) -> None:
        self.site = site
        self.service = service
        self.process = Path("/proc") / (site.layout.pids / service).read_text().strip()
        # Resets the peak to the present size.
        (self.process / "clear_refs").write_text("5")
        self.before = self.peak()
        self.spent = self.ticks()

    def peak(self) -> float:
        """Returns the most resident memory, in MB. It fails if the process has ended."""
        return int(re.findall(r"VmHWM:\s*(\d+)", (self.process / "status").read_text())[0]) / 1024

    def ticks(self) -> dict[str, int]:
        sessions = self.site.demo.ask(f"select pid from pg_stat_activity where usename like '%{self.service}'")
        found = {}
        for process in [self.process.name, *(row[0] for row in sessions)]:
            with contextlib.suppress(FileNotFoundError):
                found[process] = sum(map(int, Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[11:13]))
        return found

    def seconds(self) -> float:
        return sum(ticks - self.spent.get(process, 0) for process, ticks in self.ticks().items()) / 100


@pytest.fixture(scope="session")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    opened = Site("--empty", "--for-tests")
    try:
        folder = tmp_path_factory.mktemp("school")
        for name, text in SCHOOL.items():
            (folder / name).write_text(text)
        opened.demo.run("identity", "import-roster", folder, "--wait")
        if opened.value("select count(*) from ledger.partner") == "0":
            opened.demo.run("ledger", "partners", "add", "bank", "--title", "Банк", "--dialect", "osmp", "--from", "127.0.0.1/32")
        for service in opened.demo.facts["services"]:
            pupils = f"select count(*) from {service}.directory_pupil"
            eventually(f"{service} knows the pupils", lambda pupils=pupils: int(opened.value(pupils)) >= PUPILS)
        yield opened
    finally:
        opened.end()


@pytest.fixture(scope="session")
def clerks(site: Site) -> list[Clerk]:
    """Three who send lists, and a second browser of the first, which opens ordinary pages."""
    passwords = {number: new_password(site.demo, number, f"clerk-{number.lower()}") for number in CLERKS}
    site.settle()
    return [Clerk(site, number, passwords[number]) for number in [*CLERKS, CLERKS[0]]]
