"""The first pages of the demo's education officer and caterer."""

from typing import Any

import second_school
from playwright.sync_api import expect
from school import SCHOOL, Demo


def test_the_officer_has_charts_and_one_row_of_three_services_for_each_school(visitor: Any) -> None:
    """CT-1, CT-2, CT-8."""
    page = visitor("educationOfficer").go("/")
    expect(page.locator(".town-charts svg[role=img]")).to_have_count(2)
    for name in (SCHOOL, second_school.NAME):
        row = page.locator("[data-schools] tbody tr", has_text=name)
        for fragment in range(2):
            expect(row.locator(f"[data-from='{fragment}']").first).to_be_visible()
    expect(page.locator("[data-schools] tbody tr", has_text=SCHOOL)).not_to_contain_text("нет данных")
    expect(page.locator("[data-files] a.btn")).to_have_count(3)
    counted = page.locator("[data-counted-at]").inner_text().split()[-1].lstrip("0")
    expect(page.locator("footer [data-as-of]").first).to_contain_text(counted)
    page.set_viewport_size({"width": 390, "height": 800})
    assert page.locator(".town-schools").evaluate("box => box.scrollWidth <= box.clientWidth")


def test_the_caterer_has_todays_portions_by_dish_and_the_school_without_a_menu(visitor: Any, demo: Demo) -> None:
    """CT-6, CT-8. Today is the only day that is a school day on every date."""
    one = visitor("catererManager")
    page = one.go("/")
    expect(page.locator("#by-school li:not(.all-rows)")).to_have_count(2)
    one.go(f"/canteen/caterers/{demo.facts['caterer']}/portions?day={demo.today}")
    expect(page.locator("#by-dish tbody tr").first).to_be_visible()
    expect(page.locator("#by-school-dish tbody tr")).to_have_count(2)
    expect(page.locator(".notice--waits")).to_contain_text(second_school.NAME)
