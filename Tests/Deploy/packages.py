"""`deploy/test Packages`: a bare Debian 12 becomes a school's server by the lines of the manual, and lives through what they promise.

The tests are one story, in their order.
"""

import json
import lzma
import os
import re
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Page
from story import ADDRESS, LINES, ROOT, Story, browser_beside, on_bare_debian, todays_packages, wait_for

# isort: split
import office
import restore_steps
import upgrade_steps
import watch_steps
from empty_school import register
from stack.layout import SERVICES

#: The curator and the director have accounts too.
RIGHT_BOOKS = "The books are right: 62 accounts"


@pytest.fixture(scope="module")
def story() -> Iterator[Story]:
    with on_bare_debian("packages", todays_packages) as told:
        yield told


@pytest.fixture(scope="module")
def new_page(story: Story) -> Iterator[Callable[[], Page]]:
    with browser_beside(story) as opens:
        yield opens


@pytest.fixture(scope="module")
def page(new_page: Callable[[], Page]) -> Page:
    """The curator's browser."""
    return new_page()


def expect_every_service_to_answer(page: Page) -> None:
    """Each draws the page for an address that it does not have; the proxy would say 503."""
    assert {service: page.goto(f"/{service}/nowhere").status for service in SERVICES} == dict.fromkeys(SERVICES, 404)


def test_from_bare_debian_to_the_curators_sign_in(story: Story, page: Page) -> None:
    moments = [time.monotonic()]
    story.type("apt install -y ./zvonok-*.deb")
    story.start_servers()
    moments.append(time.monotonic())
    story.invitation = story.type("zvonok-setup --host").split()[-1]
    moments.append(time.monotonic())
    register(page, story.invitation, "savina", story.take_second_step)
    moments.append(time.monotonic())
    story.login = story.sql("select name from identity.login")
    assert page.goto("/identity/people").status == 200 and "sign-in" not in page.url
    apt, setup, browser = ((end - begin) / 60 for begin, end in zip(moments, moments[1:], strict=False))
    programs = "the programs of ZVONOK_BIN" if "ZVONOK_BIN" in os.environ else "release programs"
    print(f"\nfrom bare Debian to the curator's first sign-in: {apt + setup + browser:.1f} min "
          f"(apt {apt:.1f}, zvonok-setup {setup:.1f}, browser {browser:.1f}), with {programs}, at a load of {os.getloadavg()[1]:.1f}")
    expect_every_service_to_answer(page)


def test_the_machine_is_as_the_manual_says(story: Story) -> None:
    first = story.first
    assert story.sql("show server_encoding") == "UTF8"
    assert set(first.run("rabbitmqctl -s list_users | cut -f1").split()) == {*SERVICES, "admin", "observer"}
    sockets = subprocess.run([*first.in_network, "ss", "-Hltn"], capture_output=True, text=True, check=True).stdout
    addresses = [line.split()[3].rpartition(":") for line in sockets.splitlines()]
    assert {int(port) for host, _, port in addresses if not host.startswith(("127.", "[::1]"))} == {80, 443, 5671, 8883}
    assert first.run("grep -l admin: /etc/zvonok/*.yaml").split() == ["/etc/zvonok/access.yaml"]
    assert first.run("find /etc/zvonok /var/backups/zvonok -type f -perm /077").split() == ["/etc/zvonok/tls/proxy.pem"]
    story.type(". /usr/share/zvonok/commands.sh")
    story.type("ledger check")
    for service in SERVICES:
        version = story.command(f"{service} --version").strip()
        assert first.run(f"dpkg-query --show zvonok-{service}").split()[1] == f"1:{version}"
        assert "postgres:" in first.path(f"/usr/share/doc/zvonok-{service}/{service}.yaml").read_text()
        assert "hummingbird/NOTICE.txt" in first.path(f"/usr/share/doc/zvonok-{service}/copyright").read_text()
        assert story.sql(f"select count(*) from {service}.backup_outcome where not last_failed") == "2"


def test_the_composers_program_runs_without_a_display(story: Story) -> None:
    story.type("apt install -y --no-install-recommends fet")
    assert "FET version" in story.first.run("setpriv --pdeathsig=KILL prlimit --core=0 fet-cl --version")


def test_the_limits_are_raised_for_many_schools(story: Story, page: Page) -> None:
    first = story.first
    assert "worker_connections 8192;" in first.run("nginx -T") and "listen [::]:443" in first.run("nginx -T")
    first.starts()
    assert "PostgreSQL restarts" in story.type("zvonok-setup --size")
    assert sorted(first.starts()) == sorted(f"zvonok-{service}.service" for service in SERVICES)
    assert story.sql("show max_connections") == "250" and "worker_connections 25600;" in first.run("nginx -T")
    assert "MemoryMax=1106M" in first.run("cat /etc/systemd/system/zvonok-journal.service.d/*")
    expect_every_service_to_answer(page)


