"""Those who work at school: the teacher, the cash desk, the till, the guard, the curator."""
import re
import uuid

import pytest
from conftest import DESK, LISTS, PASSWORD, PHONE, body, give_login, letter_to, mean_it, press, rows, sign_in, wait_for
from playwright.sync_api import expect


def test_a_lesson_is_written_by_keyboard_and_rings_at_home(visitor, demo, family):
    """JR-01, JR-02: topic, homework, a mark and an absence without the mouse; the mother sees the mark at once."""
    pupil = next(p for p in demo.facts["signIns"] if p["who"] == "pupil")["number"]
    child = next(one for one in family if one["number"] == pupil)
    mother = visitor("guardian").go("/")
    card = mother.locator("main article", has=mother.get_by_role("heading", name=re.compile(child["given"])))
    teacher = visitor("class-teacher")
    page = teacher.go("/journal/gradebook")
    page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link").last.click()
    page.get_by_label("Тема").focus()
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.type("Проверка клавиатуры")
    page.keyboard.press("Tab")
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.type("Упражнение 57")
    cells = page.locator("main table input:not([type=hidden])")
    mine = page.locator(f"main table input[name='cell-{child['id']}']")
    mine.focus()
    mark = "5" if mine.input_value() == "4" else "4"
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.press("Delete")
    page.keyboard.type(mark)
    page.keyboard.press("Enter")
    # Enter leads down, not away.
    expect(mine).not_to_be_focused()
    assert page.evaluate("document.activeElement.name").startswith("cell-")
    page.keyboard.press("ControlOrMeta+a")
    page.keyboard.type("н")
    page.get_by_role("button", name=re.compile("Сохранить")).first.focus()
    press(page, "Enter")
    mean_it(page)
    expect(page.locator(f"main table input[name='cell-{child['id']}']")).to_have_value(re.compile(f"^{mark}"))
    assert cells.count() > 20
    expect(card.locator(".glance .mark", has_text=re.compile(f"^{mark}")).first).to_be_visible()


def test_a_wrong_mark_is_said_beside_its_field(visitor):
    """JR-02: a form error stands beside its field, and nothing that was typed is lost."""
    page = visitor("class-teacher").go("/journal/gradebook")
    page.get_by_role("region", name="Мои уроки сегодня").get_by_role("link").first.click()
    page.get_by_label("Тема").fill("Не теряется")
    field = page.locator("main table input:not([type=hidden])").first
    field.fill("7")
    with page.expect_navigation():
        page.get_by_role("button", name=re.compile("Сохранить")).first.click()
    wrong = page.locator("main table input:not([type=hidden])").first
    expect(wrong).to_have_value("7")
    expect(wrong).to_have_attribute("aria-invalid", "true")
    expect(page.get_by_label("Тема")).to_have_value("Не теряется")
    # The reason has a line of its own, and is as readable as the name when the row has the focus.
    wrong.focus()
    reason = page.locator("main table .wrong").first
    expect(reason).to_have_css("display", "block")
    expect(reason).to_have_css("color", reason.evaluate("reason => getComputedStyle(reason.parentElement).color"))


def test_cash_is_taken_with_a_receipt(visitor, demo, family):
    """AC-01, AC-06: the desk finds an account by its number, sees no name, and books the sum under its receipt."""
    account = demo.ask(f"select account_number from ledger.directory_pupil where id = '{family[0]['id']}'")[0][0]
    accountant = visitor("accountant")
    page = accountant.go("/ledger/desk?part=account")
    page.get_by_label("Счёт или ИДН").fill(account)
    press(page, "Enter")
    assert family[0]["given"] not in page.locator("main").inner_text()
    receipt = f"Ч-{uuid.uuid4().hex[:8]}"
    page.get_by_label("Сумма").fill("123,45")
    page.get_by_label("Номер чека").fill(receipt)
    press(page, "Enter")
    row = accountant.go("/ledger/desk?part=account").get_by_role("row", name=re.compile(receipt))
    expect(row).to_contain_text("123,45")
    statement = visitor("guardian").go(f"/ledger/children/{family[0]['id']}/statement")
    expect(statement.get_by_text(re.compile("123,45")).first).to_be_visible()


def test_a_long_list_shows_its_first_rows(visitor):
    """The desk shows the latest receipts, paper has them all, and «Показать все» leads to the day's pages."""
    page = visitor("accountant").go("/ledger/desk?part=account")
    receipts = page.locator("tr[id^=top-up-]")
    assert receipts.filter(visible=True).count() == 12 < receipts.count()
    page.emulate_media(media="print")
    expect(receipts.last).to_be_visible()
    page.emulate_media(media="screen")
    page.get_by_role("link", name="Показать все").click()
    page.get_by_role("link", name="Следующая страница").click()
    expect(page.locator("main .rows > li")).to_have_count(10)


