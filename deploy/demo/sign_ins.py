"""Sign-ins for people who are not of the demo school."""

import secrets

from school import Demo

#: Letters and digits only (ID-08), none that looks like another.
SIGNS = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"


def give_sign_in(demo: Demo, who: str, number: str) -> None:
    """Lets the person with a roster number sign in as `who` of demo.json, unless somebody does already."""
    if any(person["who"] == who for person in demo.facts["signIns"]):
        return
    login, password = f"demo-{who.lower()}", "".join(secrets.choice(SIGNS) for _ in range(14))
    demo.run("identity", "set-password", "--number", number, "--login", login, "--password-stdin", given=password + "\n")
    demo.save(signIns=[*demo.facts["signIns"], {"who": who, "login": login, "password": password, "number": number}])
