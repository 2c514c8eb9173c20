"""Recounts the figures of an education department and its caterers from the schools' exports.

Usage: recount_town.py FOLDER, which TownJourneyTests has filled. It prints each figure that differs, and fails if there is one.
"""

import re
import sys
from collections import Counter
from datetime import date, datetime

import openpyxl
from school_exports import BOOKED, DAYS, FOLDER, MEALS, SCHOOLS, STORY, Meal, Part, Row, School, kopecks, page, plus, within

NO_DATA = "нет данных"
BUDGETS = {"федеральный": "federal", "региональный": "regional", "муниципальный": "municipal"}
TOWN_CATEGORIES = {"Начальная школа", "Малоимущие"}
differences: list[str] = []


def compare(figure: str, shown: object, recounted: object) -> None:
    """Notes a difference. Two dictionaries are compared key by key."""
    if isinstance(shown, dict) and isinstance(recounted, dict):
        for key in sorted(shown.keys() | recounted.keys()):
            compare(f"{figure}, {key}", shown.get(key, "nothing"), recounted.get(key, "nothing"))
    elif shown != recounted:
        differences.append(f"{figure}: shown {shown!r}, recounted {recounted!r}")


def is_weekday(day: str) -> bool:
    return date.fromisoformat(day).weekday() < 5


def rounded(part: int, whole: int) -> int:
    return (2 * part + whole) // (2 * whole)


def percent(part: int, whole: int) -> str:
    return "{},{}".format(*divmod(rounded(1000 * part, whole), 10))


def named(texts: str | list[str] | None) -> list[str]:
    """Returns the schools that some sentences name."""
    return [school.name for school in SCHOOLS if school.name in "".join(texts or "")]


def of_town(day: str, today: str) -> list[School]:
    """Returns the schools that are the town's and open on a day, as it is known this morning."""
    unmoved = [school for school in SCHOOLS if school.is_in_town(day) or today <= school.move[0]]
    return [school for school in unmoved if school.is_open(day, today)]


def has_attendance(count: Counter[str] | None) -> bool:
    return count is not None and count["recorded"] > 0


def added_up(counts: list[Counter[str] | None]) -> Row:
    """Adds up some schools' attendance. An unknown figure takes no part, and one to four ill pupils are hidden."""
    known = [count for count in counts if count is not None]
    recorded = [count for count in known if has_attendance(count)]
    least = sum(1 if 0 < count["ill"] < 5 else count["ill"] for count in recorded)
    most = sum(4 if 0 < count["ill"] < 5 else count["ill"] for count in recorded)
    ill = str(least) if least == most else "меньше 5" if most == 4 else f"{least}–{most}"

    def total(key: str, among: list[Counter[str]]) -> int | None:
        return sum(count[key] for count in among) if among else None

    return {
        "expected": total("expected", known),
        "recorded": total("recorded", recorded),
        "present": total("present", recorded),
        "unrecorded": sum(count["expected"] - count["recorded"] for count in recorded),
        "ill": ill if recorded else None,
        "ill among": total("pupils", recorded),
        "at home": total("at home", known),
    }


def text(value: object) -> str:
    return NO_DATA if value is None else str(value).replace("\u00a0", " ")


def check_figures(figure: str, shown: Row, counts: list[Counter[str] | None]) -> None:
    own = added_up(counts)
    present, recorded = own["present"], own["recorded"]
    recounted = {
        "expected": text(own["expected"]),
        "present": f"{present} из {recorded}, {percent(present, recorded)} %" if recorded else NO_DATA,
        "unrecorded": own["unrecorded"],
        "ill": f"{own['ill']} из {own['ill among']}" if own["ill"] else NO_DATA,
        "classesAtHome": text(own["at home"]),
    }
    compare(figure, shown | {"unrecorded": int(re.sub(r"\D", "", shown.get("unrecorded") or "0"))}, recounted)


def check_attendance(day: str) -> None:
    shown = page(f"town/attendance-{day}")
    counts = {school.name: school.attendance(day) for school in of_town(day, day)}
    compare(f"attendance on {day}, schools", sorted(row["name"] for row in shown["rows"]), sorted(counts))
    for row in shown["rows"]:
        check_figures(f"attendance on {day}, {row['name']}", row["figures"], [counts.get(row["name"])])
    check_figures(f"attendance on {day}, total", shown["total"], list(counts.values()))
    compare(f"attendance on {day}, lacking", named(shown["gaps"]), [name for name in counts if not has_attendance(counts[name])])


