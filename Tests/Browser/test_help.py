"""The round «?», and what it leads to."""

import pytest
from conftest import DESK, PHONE
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["390", "1280"])
def test_a_mother_finds_out_how_to_top_up(visitor, size):
    """SE-23: at the bottom right, by keyboard too; three kinds of help; an instruction leads to its page."""
    page = visitor("guardian", size).go("/journal/diary")
    button, links = page.get_by_label("Помощь"), page.locator(".help a:visible")
    expect(button).to_be_in_viewport()
    box = button.bounding_box()
    assert box["x"] > size["width"] * 0.8 and box["y"] > size["height"] * 0.8 and box["width"] >= 44
    button.press("Enter")
    expect(links).to_have_text(["Инструкции", "Видеоуроки", "Часто задаваемые вопросы"])
    page.keyboard.press("Escape")
    expect(links).to_have_count(0)
    button.click()
    links.first.click()
    page.get_by_text("Как пополнить счёт").click()
    page.get_by_role("link", name="Открыть раздел").click()
    expect(page.get_by_role("link", name="Пополнить").first).to_be_visible()


@pytest.mark.parametrize("who", [None, "guardian", "pupil", "class-teacher", "deputyHead", "cashier", "kitchen", "guard", "accountant"])
def test_instructions_lead_to_pages_that_open_and_videos_play(visitor, who):
    one = visitor(who, PHONE)
    places = one.go("/notifier/help").locator(".topic a").evaluate_all("links => links.map(link => link.href)")
    assert len(places) > 1
    for place in set(places):
        assert one.page.request.get(place).status == 200, place
    videos = one.go("/notifier/help/videos").locator("video").all()
    assert videos
    for video in videos:
        assert one.page.request.get(video.get_attribute("poster")).status == 200
        assert video.evaluate("async video => { video.muted = true; await video.play(); video.pause(); return video.duration; }") > 10


@pytest.mark.parametrize("who", ["educationOfficer", "catererManager", "catererAccountant"])
def test_a_partner_has_an_instruction_and_is_offered_no_videos(visitor, who):
    page = visitor(who, PHONE).go("/notifier/help")
    expect(page.locator("a[href='/notifier/help/videos']")).to_have_count(0)
    places = page.locator(".topic a").evaluate_all("links => links.map(link => link.href)")
    assert places
    for place in places:
        assert page.request.get(place).status == 200, place


@pytest.mark.parametrize(("who", "guides"), [
    ("guardian", []),
    ("guard", ["roll-call"]),
    ("accountant", ["meal-month", "certificates"]),
    ("curator", ["year-change", "orders", "timetable", "roll-call",
                 "afternoon-groups", "extended-day", "days-at-home", "own-curricula", "moves", "messages", "moving-in"]),
    ("director", ["handing-in", "year-change", "orders", "meal-month", "timetable", "archive", "roll-call",
                  "gradebook", "afternoon-groups", "extended-day", "days-at-home", "own-curricula", "moves", "families", "messages",
                  "moving-in"]),
    ("registerKeeper", ["certificates"]),
    ("educationOfficer", ["department"]),
    ("catererManager", ["caterer"]),
    ("catererAccountant", ["caterer"]),
])
def test_each_role_finds_the_guides_to_its_work(visitor, who, guides):
    links = visitor(who, PHONE).go("/notifier/help").locator("[aria-labelledby=guides] a")
    assert links.evaluate_all("links => links.map(link => link.pathname.split('/').pop())") == guides
