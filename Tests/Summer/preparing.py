"""What deputy head, librarian and curator do for the coming classes, each by a form's defaults."""

import re
import secrets

from census import expect
from forms import Browser
from school import Demo

#: The login of the first-grader's mother who comes by an invitation.
NEW_MOTHER = "demo-new-mother"


def take_groups_and_week(demo: Demo, school: str) -> None:
    deputy, page = Browser(demo, "deputyHead"), f"/journal/schools/{school}/new-year"
    # A stage that has failed is played again from its start.
    for action in (page, f"{page}/week"):
        if form := deputy.form(page, action):
            deputy.open(form.action, form.values)


def keep_clubs(demo: Demo, school: str) -> None:
    deputy = Browser(demo, "deputyHead")
    if form := deputy.form(f"/journal/schools/{school}/new-year/clubs"):
        deputy.open(form.action, form.values)


def unready(demo: Demo, school: str) -> dict[str, str]:
    """Returns what the heads' first page says that the new year lacks, by the key of its line."""
    lines = demo.send(demo.signed_in("director"), f"/journal/schools/{school}/new-year/needs")["lines"]
    expect(lines, "the heads' first page has a list for the new year")
    return {line["key"]: line["missing"] for line in lines if not line["isDone"]}


def give_textbooks(demo: Demo, classes: list[str]) -> None:
    librarian = Browser(demo, "librarian")
    for home in classes:
        form = librarian.form(f"/access/classes/{home}/textbooks")
        if form and any(name == "book" for name, _ in form.values):
            librarian.open(form.action, form.values)


def invite_mother(demo: Demo, school_class: str) -> str:
    """The curator prints the sheets of a coming class, and a mother registers by the first. Returns her password."""
    sheets = Browser(demo, "curator").submit(f"/identity/classes/{school_class}/newcomers/invitations")
    codes = re.findall(r'sheet-role">([^<]*)<.*?sheet-number">([^<]*)<', sheets, re.DOTALL)
    code = next(code for role, code in codes if "родител" in role.lower())
    password = secrets.token_hex(8)
    Browser(demo).submit(f"/identity/registration?code={code}", typed={
        "surname": "Новикова", "given": "Анна", "login": NEW_MOTHER, "password": password, "repeated": password,
        "phone": "+7 000 555-99-01", "email": "novikova@example.org"})
    return password
