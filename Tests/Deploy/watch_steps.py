"""Steps of `deploy/test Packages`: certbot renews during sales, backups leave the machine, and the operator is told of faults."""

import json
import shutil
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from story import Story, wait_for

# isort: split
import office

#: Pebble is Let's Encrypt's test authority. It runs on the machine, and fetches the challenge from the proxy's port 80.
PEBBLE = {"listenAddress": "127.0.0.1:14000", "certificate": "/srv/pebble.pem", "privateKey": "/srv/pebble.key", "httpPort": 80}
CERTBOT = """
server = https://localhost:14000/dir
agree-tos = true
register-unsafely-without-email = true
non-interactive = true
no-random-sleep-on-renew = true
"""
TRUST_PEBBLE = "REQUESTS_CA_BUNDLE=/srv/pebble.pem"


def presented(story: Story) -> str:
    """The serial number of certbot's certificate, which every port must present."""
    serial = story.first.run("openssl x509 -noout -serial -in /etc/letsencrypt/live/cabinet.school/cert.pem")
    for port in (443, 5671, 8883):
        assert story.first.run(f"openssl s_client -connect cabinet.school:{port} 2>/dev/null | openssl x509 -noout -serial") == serial, port
    return serial


def obtain_certificate(story: Story) -> None:
    first = story.first
    story.type("apt install -y certbot")
    first.run("apt-get install -y -q pebble", is_online=True)
    first.write("/srv/pebble.json", json.dumps({"pebble": PEBBLE}))
    first.write("/etc/letsencrypt/cli.ini", CERTBOT)
    first.run("""
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=pebble -addext subjectAltName=DNS:localhost -keyout pebble.key -out pebble.pem
        PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 setsid pebble -config pebble.json >/var/log/pebble.log 2>&1 &""")
    wait_for(lambda: first.attempt("echo >/dev/tcp/127.0.0.1/14000").returncode == 0, "Pebble listens", 60)
    story.type("certbot certonly", before=TRUST_PEBBLE)
    first.starts()
    story.type("zvonok-setup --certificate /etc/letsencrypt")
    assert first.starts() == []


def renew_during_sales(story: Story) -> None:
    """The pupil who passed the turnstile first must have money."""
    first, before = story.first, presented(story)
    office.bring(story, "canteen import-products", "products", "name,price,group", "Сушка,0.10,выпечка")
    key = json.loads(story.command("canteen register-till --name Буфет").splitlines()[-1])["key"]
    shutil.copy(Path(__file__).with_name("busy_till.py"), first.path("/srv"))
    processes = "cat /run/nginx.pid; rabbitmqctl -s list_connections pid"
    running = set(first.run(processes).split())

    def wait_for_a_sale() -> None:
        count = "select count(*) from canteen.sale where state = 'completed'"
        so_far = story.sql(count)
        wait_for(lambda: till.done() or story.sql(count) != so_far, "the till sells", 120)

    with ThreadPoolExecutor() as pool:
        till = pool.submit(first.run, f"python3 busy_till.py {key} {4_000_977:010} till-closed")
        try:
            wait_for_a_sale()
            story.type("certbot renew", values={"renew": "renew --force-renewal"}, before=TRUST_PEBBLE)
            wait_for_a_sale()
        finally:
            first.write("/srv/till-closed", "")
    outcomes = json.loads(till.result())
    print(f"sales during the renewal: {outcomes}")
    # A loaded machine may miss a sale's one second. That the broker was never away is proven by its connections.
    assert outcomes.keys() - {"tooLate", "withdrawn", "notPaid"} == {"completed"}
    assert presented(story) != before and first.starts() == [] and running <= set(first.run(processes).split())


def refuse_a_wrong_key(story: Story) -> None:
    first, key = story.first, "/etc/letsencrypt/live/cabinet.school/privkey.pem"
    first.run(f"cp {key} right.key; cat pebble.key >{key}")
    assert first.run("RENEWED_LINEAGE=/etc/letsencrypt/live/other /etc/letsencrypt/renewal-hooks/deploy/zvonok") == ""
    assert "no certificate with its key" in first.attempt("zvonok-certificate").stdout
    first.run(f"cmp right.key /etc/zvonok/tls/proxy.key; cat right.key >{key}")
    story.type("zvonok-certificate")
    presented(story)


def expect_mail_about_the_proxy(story: Story, next_letter: Callable[[], dict]) -> None:
    story.type("zvonok-setup --mail-faults-to")

    def next_report() -> str:
        return next(one for one in iter(next_letter, None) if one["to"] == ["admin@school.example"])["parts"]["text/plain"]

    story.type("zvonok-watch --test-mail")
    report = next_report()
    assert all(line in report for line in ("FAULT remote: no backup leaves", "ok    proxy", "ok    certificate", "ok    ledger")), report
    assert "not encrypted" in report and "cannot be rebuilt" in report, report
    story.first.run("systemctl stop nginx; systemctl start zvonok-watch-mail nginx")
    assert "FAULT proxy" in next_report()
    proxy_is_ok = "select is_ok from identity.machine_check where name = 'proxy'"
    assert story.sql(proxy_is_ok) == "f"
    story.first.run("systemctl start zvonok-watch")
    assert story.sql(proxy_is_ok) == "t"


def log_in_to_the_storage(story: Story) -> None:
    """A folder stands in for the storage."""
    answers = {"conf config": "conf config create safe alias remote=/media/remote"}
    story.type("rclone --config /etc/zvonok/rclone/rclone.conf config", values=answers)


def copy_backups_away(story: Story) -> None:
    """Backups must be encrypted."""
    first = story.first
    story.type("apt install -y rclone")
    assert "there is no remote" in first.attempt("zvonok-setup --backup-remote safe:zvonok").stdout
    log_in_to_the_storage(story)
    story.sql("""
        insert into journal.submission_file (id, task_id, school_id, person_id, name, size, is_kept, changed_at)
        select id, id, id, id, 'photo', 5, true, now() from journal.directory_school;
        insert into journal.submission_content select id, 'photo' from journal.submission_file""")
    story.type("zvonok-setup --backup-remote")
    assert "only encrypted backups leave" in first.attempt("zvonok-setup --encrypt-backups none").stdout
    assert "ok    remote" in story.type("zvonok-watch", values={"zvonok-watch": "zvonok-watch || true"})
    encrypted = "cd /var/backups/zvonok; sha256sum */*.dump.age */files/*/*"
    dumps = first.run(encrypted)
    on_remote = first.run("cd /media/remote/zvonok; find * -type f ! -name '*.files' ! -path 'keys/*' | xargs sha256sum")
    assert sorted(on_remote.splitlines()) == sorted(dumps.splitlines())
    # A file is usually older than the dumps that name it.
    first.run("touch -d '60 days ago' /media/remote/zvonok/journal/files/*/*")
    first.run("cd /var/backups/zvonok; rm -r */*.age journal/files $(ls journal/*.files | tail -1)")
    story.type("rclone --config /etc/zvonok/rclone/rclone.conf copy --max-age")
    story.type("rclone --config /etc/zvonok/rclone/rclone.conf copy --include")
    first.run("zvonok-drill journal --private-key /media/safe/zvonok.key")
    assert first.run(encrypted) == dumps
