"""Steps of `deploy/test Packages`: the WAL archive, a lost machine, and a staging copy."""

import re
import subprocess

from machine import Machine
from story import Story

# isort: split
from stack.layout import SERVICES
from upgrade_steps import Terminal, balance
from watch_steps import log_in_to_the_storage

UNITS = " ".join(f"zvonok-{service}" for service in SERVICES)


def refusal(machine: Machine, line: str) -> str:
    done = machine.attempt(line)
    assert done.returncode != 0 and "Traceback" not in done.stdout, done.stdout
    return done.stdout


def lose_machine(story: Story) -> None:
    """Of all that zvonok-setup made or was given, only the backups and the WAL archive are left."""
    story.first.run(f"""
        systemctl stop {UNITS} rabbitmq-server postgresql
        pg_dropcluster 15 main; rm -rf /etc/postgresql/15/main; pg_createcluster 15 main
        rm -r /var/lib/rabbitmq/mnesia/* /var/lib/zvonok /etc/rabbitmq/zvonok* /etc/rabbitmq/conf.d /etc/nginx/sites-*/zvonok-setup
        rm -rf /etc/rabbitmq/enabled_plugins /etc/systemd/system/zvonok-* /etc/systemd/enabled/zvonok-* /etc/ssl/school /etc/pgbackrest
        rm -r /etc/zvonok/*""")


def lose_machine_with_its_backups(story: Story) -> None:
    lose_machine(story)
    story.first.run("rm -r /var/backups/zvonok/*")
    log_in_to_the_storage(story)


def prove_the_saved_keys(story: Story) -> None:
    """The curator has a second step, which a wrong key in the backup would not open."""
    first, drill = story.first, "zvonok-drill identity --private-key - </media/safe/zvonok.key"
    config = first.path("/etc/zvonok/identity.yaml")
    in_use = config.read_text()
    config.write_text(in_use.replace("  key: ", "  key: mistyped"))
    first.run("zvonok-backup identity")
    config.write_text(in_use)
    assert "do not open the secrets" in refusal(first, drill)
    first.run("zvonok-backup identity")
    assert "they open its secrets" in first.run(drill)


def rebuild_from_the_remote(story: Story) -> None:
    first, keys = story.first, "cd /etc/zvonok; sha256sum *.yaml *.pem tls/*"
    before = first.run(keys)
    assert "has a school" in refusal(first, "zvonok-rebuild safe:zvonok --private-key /media/safe/zvonok.key")
    story.type("zvonok-backup all")
    lose_machine_with_its_backups(story)
    print(story.type("zvonok-rebuild"))
    assert first.run(keys) == before and story.sql("select count(*) from journal.submission_content") == "1"
    assert "ok    remote" in first.attempt("zvonok-watch").stdout
    assert first.attempt("grep -rl AGE-SECRET-KEY-1 /etc /root /run/units /tmp /var/backups /var/lib/zvonok /var/log /var/tmp").stdout == ""


def restore_dumps_after_a_night(story: Story) -> None:
    story.type("zvonok-backup all")
    lose_machine(story)
    story.type("age -d")
    story.type("zvonok-setup --certificate /etc/zvonok/tls")
    story.type("zvonok-backup all")
    assert "has no school" in refusal(story.first, "zvonok-restore all --private-key /media/safe/zvonok.key")
    story.type("zvonok-restore all --private-key", values={" all ": " all --skip-empty "})


def restore_to_a_minute_on_a_new_machine(story: Story) -> None:
    story.type("apt install -y pgbackrest")
    print(story.type("zvonok-setup --pitr"))
    terminal, before = Terminal(story, "bank"), balance(story)
    numbers = [terminal.pay(1)]
    moment = story.sql("select date_trunc('second', now()) + interval '2 seconds'")
    story.sql(f"select pg_sleep_until('{moment}')")
    numbers.append(terminal.pay(2))

    # No backup was made since the archive got its passphrase, and the archive's disk is not mounted at first.
    lose_machine_with_its_backups(story)
    story.first.run("mkdir /media/wal; mv /var/lib/pgbackrest/* /media/wal")
    assert "with --ignore-archive" in refusal(story.first, "zvonok-rebuild safe:zvonok --private-key /media/safe/zvonok.key")
    story.first.run("mv /media/wal/* /var/lib/pgbackrest")
    assert "has a WAL archive" in refusal(story.first, "zvonok-restore all")
    said = story.type("zvonok-rebuild")
    assert "To bring them here: zvonok-restore --to latest" in said
    print(said)
    assert re.findall(r"The restore reached (.*),", said)[0] >= moment and balance(story) == before + 2000_00
    report = refusal(story.first, "zvonok-watch")
    assert report.count("went back in time") == 1 and f"Writes of {', '.join(sorted(SERVICES))} from" in report, report
    numbers.append(terminal.pay(3))
    print(story.type('zvonok-restore --to "', values={"2026-12-26 11:40+03": moment}))
    assert balance(story) == before + 1000_00
    assert terminal.pay(1) == numbers[0] and terminal.pay(4) not in numbers
    story.first.run("systemctl start zvonok-archive")
    story.type("zvonok-archive --back-up")
    assert story.type("zvonok-archive").count("base backup of") == 3


def make_a_staging_copy(story: Story) -> None:
    real, copy = story.first, story.second

    def bring(folder: str) -> None:
        subprocess.run(["cp", "-aT", real.path(folder), copy.path(folder)], check=True)

    def expect_isolation() -> None:
        assert copy.attempt("grep -E 'relay.school|cabinet.school' /etc/zvonok/*.yaml").stdout == ""
        assert "secrets" not in copy.path("/etc/zvonok/ledger.yaml").read_text()
        assert not re.search("backup|archive", copy.run("ls /etc/systemd/enabled"))
        questions = "-c 'show archive_mode' -c 'select sum(balance) from ledger.meals_account'"
        assert copy.run(f"runuser -u postgres -- psql -XAt zvonok {questions}").split() == ["off", str(balance(story))]

    assert "already has an installation" in refusal(real, "zvonok-restore all --staging staging.school")
    real.run("zvonok-backup all; runuser -u postgres -- pgbackrest --config=/etc/pgbackrest/zvonok.conf --stanza=zvonok check")
    copy.run("rm /srv/*.deb")
    for folder in ("/srv", "/media/safe"):
        bring(folder)
    story.type("apt install -y ./zvonok-*.deb", on=copy)
    story.type("apt install -y pgbackrest", on=copy)
    copy.install_systemctl()
    for folder in ("/etc/zvonok", "/var/backups/zvonok", "/var/lib/pgbackrest"):
        bring(folder)
    copy.run("chown -R postgres: /var/lib/pgbackrest")
    archive = copy.run("ls -lR /var/lib/pgbackrest")
    try:
        assert "--private-key" in refusal(copy, "zvonok-restore all --staging staging.school")
        assert not copy.path("/etc/nginx/sites-available/zvonok-setup").exists()
        print(story.type("zvonok-restore all --staging", on=copy, values={" all ": " all --private-key /media/safe/zvonok.key "}))
        expect_isolation()
        bring("/etc/zvonok")
        assert "goes without mail." in story.type("zvonok-setup", on=copy)
        expect_isolation()
        assert "staging copy" in refusal(copy, "zvonok-setup --pitr")
        story.type("zvonok-restore --to latest", on=copy)
        expect_isolation()
        assert copy.run("ls -lR /var/lib/pgbackrest") == archive
    finally:
        copy.run(f"systemctl stop {UNITS} rabbitmq-server postgresql")
