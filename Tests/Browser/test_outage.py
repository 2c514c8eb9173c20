"""What people see while services are down. `deploy/test Outage` stops each in turn, for every role."""
import pytest
from chaos import stopped
from conftest import PHONE, fits
from playwright.sync_api import expect


@pytest.mark.provokes("503 (GET|HEAD|in a browser) /($|notifier/|identity/)")
def test_everybody_is_led_to_what_works(demo, visitor, states):
    # Without Identity a token cannot be renewed, so these must be new.
    for who in ("guardian", "cashier"):
        states.pop(who, None)
    mother, cashier, nobody = visitor("guardian", PHONE), visitor("cashier"), visitor()
    with stopped(demo, "notifier"):
        expect(nobody.go("/").locator("input[name=password]")).to_be_visible()
        assert "/canteen/till" in cashier.go("/").url
        with stopped(demo, "identity"):
            expect(nobody.go("/", 503).get_by_role("heading", level=1)).to_have_text("Войти сейчас нельзя")
            page = mother.go("/", 503)
            fits(page)
            others = page.get_by_role("navigation", name="Другие разделы")
            expect(others.locator("a[href^='/notifier/'], a[href^='/identity/'], a[href='/']")).to_have_count(0)
            with page.expect_navigation() as diary:
                others.get_by_role("link", name="Дневник").click()
            assert diary.value.status == 200
