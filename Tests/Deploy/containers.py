"""`deploy/test Containers`: the six images serve a school by the lines of the manual's page on containers.

The tests are one story, in their order.
"""

import json
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from playwright.sync_api import Page
from podman_story import BLOCKS, SHORT_FORMS, PodmanStory, manual_block, todays_images
from story import browser_beside, on_bare_debian, wait_for

# isort: split
import office
from empty_school import register
from stack.layout import SERVICES
from upgrade_steps import Terminal, balance

SALES = "select count(*) from canteen.sale where state = 'completed'"


@pytest.fixture(scope="module")
def story() -> Iterator[PodmanStory]:
    with on_bare_debian("containers", lambda: [], PodmanStory) as told:
        for file in todays_images(told.first.root.with_name("bare")):
            shutil.copy(file, told.first.path("/srv"))
            print(f"{file.name}: {file.stat().st_size / 1e6:.1f} MB")
        told.boot()
        try:
            yield told
        finally:
            told.remove_containers()


@pytest.fixture(scope="module")
def new_page(story: PodmanStory) -> Iterator[Callable[[], Page]]:
    with browser_beside(story) as opens:
        yield opens


@pytest.fixture(scope="module")
def page(new_page: Callable[[], Page]) -> Page:
    """The curator's browser."""
    return new_page()


@pytest.fixture(scope="module")
def version(story: PodmanStory) -> str:
    (archive,) = story.first.path("/srv").glob("zvonok-identity_*.tar")
    return archive.stem.partition("_")[2]


def statuses(page: Page) -> dict[str, int]:
    """A service answers 404 for an address that it does not have. For one that is away the proxy says 503."""
    return {service: page.goto(f"/{service}/nowhere").status for service in SERVICES}


def starts_of_others(story: PodmanStory) -> list[str]:
    return [story.inspect(service, "{{.State.StartedAt}}") for service in SERVICES if service != "ledger"]


def sell(story: PodmanStory, till: str) -> None:
    """The pupil who passed the turnstile first buys at a new till, and Ledger charges his account."""
    key = json.loads(story.command(f"canteen register-till --name {till}").splitlines()[-1])["key"]
    sales, money = story.sql(SALES), balance(story)
    with ThreadPoolExecutor() as pool:
        selling = pool.submit(story.first.run, f"python3 busy_till.py {key} {4_000_977:010} {till}-closed")
        try:
            wait_for(lambda: selling.done() or story.sql(SALES) != sales, "the till sells", 120)
        finally:
            story.first.write(f"/srv/{till}-closed", "")
    assert json.loads(selling.result())["completed"] > 0
    wait_for(lambda: balance(story) < money, "the sale is charged")


def test_the_images_load(story: PodmanStory, version: str) -> None:
    story.type_block("apt install")
    story.type_block("for service in identity ledger canteen", VERSION=version)
    story.type_block("mkdir -p /etc/zvonok")
    print(story.first.run("podman --version; runc --version | head -1; podman images"))


@pytest.mark.parametrize("service", SERVICES)
def test_an_image_is_what_its_labels_and_its_bill_say(story: PodmanStory, version: str, service: str) -> None:
    image = f"localhost/zvonok-{service}:{version}"
    (facts,) = json.loads(story.first.run(f"podman image inspect {image}"))
    labels = {name.removeprefix("org.opencontainers.image."): value for name, value in facts["Labels"].items()}
    assert (labels["title"], labels["version"]) == (f"zvonok-{service}", version) and labels["created"] and labels["revision"]
    assert story.first.run(f"podman run --rm --network none {image} --version").strip() == version
    listing = story.first.run(f"podman run --rm --network none --entrypoint dpkg-query {image} --show")
    installed = {(name.partition(":")[0], its) for name, its in map(str.split, listing.splitlines()) if not name.startswith("zvonok-")}
    bill = json.loads(story.first.path(f"/srv/zvonok-{service}_{version}.cdx.json").read_text())
    assert {(one["name"], one["version"]) for one in bill["components"] if one.get("purl", "").startswith("pkg:deb/")} == installed
    names = {one["name"] for one in bill["components"]}
    assert {"swift", "hummingbird", "libpq5"} <= names and "fet" not in names
    assert ("cracklib-runtime" in names) == (service == "identity") and ("python3-xlrd" in names) == (service != "notifier")
    assert ("libimage-exiftool-perl" in names) == (service in ("journal", "notifier"))
    assert bill["metadata"]["component"]["properties"][0]["value"] == f"sha256:{facts['Id']}"


