"""The limits that zvonok-setup writes for nginx and systemd, and the addresses of its site. Tests/Operations has those of PostgreSQL."""

import contextlib
import http.server
import re
import resource
import socket
import subprocess
import sys
from pathlib import Path

import pytest
from lone_proxy import lone_proxy
from repository import ROOT

# zvonok_tools imports Debian's psycopg2.
sys.path += [str(ROOT / "deploy"), "/usr/lib/python3/dist-packages"]
from stack import proxy as demo_proxy  # noqa: E402
from stack import tls  # noqa: E402
from stack.layout import Layout, Ports  # noqa: E402
from zvonok_tools.installation import SERVICES, Installation  # noqa: E402
from zvonok_tools.setup import command, limits, proxy, sizes  # noqa: E402
from zvonok_tools.setup.choices import Choices  # noqa: E402
from zvonok_tools.system import Failed  # noqa: E402

DEBIAN = "worker_processes auto;\n\nevents {\n\tworker_connections 768;\n\t# multi_accept on;\n}\n"


def directives(config: str) -> dict[str, int]:
    found = re.findall(r"\bworker_(connections|rlimit_nofile) (\d+);", re.sub("#.*", "", config))
    assert len(found) == len(dict(found))
    return {name: int(value) for name, value in found}


@pytest.fixture
def nginx_conf(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A main file for which `nginx -t` touches nothing outside of its folder."""
    options = ["-e", "stderr", "-g", f"pid {tmp_path}/pid; error_log stderr;"]
    succeeds = limits.succeeds
    monkeypatch.setattr(limits, "succeeds", lambda _, *words: succeeds("/usr/sbin/nginx", *words, *options))
    return tmp_path / "nginx.conf"


@pytest.mark.parametrize("config", [DEBIAN, "events { worker_connections 768; }", "# events {\nevents {}\n# worker_connections 9;\n"])
def test_the_proxys_limits_follow_the_size(nginx_conf: Path, config: str) -> None:
    nginx_conf.write_text(config)
    nginx_conf.chmod(0o644)
    written = []
    for schools, connections in [(1, 8192), (100, 25600), (1, 8192)]:
        limits.write_for_proxy(nginx_conf, schools)
        written.append(nginx_conf.read_text())
        assert directives(written[-1]) == {"connections": connections, "rlimit_nofile": 2 * connections}
    assert written[0] == written[2] and nginx_conf.stat().st_mode & 0o777 == 0o644


def test_the_operators_values_for_the_proxy_stay(nginx_conf: Path, capsys: pytest.CaptureFixture[str]) -> None:
    edited = sizes.with_proxy_limits(DEBIAN, 1)[0].replace("connections 8192;", "connections 768;")
    for config, connections, files, warning in [
        (DEBIAN.replace("768", "50000"), 50000, 100000, ""), (edited, 768, 1536, "your worker_connections 768 stays"),
        (f"worker_rlimit_nofile 4096;\n{DEBIAN}", 25600, 4096, "should be at least 25600"),
    ]:
        nginx_conf.write_text(config)
        limits.write_for_proxy(nginx_conf, 100)
        assert directives(nginx_conf.read_text()) == {"connections": connections, "rlimit_nofile": files}
        assert warning in (said := capsys.readouterr().out) and bool(said) == bool(warning)
    nginx_conf.with_name("own.conf").write_text("worker_rlimit_nofile 4096;")
    nginx_conf.write_text(f"include own.conf;\n{DEBIAN}")
    limits.write_for_proxy(nginx_conf, 1)
    assert directives(nginx_conf.read_text()) == {"connections": 8192}
    nginx_conf.with_name("own.conf").write_text("worker_connections 4096;")
    nginx_conf.write_text(config := "events { include own.conf; }")
    limits.write_for_proxy(nginx_conf, 1)
    assert nginx_conf.read_text() == config and "nginx refuses a raised limit" in capsys.readouterr().out


def test_the_proxy_of_the_tests_holds_more_connections_than_debians(tmp_path: Path) -> None:
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with contextlib.ExitStack() as held:
        held.callback(resource.setrlimit, resource.RLIMIT_NOFILE, (soft, hard))
        # nginx starts with the limit that systemd gives it.
        resource.setrlimit(resource.RLIMIT_NOFILE, (1024, hard))
        lone = held.enter_context(lone_proxy(tmp_path, http.server.BaseHTTPRequestHandler))
        resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
        held.enter_context(contextlib.chdir(tmp_path))
        for _ in range(2500):
            held.enter_context(socket.socket(socket.AF_UNIX)).connect("socket")
        assert lone.curl("/fonts/", "--max-time", "20")
    assert not re.search("not enough|Too many open files", lone.log("error"))
    assert directives((tmp_path / "nginx" / "nginx.conf").read_text()) == directives(sizes.with_proxy_limits(DEBIAN, 1)[0])


def test_the_size_is_remembered_and_an_edited_drop_in_stays(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    installation = Installation()
    installation.configs = tmp_path
    monkeypatch.setattr(limits, "UNITS", tmp_path)

    def set_up(service: str, *words: str) -> list[str]:
        limits.save_size(installation, command.command_line().parse_args(words).size)
        return [line for file in limits.write_for_service(installation, service) for line in file.read_text().splitlines()[2:]]

    unit = (ROOT / "deploy" / "units" / "zvonok@.service").read_text()
    assert set_up("journal") == []
    assert all(set(set_up(service, "--size", "1")) < set(unit.splitlines()) for service in SERVICES)
    assert set_up("journal", "--size", "100") == set_up("journal") == ["MemoryMax=1106M", "LimitNOFILE=65536"]
    file = tmp_path / "zvonok-journal.service.d" / limits.DROP_IN
    file.write_text(file.read_text().replace("1106M", "3G"))
    assert set_up("journal", "--size", "300") == ["MemoryMax=3G", "LimitNOFILE=65536"]
    (tmp_path / "zvonok-ledger.service").write_text(unit.replace("MemoryMax=512M", "MemoryMax=2G"))
    assert set_up("ledger") == ["LimitNOFILE=76800"]
    for wrong in ("0", "-1", "1001", "many", "1.5"):
        with pytest.raises(SystemExit):
            set_up("ledger", "--size", wrong)
    limits.size_file(installation).write_text("many")
    with pytest.raises(Failed, match="give --size again"):
        set_up("ledger")


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def test_the_challenge_is_answered_over_ipv6_where_the_machine_has_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    layout, folder = Layout(tmp_path, Ports(0)), tmp_path / "nginx"
    tls.prepare(layout)
    demo_proxy.prepare(layout)
    demo_proxy.write_example(tmp_path / "template")
    template, chosen = (tmp_path / "template").read_text(), Choices(host="localhost")
    site = proxy.site(template, chosen, "")
    monkeypatch.setattr(socket, "AF_INET6", 255)
    assert "[::]" not in proxy.site(template, chosen, "")
    monkeypatch.undo()
    if not Path("/proc/net/if_inet6").exists() or not Path("/proc/net/if_inet6").read_text():
        pytest.skip("this machine has no IPv6")

    # Debian's default site gets every request that ours does not listen for.
    site += "server {\n    listen 80 default_server;\n    listen [::]:80 default_server;\n    return 404;\n}\n"
    ports = {"80": free_port(), "443": free_port()}
    site = re.sub(r"listen (\[::\]:)?(80|443)", lambda one: f"listen {'[::1]' if one[1] else '127.0.0.1'}:{ports[one[2]]}", site)
    (folder / "site.conf").write_text(re.sub("/etc/zvonok|/var/log/nginx|/var/www/zvonok", str(tmp_path), site))
    (tmp_path / ".well-known" / "acme-challenge").mkdir(parents=True)
    (tmp_path / ".well-known" / "acme-challenge" / "token").write_text("proof")
    curl = ["curl", "--silent", "--noproxy", "*", "--cacert", str(layout.authority), "--retry", "5", "--retry-connrefused"]
    with subprocess.Popen(demo_proxy.command(layout)["command"]) as nginx:
        try:
            for address in ("127.0.0.1", "[::1]"):
                for scheme, port in zip(("http", "https"), ports.values(), strict=True):
                    url = f"{scheme}://localhost:{port}/.well-known/acme-challenge/token"
                    assert subprocess.run([*curl, "--resolve", f"localhost:{port}:{address}", url], capture_output=True).stdout == b"proof"
        finally:
            nginx.terminate()