def check_last_weeks() -> None:
    sheet = openpyxl.load_workbook(FOLDER / "town/attendance.xlsx").worksheets[1]
    shown = {}
    for day, *cells in sheet.iter_rows(values_only=True):
        if isinstance(day, datetime):
            expected, recorded, present, share, ill, ill_among, at_home = cells[:7]
            figures = [expected, recorded, present, f"{share:.1f}".replace(".", ","), ill, ill_among, at_home]
            shown[day.date().isoformat()] = [text(one) for one in figures] + named(cells[7])
    recounted = {}
    for day in filter(is_weekday, DAYS):
        # The job runs only on the mornings, and each run counts the last two weeks of the schools that are open.
        runs = [one for one in STORY["mornings"] if within(day, plus(one, -13), one)]
        if day > plus(STORY["mornings"][-1], -28) and runs:
            counts = {
                school.name: school.attendance(day) if any(school.is_open(run, run) for run in runs) else None
                for school in of_town(day, STORY["mornings"][-1])
            }
            own = added_up(list(counts.values()))
            figures = [own["expected"], own["recorded"], own["present"], percent(own["present"], own["recorded"]), own["ill"]]
            figures.append(own["ill among"])
            recounted[day] = [text(one) for one in [*figures, own["at home"]]] + [one for one in counts if not has_attendance(counts[one])]
    compare("last weeks (expected, recorded, present, share, ill, their base, classes at home, lacking)", shown, recounted)


def count_portions(schools: list[School], day: str, today: str) -> dict[str, int | None]:
    return {school.name: None if (own := school.portions(day, today)) is None else len(own) for school in schools}


def check_town_portions(day: str) -> None:
    shown = page(f"town/portions-{day}")["today"]
    schools = of_town(day, day)
    counts = count_portions(schools, day, day)
    figure = f"department's portions on {day}"
    compare(figure, {row["name"]: row.get("portions") for row in shown["rows"]}, counts)
    compare(f"{figure}, total", shown.get("total"), sum(filter(None, counts.values())))
    compare(f"{figure}, lacking", named(shown.get("lacking")), [name for name in counts if counts[name] is None])
    missing = [school.name for school in schools if school.has_canteen and counts[school.name] is None]
    compare(f"{figure}, missing menus", named([row["name"] for row in shown["rows"] if row["isMenuMissing"]]), missing)


def check_caterer_portions(caterer: str, name: str, day: str, today: str) -> None:
    shown = page(f"{caterer}/{name}-{today}")
    schools = [school for school in SCHOOLS if school.caterer(day, today) == caterer]
    counts = count_portions(schools, day, today)
    figure = f"portions of {caterer} for {day}, read on {today}"
    compare(f"{figure}, day", shown["day"], day)
    compare(figure, {row["name"]: row.get("portions") for row in shown["schools"]}, counts)
    compare(f"{figure}, missing menus", named(shown.get("missingMenus")), [one for one in counts if counts[one] is None])
    compare(f"{figure}, lacking", named(shown.get("lacking")), [])
    recounted: Counter[str] = Counter()
    for meal, dishes in (portion for school in schools for portion in school.portions(day, today) or []):
        recounted[meal] += 1
        for dish in dishes:
            recounted.update({f"{meal} {dish['Блюдо']}": 1, f"{meal} {dish['Блюдо']}, grams": int(dish["Выход, г"])})
    cooked = {}
    for meal in shown["meals"]:
        title = meal["title"].lower()
        cooked[title] = meal["portions"]
        for dish in meal["dishes"]:
            cooked |= {f"{title} {dish['name']}": dish["portions"], f"{title} {dish['name']}, grams": 10 * kopecks(dish["kilograms"])}
    compare(figure, cooked, dict(recounted))


def report_row(parts: list[Part]) -> Row:
    """Returns a row of the report on free meals. A child who ate at two schools counts once."""
    days, amount = len(parts), sum(part.amount for part in parts)
    children = len({part.pupil for part in parts})
    return {"children": children, "childDays": days, "amount": amount, "mean": rounded(amount, days) if days else None}


