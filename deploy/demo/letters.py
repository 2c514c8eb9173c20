"""The evening's letters of a played day, counted in the inbox where they arrive."""
import collections
import datetime
import email
import json
import os
import subprocess
import time
import urllib.request

from chaos import Chaos, is_serving
from school import Demo
from waiting import awaited


def inbox(demo, path="/messages/"):
    with urllib.request.urlopen(demo.facts["mail"]["inbox"] + path, timeout=30) as answer:
        return answer.read().decode()


def sending(demo: Demo, minute: int) -> tuple[list[str], dict[str, str]]:
    """The command and the settings that send what is due at a minute of this evening's last hour."""
    evening = datetime.datetime.combine(demo.today, datetime.time(23, minute), demo.zone).astimezone(datetime.timezone.utc)
    # On the first day Notifier itself sends none yet and has been told no mail server.
    return ["send-digests", "--now", evening.strftime("%Y-%m-%dT%H:%M:%S.000Z")], {"MAIL_URL": f"smtp://{demo.facts['mail']['smtp']}"}


def send(demo: Demo, minute: int = 30) -> int:
    """Sends what is due this evening, and says how many letters the mail server took."""
    words, settings = sending(demo, minute)
    return int(demo.run("notifier", *words, settings=settings).split()[0])


class Evening:
    """The digests that are written from now on."""

    def __init__(self, demo: Demo) -> None:
        self.demo = demo
        self.earlier_mail = {message["id"] for message in json.loads(inbox(demo))["messages"]}
        self.earlier = {row[0] for row in demo.ask("select id from notifier.letter where kind = 'digest'")}
        #: The names of those that a sender had in hand when it was killed.
        self.interrupted: set[str] = set()

    def digests(self, *states: str) -> set[str]:
        rows = self.demo.ask("select id, name, state from notifier.letter where kind = 'digest'")
        return {name for letter, name, state in rows if state in states and letter not in self.earlier}

    def send_through_a_kill(self) -> int:
        """Sends today's digests anew, and kills the sender and the running Notifier once the first have left."""
        demo, notifier = self.demo, self.demo.facts["services"]["notifier"]
        # A reader gets one digest a day, and the demo's first day has sent it.
        demo.ask(f"delete from notifier.digest where day = '{demo.today}' and state in ('sent', 'empty')")
        words, settings = sending(demo, 30)
        command = [notifier["binary"], *words, "--config", notifier["config"]]
        with subprocess.Popen(command, env=os.environ | settings, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as sender:
            while sender.poll() is None and not self.digests("sent"):
                time.sleep(0.05)
            sender.kill()
        Chaos(demo).kill("notifier")
        self.interrupted = self.digests("sending")
        if not self.interrupted:
            raise SystemExit("no digest was being sent when Notifier was killed")
        print(f"  {len(self.digests('sent'))} digests had left, and {len(self.interrupted)} were in hand", flush=True)
        awaited("Notifier is back", lambda: is_serving(demo, "notifier"))
        # The claims of a killed sender end after five minutes.
        send(demo, 59)
        return len(self.digests("sent"))

    def count(self) -> list[tuple[str, int, int, int, int]]:
        """The table's row: digests that Notifier has written, and those in the inbox, told apart by their Message-ID."""
        written = self.digests("sent") | self.interrupted
        found: collections.Counter[str] = collections.Counter()
        for message in json.loads(inbox(self.demo))["messages"]:
            if message["id"] not in self.earlier_mail:
                head = email.message_from_string(inbox(self.demo, f"/messages/{message['id']}.source").split("\n\n", 1)[0])
                found[(head["Message-ID"] or "").strip("<>").split("@")[0]] += 1
        # SMTP and the database share no commit, so what the server took just before the kill must come again.
        repeated = {name for name in self.interrupted if found[name] == 2}
        if repeated:
            print(f"  {len(repeated)} digests that the mail server took just before the kill came again with the same Message-ID")
        here = {name for name in written if found[name]}
        return [("letters in the inbox", len(written), len(here), len(written - here), sum(found[name] > 1 for name in here - repeated))]
