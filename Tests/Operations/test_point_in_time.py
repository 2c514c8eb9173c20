"""The manual's recipe for restoring to a minute, line by line, with this installation's paths and its supervisor for systemd."""

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import manual
import pytest
from site_of_tests import SERVICES, Site, eventually

# isort: split
from stack import servers, services

INSTALL, PREPARE, CHECK, RESTORE, RESUME = manual.recipe("sh")
(CONFIGURATION,) = manual.recipe("ini")


class Operator:
    def __init__(self, site: Site, folder: Path) -> None:
        self.site = site
        self.values = {
            "/var/lib/pgbackrest": f"{folder}/repository",
            "/var/lib/postgresql/15/main": site.value("show data_directory"),
            "/etc/cron.d": str(folder),
            "pgbackrest --": f"pgbackrest --config={folder}/pgbackrest.conf --",
            "[global]": f"[global]\nlog-path={folder}\nlock-path={folder}\nspool-path={folder}",
            "[zvonok]": f"[zvonok]\npg1-socket-path={folder}\npg1-port={site.layout.ports.postgres}\npg1-user=postgres",
            **({} if os.geteuid() == 0 else {"runuser -u postgres -- ": ""}),
        }
        self.environment = os.environ | {
            "PGHOST": str(folder), "PGPORT": str(site.layout.ports.postgres), "PGUSER": "postgres",
            "PGPASSWORD": services.secrets_file.load(site.layout.secrets, [])["postgres"]}

    def filled(self, text: str) -> str:
        for printed, ours in self.values.items():
            text = text.replace(printed, ours)
        return text

    def shell(self, line: str) -> str:
        done = subprocess.run(["bash", "-c", line], cwd="/", env=self.environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{line}\n{done.stdout}{done.stderr}"
        return done.stdout.strip()

    def systemctl(self, verb: str, *units: str) -> None:
        for name in ("postgres" if unit == "postgresql@15-main" else unit.removeprefix("zvonok-") for unit in units):
            if verb != "start":
                self.site.stop(name)
            if verb != "stop":
                (self.site.layout.hold / name).unlink()
                eventually("PostgreSQL answers", lambda: servers.postgres_answers(self.site.layout))

    def type(self, block: str) -> None:
        for line in manual.lines_of(block):
            if line.startswith("systemctl "):
                self.systemctl(*self.shell(line.replace("systemctl", "echo")).split())
            else:
                self.shell(self.filled(line))


@pytest.fixture
def operator(site: Site) -> Iterator[Operator]:
    # Not `tmp_path`, which PostgreSQL's account cannot enter.
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        if os.geteuid() == 0:
            shutil.chown(folder, "postgres")
        made = Operator(site, folder)
        (folder / "pgbackrest.conf").write_text(made.filled(CONFIGURATION))
        (folder / "pgbackrest.conf").chmod(0o644)
        settings = Path(site.value("show data_directory")) / "postgresql.auto.conf"
        before = settings.read_text()
        # pgBackRest connects through a socket, as Debian's server has one.
        site.demo.ask(f"alter system set unix_socket_directories = '{folder}'")
        made.systemctl("restart", "postgres")
        yield made
        settings.write_text(before)
        made.systemctl("restart", "postgres")
    services.wait_until_ready(site.layout, 180)


def test_the_server_goes_back_to_a_minute_and_the_services_catch_up(site: Site, operator: Operator, tmp_path: Path) -> None:
    def enter(number: str, name: str) -> None:
        (tmp_path / "pupils.csv").write_text(
            f"school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\nfive,1А,{number},{name},Ильинична,f,2019-06-01\n")
        site.demo.run("identity", "import-roster", tmp_path)

    def who_knows(number: str) -> set[str]:
        question = f"select count(*) from {{}}.directory_pupil where roster_number = '{number}' and not ended"
        return {service for service in SERVICES if site.value(question.format(service)) == "1"}

    def epochs() -> list[int]:
        return [int(site.value(f"select epoch from {service}.owner_epoch")) for service in SERVICES]

    operator.type(PREPARE)
    # At the chosen moment the news of a pupil is on its way to Journal. After the restore neither an outbox nor the broker has it.
    site.stop("journal")
    enter("EARLY", "Рябова,Ольга")
    eventually("the others know her", lambda: who_knows("EARLY") == set(SERVICES) - {"journal"})
    eventually("Identity has sent everything", lambda: site.value("select count(*) from identity.outbox") == "0")
    moment = site.value("select date_trunc('second', now()) + interval '2 seconds'")
    site.demo.ask(f"select pg_sleep_until('{moment}')")
    operator.systemctl("start", "journal")
    enter("LATE", "Зимина,Дарья")
    eventually("all know both", lambda: who_knows("EARLY") == who_knows("LATE") == set(SERVICES))
    site.settle()
    operator.type(CHECK)
    epochs_before = epochs()
    dead_letters = site.demo.queued()[1]

    operator.type(RESTORE.replace("2026-12-26 11:40:00+03", moment))
    eventually("the recovery ends", lambda: operator.shell(operator.filled(manual.lines_of(RESTORE)[-1])) == "f")
    assert who_knows("EARLY") == set(SERVICES) - {"journal"} and not who_knows("LATE")
    operator.type(RESUME)
    eventually("every epoch is raised", lambda: all(now > before for now, before in zip(epochs(), epochs_before, strict=True)))
    eventually("all have caught up", lambda: all(map(site.has_caught_up, SERVICES)))
    assert who_knows("EARLY") == set(SERVICES) and not who_knows("LATE")
    site.settle()
    assert "The books are right" in site.demo.run("ledger", "verify") and site.demo.queued()[1] == dead_letters