def test_a_teacher_reads_who_was_at_a_paid_lesson(visitor):
    """AC-13, D-05: money knows numbers only; the teacher's browser adds the names of the class, and without scripts the number stays."""
    page = visitor("class-teacher").go("/ledger/class-services")
    page.locator("main li a").first.click()
    child = page.locator("main li").first
    expect(child).to_contain_text(re.compile(r"[А-Я][а-яё]+ [А-Я][а-яё]+, \d{4}\s\d{3}\s\d{3}"))


def test_a_lunch_is_sold_by_tiles(visitor, family):
    """CA-05, AC-10: the card, a tile, the bill, paid."""
    page = visitor("cashier").go("/canteen/till")
    page.get_by_label("Карта").fill(family[0]["card"])
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name=re.compile(family[0]["given"]))).to_be_visible()
    page.get_by_role("button", name=re.compile("Чай с лимоном")).first.click()
    pay = page.get_by_role("button", name=re.compile("Оплатить"))
    expect(pay).to_be_enabled()
    pay.click()
    expect(page.get_by_text(re.compile("[Оо]плачено|Продано"))).to_be_visible()


def test_the_guard_sees_who_is_inside_at_once(visitor, demo, family, gate):
    """AX-02, BY-09: who is in the building, live, without reloading."""
    page = visitor("guard").go("/access/inside")
    child = family[-1]
    surname = demo.ask(f"select surname from access.directory_person where id = '{child['id']}'")[0][0]
    name = page.locator("details[data-class]").get_by_role("link", name=re.compile(f"{surname} {child['given']}"))
    page.evaluate("document.querySelectorAll('main details').forEach(one => one.open = true)")
    is_inside = name.count() > 0
    page.evaluate("document.documentElement.dataset.untouched = 'yes'")
    gate(child["card"], "out" if is_inside else "in")
    expect(name).to_have_count(0 if is_inside else 1)
    expect(page.locator("html")).to_have_attribute("data-untouched", "yes")


def test_the_log_leads_past_no_passage(visitor, demo):
    """AX-02: the way to earlier passages appears once all of this page's are shown."""
    school, day = demo.ask("select school_id, day from access.passage group by 1, 2 order by count(*) desc limit 1")[0]
    page = visitor("guard", PHONE).go(f"/access/schools/{school}/log?day={day}")
    earlier, shown = page.get_by_role("link", name="Более ранние проходы"), page.locator("#lines > li:visible")
    for ways_back in (0, 1):
        expect(shown).to_have_count(15)
        expect(earlier).to_have_count(0)
        expect(page.locator(".pager [rel=prev]:visible")).to_have_count(ways_back)
        page.get_by_role("button", name="Показать ещё (15)").click()
        expect(shown).to_have_count(30)
        earlier.click()


