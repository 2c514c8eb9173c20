"""The cards that the school keeps for whoever has forgotten his: the guard brings some, and gives one out this morning."""

from school import Demo

#: What is printed on them.
NUMBERS = [f"00167{number:05d}" for number in range(1, 9)]


def keep(demo: Demo) -> str:
    """Everything by the pages that the guard uses; again changes nothing."""
    if known := demo.facts.get("temporaryCards"):
        return f"temporary cards: {known}, as before"
    guard = demo.signed_in("guard")
    school = demo.ask("select id from access.directory_school where not ended order by id limit 1")[0][0]
    # Some may be there already, where the loading was broken off.
    there = {line[0] for line in demo.ask(f"select written from access.spare_card where school_id = '{school}' and not ended")}
    for number in sorted(set(NUMBERS) - there):
        demo.send(guard, f"/access/schools/{school}/temporary-cards", {"number": number})
    # Nobody of the demo family, whose cards are used all day.
    family = ", ".join(f"'{number}'" for number in demo.facts["family"])
    forgetful, unlucky = (line[0] for line in demo.ask(
        "select p.id from access.directory_pupil p join access.card c on c.person_id = p.id and c.status = 'active'"
        f" where p.school_id = '{school}' and not p.ended and p.roster_number not in ({family})"
        " order by p.roster_number desc limit 2"))
    spare = demo.ask(f"select id from access.spare_card where school_id = '{school}' and person_id is null order by label limit 1")[0][0]
    demo.send(guard, f"/access/children/{forgetful}/temporary-card", {"spare": spare, "until": demo.today.isoformat()})
    lost = demo.ask(f"select id from access.card where person_id = '{unlucky}' and status = 'active'")[0][0]
    demo.send(guard, f"/access/cards/{lost}/status", {"status": "blocked"})
    demo.save(temporaryCards=len(NUMBERS))
    return f"temporary cards: {len(NUMBERS)}, one of them is with a pupil; another pupil has lost his"
