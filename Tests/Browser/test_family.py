"""A mother's cabinet: everything about her children, at once and from nobody else's."""
import datetime
import json
import re
import uuid

import pytest
from conftest import DESK, PHONE, open_part, press, reloaded, submit, unfold
from playwright.sync_api import expect


def test_home_shows_all_children_side_by_side(visitor, family):
    """NT-02, D-04 of the look: one page, a card and a day line for each child."""
    page = visitor("guardian").go("/")
    expect(page.locator("main article")).to_have_count(len(family))
    for child in family:
        card = page.locator("main article", has=page.get_by_role("heading", name=re.compile(child["given"])))
        expect(card.locator("figure svg").first).to_be_visible()
        expect(card.locator("figure svg").first).to_have_attribute("role", "img")
    # JR-19: how the term goes is folded below.
    page.get_by_text("Как идёт учёба").click()
    for title in ("Рейтинг в школе", "Рейтинг в крае", "Качество знаний", "Пропущенные уроки"):
        expect(page.get_by_role("term").filter(has_text=title)).to_have_count(len(family))


def test_both_children_are_on_a_phones_first_screen(visitor, family):
    """NT-02: each child's lines, with a remark, and the row of what waits stand above the bar."""
    page = visitor("guardian", PHONE).go("/")
    expect(page.locator(".home-lines > div")).to_have_count(len(family))
    expect(page.locator(".home-lines")).to_contain_text("Замечание")
    assert 1 <= page.locator(".awaited li:visible, .awaited summary").count() <= 4
    expect(page.locator("main .btn--main")).to_have_count(1)
    expect(page.locator("main [aria-busy]")).to_have_count(0)
    shown = page.locator(".awaited h2").bounding_box()
    assert shown["y"] + shown["height"] < page.locator(".tabs-foot").bounding_box()["y"]


def test_a_passage_appears_without_reloading(visitor, family, gate):
    """AX-01, NT-01: the turnstile rings, and the mother's page says so by itself."""
    page = unfold(visitor("guardian", PHONE).go("/"))
    child = family[0]
    card = page.locator("main article", has=page.get_by_role("heading", name=re.compile(child["given"])))
    is_inside = "в школе с" in card.inner_text()
    page.evaluate("document.documentElement.dataset.untouched = 'yes'")
    gate(child["card"], "out" if is_inside else "in")
    expect(card).to_contain_text(re.compile("выш(ел|ла) из школы в" if is_inside else "в школе с"))
    passages = card.locator(".log li:visible", has_text="(главный вход)")
    expect(passages.first).to_contain_text("из школы" if is_inside else "в школу")
    expect(page.locator("html")).to_have_attribute("data-untouched", "yes")


def test_statement_explains_every_kopeck(visitor, family):
    """AC-05: when, how much, by what, by whom."""
    page = visitor("guardian").go(f"/ledger/children/{family[0]['id']}/statement")
    expect(page.get_by_role("heading", level=1)).to_be_visible()
    lines = page.locator("tr[id^=line-]")
    for size in (PHONE, DESK):
        page.set_viewport_size(size)
        expect(lines.first).to_be_in_viewport(ratio=1)
    # A screen shows the first lines, paper all of them.
    page.emulate_media(media="print")
    expect(lines.filter(visible=True)).to_have_count(lines.count())
    expect(page.get_by_text(re.compile("Пополнение в кассе")).first).to_be_visible()


def test_the_diary_shows_a_week_and_turns(visitor, demo, family):
    """JR-01, JR-03, ID-27: a week on one spread with its homework and marks, and today in it, be it a Sunday; the pager leads back
    and forth; both children have one, and a button with the name of each leads to it."""
    # Five days or, with lessons on Saturdays, six.
    # The present week also has today, which may be a Sunday. After its last lesson the diary opens on the next week.
    days = {5, 6, max(6, demo.today.isoweekday())}
    mother = visitor("guardian")
    for child in family:
        page = mother.go(f"/journal/diary?child={child['id']}")
        expect(page.locator("main header").first).to_contain_text(child["given"])
        first_day, week = page.locator("main section.day h2").first, page.locator("main .pager b")
        expect(first_day).to_be_visible()
        assert page.locator("main section.day").count() in days
        this_week, dates = first_day.inner_text(), week.text_content()
        with page.expect_navigation():
            page.locator("main a[rel=prev]").click()
        expect(week).not_to_have_text(dates)
        # A week of holidays says so once, in place of its days.
        if not page.get_by_text("На этой неделе уроков нет").count():
            expect(first_day).not_to_have_text(this_week)
            assert page.locator("main section.day").count() in (5, 6)
        with page.expect_navigation():
            page.locator("main a[rel=next]").click()
        expect(first_day).to_have_text(this_week, use_inner_text=True)
    for child in family:
        with page.expect_navigation():
            page.locator("nav.kids").get_by_role("link", name=child["given"]).click()
        expect(page.locator("main header").first).to_contain_text(child["given"])