def shown_row(row: Row | None) -> Row | None:
    if row is None:
        return None
    return {key: row.get(key) for key in ("children", "childDays", "amount")} | {"mean": row.get("meanText") and kopecks(row["meanText"])}


def shown_categories(rows: list[Row]) -> dict[str, Row | None]:
    return {f"{row['title']}, {next(one for one in BUDGETS if one in row['note'])}": shown_row(row) for row in rows}


def by_category(parts: list[Part]) -> dict[str, Row]:
    def title_of(part: Part) -> str:
        return f"{part.category if part.category in TOWN_CATEGORIES else 'Собственные категории школ'}, {part.budget}"

    return {title: report_row([part for part in parts if title_of(part) == title]) for title in map(title_of, parts)}


def check_budgets(figure: str, shown: Row, parts: list[Part]) -> None:
    sums: Counter[str] = Counter()
    for part in parts:
        sums[BUDGETS[part.budget]] += part.amount
    compare(f"{figure}, budget", {row["budget"]: row["amount"] for row in shown["budgets"]}, dict(sums))
    compare(f"{figure}, total with corrections", (shown.get("total") or {}).get("amount"), sums.total())


def check_month() -> None:
    shown = page("town/month")
    by_school = {school.name: [part for part in BOOKED[school.name][0] if school.is_in_town(part.day)] for school in SCHOOLS}
    own = [part for parts in by_school.values() for part in parts]
    states = {school.name: "unknown" if not school.meals else "closed" if school.closes else "open" for school in SCHOOLS}
    compare("month, state", {row["name"]: row["state"] for row in shown["schools"]}, states)
    waiting = [one.name for one in SCHOOLS if one.meals and not one.recounts and one.parts("canteen") != BOOKED[one.name][0]]
    compare("month, waiting recounts", named([row["name"] for row in shown["schools"] if row["awaitsRecount"]]), waiting)
    warned = [name for name in states if states[name] != "closed" or name in waiting]
    compare("month, open, lacking or waiting", named(shown["warnings"]), warned)
    rows = {school.name: report_row(by_school[school.name]) if school.meals else None for school in SCHOOLS}
    compare("month", {row["name"]: shown_row(row.get("own")) for row in shown["schools"]}, rows)
    compare("month", shown_categories(shown["rows"]), by_category(own))
    compare("month, total", shown_row(shown.get("ownTotal")), report_row(own))
    compare("month, corrections", shown["corrections"], [])
    check_budgets("month", shown, own)


def check_neighbour() -> None:
    """The neighbouring town has the moved schools' meals from the days of their moves."""
    shown = page("neighbour/month")
    by_school = {one.name: [part for part in BOOKED[one.name][0] if not one.is_in_town(part.day)] for one in SCHOOLS if one.move}
    rows = {name: report_row(parts) for name, parts in by_school.items()}
    compare("neighbour's month", {row["name"]: shown_row(row.get("own")) for row in shown["schools"]}, rows)
    check_budgets("neighbour's month", shown, [part for parts in by_school.values() for part in parts])


def check_next_month() -> None:
    shown = page("town/next-month")
    late = [part for _, parts in BOOKED.values() for part in parts]
    first = plus(DAYS[-1], 1)
    sums = {school.name: sum(part.amount for part in BOOKED[school.name][1]) or None for school in of_town(first, first)}
    compare("next month, corrected", {row["name"]: row.get("corrected") for row in shown["schools"]}, sums)
    rows = {title: row | {"childDays": 0, "mean": None} for title, row in by_category(late).items()}
    compare("next month, corrections", shown_categories(shown["corrections"]), rows)
    compare("next month, own rows", shown["rows"], [])
    check_budgets("next month", shown, late)