def test_from_an_empty_database_to_the_curators_sign_in(story: PodmanStory, page: Page) -> None:
    story.start_servers()
    story.type_block("mkdir -m 700")
    written = story.first.run("cat /etc/zvonok/*.yaml /etc/zvonok/passwords/*")
    story.first.attempt(f". {SHORT_FORMS}\n{manual_block('mkdir -m 700')}")
    assert story.first.run("cat /etc/zvonok/*.yaml /etc/zvonok/passwords/*") == written
    assert "postgres.url" in story.command("ledger settings") and "SUBCOMMANDS" in story.command("ledger")
    story.type_block("runuser -u postgres")
    story.first.run(
        "mkdir /etc/zvonok/tls; cd /etc/zvonok/tls; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=cabinet.school"
        " -addext subjectAltName=DNS:cabinet.school -keyout proxy.key -out proxy.pem")
    story.type_block("ln -s")
    story.type_block("install -m 640 -g rabbitmq")
    # The real systemctl returns only when the broker has started.
    wait_for(lambda: story.first.attempt("echo >/dev/tcp/127.0.0.1/5672").returncode == 0, "the broker listens", 300)
    story.type_block("for user in admin observer; do rabbitmqctl")
    (invitation,) = re.findall(r"https://cabinet\.school/\S+", story.type_block("for service in $SERVICES; do start_service"))
    story.type_block("curl")
    wait_for(lambda: set(statuses(page).values()) == {404}, "every service answers", 180)
    register(page, invitation, "savina", story.take_second_step)
    assert page.goto("/identity/people").status == 200 and "sign-in" not in page.url


@pytest.mark.parametrize("service", SERVICES)
def test_a_service_runs_without_root_and_sees_only_its_own_secrets(story: PodmanStory, service: str) -> None:
    process = f"/proc/{story.inspect(service, '{{.State.Pid}}')}"
    status = dict(line.split(":", 1) for line in story.first.run(f"cat {process}/status").splitlines())
    assert set(status["Uid"].split()) == {"10001"} and status["NSpid"].split()[-1] == "1" and int(status["CapEff"], 16) == 0
    assert story.first.run(f"awk '$2 == \"/\" {{ print $4 }}' {process}/mounts").startswith("ro,")
    assert story.first.run(f"podman exec zvonok-{service} find /etc/zvonok -type f").split() == [f"/etc/zvonok/{service}.yaml"]


def test_a_service_stops_even_in_its_first_second(story: PodmanStory, page: Page) -> None:
    story.first.run("podman stop zvonok-canteen; podman start zvonok-canteen; podman stop zvonok-canteen")
    assert story.inspect("canteen", "{{.State.ExitCode}}") in ("0", "143")
    story.first.run("podman start zvonok-canteen")
    wait_for(lambda: set(statuses(page).values()) == {404}, "every service answers", 180)


def test_a_passage_and_a_sale(story: PodmanStory, page: Page) -> None:
    office.load_pupils_and_cards(page)
    story.gate = json.loads(story.command("access register-device --name gate-1 --place Вход").splitlines()[-1])
    story.pass_the_turnstile()
    Terminal(story).pay(1)
    office.bring(story, "canteen import-products", "products", "name,price,group", "Сушка,0.10,выпечка")
    shutil.copy(Path(__file__).with_name("busy_till.py"), story.first.path("/srv"))
    sell(story, "first")


def test_a_signed_digest(story: PodmanStory) -> None:
    """After a new reader's hour the running Notifier writes her digest at once, and leaves the last 35 seconds to the next day's."""
    settled = "select 1 from notifier.notice where kind = 'entered' and changed_at < now() - interval '35 seconds'"
    wait_for(lambda: story.sql(settled), "the passage is old enough for a digest")
    with story.relay() as next_letter:
        story.first.run("""
            install -m 640 -g 10001 /etc/zvonok/dkim.pem /etc/zvonok/keys/notifier/
            sed -i s,/etc/zvonok/dkim.pem,/etc/zvonok/keys/notifier/dkim.pem, /etc/zvonok/notifier.yaml
            podman restart zvonok-notifier""")
        office.enter_mother(story)
        office.expect_a_digest(story, next_letter)


