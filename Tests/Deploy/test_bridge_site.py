"""The nginx site that zvonok-setup writes leads to the bridge only where Access has one."""

import json
import subprocess
from pathlib import Path

import pytest

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
#: zvonok_tools runs on the system's Python.
SCRIPT = """
import json, pathlib, sys
from stack import proxy as example
from zvonok_tools.setup import choices, proxy
template = pathlib.Path(sys.argv[1])
example.write_example(template)
chosen = choices.Choices(host="school.example", private_address="10.0.0.1", places=json.loads(sys.argv[2]))
print(proxy.site(template.read_text(), chosen, sys.argv[3]))
"""


@pytest.mark.parametrize(("places", "port", "target"), [
    ({}, "", None), ({}, "8090", "127.0.0.1:8090"), ({"access": "10.0.0.2"}, "8090", "10.0.0.2:8090")])
def test_the_site_passes_controllers_to_the_bridge(tmp_path: Path, places: dict[str, str], port: str, target: str | None) -> None:
    command = ["/usr/bin/python3", "-c", SCRIPT, str(tmp_path / "site"), json.dumps(places), port]
    secure_server = subprocess.run(command, cwd=DEPLOY, capture_output=True, text=True, check=True).stdout.split("listen 80;")[0]
    for path in ("/ironlogic", "/sigur/", "/iclock/"):
        location = f"location {path} {{\n"
        assert (f"{location}        proxy_pass http://{target};" in secure_server) if target else (location not in secure_server)