def check_coverage() -> None:
    shown = page("town/coverage")["coverage"]
    # A school that was closed during the month still counts.
    schools = [school for school in SCHOOLS if school.is_in_town(DAYS[-1])]
    pupils = {school.name: school.coverage() for school in schools if school.meals}
    everybody = [pupil for own in pupils.values() for pupil in own]

    def check(title: str, row: Row, among: list[tuple[int, list[int]]] | None) -> None:
        figures = None if row.get("enrolled") is None else [row["enrolled"]] + [cell["count"] for cell in row["cells"]]
        sums = None if among is None else [sum(marks[column] for _, marks in among) for column in range(6)]
        compare(f"coverage, {title} (enrolled, fed, with a benefit, only breakfast, only lunch, both)", figures, sums)
        compare(f"coverage, {title}, share", (row.get("share") or "").rstrip(" %"), percent(sums[1], sums[0]) if sums else "")

    compare("coverage, schools", sorted(row["title"] for row in shown["schools"]), sorted(school.name for school in schools))
    for row in shown["schools"]:
        check(row["title"], row, pupils.get(row["title"]))
    for row, (low, high) in zip([*shown["rows"], shown["total"]], [(1, 4), (5, 9), (10, 11), (1, 11)], strict=True):
        check(f"grades {low}-{high}", row, [pupil for pupil in everybody if low <= pupil[0] <= high])
    compare("coverage, lacking", named(shown["warnings"]), [school.name for school in schools if not school.meals])


def check_act(figure: str, shown: Row, meals: list[Meal], parts: list[Part]) -> None:
    total, budget = sum(meal.cost for meal in meals), sum(part.amount for part in parts)
    payers = {one["title"].lower(): one["amount"] for one in shown["figures"]}
    compare(f"{figure}, total", shown["total"], total)
    compare(f"{figure}, due", shown["due"], total)
    compare(f"{figure}, parents", payers.get("родители", 0), total - budget)
    compare(f"{figure}, all budgets", sum(payers[title] for title in payers if "бюджет" in title), budget)
    # An act has either one column for all budgets or a column for each.
    for source in [] if "бюджет" in payers else BUDGETS:
        compare(f"{figure}, {source}", payers.get(f"{source} бюджет", 0), sum(part.amount for part in parts if part.budget == source))
    for kind in MEALS if meals else []:
        rows = [row for row in shown["rows"] if row["title"].lower().startswith(kind)]
        served = [meal.cost for meal in meals if meal.kind == kind]
        compare(f"{figure}, {kind}, portions", sum(row["count"] for row in rows), len(served))
        compare(f"{figure}, {kind}, sum", sum(row["amount"] for row in rows), sum(served))


def check_money(caterer: str) -> None:
    debts: dict[str, Row] = {}
    for school in (one for one in SCHOOLS if caterer in one.caterers):
        term, figure, name = school.caterers[caterer], f"{caterer} at {school.name}", f"{caterer}/{school.name}"
        meals = [meal for meal in school.meals if within(meal.day, *term)]
        own, late = ([part for part in parts if within(part.day, *term)] for parts in BOOKED[school.name])
        check_act(f"{figure}, act", page(f"{name}-act"), meals, own)
        if late:
            check_act(f"{figure}, next month's act", page(f"{name}-next-act"), [], late)
        paid = sum(kopecks(row["Сумма"]) for row in school.table("ledger", "supplier-payments") if caterer in row["Поставщик"])
        left = sum(meal.cost for meal in meals) - paid
        contract = page(f"{name}-contract")
        compare(f"{figure}, whole debt", contract["debt"], left)
        compare(f"{figure}, payments", sum(payment["amount"] for payment in contract["payments"]), paid)
        debts[school.name] = {"debt": max(left, 0), "ahead": max(-left, 0)}
    shown = page(f"{caterer}/debts")
    compare(f"debts of {caterer}", {row["schoolName"]: {"debt": row.get("debt"), "ahead": row["ahead"]} for row in shown["rows"]}, debts)
    for key in ("debt", "ahead"):
        compare(f"debts of {caterer}, total {key}", shown.get(key), sum(row[key] for row in debts.values()))


def main() -> None:
    # Empty exports would agree with empty pages.
    if sum(bool(school.meals) for school in SCHOOLS) < 8 or not any(school.past for school in SCHOOLS):
        differences.append("the exports lack a school's meals or the pupil who moved")
    for day in STORY["mornings"]:
        check_attendance(day)
        check_town_portions(day)
        for caterer in STORY["caterers"]:
            check_caterer_portions(caterer, "today", day, day)
            check_caterer_portions(caterer, "next", next(filter(is_weekday, (plus(day, ahead) for ahead in (1, 2, 3)))), day)
    check_last_weeks()
    check_month()
    check_neighbour()
    check_next_month()
    check_coverage()
    for caterer in STORY["caterers"]:
        check_money(caterer)


try:
    main()
finally:
    print("\n".join(differences))
sys.exit(1 if differences else 0)
