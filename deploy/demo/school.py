"""What the demo's programs share: where everything is, who is who, how to sign in."""
import base64
import csv
import datetime
import hashlib
import http.client
import http.cookiejar
import io
import json
import os
import re
import ssl
import subprocess
import threading
import time
import urllib.parse
import urllib.request
import uuid
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from console import Console
from keep_alive import Connections, KeepAlive

HERE = Path(__file__).parent
LISTS = HERE / "school"
DATA = HERE / "data"
#: Lists name it, for it is not the only one in the system.
SCHOOL = "Школа «Набережная»"


class Stay(urllib.request.HTTPRedirectHandler):
    """Added to a browser, it leaves unread the page that a form leads to."""

    handler_order = 400

    def http_error_303(self, request: object, answer: http.client.HTTPResponse, *_: object) -> http.client.HTTPResponse:
        return answer


class Demo:
    """The running system as `demo.json` describes it. One that `stays_connected` keeps its connections to database and proxy."""

    def __init__(self, stays_connected: bool = False):
        self.file = Path(os.environ.get("ZVONOK_DEMO", HERE.parent.parent / ".run" / "demo.json"))
        self.facts = json.loads(self.file.read_text())
        self.console = Console(self.facts["postgres"]) if stays_connected else None
        self.connections = Connections() if stays_connected else None
        self.saving = threading.Lock()

    def save(self, **facts):
        """Adds facts to demo.json, readable by its owner alone."""
        with self.saving:
            self.facts = {**json.loads(self.file.read_text()), **facts}
            self.file.write_text(json.dumps(self.facts, indent=1, ensure_ascii=False) + "\n")
            self.file.chmod(0o600)

    def run(self, service, *words, given=None, settings=None, may_refuse_lines=False):
        """An administration command of a service, with settings besides those of its file; gives what it prints."""
        known = self.facts["services"][service]
        command = [known["binary"], *map(str, words), "--config", known["config"]]
        done = subprocess.run(command, input=given, capture_output=True, text=True, env=os.environ | (settings or {}))
        if done.returncode not in ((0, 65) if may_refuse_lines else (0,)):
            raise SystemExit(f"{service} {words[0]} failed: {done.stderr.strip() or done.stdout.strip()}")
        return done.stdout

    def ask(self, sql):
        """Rows of the database, as an administrator sees them; fields apart by |."""
        if self.console:
            return [line.split("|") for line in self.console.ask(sql).splitlines()]
        done = subprocess.run(["psql", self.facts["postgres"], "-AtX", "-c", sql], capture_output=True, text=True, check=True)
        return [line.split("|") for line in done.stdout.splitlines()]

    def gather(self, table, name, lines, sql):
        """Rows of a question about things that only the caller knows: they go into a temporary table first."""
        text = io.StringIO()
        csv.writer(text, lineterminator="\n").writerows(lines)
        script = f"{table};\n\\copy {name} from stdin with csv\n{text.getvalue()}\\.\n{sql};\n"
        done = subprocess.run(["psql", self.facts["postgres"], "-AtXq", "-v", "ON_ERROR_STOP=1"], input=script, capture_output=True, text=True)
        if done.returncode:
            raise SystemExit(done.stderr)
        return [line.split("|") for line in done.stdout.splitlines()]

    @property
    def zone(self):
        return ZoneInfo(self.facts["zone"])

    @property
    def today(self):
        return datetime.datetime.now(self.zone).date()

    def opener(self, jar=None):
        """A browser without pictures: it keeps cookies and trusts the installation's authority."""
        context = ssl.create_default_context(cafile=self.facts["authority"])
        jar = http.cookiejar.CookieJar() if jar is None else jar
        https = KeepAlive(context, self.connections) if self.connections else urllib.request.HTTPSHandler(context=context)
        return urllib.request.build_opener(https, urllib.request.HTTPCookieProcessor(jar))

    def request(self, opener, path, form=None, data=None, headers=None):
        """One request; gives status and text, also of a refusal."""
        body = urllib.parse.urlencode(form, doseq=True).encode() if form is not None else json.dumps(data).encode() if data is not None else None
        fields = {"Origin": self.facts["address"], "Accept": "application/json", **(headers or {})}
        if data is not None:
            fields["Content-Type"] = "application/json"
        try:
            with opener.open(urllib.request.Request(self.facts["address"] + path, data=body, headers=fields), timeout=15) as answer:
                return answer.status, answer.read().decode()
        except urllib.error.HTTPError as refusal:
            return refusal.code, refusal.read().decode()
        except http.client.HTTPException as broken:
            # The other side died in the middle of its answer.
            raise ConnectionError(str(broken)) from None

    def patient(self, opener, path, **what):
        """A request that is made again while the system is away."""
        end = time.time() + 120
        while True:
            try:
                status, text = self.request(opener, path, **what)
            except OSError:
                status, text = 503, ""
            if status < 500 or time.time() > end:
                return status, text
            time.sleep(0.5)

    def send(self, opener: urllib.request.OpenerDirector, path: str, form: object = None) -> Any:
        """Sends a form, or asks for a page, and gives the answer's JSON; whatever is refused ends the program with the reason."""
        # Rights that have just been given may still be on their way: 503 until they are there.
        status, text = self.patient(opener, path, form=form)
        if status >= 400:
            raise SystemExit(f"{path}: {status} {text[:300]}")
        return json.loads(text) if text.startswith("{") else {}

    def queued(self):
        """Messages in the queues of the services, as the broker counts them: those on their way, and those that were given up."""
        user, host = re.match(r"http://(.*)@(.*)", self.facts["management"]).groups()
        request = urllib.request.Request(f"http://{host}/api/queues?columns=name,messages",
                                         headers={"Authorization": "Basic " + base64.b64encode(user.encode()).decode()})
        with urllib.request.urlopen(request, timeout=20) as answer:
            queues = json.load(answer)
        # Not those that nobody reads, nor the gates' own.
        others = re.compile(r"unrouted|unheard|mqtt-.*|(.+\.)?gate\.[a-z0-9-]+")
        counts = {queue["name"]: queue.get("messages", 0) for queue in queues if not others.fullmatch(queue["name"])}
        return (sum(count for name, count in counts.items() if not name.startswith("dead.")),
                sum(count for name, count in counts.items() if name.startswith("dead.")))

    def signed_in(self, who):
        """A browser in which somebody of demo.json has signed in."""
        person = next(p for p in self.facts["signIns"] if p["who"] == who)
        return self.sign_in(person["login"], person["password"])

    def sign_in(self, login: str, password: str) -> urllib.request.OpenerDirector:
        jar = http.cookiejar.CookieJar()
        opener = self.opener(jar)
        # The first page, to which the form leads, costs more than signing in.
        opener.add_handler(Stay())
        status, text = self.request(opener, "/identity/sign-in", form={"login": login, "password": password}, headers={"Accept": "text/html"})
        if status >= 400:
            raise SystemExit(f"{login} could not sign in: {status} {text[:200]}")
        return self.opener(jar)

    def goods(self):
        """What the till of demo.json offers."""
        key = {"Authorization": f"Bearer {self.facts['till']['key']}"}
        return json.loads(self.request(self.opener(), "/canteen/tills/self/goods", headers=key)[1])["items"]


def derived(parent, name):
    """The identifier that the services derive from another one: RFC 9562, version 8, by SHA-256."""
    word = bytearray(hashlib.sha256(uuid.UUID(str(parent)).bytes + name.encode()).digest()[:16])
    word[6] = word[6] & 0x0F | 0x80
    word[8] = word[8] & 0x3F | 0x80
    return str(uuid.UUID(bytes=bytes(word)))


def first_family(guardians):
    """The numbers of the first two children who have a guardian in common: the family that the demo shows."""
    children = {}
    for line in guardians:
        children.setdefault(line["guardian_number"], []).append(line["pupil_number"])
    return next(own for own in children.values() if len(own) == 2)


def rows(path):
    with open(path, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def write(path, header, lines):
    with open(path, "w", encoding="utf-8", newline="") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(header)
        writer.writerows(lines)


def school_days(before, count):
    """The last weekdays before a day, newest first."""
    days, day = [], before
    while len(days) < count:
        day -= datetime.timedelta(days=1)
        if day.weekday() < 5:
            days.append(day)
    return days
