"""The blocks of api.md run as the page prints them."""

import base64
import json
import shlex
import urllib.request
from pathlib import Path
from urllib.parse import urlsplit

import manual
from site_of_tests import Site, eventually
from test_manual import shell

ISSUE, REVOKE, FIRST_REQUEST, PASSAGES, EXPORT, MAKE_QUEUE, CONSUME = manual.blocks(manual.OF_PROGRAMS, "sh")
STAFF = "school,staff_number,surname,given_name,gender,role\nfive,S901,Орлова,Анна,f,director\nfive,S902,Щукина,Зоя,f,accountant\n"


def test_a_key_reads_and_exports_until_it_is_revoked(site: Site, tmp_path: Path) -> None:
    (tmp_path / "staff.csv").write_text(STAFF)
    site.demo.run("identity", "import-roster", tmp_path / "staff.csv", "--wait")
    issued = shell(ISSUE.replace("--school s5", "--school five") + 'echo "$ZVONOK_KEY"', site, tmp_path)
    assert issued.returncode == 0, issued.stdout
    secret = issued.stdout.split()[-1]
    [number] = [line.split("\t")[0] for line in issued.stdout.splitlines() if line.endswith("\troster,passages,money")]
    for service in ("access", "ledger"):
        known = (f"select count(*) from {service}.directory_api_key k join {service}.directory_rights r"
                 " on k.admissions::text ilike '%' || r.id || '%'")
        eventually(f"{service} knows the key and its grantors", lambda known=known: site.value(known) == "2")
    authority = shlex.quote(site.demo.facts["authority"])
    given = f"export ZVONOK={site.demo.facts['address']} ZVONOK_KEY={secret} CURL_CA_BUNDLE={authority} SSL_CERT_FILE={authority}\n"

    first = shell(given + FIRST_REQUEST, site, tmp_path)
    assert first.returncode == 0 and '"time_zone":"Europe/Moscow"' in first.stdout, first.stdout
    (tmp_path / "export.py").write_text(manual.blocks(manual.OF_PROGRAMS, "python")[0])
    exported = shell(given + EXPORT, site, tmp_path)
    assert exported.returncode == 0, exported.stdout
    folder = tmp_path / site.value("select id from identity.school where code = 'five'")
    assert len(list(folder.glob("passages-*.jsonl"))) == 7
    assert sum(json.loads(row)["is_pupil"] for row in (folder / "accounts.jsonl").read_text().splitlines()) >= 2
    passages = shell(f"{given}SCHOOL={folder.name}\n{PASSAGES}", site, tmp_path)
    assert passages.returncode == 0 and '"has_more":false' in passages.stdout, passages.stdout

    narrow = shell(ISSUE.replace("--school s5", "--school five").replace("--scope passages ", "") + 'echo "$ZVONOK_KEY"', site, tmp_path)
    for service in ("access", "ledger"):
        keys = f"select count(*) from {service}.directory_api_key"
        eventually(f"{service} knows the second key", lambda keys=keys: site.value(keys) == "2")
    (folder / "accounts.jsonl").unlink()
    refused = shell(given.replace(secret, narrow.stdout.split()[-1]) + EXPORT, site, tmp_path)
    assert refused.returncode == 1 and "403 The key lacks the scope passages" in refused.stdout, refused.stdout
    assert (folder / "accounts.jsonl").exists()

    assert shell(REVOKE.replace("NUMBER", number), site, tmp_path).returncode == 0
    assert '"status":401' in shell(given + FIRST_REQUEST, site, tmp_path).stdout


def test_the_consumer_gets_its_queue_and_no_other(site: Site, tmp_path: Path) -> None:
    management = urlsplit(site.demo.facts["management"])
    administrator, host = management.netloc.rsplit("@", 1)

    def ask(method: str, path: str, body: object = None) -> None:
        headers = {"Authorization": "Basic " + base64.b64encode(administrator.encode()).decode(), "Content-Type": "application/json"}
        data = None if body is None else json.dumps(body).encode()
        urllib.request.urlopen(urllib.request.Request(f"http://{host}/api/{path}", data, headers, method=method), timeout=20).close()

    making = MAKE_QUEUE.replace("--user admin", f"--user {shlex.quote(administrator)}")
    made = shell(f'MANAGEMENT=http://{host}\n{making}echo "$TOWN_PASSWORD"', site, tmp_path)
    assert made.returncode == 0, made.stdout
    given = f"BROKER=127.0.0.1:{site.layout.ports.amqp} TOWN_PASSWORD={made.stdout.split()[-1]}\ntimeout 20 "
    try:
        message = {"properties": {}, "routing_key": "town.events", "payload": "a passage", "payload_encoding": "string"}
        ask("POST", "exchanges/%2F/amq.default/publish", message)
        assert shell(given + CONSUME, site, tmp_path).stdout == "a passage"
        assert "ACCESS_REFUSED" in shell(given + CONSUME.replace("town.events", "unheard"), site, tmp_path).stdout
    finally:
        ask("DELETE", "queues/%2F/town.events")
        ask("DELETE", "users/town")
