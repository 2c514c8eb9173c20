"""The family activates a certificate; the child learns at the palace, where one more application waits (SE-01, SE-12)."""

from programmes import PALACE
from school import Demo


def apply(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    child, born, *name = demo.ask(
        f"select id, birth_on, surname, given_name, patronymic from identity.person where roster_number = '{demo.facts['family'][0]}'")[0]
    palace = demo.ask(f"select id from journal.directory_school where name = '{PALACE}'")[0][0]
    if demo.ask(f"select 1 from journal.study_application where person_id = '{child}' limit 1"):
        return "applications and contracts: there already"
    # What the certificate pays first, and only what is for his age.
    groups = demo.ask(
        "select g.id, p.id from journal.programme_group g join journal.programme p on p.id = g.programme_id"
        f" where p.organisation_id = '{palace}' and p.is_published"
        f" and extract(year from age(greatest(g.starts_on, date '{demo.today}'), date '{born}')) between p.from_age and p.until_age"
        " order by p.payment, p.title limit 2")
    mother, organiser = demo.signed_in("guardian"), demo.signed_in("organiser")
    certificate = {"certificate": "0512345678", "name": " ".join(filter(None, name)), "born": born}
    demo.send(mother, f"/journal/children/{child}/certificate", certificate | {"presence": "codeWord", "word": "синяя птица"})
    for group, programme in groups:
        demo.send(mother, f"/journal/programmes/{programme}/apply", certificate | {"child": child, "group": group, "once": "demo"})
        if group == groups[0][0]:
            waiting = demo.send(organiser, f"/journal/schools/{palace}/applications")["rows"]
            demo.send(organiser, waiting[0]["confirmation"], {})
    return f"applications and contracts: {len(groups)} applications, one of them confirmed"
