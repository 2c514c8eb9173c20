"""The PostgreSQL server of this machine, reached through its socket as the superuser."""

import os
import shutil
from dataclasses import dataclass
from pathlib import Path

from ..system import Failed, run, wait_for


def as_postgres(*command: str | Path, given: str = "") -> str:
    """Runs a program under the server's account, with messages in English."""
    switch = ["/sbin/runuser", "--user=postgres", "--"] if os.geteuid() == 0 else []
    try:
        return run(*switch, *command, given=given, environment={"LC_ALL": "C.UTF-8"}).strip()
    except Failed as error:
        raise Failed(str(error).replace("runuser --user=postgres", Path(command[0]).name, 1)) from None


def give_to_postgres(path: Path) -> None:
    if os.geteuid() == 0:
        shutil.chown(path, "postgres", "postgres")


@dataclass
class Server:
    version: str
    port: str
    data: Path
    sockets: Path = Path("/var/run/postgresql")

    @staticmethod
    def of_debian() -> "Server":
        """The cluster that psql chooses: the only one, or the one on the default port. It need not run."""
        clusters = [line.split() for line in run("pg_lsclusters", "--no-header").splitlines()]
        for version, _, port, _, _, data, *_ in clusters:
            if len(clusters) == 1 or port == "5432":
                return Server(version, port, Path(data))
        raise Failed("pg_lsclusters lists no cluster of PostgreSQL on port 5432")

    def program(self, name: str) -> Path:
        return Path("/usr/lib/postgresql") / self.version / "bin" / name

    def sql(self, text: str, database: str = "postgres") -> str:
        options = ["-XAtq", "-v", "ON_ERROR_STOP=1", "-h", str(self.sockets), "-p", self.port, "-U", "postgres"]
        return as_postgres(self.program("psql"), *options, database, given=text)

    def system_id(self) -> int:
        return int(self.sql("select system_identifier from pg_control_system()"))

    def is_running(self) -> bool:
        try:
            return bool(as_postgres(self.program("pg_ctl"), "status", "-D", self.data))
        except Failed:
            return False

    def has_schools(self) -> bool:
        if not self.sql("select 1 from pg_database where datname = 'zvonok'"):
            return False
        schemas = self.sql("select quote_ident(schemaname) from pg_tables where tablename = 'directory_school'", "zvonok").split()
        return any(self.sql(f"select 1 from {schema}.directory_school limit 1", "zvonok") for schema in schemas)

    def control(self, verb: str) -> None:
        run("systemctl", verb, "postgresql")

    def stop(self) -> None:
        def has_ended() -> None:
            if self.is_running():
                raise Failed("PostgreSQL does not stop")

        self.control("stop")
        # Debian's umbrella unit does not wait for the units of its clusters.
        wait_for(has_ended, seconds=600)

    def start(self) -> None:
        self.control("start")
        wait_for(lambda: self.sql("select"))
