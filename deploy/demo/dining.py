"""The dining hall of a played day beside the till: a class eats together, and a mother is not content with what her son bought."""

from hours import Clock
from school import Demo
from stays import Stay

#: What she says of a purchase, by its meal.
COMPLAINTS = {"lunch": "Суп был почти холодный, сын его не доел.", "buffet": "Булочка была вчерашняя."}


def feed_class(demo: Demo, present: dict[str, Stay], clock: Clock) -> None:
    """The tutor confirms the meal of this hour for the class of the family's first child, who himself buys at the till.

    The line of the day draws the meal where it was confirmed, so it is confirmed only for those who are still at school.
    """
    if not clock.meal:
        return
    child = demo.facts["family"][0]
    klass = demo.ask(f"select class_id from canteen.directory_pupil where roster_number = '{child}'")[0][0]
    eaters = {pupil for pupil, number in demo.ask(f"select id, roster_number from canteen.directory_pupil where class_id = '{klass}'")
              if number in present and number != child and present[number].includes(int(clock.passed) + 1)}
    if not eaters:
        return
    tutor = demo.signed_in("tutor")
    page = demo.send(tutor, f"/canteen/classes/{klass}/eaten.json?day={demo.today}&meal={clock.meal}")
    if eaten := [("eaten", row["id"]) for row in page["ordered"] if row["isOpen"] and row["id"].lower() in eaters]:
        demo.send(tutor, f"/canteen/classes/{klass}/eaten", [("day", demo.today), ("meal", clock.meal), *eaten])


def complain(demo: Demo) -> None:
    """Once: of the morning's bun and, if he has had it, of lunch. The later complaint waits for the canteen's manager."""
    if demo.facts.get("complaint"):
        return
    child = demo.ask(f"select id from canteen.directory_pupil where roster_number = '{demo.facts['family'][1]}'")[0][0]
    sales = demo.ask(f"select distinct on (meal) id, meal from canteen.sale where person_id = '{child}' and state = 'completed'"
                     f" and day = '{demo.today}' and meal in ('buffet', 'lunch') order by meal, sold_at")
    mother = demo.signed_in("guardian")
    for sale, meal in sales:
        demo.send(mother, f"/canteen/children/{child}/purchases/{sale}", {"about": "quality", "words": COMPLAINTS[meal]})
    for sale, _ in sales[:-1]:
        complaint = demo.ask(f"select id from canteen.complaint where sale_id = '{sale}'")[0][0]
        demo.send(demo.signed_in("kitchen"), f"/canteen/complaints/{complaint}", {"answer": "Спасибо, пекарня заменила партию."})
    demo.save(complaint=bool(sales))