def test_a_second_run_changes_and_restarts_nothing(story: Story) -> None:
    files = "find /etc/zvonok /etc/rabbitmq /etc/nginx /etc/postgresql /etc/systemd -type f | sort | xargs sha256sum"
    before = story.first.run(files)
    story.first.starts()
    story.type("zvonok-setup --host")
    assert story.first.run(files) == before and story.first.starts() == []


@pytest.mark.parametrize(("options", "complaint"), [
    ("--host https://cabinet.school", "no name like"), ("--place journal=10.0.0.2", "needs --private-address"),
    ("--private-address 10.9.9.9", "no address of this machine"), ("--school X", "go together"),
    ("--certificate /etc/hosts --key /etc/hosts", "no certificate with its key"), ("--only ledger --host x", "no other option"),
    ("--encrypt-backups age1mistyped", "takes a public key"), ("--back ledger --no-backup", "no other option"),
    ("--size 0", "no number of schools"),
])
def test_wrong_options_are_refused_and_not_remembered(story: Story, options: str, complaint: str) -> None:
    before = story.first.path("/etc/zvonok/setup.json").read_text()
    done = story.first.attempt(f"zvonok-setup {options}")
    assert done.returncode != 0 and complaint in done.stdout
    assert story.first.path("/etc/zvonok/setup.json").read_text() == before


def test_the_curator_loads_the_roster_and_a_turnstile_reads_a_card(story: Story, page: Page) -> None:
    office.load_pupils_and_cards(page)
    story.gate = json.loads(story.type("access register-device").splitlines()[-1])
    story.pass_the_turnstile()


def test_letters_are_signed_with_a_key_that_only_root_can_read(story: Story) -> None:
    with story.relay() as next_letter:
        assert story.first.path("/etc/zvonok/dkim.pem").stat().st_mode & 0o077 == 0
        story.first.starts()
        story.first.run("zvonok-setup")
        assert story.first.starts() == ["zvonok-notifier.service"]
        # The curator's address has waited for its confirmation since she registered.
        letter = next_letter()
        assert letter["to"] == [f"{story.login}@example.org"] and letter["isSigned"] and ADDRESS in letter["parts"]["text/plain"]
        office.enter_mother(story)
        office.expect_a_digest(story, next_letter)
        watch_steps.expect_mail_about_the_proxy(story, next_letter)


def test_the_director_takes_papers_and_the_export(story: Story, new_page: Callable[[], Page]) -> None:
    director = new_page()
    story.sign_in(director, office.enter_director(story), who="director")
    office.expect_the_export(story, director)
    office.expect_papers(story, director)


def test_systemd_accepts_units_timers_and_drop_ins(story: Story) -> None:
    units = [f"zvonok-{service}.service" for service in (*SERVICES, "bridge")]
    units += [f"zvonok-{task}@ledger.{kind}" for task in ("backup", "drill") for kind in ("service", "timer")]
    units += ["zvonok-archive.service", "zvonok-archive.timer"]
    units += [f"zvonok-{task}.{kind}" for task in ("watch", "watch-mail") for kind in ("service", "timer")]
    story.first.run("apt-get install -y -q --no-install-recommends systemd", is_online=True)
    assert story.first.run(f"systemd-analyze verify --man=no {' '.join(units)}") == ""
    story.type("journalctl -u zvonok-ledger")
    story.type("journalctl -u zvonok-backup")


def test_one_service_goes_forward_and_back_with_payments_in_between(story: Story, page: Page) -> None:
    upgrade_steps.go_forward_and_back(story)
    expect_every_service_to_answer(page)


def test_an_undeclared_migration_leaves_only_the_restore(story: Story) -> None:
    upgrade_steps.go_back_by_a_restore(story)


def test_a_trap_leaves_a_backtrace_with_names(story: Story) -> None:
    log = story.first.path("/var/log/units/zvonok-ledger.service.log")
    process = story.first.path("/run/units/zvonok-ledger.service").read_text()
    # The signal goes to the thread that it names. The first thread only waits, in no function of ours.
    story.first.run(f"kill -ILL $(grep -l NIO /proc/{process}/task/*/comm | head -1 | cut -d/ -f5)")
    wait_for(lambda: "Backtrace took" in log.read_text(), "the backtrace is written", 300)
    _, trapped, backtrace = log.read_text().partition("the process has trapped")
    print(backtrace[:1500])
    assert trapped and re.search(r"SelectableEventLoop\.run\(\).* in ledger", backtrace)
    # A real trap meets its instruction again and ends the process; after a signal that was only sent, it would go on.
    story.first.run("systemctl restart zvonok-ledger")


