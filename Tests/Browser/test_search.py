"""The search in the header of the staff's pages."""

import pytest
from conftest import DESK, PHONE, fits
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [DESK, PHONE], ids=["desk", "phone"])
def test_the_slash_leads_to_the_field_which_adds_no_height(visitor, size):
    page = visitor("deputyHead", size).go("/journal/school")
    field, header = page.locator(".top").get_by_role("searchbox"), page.locator(".top")
    height = header.bounding_box()["height"]
    page.keyboard.press("/")
    expect(field).to_be_focused()
    assert field.bounding_box()["width"] > 300
    assert header.bounding_box()["height"] == height
    fits(page)
    page.keyboard.type("/")
    expect(field).to_have_value("/")
    field.blur()
    # The same key in the Russian layout.
    page.locator("body").dispatch_event("keydown", {"key": ".", "code": "Slash"})
    expect(field).to_be_focused()
    field.fill("карантин")
    field.press("Enter")
    expect(page.get_by_role("link", name="Карантин или дни дома")).to_be_visible()
    expect(field).to_have_value("карантин")
    page.locator(".top-search").evaluate("form => form.remove()")
    assert header.bounding_box()["height"] == height


def test_the_slash_stays_in_a_field_of_the_page(visitor):
    page = visitor("deputyHead").go("/notifier/announcements/new")
    text = page.locator("main textarea").first
    text.press("/")
    expect(text).to_have_value("/")
    text.fill("")
