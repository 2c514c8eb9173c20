"""What the kitchen of the demo school has said on its pages beside the menus: the cycle, and the index of its site.

It enters no days without meals. The school's calendar has the holidays, and a day of them that is made a school day needs its meals.
"""

from opening import terms
from school import DATA, Demo
from talk import upload

CYCLE, RATION = DATA / "menu-federal-tm2025" / "cycle10.csv", "1-4 классы"
#: Answers of the federal index, by their place in its form.
INDEX = {
    "position": "директор", "approver": "Соколова Е. В.", "C4": "https://shkola.example/food/prikaz.pdf", "C6": "+7 495 000-01-07",
    "C19": "https://shkola.example/food/anketa", "C22": "https://shkola.example/zdorovoe-pitanie", "C25": "https://shkola.example/food/akt.pdf",
    "waste": "28",
}


def cook(demo: Demo) -> str:
    """Fills in the kitchen's pages; again changes nothing. Gives what there is now, in a sentence."""
    kitchen = demo.signed_in("kitchen")
    demo.send(kitchen, "/canteen/kitchen/federal/index", {**INDEX, "valid": terms(demo.today)[0][1]})
    demo.send(kitchen, "/canteen/kitchen/lending", {"lend": "150"})
    upload(demo, kitchen, "/canteen/kitchen/cycle", {"ration": RATION}, CYCLE.name, CYCLE.read_bytes(), field="list")
    return "a menu of ten days, the index of the school's site"