def test_the_limit_refuses_the_next_sale(visitor, demo, family):
    """AC-07, BY-05: a limit holds from the very next sale on."""
    mother = visitor("guardian")
    child = family[-1]
    page = mother.go(f"/ledger/children/{child['id']}/limit")
    page.locator("main form input:not([type=hidden])").first.fill("1")
    with page.expect_navigation():
        page.locator("main form button").first.click()
    try:
        key = {"Authorization": f"Bearer {demo.facts['till']['key']}"}
        bun = next(item for item in demo.goods() if item["group"] not in ("breakfast", "secondBreakfast", "lunch", "snack"))
        sale = {"saleID": str(uuid.uuid4()), "card": child["card"], "items": [{"item": bun["item"], "quantity": 1}],
                "soldAt": datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")}
        status, text = demo.request(demo.opener(), "/canteen/tills/self/sales", data=sale, headers=key)
        assert status == 200 and json.loads(text)["state"] == "refused", text
        # AC-06: why, the guardian reads; the child's own page says nothing of money.
        expect(unfold(mother.go("/")).locator("li", has_text="Покупка не прошла").first).to_be_visible()
    finally:
        page = mother.go(f"/ledger/children/{child['id']}/limit")
        page.locator("main form input:not([type=hidden])").first.fill("")
        with page.expect_navigation():
            page.locator("main form button").first.click()


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_ban_refuses_the_next_sale(visitor, family, size):
    """BY-05: a mother bans a group, the cashier reads why it is not sold and sells the rest, the mother reads of it and lifts the ban."""
    child = family[0]
    mother = visitor("guardian", size)
    page = mother.go(f"/ledger/children/{child['id']}/limit")
    with page.expect_navigation():
        page.locator("main").get_by_role("link", name="Запретить товары и группы").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("запреты в буфете")
    page.locator("summary", has_text="Сладости").click()
    submit(page, re.compile("Запретить всю группу.*Сладости"))
    expect(page.get_by_role("button", name=re.compile("Снять запрет.*Сладости"))).to_be_in_viewport()
    expect(page.get_by_role("row", name=re.compile("Вся группа «сладости»"))).to_be_visible()
    try:
        till = visitor("cashier", size).go("/canteen/till")
        till.get_by_label("Карта").fill(child["card"])
        press(till, "Enter")
        for name in ("Шоколад молочный", "Чай с лимоном"):
            till.get_by_role("button", name=re.compile(f"^{name}")).first.click()
        with till.expect_navigation():
            till.get_by_role("button", name=re.compile("Оплатить")).click()
        # What the child must not eat stands there too.
        expect(till.get_by_role("alert").filter(has_text="Запретили")).to_have_text(
            "Запретили родители: Шоколад молочный (вся группа «сладости»). Остальное можно продать.")
        with till.expect_navigation():
            till.get_by_role("button", name=re.compile("Оплатить")).click()
        expect(till.get_by_text(re.compile("Оплачено"))).to_be_visible()
        page = mother.go(f"/canteen/children/{child['id']}/purchases")
        expect(page.get_by_text(re.compile("Запретили родители: Шоколад молочный")).first).to_be_visible()
        for page in reloaded(mother.go(f"/ledger/children/{child['id']}/limit")):
            if page.get_by_text("Вся группа «сладости»").count():
                break
        expect(page.get_by_text("Вся группа «сладости»")).to_be_visible()
        for page in reloaded(mother.go("/")):
            if page.get_by_text(re.compile("родители запретили Шоколад")).count():
                break
        unfold(page)
        expect(page.locator("li", has_text="Покупка не прошла").filter(has_text="родители запретили Шоколад молочный").first).to_be_visible()
    finally:
        page = mother.go(f"/canteen/children/{child['id']}/bans")
        submit(page, re.compile("Снять запрет.*Вся группа «сладости»"))
        expect(page.get_by_text("Ничего не запрещено.")).to_be_visible()


@pytest.mark.parametrize("path", [
    "/journal/children/{}/diary", "/ledger/children/{}/statement", "/ledger/children/{}/limit", "/canteen/children/{}/purchases",
    "/canteen/children/{}/bans",
    "/access/children/{}/cards"])
def test_a_strangers_child_does_not_exist(visitor, demo, path):
    """BY-10: another family's child is refused as one that nobody has."""
    own = "','".join(demo.facts["family"])
    other = demo.ask(f"select id from journal.directory_person where is_pupil and roster_number not in ('{own}') order by id limit 1")[0][0]
    mother = visitor("guardian")
    page = mother.go(path.format(other), status=404)
    stranger = page.locator("main").inner_text()
    page = mother.go(path.format("00000000-0000-7000-8000-000000000000"), status=404)
    assert page.locator("main").inner_text() == stranger


def test_a_remark_reaches_the_mother_and_not_the_pupil(visitor, demo):
    """JR-15, JR-16: a remark is for parents alone; a comment is for both."""
    pupil = next(p for p in demo.facts["signIns"] if p["who"] == "pupil")["number"]
    child = demo.ask(f"select id from journal.directory_person where roster_number = '{pupil}'")[0][0]
    teacher = visitor("class-teacher")
    for text, audience in (("Замечание браузера", "parents"), ("Комментарий браузера", "both")):
        page = teacher.go(f"/journal/children/{child}/remarks")
        page.locator("textarea[name=text], input[name=text]").first.fill(text)
        page.locator(f"input[name=for][value={audience}]").check()
        with page.expect_navigation():
            page.locator("main form button[type=submit], main form button").first.click()
    mother = visitor("guardian").go("/")
    expect(mother.locator(".remark", has_text="Замечание браузера")).to_be_visible()
    expect(unfold(mother).locator("li", has_text="Комментарий браузера").first).to_be_visible()
    himself = visitor("pupil")
    page = unfold(himself.go("/"))
    expect(page.locator("li", has_text="Комментарий браузера").first).to_be_visible()
    for path in ("/", "/journal/diary", f"/journal/children/{child}/diary"):
        assert "Замечание браузера" not in himself.go(path).content()
    himself.go(f"/journal/children/{child}/remarks", status=404)


def test_letters_are_chosen_by_rhythm_and_hour(visitor):
    """NT-01: the guardian chooses how often and at what hour."""
    mother = visitor("guardian", PHONE)
    page = mother.go("/notifier/letters")
    page.get_by_label("Время отправки").select_option("20")
    page.get_by_role("button", name="Сохранить").click()
    expect(page.get_by_label("Время отправки")).to_have_value("20")
    page = mother.go("/notifier/letters")
    expect(page.get_by_label("Время отправки")).to_have_value("20")
    page.get_by_label("Время отправки").select_option("19")
    page.get_by_role("button", name="Сохранить").click()
    expect(page.get_by_label("Время отправки")).to_have_value("19")


def test_a_pupil_finds_his_alerts_in_the_profile(visitor):
    """NT-03, NT-04, MS-08: copies of messages are switched on «Профиль – Мои данные», and «Уведомления» is one press further."""
    page = visitor("pupil", PHONE).go("/identity/profile")
    open_part(page, "Уведомления и копии сообщений")
    copies = page.get_by_label("Присылать копии сообщений на мою почту")
    before = copies.is_checked()
    for wanted in (not before, before):
        copies.set_checked(wanted)
        with page.expect_navigation():
            page.locator("form", has=copies).get_by_role("button").click()
        expect(page.get_by_role("status").filter(has_text="копий сообщений")).to_be_visible()
        expect(copies).to_be_checked(checked=wanted)
    with page.expect_navigation():
        page.get_by_role("link", name="О чём и как сообщать сразу").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Уведомления")


def test_english_is_there_for_who_wants_it(visitor):
    """The interface is Russian first, English second: who has chosen nothing gets what the browser asks for."""
    for language, title in (("en-GB", "Signing in"), ("ru-RU", "Вход"), ("de-DE", "Вход")):
        page = visitor(language=language).go("/identity/sign-in")
        expect(page.locator("html")).to_have_attribute("lang", language[:2] if language[:2] == "en" else "ru")
        expect(page.get_by_role("heading", name=title).first).to_be_visible()
