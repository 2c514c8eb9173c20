"""PostgreSQL as a primary and a synchronous standby under Patroni, with three members of etcd."""

import json
import shutil
import urllib.request

from stack import secrets_file
from stack.layout import POSTGRES_PROGRAMS
from stack.servers import Failed, wait_until

from clustering.machines import ADDRESSES, DATABASES, REACHABLE, WITNESS, Machines, run

ETCD = [*DATABASES, WITNESS]
#: What both servers share through etcd; the manual explains each value.
SHARED = {
    "ttl": 25, "loop_wait": 5, "retry_timeout": 10, "synchronous_mode": True,
    "postgresql": {"use_pg_rewind": True, "parameters": {"max_connections": 250, "wal_sender_timeout": "10s", "wal_keep_size": "1GB"}},
}


class Database:
    def __init__(self, machines: Machines, secrets: dict[str, str]) -> None:
        self.machines, self.secrets = machines, secrets

    def url(self, user: str, database: str = "zvonok") -> str:
        password = self.secrets["postgres" if user == "postgres" else f"postgres.{user}"]
        return f"host={','.join(DATABASES)} port=5432 dbname={database} user={user} password={password}"

    def administrator(self, database: str = "zvonok") -> str:
        """For psql, which does not look for the primary by itself."""
        return f"{self.url('postgres', database)} target_session_attrs=primary connect_timeout=5"

    def start(self) -> None:
        peers = ",".join(f"{name}=http://{ADDRESSES[name]}:2380" for name in ETCD)
        for name in ETCD:
            address = f"http://{ADDRESSES[name]}"
            self.machines.start(
                name, "etcd", "etcd", "--name", name, "--data-dir", REACHABLE / f"etcd-{name}", "--initial-cluster", peers,
                "--listen-peer-urls", f"{address}:2380", "--initial-advertise-peer-urls", f"{address}:2380",
                "--listen-client-urls", f"{address}:2379", "--advertise-client-urls", f"{address}:2379", "--pre-vote", "--enable-v2")
        for name in DATABASES:
            folder = REACHABLE / name
            secrets_file.write_private(folder / "patroni.yaml", json.dumps(self.configuration(name), indent=1))
            for path in (folder, folder / "patroni.yaml"):
                shutil.chown(path, "postgres", "postgres")
            self.machines.start(
                name, "patroni", "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "patroni", folder / "patroni.yaml",
                environment={"HOME": str(folder)})

    def configuration(self, name: str) -> dict[str, object]:
        return {
            "scope": "zvonok", "name": name,
            "restapi": {"listen": "0.0.0.0:8008", "connect_address": f"{name}:8008"},
            # Not `etcd3`: over it Patroni 3.0.2 lets a thawed primary overwrite the lock of its successor.
            "etcd": {"hosts": [f"{ADDRESSES[member]}:2379" for member in ETCD]},
            # The machine's own watchdog would reset all of these machines, and the real one.
            "watchdog": {"mode": "off"},
            "bootstrap": {
                "dcs": SHARED, "initdb": [{"encoding": "UTF8"}, {"locale": "C.UTF-8"}, "data-checksums"]},
            "postgresql": {
                "listen": "0.0.0.0:5432", "connect_address": f"{name}:5432", "data_dir": str(REACHABLE / name / "data"),
                "bin_dir": str(POSTGRES_PROGRAMS), "parameters": {"unix_socket_directories": ""},
                "pg_hba": ["host all all all scram-sha-256", "host replication replicator all scram-sha-256"],
                "authentication": {
                    "superuser": {"username": "postgres", "password": self.secrets["postgres"]},
                    "replication": {"username": "replicator", "password": self.secrets["replication"]}}},
        }

    def roles(self) -> dict[str, str]:
        """The running servers by their roles, `leader` and `sync_standby` among them."""
        for name in DATABASES:
            try:
                with urllib.request.urlopen(f"http://{name}:8008/cluster", timeout=5) as answer:
                    members = json.load(answer)["members"]
                return {member["role"]: member["name"] for member in members if member["state"] in ("running", "streaming")}
            except (OSError, ValueError, KeyError):
                continue
        return {}

    def is_whole(self) -> bool:
        """Whether commits wait for a standby that Patroni would promote."""
        if set(self.roles()) != {"leader", "sync_standby"}:
            return False
        try:
            return self.ask("select sync_state from pg_stat_replication", "postgres") == "sync"
        except Failed:
            return False

    def ask(self, sql: str, database: str = "zvonok") -> str:
        return run("psql", "-XAtq", "-c", sql, self.administrator(database), seconds=30).strip()

    def create(self) -> None:
        wait_until("PostgreSQL has a synchronous standby", 240, self.is_whole, self.machines.layout.logs / "db1-patroni.log")
        self.ask("create database zvonok", "postgres")

    def connections(self) -> int:
        """How many the services hold."""
        return int(self.ask("select count(*) from pg_stat_activity where datname = 'zvonok' and usename <> 'postgres'"))
