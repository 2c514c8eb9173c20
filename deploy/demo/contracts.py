"""The family's certificates (SE-01, SE-12, CE-3, CE-7).

The keeper has activated one child's, which pays for a programme of the palace; another application of his waits there. The request of
his brother waits for the keeper.
"""

from typing import NamedTuple
from urllib.request import OpenerDirector

from programmes import PALACE
from school import Demo
from waiting import awaited

NUMBERS = ["0512345678", "0512345694"]
#: The mother's data for applications.
PARTICULARS = {
    "passport": "00 00 123456", "passport-issued": "ГУ МВД по Речному округу, 14.03.2015",
    "registered-at": "г. Речной, Набережная, 17, кв. 42"}


class Child(NamedTuple):
    id: str
    born: str
    name: str


def apply(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    if "municipality" not in demo.facts:
        return "certificates and contracts: none without a municipality"
    children = [
        Child(*demo.ask(
            "select id, birth_on, concat_ws(' ', surname, given_name, patronymic) from identity.person"
            f" where roster_number = '{number}'")[0])
        for number in demo.facts["family"]]
    if demo.ask(f"select 1 from journal.study_application where person_id = '{children[0].id}' limit 1"):
        return "certificates and contracts: there already"
    mother = demo.signed_in("guardian")
    for place, (child, number) in enumerate(zip(children, NUMBERS, strict=True)):
        document = {"child-document": f"Свидетельство о рождении I-РЧ № 00000{place + 1}"}
        demo.send(mother, f"/identity/children/{child.id}/certificate/particulars", PARTICULARS | document | {"back": "yes"})
        demo.send(mother, f"/journal/children/{child.id}/certificate/request", {"certificate": number})
    child = children[0]
    protection = {"presence": "codeWord", "word": "синяя птица", "born": child.born}
    demo.send(mother, f"/journal/children/{child.id}/certificate/protection", protection)
    activate(demo, child, NUMBERS[0])
    return f"certificates and contracts: one certificate is active and one asked for; {enrol(demo, mother, child)}"


def activate(demo: Demo, child: Child, number: str) -> None:
    known = f"select 1 from identity.certificate_account where child_id = '{child.id}' and '{number}' in (requested_number, number)"
    awaited("the keeper has the family's request", lambda: demo.ask(known))
    desk = f"/identity/schools/{demo.facts['municipality']}/certificates/{child.id}"
    demo.send(demo.signed_in("registerKeeper"), f"{desk}/activation", {"number": number, "checked": "yes"})
    active = f"select 1 from journal.certificate_account where person_id = '{child.id}' and account ->> 'state' = 'active'"
    awaited("the journal knows that the certificate is active", lambda: demo.ask(active))


def enrol(demo: Demo, mother: OpenerDirector, child: Child) -> str:
    """The mother applies for two programmes, and the palace confirms the one that the certificate pays."""
    palace = demo.ask(f"select id from journal.directory_school where name = '{PALACE}'")[0][0]
    # What the certificate pays first, and only what is for his age.
    groups = demo.ask(
        "select g.id, p.id, p.payment from journal.programme_group g join journal.programme p on p.id = g.programme_id"
        f" where p.organisation_id = '{palace}' and p.is_published"
        f" and extract(year from age(greatest(g.starts_on, date '{demo.today}'), date '{child.born}')) between p.from_age and p.until_age"
        " order by p.payment, p.title limit 2")
    for group, programme, payment in groups:
        page = f"/journal/programmes/{programme}/apply"
        form = {"child": child.id, "group": group, "name": child.name, "born": child.born, "once": "demo", "with-data": "yes"}
        if payment == "certificate":
            form |= agreed(demo, mother, f"{page}?child={child.id}")
        demo.send(mother, page, form)
        if payment == "certificate":
            confirm(demo, palace, child)
    return f"{len(groups)} applications"


def agreed(demo: Demo, mother: OpenerDirector, page: str) -> dict[str, str]:
    """The field by which an application agrees to the parents' part that its page shows."""
    field = awaited("the application shows its split", lambda: demo.send(mother, page)["quotes"][0].get("agreed"))
    return {field["name"]: field["value"]}


def confirm(demo: Demo, palace: str, child: Child) -> None:
    organiser = demo.signed_in("organiser")
    waiting = demo.send(organiser, f"/journal/schools/{palace}/applications")["rows"]
    demo.send(organiser, next(row for row in waiting if row["name"] == child.name)["confirmation"], {})
    funded = f"select 1 from journal.study_contract where person_id = '{child.id}' and waits_for is null"
    awaited("the certificate's money is reserved", lambda: demo.ask(funded))
