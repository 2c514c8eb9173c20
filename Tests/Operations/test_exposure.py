"""What `deploy/up` opens, and to whom."""

import re
import urllib.error
import urllib.request
from base64 import b64encode
from pathlib import Path

from site_of_tests import SERVICES, Site


def test_everything_listens_on_loopback_only(site: Site) -> None:
    loopback = {"0100007F", "00000000000000000000000001000000"}
    listening = []
    for table in filter(Path.exists, [Path("/proc/net/tcp"), Path("/proc/net/tcp6")]):
        sockets = [line.split() for line in table.read_text().splitlines()[1:]]
        listening += [(one[1].split(":")[0], int(one[1].split(":")[1], 16)) for one in sockets if one[3] == "0A"]
    ours = [(address, port) for address, port in listening if port in site.layout.ports.all()]
    assert site.layout.ports.broker_distribution in [port for _, port in ours]
    assert [port for address, port in ours if address not in loopback] == []


def test_only_access_may_manage_the_brokers_users(site: Site) -> None:
    def may_manage(service: str) -> bool:
        login, host = re.findall(r'management: "http://(.*)@(.*)"', site.layout.config_file(service).read_text())[0]
        request = urllib.request.Request(f"http://{host}/api/users")
        request.add_header("Authorization", f"Basic {b64encode(login.encode()).decode()}")
        try:
            urllib.request.urlopen(request, timeout=30).close()
        except urllib.error.HTTPError as refusal:
            assert refusal.code == 401
            return False
        return True

    assert list(filter(may_manage, SERVICES)) == ["access"]
