"""What the kitchen of the demo school has said on its pages beside the menus: the cycle, the days without meals, the index of its site."""
import datetime

from opening import terms
from school import DATA, Demo
from talk import upload

#: Answers of the federal index, by their place in its form.
INDEX = {
    "position": "директор", "approver": "Соколова Е. В.", "C4": "https://shkola.example/food/prikaz.pdf", "C6": "+7 495 000-01-07",
    "C19": "https://shkola.example/food/anketa", "C22": "https://shkola.example/zdorovoe-pitanie", "C25": "https://shkola.example/food/akt.pdf",
    "waste": "28",
}


def cook(demo: Demo) -> str:
    """Fills in the kitchen's pages; again changes nothing. Gives what there is now, in a sentence."""
    kitchen = demo.signed_in("kitchen")
    year = terms(demo.today)
    breaks = [(before[2], after[1]) for before, after in zip(year, year[1:], strict=False)]
    for last, first in breaks:
        day = datetime.timedelta(days=1)
        demo.send(kitchen, "/canteen/kitchen/federal/breaks", {
            "from": str(datetime.date.fromisoformat(last) + day), "until": str(datetime.date.fromisoformat(first) - day)})
    demo.send(kitchen, "/canteen/kitchen/federal/index", {**INDEX, "valid": year[0][1]})
    demo.send(kitchen, "/canteen/kitchen/lending", {"lend": "150"})
    cycle = DATA / "menu-federal-tm2025" / "cycle10.csv"
    upload(demo, kitchen, "/canteen/kitchen/cycle", {"ration": "1-4 классы"}, cycle.name, cycle.read_bytes(), field="list")
    return f"a menu of ten days, {len(breaks)} holidays without meals, the index of the school's site"