def test_registration_by_code_with_two_children(visitor, demo):
    """ID-05 to ID-13: the curator prints the codes, a mother registers with one and adds her second child by its own."""
    children = {}
    for line in rows(LISTS / "guardians.csv"):
        children.setdefault(line["guardian_number"], []).append(line["pupil_number"])
    taken = {person["number"] for person in demo.facts["signIns"]}
    registered = {line[0] for line in demo.ask("select roster_number from identity.person p join identity.login l on l.person_id = p.id where l.password_hash is not null")}
    guardian = next(number for number, own in children.items() if len(own) == 2 and number not in taken | registered)
    ids = [demo.ask(f"select p.id, p.class_id, pe.surname, pe.given_name from journal.directory_pupil p join journal.directory_person pe using (id)"
                    f" where p.roster_number = '{number}'")[0] for number in children[guardian]]
    guardian_name = " ".join(demo.ask(f"select surname, given_name from identity.person where roster_number = '{guardian}'")[0])
    curator = visitor("curator")
    codes = []
    for child, school_class, family_name, given in ids:
        page = curator.go(f"/identity/classes/{school_class}/invitations")
        # One family is invited by the button beside its child, whoever is ticked.
        page.locator(".families summary", has_text=re.compile(f": {family_name} {given}$")).first.click()
        with page.expect_navigation():
            page.get_by_role("button", name=re.compile(f": {family_name} {given}$")).first.click()
        # ID-06: the role stands in the top right corner.
        sheet = page.locator("article.sheet", has=page.locator(".sheet-role", has_text="родитель"), has_text=guardian_name).first
        codes.append(sheet.locator(".sheet-number").inner_text().strip())
    login = f"mama-{uuid.uuid4().hex[:6]}"
    new = visitor(size=PHONE)
    page = new.go("/identity/registration")
    page.get_by_label("Код приглашения").fill(codes[0])
    press(page, "Enter")
    page.locator("#login").fill(login)
    page.locator("#password").fill("Sirenevyj4Tuman9")
    page.locator("#repeated").fill("Sirenevyj4Tuman9")
    page.locator("#phone").fill("+7 912 345-67-89")
    page.locator("#email").fill(f"{login}@example.org")
    page.locator("#children").fill(codes[1])
    # ID-38: her own consent and the one for her children, with the words beside the box.
    for box in page.locator("input[name$='-consent']").all():
        box.check()
    page.locator("main button").last.click()
    page.wait_for_url(re.compile("/identity/profile/confirmation"))
    registered = page.url
    # She is signed in. Both children are hers as soon as all services know of it.
    wait_for(lambda: page.goto("/").status == 200, "the family's home")
    expect(page.locator("main article")).to_have_count(2)
    # Her registration ends with the two questions about e-mails.
    page.goto(registered)
    page.get_by_role("link", name="Дальше").click()
    expect(page.get_by_role("group", name="Письмо каждый вечер или раз в неделю?")).to_be_visible()
    by_mail = page.get_by_role("group", name="Сообщать, когда пришёл и ушёл?").get_by_label("Да, письмом на почту")
    expect(by_mail).not_to_be_checked()
    by_mail.check()
    page.get_by_label("Раз в неделю").check()
    with page.expect_navigation():
        page.get_by_role("button", name="Сохранить").click()
    expect(page.locator("main article")).to_have_count(2)
    page.goto("/notifier/subscription")
    expect(page.locator("main")).to_contain_text("раз в неделю")
    expect(page.locator("input[value$=' passages email']:checked")).to_have_count(2)
    # ID-14, ID-16: the address is hers once she has pressed the link that came to it.
    link = re.search(r"https://\S+/identity/confirmation/\S+", body(letter_to(demo, f"{login}@example.org"), "plain")).group(0)
    page = visitor(size=PHONE).go(link)
    with page.expect_navigation():
        page.locator("main form button").click()
    expect(page.get_by_role("status")).to_contain_text("Адрес подтверждён")
    # A code is good once.
    again = visitor().page
    again.goto("/identity/registration?code=" + codes[0])
    expect(again.get_by_role("alert").first).to_be_visible()


@pytest.mark.parametrize("role, place, heading", [
    ("nurse", "/canteen/diets", "Диеты"), ("librarian", "/library", "Выдача книг"), ("psychologist", "/journal/my-class", "Классы"),
    ("secretary", "/identity/people", "Люди"), ("socialPedagogue", "/journal/my-class", "Классы"),
    ("deputyHead", "/today", re.compile(r",\s\d+\s[а-я]+$")),
])
def test_staff_begin_at_their_own_work(visitor, demo, role, place, heading):
    """SC-06: after signing in, and behind the first page, stands what the role does all day."""
    number = next(line["staff_number"] for line in rows(LISTS / "staff.csv") if line["role"] == role)
    one = visitor(size=PHONE)
    sign_in(one.page, give_login(demo, number), PASSWORD)
    for page in (one.page, one.go("/")):
        assert page.url.split("?")[0].endswith(place)
        expect(page.get_by_role("heading", level=1)).to_contain_text(heading)
    if role in ("nurse", "psychologist"):
        # What is served today, and no family's purchases.
        expect(one.go("/canteen/meals").get_by_role("heading", name="Обед").first).to_be_visible()
        assert one.page.locator("a[href*='/purchases']").count() == 0


def test_signing_out_ends_the_session(visitor, demo):
    """SC-03: who has signed out must sign in again."""
    person = next(p for p in demo.facts["signIns"] if p["who"] == "director")
    one = visitor(size=DESK)
    sign_in(one.page, person["login"], person["password"])
    page = one.go("/identity/profile")
    with page.expect_navigation():
        page.locator("form[action='/identity/sign-out'] button").first.click()
    page.goto("/identity/profile")
    assert "/identity/sign-in" in page.url


def test_a_wrong_password_is_said_without_telling_which_login_exists(visitor, demo):
    """SC-03: the same words for a login that nobody has."""
    person = next(p for p in demo.facts["signIns"] if p["who"] == "kitchen")
    texts = []
    for login in (person["login"], "nobody-has-this"):
        page = visitor().go("/identity/sign-in")
        page.fill("input[name=login]", login)
        page.fill("input[name=password]", "Not4TheRightOne")
        page.keyboard.press("Enter")
        alert = page.get_by_role("alert").first
        expect(alert).to_be_visible()
        # How many attempts are left is counted for both alike; earlier ones may have been made for one of them.
        texts.append(re.sub(r"Остал\w+ \d+ \w+\.", "", alert.inner_text()).strip())
    assert texts[0] == texts[1]