def test_printed_documents(story: PodmanStory, new_page: Callable[[], Page]) -> None:
    director = new_page()
    story.sign_in(director, office.enter_director(story), who="director")
    office.expect_papers(story, director)


def test_the_others_serve_while_ledger_is_stopped(story: PodmanStory, page: Page) -> None:
    story.first.run("podman stop zvonok-ledger")
    assert story.inspect("ledger", "{{.State.ExitCode}}") == "0"
    assert statuses(page) == dict.fromkeys(SERVICES, 404) | {"ledger": 503}
    story.pass_the_turnstile()
    story.first.run("podman start zvonok-ledger")
    story.type_block("curl")


def test_ledger_is_replaced_by_a_newer_image(story: PodmanStory, page: Page, version: str) -> None:
    """The newer image is the same program with one migration more."""
    newer, others, money = f"localhost/zvonok-ledger:{version}_1", starts_of_others(story), balance(story)
    story.first.write("/srv/99998-newer.sql", f"-- compatible with {version}\ncreate table newer ();\n")
    story.first.run(f"""
        podman create --name draft --network none localhost/zvonok-ledger:{version}
        podman cp 99998-newer.sql draft:/usr/lib/zvonok/ledger/Zvonok_Ledger.resources/Migrations/
        podman commit draft {newer}; podman rm draft
        podman save --output zvonok-ledger_{version}_1.tar {newer}; podman rmi {newer}""")
    with ThreadPoolExecutor() as pool:
        upgrade = pool.submit(story.type_block, "podman load --input zvonok-ledger_NEW", NEW=f"{version}_1")
        while not upgrade.done():
            assert {status for service, status in statuses(page).items() if service != "ledger"} == {404}
            page.wait_for_timeout(1000)
    upgrade.result()
    story.type_block("curl")
    assert story.inspect("ledger", "{{.Image}}") == story.first.run(f"podman image inspect --format '{{{{.Id}}}}' {newer}").strip()
    assert story.sql("select count(*) from ledger.newer") == "0" and balance(story) == money and starts_of_others(story) == others
    sell(story, "second")


def test_ledger_is_restored(story: PodmanStory) -> None:
    others, epoch = starts_of_others(story), int(story.sql("select epoch from ledger.owner_epoch"))
    assert story.type_block("zvonok-backup all").count(".dump restores") == len(SERVICES)
    money = balance(story)
    Terminal(story, "lost").pay(2)
    assert balance(story) == money + 1000_00
    assert "restored: ledger" in story.type_block("zvonok-restore ledger")
    assert balance(story) == money and int(story.sql("select epoch from ledger.owner_epoch")) > epoch
    sell(story, "third")
    assert "The books are right" in story.command("ledger verify") and starts_of_others(story) == others


def test_backups_and_the_start_after_a_reboot_are_enabled(story: PodmanStory) -> None:
    story.type_block("for job in backup drill")
    timers = [f"zvonok-{job}@{service}.timer" for job in ("backup", "drill") for service in SERVICES]
    story.first.run(f"systemctl is-enabled podman-restart.service && for unit in {' '.join(timers)}; do systemctl is-enabled $unit; done")
    dumps = "find /var/backups/zvonok -name '*.dump' -newer /etc/systemd/enabled/zvonok-drill@notifier.timer"
    assert "canteen" in story.first.run(f"systemctl start zvonok-backup@canteen.service zvonok-drill@canteen.service; {dumps}")


def test_erlang_listens_on_the_loopback_only(story: PodmanStory) -> None:
    sockets = subprocess.run([*story.first.in_network, "ss", "-Hltn"], capture_output=True, text=True, check=True).stdout
    addresses = [line.split()[3].rpartition(":") for line in sockets.splitlines()]
    assert {host for host, _, port in addresses if port in ("4369", "25672")} - {"[::1]"} == {"127.0.0.1"}


def test_no_block_of_the_page_was_left_out(story: PodmanStory) -> None:
    assert set(BLOCKS) - story.typed == set()
