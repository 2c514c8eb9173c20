"""Sign-ins beside those of the roles at the demo school."""

import secrets
from urllib.request import OpenerDirector

from school import Demo

#: Letters and digits only (ID-08), none that looks like another.
SIGNS = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"


def new_password(demo: Demo, number: str, login: str) -> str:
    password = "".join(secrets.choice(SIGNS) for _ in range(14))
    demo.run("identity", "set-password", "--number", number, "--login", login, "--password-stdin", given=password + "\n")
    return password


def signed_in_once(demo: Demo, number: str) -> OpenerDirector:
    """A browser of somebody who is not in demo.json; his password is kept nowhere."""
    login = f"demo-{number.lower()}"
    return demo.sign_in(login, new_password(demo, number, login))


def give_sign_in(demo: Demo, who: str, number: str) -> None:
    """Lets the person with a roster number sign in as `who` of demo.json, unless somebody does already."""
    if any(person["who"] == who for person in demo.facts["signIns"]):
        return
    login = f"demo-{who.lower()}"
    password = new_password(demo, number, login)
    demo.save(signIns=[*demo.facts["signIns"], {"who": who, "login": login, "password": password, "number": number}])


def give_consents(demo: Demo, who: str) -> None:
    """A parent of demo.json agrees for herself and her children, as she does when she registers. Without that she gets no letters."""
    number = next(person["number"] for person in demo.facts["signIns"] if person["who"] == who)
    children = demo.ask("select g.child_id from identity.guardianship g join identity.person p on p.id = g.guardian_id"
                        f" where p.roster_number = '{number}' and not g.ended")
    [[text]] = demo.ask(
        "select t.id from identity.consent_text t join identity.pupil u on u.school_id = coalesce(t.school_id, u.school_id)"
        f" where t.purpose = 'personal-data' and u.person_id = '{children[0][0]}' order by t.published_at desc limit 1")
    parent = demo.signed_in(who)
    for place in ["profile", *(f"children/{line[0]}" for line in children)]:
        demo.send(parent, f"/identity/{place}/consents/{text}", {"given": "yes"})
