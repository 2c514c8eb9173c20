"""The tabs of a gradebook on a telephone."""

from typing import Any

from conftest import PHONE
from playwright.sync_api import expect


def test_all_tabs_of_a_sport_gradebook_are_in_sight(visitor: Any, demo: Any) -> None:
    school_class = demo.ask(f"select class_id from identity.pupil where person_id = '{demo.facts['taughtAtHome']}'")[0][0]
    page = visitor("deputyHead", PHONE).go(f"/journal/classes/{school_class}/gradebook?subject=Физкультура")
    expect(page.locator(".book-tabs a")).to_have_count(6)
    assert page.locator(".book-tabs nav").evaluate("row => row.scrollWidth <= row.clientWidth")
