"""What a school takes from its server on paper, in files and by mail. It needs fonts, libraries and folders that a bare Debian lacks."""

import base64
import csv
import datetime
import io
import subprocess
import zipfile
from collections.abc import Callable
from zoneinfo import ZoneInfo

from playwright.sync_api import Page, expect
from story import ADDRESS, Story, wait_for

# isort: split
from conftest import PASSWORD, submit
from empty_school import Hour, School, follow, need

SCHOOL = School(pupils=60, seed=18)
MOTHER = "family@example.org"
#: Playwright's own requests would leave from the test's network, which does not reach the machine.
FETCH = """async address => {
    const answer = await fetch(address)
    const bytes = new Uint8Array(await answer.arrayBuffer())
    return [answer.status, btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""))]
}"""


def bring(story: Story, command: str, name: str, *lines: str) -> None:
    """Imports a list by a service's command."""
    story.first.write(f"/srv/{name}.csv", "\n".join(lines) + "\n")
    story.command(f"{command} {name}.csv")


def load_pupils_and_cards(page: Page) -> None:
    """In the curator's browser."""
    hour = Hour(page, None)
    page.goto("/identity/people")
    follow(page, "Загрузить списки")
    page.wait_for_url("**/lists")
    hour.bring("Контингент.csv", SCHOOL.pupil_list(), "pupils")
    need(page, "Карты")
    follow(page, "Загрузить карты")
    hour.bring("Карты.csv", SCHOOL.card_list(), "cards")


def first_to_pass(story: Story, column: str) -> str:
    """A fact about the pupil who passed the turnstile first."""
    return story.sql(
        f"select {column} from access.passage a join identity.person p on p.id = a.person_id join identity.pupil u on u.person_id = p.id"
        " order by a.occurred_at limit 1")


def enter_mother(story: Story) -> None:
    """Her address is from the family's application, so letters go there without being confirmed."""
    bring(
        story, "identity import-roster --wait", "guardians",
        "pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email",
        f"{first_to_pass(story, 'p.roster_number')},mother,мать,Орлова,Нина,Львовна,f,,{MOTHER}")


def enter_director(story: Story) -> str:
    """She keeps the books and the till too, and the school gets a term. Gives her login."""
    school, today = story.sql("select code from identity.school"), datetime.date.today()
    bring(
        story, "identity import-roster --wait", "staff",
        "school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email",
        *(f"{school},director,Громова,Анна,Ивановна,f,{role},,,," for role in ("director", "accountant", "cashier")))
    month = datetime.timedelta(days=30)
    bring(story, "journal import-terms", "terms", "name,starts,ends", f"Четверть,{today - month},{today + month}")
    story.command(f"identity set-password --number director --login gromova --password-stdin <<<{PASSWORD}")
    return "gromova"


def fetched(page: Page, address: str) -> bytes:
    """A right that has just been given may still be on its way."""
    def answer() -> bytes | None:
        status, content = page.evaluate(FETCH, address)
        assert status in (200, 403, 503), f"{address}: {status}"
        return base64.b64decode(content) if status == 200 else None

    return wait_for(answer, f"{address} is given", 60)


def expect_papers(story: Story, director: Page) -> None:
    """A PDF and a workbook of each service that draws both. The PDF must carry our font, and read back in Russian."""
    school, name = story.sql("select id || '|' || name from identity.school").split("|")
    child, school_class, surname = (first_to_pass(story, column) for column in ("p.id", "u.class_id", "p.surname"))
    papers = {
        f"/identity/classes/{school_class}/list": surname, f"/journal/children/{child}/results": surname,
        f"/ledger/schools/{school}/meal-report": name, "/canteen/till/goods": name}
    for address, words in papers.items():
        pdf = fetched(director, f"{address}.pdf")
        text, fonts = (subprocess.run(command, input=pdf, capture_output=True, check=True).stdout.decode()
                       for command in (["pdftotext", "-", "-"], ["pdffonts", "-"]))
        assert words in " ".join(text.split()) and "PTS" in fonts, f"{address}.pdf\n{text}\n{fonts}"
        workbook = zipfile.ZipFile(io.BytesIO(fetched(director, f"{address}.xlsx")))
        assert any(words in workbook.read(part).decode() for part in workbook.namelist() if part.endswith(".xml")), f"{address}.xlsx"


def expect_the_export(story: Story, director: Page) -> None:
    """Within five minutes of her sign-in, or she would be asked for the password again."""
    school, pupils = story.sql("select id from identity.school"), set(story.sql("select person_id from identity.pupil").split())
    director.goto("/journal/export")
    submit(director, "Сделать выгрузку")
    expect(director.locator("#ready")).to_be_visible(timeout=120_000)
    addresses = director.locator("main a[href*='.zip']").evaluate_all("links => links.map(link => link.pathname)")
    addresses.append(f"/ledger/schools/{school}/export.zip")
    archives = {address: zipfile.ZipFile(io.BytesIO(fetched(director, address))) for address in addresses}
    assert {address.split("/")[1] for address in archives} == {"identity", "ledger", "canteen", "access", "journal"}
    assert all(archive.namelist() and archive.testzip() is None for archive in archives.values())
    users = archives[f"/journal/schools/{school}/export/oneroster.zip"].read("users.csv").decode("utf-8-sig")
    assert pupils and pupils <= {row["sourcedId"].lower() for row in csv.DictReader(io.StringIO(users, newline=""))}


def expect_a_digest(story: Story, next_letter: Callable[[], dict]) -> None:
    """The mother reads of her child's day. After her hour the running service may be the quicker to write it."""
    known = f"select 1 from notifier.contact join notifier.directory_guardianship on guardian_id = person_id where email = '{MOTHER}'"
    wait_for(lambda: story.sql(known), "Notifier knows her address and her child")
    zone = ZoneInfo("Europe/Moscow")
    passed = datetime.datetime.fromtimestamp(float(first_to_pass(story, "extract(epoch from a.occurred_at)")), zone)
    night = datetime.datetime.combine(passed.date(), datetime.time(23, 59), zone).astimezone(datetime.UTC)
    story.command(f"notifier send-digests --now {night:%Y-%m-%dT%H:%M:%S.000Z}")
    letter = next(one for one in iter(next_letter, None) if one["id"].startswith("<digest."))
    assert letter["to"] == [MOTHER] and letter["isSigned"]
    assert all(first_to_pass(story, "p.given_name") in part and ADDRESS in part for part in letter["parts"].values())
    assert set(letter["parts"]) == {"text/plain", "text/html"}