def test_certbot_renews_the_certificate_during_sales(story: Story) -> None:
    watch_steps.obtain_certificate(story)
    watch_steps.renew_during_sales(story)
    watch_steps.refuse_a_wrong_key(story)


def test_a_certificate_of_another_authority_is_put_into_service(story: Story) -> None:
    story.first.run(
        "mkdir /etc/ssl/school; cd /etc/ssl/school; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=cabinet.school"
        " -addext subjectAltName=DNS:cabinet.school -keyout privkey.pem -out fullchain.pem")
    story.type("zvonok-setup --certificate /etc/ssl")
    for port in (443, 5671, 8883):
        story.first.run(f"openssl s_client -connect cabinet.school:{port} -CAfile /etc/ssl/school/fullchain.pem -verify_return_error")


def test_a_service_moves_to_another_machine_and_back(story: Story, page: Page) -> None:
    first, second = story.first, story.second
    first.connect("10.0.0.1", second, "10.0.0.2")
    story.type("zvonok-setup --private-address")
    assert page.goto("/journal/nowhere").status == 503
    story.type("apt install -y ./zvonok-journal_", on=second)
    second.install_systemctl()
    shutil.copy(first.path("/etc/zvonok/elsewhere/journal.yaml"), second.path("/etc/zvonok"))
    assert "was not made by zvonok-setup" in second.attempt("zvonok-setup --host cabinet.school").stdout
    story.type("zvonok-setup --only journal", on=second)
    expect_every_service_to_answer(page)
    second.run(". /usr/share/zvonok/commands.sh; journal republish notifier.directory")
    first.run("zvonok-backup journal")
    assert "from 10.0.0.2" in first.attempt("zvonok-restore journal").stdout
    story.type("zvonok-setup --place journal=here")
    second.run("systemctl disable --now zvonok-journal")
    expect_every_service_to_answer(page)


def test_the_key_is_rotated_and_a_password_changed(story: Story) -> None:
    identity, ledger = (story.first.path(f"/etc/zvonok/{service}.yaml") for service in ("identity", "ledger"))
    key = story.type("openssl rand").strip()
    identity.write_text(identity.read_text().replace("  key:", f"  key: {key}\n  previousKey:") + f"gosuslugi:\n  snilsKey: {key[::-1]}\n")
    ledger.write_text(re.sub(r"(password=|//ledger:)", r"\1changed", ledger.read_text()))
    story.first.starts()
    story.type("zvonok-setup")
    assert story.first.starts() == ["zvonok-ledger.service", "zvonok-identity.service"]
    story.type("identity reseal-secrets")
    assert "sealed with secrets.key" in story.type("ledger reseal-secrets")
    number = story.sql("select roster_number from identity.person where roster_number is not null limit 1")
    story.first.write("/srv/snils.csv", f"person_number,snils\n{number},112-233-445 95\n")
    assert "1 numbers taken" in story.type("identity import-snils", values={"FILE": "snils.csv"})


def test_backups_drills_and_restores_as_printed(story: Story) -> None:
    story.sql("alter role postgres password 'superuser'")
    story.type("systemctl enable --now")
    story.type("zvonok-backup all")
    story.type("zvonok-drill all")
    story.first.run("runuser -u postgres -- dropdb zvonok_drill")
    refused = story.first.attempt("zvonok-drill ledger")
    assert refused.returncode != 0 and "--admin" in refused.stdout
    story.type("zvonok-drill all --admin", before="PGPASSWORD=superuser")
    story.type("zvonok-restore ledger")
    newest = max(story.first.path("/var/backups/zvonok/ledger").glob("ledger-*.dump")).name
    story.type("zvonok-restore ledger --from /var/backups/zvonok/ledger/ledger-", values={"ledger-20261226T020000Z.dump": newest})
    assert RIGHT_BOOKS in story.type("ledger verify")


def test_backups_are_encrypted_from_now_on(story: Story) -> None:
    public_key = story.type("age-keygen", before="mkdir /media/safe;").split()[-1]
    story.type("zvonok-setup --encrypt-backups", values={"PUBLIC_KEY": public_key})
    assert story.type("zvonok-backup all").count(".dump.age") == 6
    assert story.type("zvonok-drill all --private-key").count(".dump.age restores") == 6
    restore_steps.prove_the_saved_keys(story)


