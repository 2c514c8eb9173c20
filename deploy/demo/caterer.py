"""The caterer of both demo schools: his staff, admissions, contract, cyclic menu and prices (CT-6, CT-7).

He publishes no day and holds nobody's money, so the schools' menus and books stay as they are.
"""

from pathlib import Path

import supplier
from kitchen import CYCLE, RATION
from opening import first_of_september
from school import LISTS, Demo
from sign_ins import give_sign_in
from talk import upload
from waiting import awaited

CODE, NAME = "caterer", supplier.SUPPLIER["name"]
#: She also signs the contract.
MANAGER = "Пирогова Наталья Сергеевна"
ACCOUNTANT = {"surname": "Счастливцева", "given": "Тамара", "patronymic": "Ивановна"}


def found(demo: Demo) -> str:
    """Enters the caterer once, after the schools."""
    if demo.facts.get("caterer"):
        return f"the caterer: {NAME}, as before"
    demo.run("identity", "found-caterer", "--code", CODE, "--name", NAME, "--zone", demo.facts["zone"], "--manager", MANAGER)
    [[caterer]], [[school]] = (demo.ask(f"select id from identity.school where code = '{code}'") for code in (CODE, "demo"))
    admit(demo, caterer, school, "director")
    if small := demo.facts.get("smallSchool"):
        admit(demo, caterer, small, "small-director")
    appoint(demo, caterer)
    bring_lists(demo, caterer)
    link_contract(demo, caterer, school)
    demo.save(caterer=caterer)
    return f"the caterer: {NAME}, with a cyclic menu and a price list"


def admit(demo: Demo, caterer: str, school: str, director: str) -> None:
    if not demo.ask(f"select 1 from identity.caterer_admission where caterer_id = '{caterer}' and school_id = '{school}'"):
        form = {"caterer": caterer, "first": first_of_september(demo.today)}
        demo.send(demo.signed_in(director), f"/identity/schools/{school}/admissions", form)


def appoint(demo: Demo, caterer: str) -> None:
    def holders(role: str) -> list[list[str]]:
        return demo.ask(
            "select p.roster_number from identity.role_held r join identity.person p on p.id = r.person_id"
            f" where r.school_id = '{caterer}' and r.role = '{role}' and not r.ended")

    give_sign_in(demo, "catererManager", holders("catererManager")[0][0])
    if not holders("catererAccountant"):
        demo.send(demo.signed_in("catererManager"), f"/identity/caterers/{caterer}/staff/new", ACCOUNTANT | {"role": "catererAccountant"})
    give_sign_in(demo, "catererAccountant", holders("catererAccountant")[0][0])


def bring_lists(demo: Demo, caterer: str) -> None:
    """The manager loads the same cyclic menu and prices that the schools have."""
    manager, own = demo.signed_in("catererManager"), f"/canteen/caterers/{caterer}"
    demo.send(manager, f"{own}/menu")
    lists: list[tuple[str, dict[str, str], Path, str]] = [
        ("cycle-lists", {"ration": RATION}, CYCLE, "list"), ("price-lists", {}, LISTS / "products.csv", "file")]
    for door, form, file, field in lists:
        demo.send(manager, upload(demo, manager, f"{own}/{door}", form, file.name, file.read_bytes(), field), {})
    awaited("the caterer's lists are loaded", lambda: demo.ask(
        f"select 1 from canteen.product p join canteen.cycle_day using (school_id) where school_id = '{caterer}' limit 1"))


def link_contract(demo: Demo, caterer: str, school: str) -> None:
    director, links = demo.signed_in("director"), f"/ledger/schools/{school}/supplier/caterers"
    contracts = awaited("the ledger knows the admission", lambda: demo.send(director, links)["contracts"])
    demo.send(director, links, {"contract-id": contracts[0]["id"], "caterer-id": caterer})
