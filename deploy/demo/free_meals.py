"""Who eats at the budget's cost: the accountant enters categories, and the deputy head documents."""
import datetime

from curriculum import AT_HOME, LATE_GRADE
from opening import first_of_september
from school import Demo, Stay

HEALTH = "Дети с ОВЗ"
#: Title, who has it, grades, meals, budget, rate; then the document, and every how manieth pupil of these grades has one.
CATEGORIES = [
    ("Горячее питание 1–3 классов", "grade", (1, LATE_GRADE - 1), ["breakfast"], "federal", "110", "", 0),
    ("Горячее питание 4 классов, вторая смена", "grade", (LATE_GRADE, LATE_GRADE), ["lunch"], "federal", "110", "", 0),
    (HEALTH, "document", (5, 11), ["breakfast", "lunch"], "regional", "230", "Заключение ПМПК", 61),
    ("Малоимущие семьи", "document", (5, 11), ["lunch"], "municipal", "82", "Справка соцзащиты", 23),
    ("Дети из многодетных семей", "document", (5, 11), ["lunch"], "regional", "95", "Удостоверение многодетной семьи", 29),
    ("Семьи в трудной жизненной ситуации", "document", (5, 11), ["breakfast"], "municipal", "75", "Акт обследования", 0),
    ("Дети с ОВЗ на дому", "home", (1, 11), [], "regional", "168,04", "Заключение ПМПК и приказ", 0),
]


def give(demo: Demo) -> str:
    """Once. The family's elder son has free breakfasts by a document; nobody else of the family's classes has one."""
    if demo.facts.get("categories"):
        return "categories of free meals: as before"
    accountant, today = demo.signed_in("accountant"), demo.today
    begin = first_of_september(today)
    school = demo.ask("select id from canteen.directory_school where not ended order by id limit 1")[0][0]
    pupils = demo.ask("select p.id, p.roster_number, c.id, c.grade from canteen.directory_pupil p join canteen.directory_class c"
                      " on c.id = p.class_id where not p.ended and p.roster_number not like '0-%' order by p.roster_number")
    family = [pupil for pupil in pupils if pupil[1] in demo.facts["family"]]
    others = [pupil[0] for pupil in pupils if int(pupil[3]) >= 5 and pupil[2] not in {child[2] for child in family}]
    at_home = [pupil[0] for pupil in pupils if pupil[1] == AT_HOME]
    others = [pupil for pupil in others if pupil not in at_home]
    clerk = demo.signed_in("deputyHead")
    clerk.add_handler(Stay())
    count, usual_end = 0, max(datetime.date(begin.year + 1, 8, 31), today + datetime.timedelta(days=60))
    for title, kind, (first, last), meals, budget, rate, document, every in CATEGORIES:
        page = demo.send(accountant, f"/canteen/schools/{school}/categories", {
            "title": title, "kind": kind, "grade-from": first, "grade-to": last, "meal": meals, "budget": budget, "rate": rate,
            "rate-from": begin})
        if kind == "grade":
            demo.send(clerk, page["ratesAddress"], {"rate": "114,40", "rate-from": datetime.date(begin.year + 1, 1, 1)})
            continue
        elder = [child[0] for child in family if int(child[3]) >= 5]
        holders = others[every // 2::every] if every else at_home if kind == "home" else elder
        others = [pupil for pupil in others if pupil not in holders]
        for place, child in enumerate(holders):
            # In each long list one document is about to end, and one has come in the autumn.
            until = today + datetime.timedelta(days=8) if place == 1 else usual_end
            since = min(today, begin + datetime.timedelta(days=72)) if place == 2 else begin
            count += 1
            demo.send(clerk, page["documentsAddress"], {
                "child": child, "document": document, "number": 100 + count * 7, "from": since, "until": until})
    demo.send(demo.signed_in("kitchen"), "/canteen/rations", {"title": HEALTH, "ration": "ОВЗ"})
    demo.save(categories=len(CATEGORIES))
    return f"categories of free meals: {len(CATEGORIES)}, with {count} documents"