def test_encrypted_backups_leave_the_machine(story: Story) -> None:
    watch_steps.copy_backups_away(story)


@pytest.mark.parametrize("recover", [restore_steps.rebuild_from_the_remote, restore_steps.restore_dumps_after_a_night])
def test_a_machine_is_lost_with_its_keys_and_the_curator_passes_the_second_step_on_the_new_one(
    story: Story, page: Page, recover: Callable[[Story], None],
) -> None:
    recover(story)
    page.context.clear_cookies()
    story.sign_in(page, story.login)
    assert page.goto("/identity/people").status == 200 and "sign-in" not in page.url
    story.pass_the_turnstile()
    assert RIGHT_BOOKS in story.type("ledger verify")


def test_a_new_machine_is_restored_to_the_latest_payment_and_to_a_minute(story: Story, page: Page) -> None:
    restore_steps.restore_to_a_minute_on_a_new_machine(story)
    expect_every_service_to_answer(page)
    story.pass_the_turnstile()


def test_a_staging_copy_has_the_data_and_stays_isolated(story: Story) -> None:
    restore_steps.make_a_staging_copy(story)


def test_the_lines_for_servers_of_ones_own(story: Story) -> None:
    story.sql("alter role postgres password 'superuser'")
    password = json.loads(story.first.path("/etc/zvonok/setup.json").read_text())["broker_password"]
    broker = f"http://admin:{password}@mq.school:15672"
    story.type("ledger migrate --admin", before="PGPASSWORD=superuser")
    story.type("zvonok-topology apply --url http://admin:PASSWORD@mq.school:15672", values={"PASSWORD": password})
    story.type("zvonok-setup --only ledger")
    assert json.loads(story.type("zvonok-topology print"))["queues"]
    story.type("zvonok-topology apply --url http://admin:PASSWORD@mq.school:15672 --vhost", values={"PASSWORD": password})
    story.first.run(f"zvonok-topology check --url {broker} --vhost second --users second.")
    story.type("identity found-school", values={"found-school": "found-school --help"})
    story.type("identity import-roster", values={"import-roster": "import-roster --help"})


def go_back_to_the_first_release(story: Story) -> None:
    """Its stored data, a broker without a later queue, and none of the files of zvonok-setup, which it did not have."""
    first = story.first
    first.path("/srv/released.sql").write_bytes(lzma.decompress((ROOT / "Tests/Released/2f15b36/school.sql.xz").read_bytes()))
    first.run(f"systemctl stop {' '.join(f'zvonok-{service}' for service in SERVICES)}")
    story.sql(f"drop schema {', '.join(SERVICES)} cascade")
    first.run("""
        runuser -u postgres -- psql -Xq -v ON_ERROR_STOP=1 zvonok <released.sql
        rabbitmqctl delete_queue journal.orders
        rm -rf /etc/zvonok/setup.json /etc/zvonok/backup-* /var/lib/zvonok /var/backups/zvonok/*""")


def park_a_message(story: Story) -> None:
    password = re.findall(r"//admin:(\w+)@", story.first.path("/etc/zvonok/access.yaml").read_text())[0]
    publish = ["amqp-publish", "--url", f"amqp://admin:{password}@127.0.0.1", "--routing-key", "dead.ledger.directory", "--body", "{}"]
    subprocess.run([*story.first.in_network, *publish], check=True)


def test_the_first_release_is_upgraded_in_spite_of_interruptions(story: Story) -> None:
    first = story.first
    go_back_to_the_first_release(story)
    story.sql("create table notifier.not_ours ()")
    assert "notifier cannot be backed up" in first.attempt("zvonok-setup").stdout
    assert story.sql("select to_regclass('identity.backup_outcome')") == ""
    story.sql("drop table notifier.not_ours")
    first.run("mkfifo said; setsid zvonok-setup >said & grep -q 'ledger: .* applied' said; kill -KILL -- -$!")
    assert story.sql("select to_regclass('notifier.backup_outcome')") == ""
    park_a_message(story)
    done = first.attempt("zvonok-setup")
    print(done.stdout)
    assert re.findall(r"(\w+) is backed up", done.stdout) == ["canteen", "access", "journal", "notifier"]
    assert done.returncode == 1 and re.findall(r"(?m)^- ([^:]*)", done.stdout) == ["ledger has new dead letters (1)"]
    assert " still " not in done.stdout
    assert "The books are right" in story.type("ledger verify")
    first.starts()
    assert "backed up" not in story.type("zvonok-setup") and first.starts() == []


def test_no_line_of_its_pages_was_left_out(story: Story) -> None:
    assert LINES - story.typed == set()
