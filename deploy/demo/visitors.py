"""Who comes to the school today: a mother to the class teacher in the evening, and a craftsman who is there for a week."""

import datetime

from school import Demo

MOTHER = "Соколова Вера Андреевна"
CRAFTSMAN = "Мельников Пётр Сергеевич"


def expect(demo: Demo) -> str:
    """Everything by the pages that people use; repeated on the same day it changes nothing."""
    today = demo.today
    if demo.facts.get("visitors") == str(today):
        return "visitors: as before"
    demo.send(demo.signed_in("class-teacher"), "/access/visitors", {
        "name": MOTHER, "purpose": "поговорить о поездке класса", "from": str(today), "begins": "17:30", "ends": "18:15"})
    if not demo.ask(f"select id from access.visitor where full_name = '{CRAFTSMAN}' and until_on >= '{today}'"):
        demo.send(demo.signed_in("director"), "/access/visitors", {
            "name": CRAFTSMAN, "purpose": "чинит батареи на втором этаже", "from": str(today),
            "until": str(today + datetime.timedelta(days=4))})
    school = demo.ask("select id from access.directory_school where not ended order by id limit 1")[0][0]
    # He has been let in; she is still expected.
    demo.send(demo.signed_in("guard"), f"/access/schools/{school}/visitors/pass", {"pass": CRAFTSMAN})
    demo.save(visitors=str(today))
    return "visitors: one is expected, one is in the building"
