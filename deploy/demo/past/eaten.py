"""Who ate with his class since the first of last month, and what was paid in for it."""

import datetime
from pathlib import Path

from curriculum import LATE_GRADE
from hours import BELLS, LATE_BELLS
from school import LISTS, Demo, rows

from past.days import Year

SCRIPT = Path(__file__).with_suffix(".sql")


def feed(demo: Demo, folder: Path, year: Year) -> str:
    """Once, before anything else is on the accounts. No door takes a charge of an earlier moment, so this one list goes in by SQL."""
    if demo.ask("select exists (select from ledger.movement)") == [["t"]]:
        return "past meals: as before"
    today = demo.today
    first = (today.replace(day=1) - datetime.timedelta(days=1)).replace(day=1)
    days = ",".join(str(day) for day in year.days if first <= day < today)
    away = {(line["pupil_number"], line["date"], not line["number"])
            for line in rows(folder / "absences.csv") if not line["state"].startswith("оп")}
    away |= {(pupil["pupil_number"], str(day), False) for pupil in rows(LISTS / "pupils.csv") for day in year.first_grade_holidays
             if year.is_on_own_holidays(pupil["class"], day)}
    facts = {
        "late_grade": LATE_GRADE, "later": f"{LATE_BELLS[1][0] - BELLS[1][0]} minutes",
        "days": f"{{{days}}}", "zone": demo.facts["zone"], "family": "{" + ",".join(demo.facts["family"]) + "}",
        "tutor": next(person["number"] for person in demo.facts["signIns"] if person["who"] == "tutor"),
        "is_whole": str(demo.facts["hasWholePast"])}
    settings = "".join(f"\\set {name} '{value}'\n" for name, value in facts.items())
    [[meals, budget]] = demo.gather(
        "create temporary table away (number text, day date, is_whole boolean)", "away", sorted(away), settings + SCRIPT.read_text())
    return f"past meals: {meals}, of which the budget paid for {budget}"
