"""Steps of `deploy/test Packages`: Ledger goes forward and back while a payment terminal pays.

A newer package is the same program with one migration more.
"""

import re
import shlex
import shutil
import subprocess
from pathlib import Path

from story import ADDRESS, Story, wait_for

# isort: split
import office

ASK = """
import base64, ssl, sys, urllib.request
request = urllib.request.Request(sys.argv[1], headers={"Authorization": "Basic " + base64.b64encode(sys.argv[2].encode()).decode()})
print(urllib.request.urlopen(request, context=ssl.create_default_context(cafile="/etc/zvonok/tls/proxy.pem")).read())
"""


class Terminal:
    def __init__(self, story: Story, name: str = "kiosk") -> None:
        self.story, self.name = story, name
        said = story.command(f"ledger partners add {name} --title {name} --dialect osmp --from 127.0.0.0/8")
        self.password = re.findall(r"password (\S+)", said)[0]
        self.account = office.first_to_pass(story, "u.account_number")

    def pay(self, number: int) -> str:
        """Pays 1,000 roubles, and returns Ledger's number of the payment. A terminal repeats until it gets an answer."""
        now = self.story.sql("select to_char(now() at time zone 'Europe/Moscow', 'YYYYMMDDHH24MISS')")
        address = f"{ADDRESS}/ledger/partners/{self.name}?command=pay&txn_id={number}&txn_date={now}&account={self.account}&sum=1000.00"
        command = shlex.join(["python3", "-c", ASK, address, f"{self.name}:{self.password}"])
        wait_for(lambda: "<result>0<" in self.story.first.attempt(command).stdout, "Ledger takes the payment", 180)
        return re.findall(r"<prv_txn>(\d+)", self.story.first.run(command))[0]


def balance(story: Story) -> int:
    return int(story.sql("select sum(balance) from ledger.meals_account"))


def install_newer(story: Story, migration: str, text: str) -> None:
    """The package that it replaces stays as /srv/OLDER.deb."""
    unpacked = story.first.root.with_name("newer")
    (package,) = story.first.path("/srv").glob("zvonok-ledger_*.deb")
    subprocess.run(["dpkg-deb", "--raw-extract", package, unpacked], check=True)
    package.rename(package.with_name("OLDER.deb"))
    control = unpacked / "DEBIAN" / "control"
    control.write_text(re.sub(r"(?m)^Version: .*", r"\g<0>+1", control.read_text()))
    (unpacked / f"usr/lib/zvonok/ledger/Zvonok_Ledger.resources/Migrations/{migration}.sql").write_text(text)
    subprocess.run(["dpkg-deb", "-Znone", "--build", unpacked, package], check=True)
    shutil.rmtree(unpacked)
    story.type("apt install -y ./zvonok-ledger_")


def running_version(story: Story) -> str:
    """By the folder of the process, whatever the links say."""
    program = Path(story.first.run("readlink /proc/$(cat /run/units/zvonok-ledger.service)/exe").strip())
    return story.first.run(f"cat {program.with_name('.version')}").strip()


def go_forward_and_back(story: Story) -> None:
    first, terminal = story.first, Terminal(story)
    older, before = running_version(story), balance(story)
    assert "no previous program" in first.attempt("zvonok-setup --back ledger").stdout
    install_newer(story, "99998-newer", f"-- compatible with {story.command('ledger --version').strip()}\ncreate table newer ();\n")
    first.run("systemctl restart zvonok-ledger")
    numbers = [terminal.pay(1)]
    assert running_version(story) == older and story.sql("select to_regclass('ledger.newer')") == ""
    assert "The books are right" in story.command("ledger verify")

    first.starts()
    story.type("zvonok-setup")
    assert first.starts() == ["zvonok-ledger.service"] and running_version(story) == f"{older}+1"
    (backup,) = first.run("ls /var/backups/zvonok/*/before-upgrade-*").split()
    contents = first.run(f"pg_restore --list {backup}")
    assert "TABLE ledger migration" in contents and "TABLE ledger newer" not in contents
    numbers.append(terminal.pay(2))

    for _ in range(2):
        print(story.type("zvonok-setup --back "))
    assert f"ledger stays at {older}" in story.type("zvonok-setup")
    assert first.starts() == ["zvonok-ledger.service"] and running_version(story) == older
    assert story.sql("select count(*) from ledger.newer") == "0" and balance(story) == before + 2000_00
    numbers.append(terminal.pay(3))
    first.run("zvonok-backup ledger; zvonok-drill ledger")

    story.type("zvonok-setup --forward")
    assert first.starts() == ["zvonok-ledger.service"] and running_version(story) == f"{older}+1"
    assert [terminal.pay(number) for number in (1, 2, 3)] == numbers and len(set(numbers)) == 3
    assert balance(story) == before + 3000_00 and "The books are right" in story.command("ledger verify")


def go_back_by_a_restore(story: Story) -> None:
    first, older, before = story.first, running_version(story), balance(story)
    install_newer(story, "99999-undeclared", "create table undeclared ();\n")
    (backup,) = re.findall(r"before-upgrade-\S+", story.type("zvonok-setup"))
    listing = "ls -l --full-time /usr/lib/zvonok/kept/ledger /var/lib/zvonok"
    files = first.run(listing)
    first.starts()
    refused = first.attempt("zvonok-setup --back ledger")
    print(refused.stdout)
    assert refused.returncode == 1 and "ledger/99999-undeclared" in refused.stdout
    assert first.starts() == [] and first.run(listing) == files

    story.type("apt install -y --allow-downgrades")
    first.run("mv OLDER.deb zvonok-ledger_*.deb")
    story.type("zvonok-restore ledger --from /var/backups/zvonok/ledger/before-upgrade", values={"before-upgrade-TIME.dump": backup})
    story.type("zvonok-setup")
    assert running_version(story) == older and story.sql("select to_regclass('ledger.undeclared')") == "" and balance(story) == before
