"""The demo's small school, which keeps its marks in another system and began with opening balances."""

from typing import Any

import second_school
from playwright.sync_api import expect
from school import Demo


def test_a_mother_has_the_outside_gradebook_and_the_opening_balance(demo: Demo, visitor: Any) -> None:
    """BS-1, BS-3, IN-2."""
    [[child]] = demo.ask(f"select id from identity.person where roster_number = '{second_school.PUPILS[0].number}'")
    page = visitor("small-guardian").page
    page.goto("/")
    expect(page.locator(f"a[href^='{second_school.GRADEBOOK['gradebook_address']}']").first).to_be_attached()
    expect(page.get_by_role("link", name="Успеваемость")).to_have_count(0)
    expect(page.locator("main")).to_contain_text(second_school.PUPILS[0].name[1])
    page.goto(f"/ledger/children/{child}/statement")
    expect(page.locator("main")).to_contain_text("Остаток из прежней системы")
    expect(page.locator("main")).to_contain_text(second_school.BUN)
