"""Journal's memory while a whole class hands in unshrunk photos at the same moment."""

import json
import os
import re
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from assignments import set_assignment
from conftest import PASSWORD, ROOT, give_login
from school import Demo


def number_after(label: str, file: Path) -> int:
    return int(re.findall(rf"{label}\s*(\d+)", file.read_text())[0])


def test_memory_stays_under_the_limit_of_the_service(demo: Demo, family: list[dict[str, str]]) -> None:
    """HW-5: each sends two originals of nearly 10 MB without scripts, and looks at one of them."""
    pupils = demo.ask(f"""
        select p.id, p.roster_number from identity.person p join identity.pupil u on u.person_id = p.id
        where u.class_id = (select class_id from identity.pupil where person_id = '{family[0]["id"]}') and not p.ended
            and p.id <> '{family[0]["id"]}' and p.roster_number is not null""")
    assert len(pupils) >= 20
    task, _, _ = set_assignment(demo, family[0]["id"])
    browsers = {pupil: demo.sign_in(give_login(demo, number), PASSWORD) for pupil, number in pupils}
    photo = b"\xff\xd8\xff\xda\0\2" + os.urandom(10_300_000).replace(b"\xff", b"\xff\0") + b"\xff\xd9"
    part = b'--photo-boundary\r\nContent-Disposition: form-data; name="files"; filename="page.jpg"\r\n\r\n' + photo + b"\r\n"
    body = part * 2 + b"--photo-boundary--\r\n"
    address = demo.facts["address"]
    headers = {"Origin": address, "Accept": "application/json", "Content-Type": "multipart/form-data; boundary=photo-boundary"}

    def send(pupil: str, attempts: int = 4) -> int:
        request = urllib.request.Request(f"{address}/journal/children/{pupil}/assignments/{task}", body, headers)
        try:
            with browsers[pupil].open(request, timeout=120) as answer:
                files = json.load(answer)["latest"]["files"]
        except urllib.error.HTTPError as refusal:
            # On a busy machine the queue asks its last pupils to come again.
            if refusal.code != 429 or attempts == 1:
                raise
            return send(pupil, attempts - 1)
        with browsers[pupil].open(address + files[0]["address"], timeout=120) as picture:
            return len(picture.read())

    status = Path("/proc") / (demo.file.parent / "pids" / "journal").read_text().strip() / "status"
    before = number_after("VmRSS:", status) >> 10
    with ThreadPoolExecutor(len(browsers)) as pool:
        assert set(pool.map(send, browsers)) == {len(photo)}
    peak = number_after("VmHWM:", status) >> 10
    print(f"{len(pupils)} pupils: {before} MB before, at most {peak} MB")
    assert demo.ask(f"select count(*) from journal.submission_file where task_id = '{task}'") == [[str(2 * len(pupils))]]
    assert peak < number_after("MemoryMax=", ROOT / "deploy" / "units" / "zvonok@.service")
