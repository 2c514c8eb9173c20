"""What a page may cost, as `budgets.toml` says."""

import tomllib
from pathlib import Path

from meter import Bill, total
from walk import FAMILY, Page

BUDGETS = tomllib.loads(Path(__file__).with_name("budgets.toml").read_text())


def statements(page: Page) -> int:
    reader = "family" if page.who in FAMILY else "staff"
    log = BUDGETS["log_of_files"][reader] if page.route.endswith((".pdf", ".xlsx")) else 0
    for entry in BUDGETS["larger"]:
        if page.route in entry["routes"]:
            return int(entry["statements"] + log)
    return int(BUDGETS["statements"][reader] + log)


def is_kept(page: Page, bill: Bill) -> bool:
    return total(bill).statements <= statements(page)


def may_grow(page: Page) -> bool:
    return any(page.route in entry["routes"] for entry in BUDGETS["growing"])


def is_about_all_years(page: Page) -> bool:
    return any(page.route in entry["routes"] for entry in BUDGETS["all_years"])


def may_gain_buffers(page: Page) -> bool:
    return may_grow(page) or any(page.route in entry["routes"] for entry in BUDGETS["gaining"])


def excepted_routes() -> set[str]:
    """Those of the entries that give their reason."""
    entries = BUDGETS["larger"] + BUDGETS["growing"] + BUDGETS["gaining"] + BUDGETS["all_years"]
    if not all(entry.get("reason") for entry in entries):
        raise ValueError("an entry of budgets.toml gives no reason")
    return {route for entry in entries for route in entry["routes"]}
