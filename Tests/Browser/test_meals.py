"""From the class's request to the tray: a teacher orders, children fall ill, the kitchen counts, each child pays once."""
import io
import re
import types
import uuid

import openpyxl
import pytest
from conftest import DESK, PASSWORD, PHONE, give_login, reloaded, sign_in, submit, unfold, wait_for
from playwright.sync_api import expect


@pytest.fixture
def closing(demo):
    """Says until when is ordered today, as the kitchen does; at nine again when the test is over."""
    kitchen = demo.signed_in("kitchen")

    def close(time):
        status, text = demo.request(kitchen, "/canteen/kitchen/orders", form={"time": time, "day": "same"})
        assert status < 400, text

    yield close
    close("09:00")


@pytest.fixture
def school_class(demo):
    """A class of the first shift that has lessons but has not eaten today, its teacher, and two mothers of it whom no other test has."""
    klass, grade, letter = demo.ask(f"""
        select c.id, c.grade, c.letter from canteen.directory_class c where not c.ended
            and exists (select from journal.class_day d where d.class_id = c.id and d.day = '{demo.today}'
                        and d.lessons -> 0 ->> 'startsAt' < '12:00')
            and not exists (select from canteen.sale s where s.class_id = c.id and s.day = '{demo.today}')
            and (select count(distinct g.guardian_id) from identity.guardianship g join identity.pupil p on p.person_id = g.child_id
                 where p.class_id = c.id and g.is_primary and not g.ended
                    and not exists (select from identity.login l where l.person_id = g.guardian_id)) > 3
        order by c.grade, c.letter limit 1""")[0]
    teacher = demo.ask(f"""
        select p.roster_number from canteen.directory_rights r cross join jsonb_array_elements(r.roles) held
        join canteen.directory_person p on p.id = r.id
        where held ->> 'classID' = '{klass}' and held ->> 'role' = 'classTeacher'""")[0][0]
    found = demo.ask(f"""
        select distinct on (g.guardian_id) m.roster_number, c.id, c.given_name, c.surname
        from identity.guardianship g join identity.pupil p on p.person_id = g.child_id join identity.person c on c.id = g.child_id
        join identity.person m on m.id = g.guardian_id
        where p.class_id = '{klass}' and g.is_primary and not g.ended and m.roster_number is not null
            and not exists (select from identity.login l where l.person_id = g.guardian_id)
        order by g.guardian_id limit 2""")
    mothers = [types.SimpleNamespace(number=number, child=child, given=given, surname=surname) for number, child, given, surname in found]
    return types.SimpleNamespace(id=klass, name=re.compile(rf"^{grade}\s«{letter}»"), teacher=teacher, mothers=mothers)


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_from_the_request_to_the_tray(visitor, demo, closing, school_class, size):
    """CA-06, CA-07, BY-06, D-02: what is cancelled in time is not cooked and not paid; what is cooked is paid once by each who ate."""
    def person(number):
        one = visitor(size=size)
        sign_in(one.page, give_login(demo, number), PASSWORD)
        return one

    def is_ill(mother, words):
        """A mother writes that her child is ill today, and reads what that did to his lunch."""
        one = person(mother.number)
        page = one.go(f"/journal/children/{mother.child}/absence")
        page.locator("main input[name=from]").fill(str(demo.today))
        with page.expect_navigation():
            page.locator("main .btn--main").first.click()
        for page in reloaded(one.go("/")):
            said = unfold(page).get_by_role("listitem").filter(has_text=words).first
            if said.count():
                break
        expect(said).to_be_visible()

    closing("23:59")
    page = person(school_class.teacher).go("/canteen/class-meals")
    submit(page, re.compile("Заказать всем.*Обед"))
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()

    kitchen = visitor("kitchen", size).go(f"/canteen/kitchen/portions?day={demo.today}")
    kitchen.locator("summary", has_text="По классам").click()
    row = kitchen.get_by_role("row", name=school_class.name)
    meals = kitchen.get_by_role("table").filter(has=row).get_by_role("columnheader").all_text_contents()
    lunches = row.get_by_role("cell").nth(meals.index("Обед") - len(meals))
    pupils = int(lunches.inner_text())
    assert pupils > 5
    early, late = school_class.mothers
    is_ill(early, re.compile("Питание на .* отменено, .* не спишутся"))
    # The kitchen's page follows by itself.
    expect(lunches).to_have_text(str(pupils - 1))
    closing("00:00")
    is_ill(late, re.compile("отменить не успели, но за несъеденное платить не нужно"))
    expect(lunches).to_have_text(str(pupils - 1))

    page = visitor("tutor", size).go(f"/canteen/classes/{school_class.id}/eaten?day={demo.today}&meal=lunch")
    expect(page.get_by_role("checkbox", name=re.compile(late.surname)).first).not_to_be_checked()
    # Nor is anybody ticked whom the gates did not see, or who has bought his lunch at a till.
    rows = page.locator("form[data-eaten] > ul > li")
    seen = rows.filter(has_not_text=re.compile("не входил|на кассе|когда кухня уже"))
    assert rows.count() == pupils - 1 and seen.count() == rows.locator(":checked").count()
    # The played day takes only some classes through the gates: the tutor ticks whom she sees at the table.
    expected = rows.filter(has_not_text=re.compile("на кассе|когда кухня уже"))
    for row in expected.all():
        row.get_by_role("checkbox").check()
    paid = expected.count()
    assert paid > 2
    # The sum on the button follows the ticks.
    button = page.get_by_role("button", name="Списать с тех, кто поел")
    before = button.inner_text()
    expected.first.get_by_role("checkbox").uncheck()
    expect(button).not_to_have_text(before)
    paid -= 1
    submit(page, re.compile("^Списать с тех, кто поел: .*₽"))
    expect(page.get_by_role("status").filter(has_text=f"Оплачено: {paid}")).to_be_visible()
    expect(expected.first).to_contain_text("не ел")
    expect(rows.locator(":checked")).to_have_count(0)
    # The same form again, from an old page: nobody pays twice.
    tutor = demo.signed_in("tutor")
    eaten = [child for [child] in demo.ask(
        f"select person_id from canteen.sale where class_id = '{school_class.id}' and day = '{demo.today}'")]
    form = [("day", demo.today), ("meal", "lunch"), *(("eaten", child) for child in eaten)]
    status, text = demo.request(tutor, f"/canteen/classes/{school_class.id}/eaten", form=form)
    assert status < 400, text
    charges, children = demo.ask(f"""
        select count(*), count(distinct c.person_id) from ledger.charge c join canteen.sale s on s.id = c.sale_id
        where s.class_id = '{school_class.id}' and s.day = '{demo.today}' and c.state = 'posted'""")[0]
    assert (charges, children) == (str(paid), str(paid))


def test_a_child_eats_his_own_ration(visitor, demo, family):
    """CA-01, CA-10: each child's own meals first, called as people call them; the others on request; whom to ask."""
    page = visitor("guardian", PHONE).go(f"/canteen/meals?day={demo.today}")
    for child in family:
        table = page.locator("section.kid", has=page.get_by_role("heading", name=child["given"], exact=True))
        expect(table.get_by_role("heading", name="Обед", exact=True)).to_be_visible()
    expect(page.get_by_text("ОВЗ").first).to_be_hidden()
    page.get_by_text("Другие рационы").click()
    expect(page.get_by_text("ОВЗ").first).to_be_visible()
    expect(page.locator("summary", has_text="Кому задать вопрос о питании")).to_be_visible()


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_an_order_stays_at_its_row_and_is_taken_back(visitor, demo, family, closing, size):
    """Both children's weeks and the deadline are on the first screen; the last meal's row says what a press did, and undoes it."""
    closing("23:59")
    page = visitor("guardian", size).go(f"/canteen/meals?day={demo.today}")
    expect(page.get_by_text("Заказать или отменить можно до 23:59")).to_be_in_viewport()
    for child in family:
        expect(page.get_by_role("rowheader", name=child["given"], exact=True)).to_be_in_viewport(ratio=1)
    # A meal that was bought at a till says so, whatever is ordered.
    ordered = page.locator("article.meal", has=page.locator("button[name=until]")).filter(has_text=re.compile("[Зз]аказано"))
    row = "#" + ordered.last.get_attribute("id")
    before = page.locator(f"{row} header").inner_text()
    submit(page, re.compile("^(Заказать|Отменить на этот день)$"), within=row)
    expect(page.locator(row).get_by_role("status")).to_be_in_viewport()
    assert page.locator(f"{row} header").inner_text() != before
    submit(page, "Вернуть как было", within=row)
    expect(page.locator(row).get_by_text("Вернули как было.")).to_be_in_viewport()
    assert page.locator(f"{row} header").inner_text() == before


@pytest.mark.parametrize("path", ["/ledger/money", "/ledger/services"])
def test_both_children_are_on_the_first_screen_of_money(visitor, family, path):
    page = visitor("guardian", PHONE).go(path)
    for child in family:
        expect(page.get_by_role("heading", name=child["given"], exact=True)).to_be_in_viewport(ratio=1)


def test_the_figures_of_the_settlement_do_not_cover_each_other(visitor):
    row = visitor("accountant", PHONE).go("/ledger/settlement").locator("main tbody tr").first
    count, amount = (cell.bounding_box() for cell in row.get_by_role("cell").all())
    assert count["x"] + count["width"] <= amount["x"]


@pytest.mark.parametrize("size", [PHONE, {"width": 1280, "height": 600}], ids=["phone", "low desk"])
def test_the_buyer_stays_in_view(visitor, family, size):
    """However far down the cashier has gone, she sees whom she serves and the button that pays."""
    page = visitor("cashier", size).go(f"/canteen/till?person={family[0]['id']}")
    page.locator("[data-goods] > div .tile").last.click()
    page.get_by_text("Другие рационы").click()
    page.locator("[data-goods] .tile").last.scroll_into_view_if_needed()
    assert page.evaluate("scrollY") > 100
    expect(page.get_by_role("heading", name=re.compile(family[0]["given"]))).to_be_in_viewport(ratio=1)
    expect(page.get_by_role("button", name=re.compile("^Оплатить"))).to_be_in_viewport(ratio=1)


def test_the_kitchen_writes_a_day(visitor, demo):
    """A day is published whole: without a price it is not."""
    import datetime
    known = {day for [day] in demo.ask("select day from canteen.menu")}
    day = next(day for day in (demo.today + datetime.timedelta(days=n) for n in range(40, 400)) if str(day) not in known)
    kitchen = visitor("kitchen", DESK)
    page = kitchen.go(f"/canteen/kitchen/day?day={day}")
    for field, value in (("ration", "1-4 классы"), ("dish-0", "Борщ"), ("price-0", "40"), ("dish-1", "Плов")):
        page.locator(f"details[open] [name={field}]").fill(value)
    submit(page, "Сохранить")
    expect(page.get_by_text("нет цены: Плов")).to_be_visible()
    submit(page, "Опубликовать день")
    expect(page.get_by_role("alert").filter(has_text="не опубликовано")).to_be_visible()
    page = kitchen.go(f"/canteen/kitchen/day?day={day}")
    dish, price = (page.locator(f"[name={field}]").first.bounding_box()["width"] for field in ("dish-1", "price-1"))
    assert dish > 2 * price
    page.locator("[name=price-1]").first.fill("95,50")
    submit(page, "Сохранить")
    submit(page, "Опубликовать день")
    expect(page.get_by_role("status").filter(has_text="Опубликовано")).to_be_visible()
    assert demo.ask(f"""
        select sum(price_kopecks) from canteen.menu m join canteen.meal on menu_id = m.id join canteen.dish on meal_id = meal.id
        where day = '{day}'""") == [["13550"]]


def test_the_kitchen_sees_a_menu_before_it_is_loaded(visitor, demo):
    """A day's menu from a file: the preview names its own date, and only the button makes the draft."""
    import datetime
    known = {day for [day] in demo.ask("select day from canteen.menu union select day from canteen.menu_draft")}
    day = next(day for day in (demo.today + datetime.timedelta(days=n) for n in range(40, 400)) if str(day) not in known)
    drafts = f"select count(*) from canteen.menu_draft where day = '{day}'"
    page = visitor("kitchen", DESK).go(f"/canteen/kitchen/day?day={day}")
    page.locator("summary").filter(has_text="Загрузить меню из файла").click()
    page.locator("#cycle-ration").fill("Интернат")
    text = "День;04.03.2020\nПриём пищи;Блюдо;Цена\nУжин;Сырники;44\n"
    page.locator("[name=list]").set_input_files({"name": "меню.csv", "mimeType": "text/csv", "buffer": text.encode()})
    submit(page, "Посмотреть, что будет загружено")
    expect(page.get_by_text("В файле меню на 04.03.2020")).to_be_visible()
    assert demo.ask(drafts) == [["0"]]
    submit(page, "Загрузить")
    expect(page.get_by_role("heading", name="Список загружен")).to_be_visible()
    assert demo.ask(drafts) == [["1"]]


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_till_sells_without_a_network(visitor, demo, family, size):
    """BY-01: the cashier goes on and reads how many sales wait; when the network is back each is paid once."""
    cashier = visitor("cashier", size)
    page = cashier.go("/canteen/till")
    # A moment after the page has opened the browser has all that it needs.
    wait_for(lambda: page.evaluate("Number(localStorage.getItem('till')) > 0"), "the till is kept")
    before = demo.ask("select count(*) from canteen.sale where is_offline")[0][0]
    cashier.context.set_offline(True)
    page.get_by_label("Кто покупает").fill(family[0]["card"])
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name=re.compile(family[0]["given"]))).to_be_visible()
    expect(page.get_by_label("Кто покупает")).to_have_value("")
    page.get_by_role("button", name=re.compile("^Чай с лимоном")).first.click()
    page.get_by_role("button", name=re.compile("^Продать")).click()
    expect(page.get_by_role("status").filter(has_text="Записано без сети")).to_be_visible()
    expect(page.get_by_text("Продаж и отмен в очереди на отправку: 1")).to_be_visible()
    cashier.context.set_offline(False)
    expect(page.get_by_text("Сеть снова есть, всё отправлено")).to_be_visible()
    sale = demo.ask("select id from canteen.sale where is_offline order by received_at desc limit 1")[0][0]
    assert int(demo.ask("select count(*) from canteen.sale where is_offline")[0][0]) == int(before) + 1
    wait_for(lambda: demo.ask(f"select 1 from canteen.sale where id = '{sale}' and state = 'completed'"), "the sale is paid")
    assert demo.ask(f"select count(*) from ledger.charge where sale_id = '{sale}' and state = 'posted'") == [["1"]]
    # At the end of the shift nothing of anybody stays in the browser.
    page = cashier.go("/canteen/till/shift")
    expect(page.get_by_text("Данные для работы без сети стёрты с этого компьютера")).to_be_visible()
    assert page.evaluate("caches.has('till')") is False
    # That there was no network the browser says itself.
    cashier.complaints[:] = [said for said in cashier.complaints if "net::ERR" not in said]


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_the_till_remembers_its_sales_when_the_network_goes(visitor, demo, size):
    """A meal that was sold a moment before is sold again only as a second portion; the pupil's code is understood in lower case."""
    child, code = demo.ask("""
        select p.id, p.pupil_code from canteen.directory_pupil p join canteen.account_hint h on h.person_id = p.id
        where h.balance_kopecks - h.held_kopecks > 60000 and h.daily_limit_kopecks is null
            and not exists (select from canteen.sale s where s.person_id = p.id and s.sold_at > now() - interval '1 day')
            and p.school_id = (select id from canteen.directory_school where name = 'Школа «Набережная»')
        order by p.id desc limit 1""")[0]
    page = visitor("cashier", size).go("/canteen/till")
    wait_for(lambda: page.evaluate("Number(localStorage.getItem('till')) > 0"), "the till is kept")
    # The supply tells its time in whole seconds.
    wait_for(lambda: page.evaluate("Date.now() - Number(localStorage.getItem('till')) > 1000"), "the next second")
    page.goto(f"/canteen/till?person={child}")
    lunch = page.get_by_role("button", name=re.compile("^Обед")).first
    lunch.click()
    submit(page, re.compile("^Оплатить"))
    expect(page.get_by_role("status").filter(has_text="Оплачено")).to_be_visible()
    expect(page.locator("[data-ready]")).to_be_visible()

    page.evaluate("dispatchEvent(new Event('offline'))")
    page.get_by_label("Кто покупает").fill(code.lower())
    page.keyboard.press("Enter")
    expect(lunch).to_contain_text("сегодня уже был")
    lunch.click()
    expect(page.get_by_text("Останется на счёте")).to_be_in_viewport()
    page.get_by_role("button", name=re.compile("^Продать")).click()
    second, pay = page.get_by_role("button", name="Продать вторую порцию"), page.locator("[data-sell] .pay")
    expect(second).to_be_in_viewport()
    assert second.bounding_box()["y"] < pay.bounding_box()["y"]
    expect(page.get_by_text("Продаж и отмен в очереди на отправку: 0")).to_be_visible()


@pytest.mark.parametrize("is_offline", [False, True], ids=["online", "offline"])
def test_a_reader_is_understood_while_a_tile_has_the_focus(visitor, demo, family, is_offline):
    """The next card comes in the Russian layout, as two numbers with a dot, with 12 or 13 digits, or as the bytes of a Wiegand frame."""
    page = visitor("cashier").go("/canteen/till")
    wait_for(lambda: page.evaluate("Number(localStorage.getItem('till')) > 0"), "the till is kept")
    if is_offline:
        page.evaluate("dispatchEvent(new Event('offline'))")
    page.get_by_label("Кто покупает" if is_offline else "Карта").fill(family[0]["card"])
    page.keyboard.press("Enter")
    expect(page.locator(".tile:focus")).to_be_visible()

    def value(child):
        return int(demo.ask(f"select value from canteen.known_card where person_id = '{child['id']}' and status = 'active'")[0][0])

    in_russian = f"{value(family[-1]):010X}".translate(str.maketrans("ABCDEF", "ФИСВУА"))
    with_dot = f"{value(family[0]) >> 16 & 0xFFFF:05}.{value(family[0]) & 0xFFFF:05}"
    low = value(family[-1]) & 0xFFFFFF
    frame = (low >> 12).bit_count() % 2 << 25 | low << 1 | 1 - (low & 0xFFF).bit_count() % 2
    forms = [in_russian, with_dot, f"{value(family[-1]):012X}", f"{value(family[0]):013}", f"{frame << 6:08X}"]
    for child, signs in zip((family[-1], family[0]) * 3, forms, strict=False):
        page.evaluate("""(keys) => {
            for (const key of keys)
                document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
        }""", [*signs, "Enter"])
        expect(page.get_by_role("heading", name=re.compile(child["given"]))).to_be_visible()
        expect(page.locator(".tile:focus")).to_be_visible()


def test_a_card_that_is_read_as_the_network_goes_is_not_lost(visitor, family):
    """BY-01: half of the number comes before, the rest and Enter before the till has read what it keeps."""
    page = visitor("cashier").go("/canteen/till")
    wait_for(lambda: page.evaluate("Number(localStorage.getItem('till')) > 0"), "the till is kept")
    page.get_by_label("Карта").fill(family[0]["card"][:4])
    page.evaluate("""(rest) => {
        dispatchEvent(new Event("offline"));
        document.activeElement.value += rest;
        document.activeElement.form.requestSubmit();
    }""", family[0]["card"][4:])
    expect(page.get_by_role("heading", name=re.compile(family[0]["given"]))).to_be_visible()
    expect(page.get_by_text("Нет сети, но касса работает")).to_be_visible()


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_pupil_reads_his_own_purchases(visitor, size):
    """CA-02, CA-05, AC-06: what was bought for how much, from the menu on; nothing of the account, of bans and complaints."""
    page = visitor("pupil", size).go("/canteen/meals")
    with page.expect_navigation():
        page.locator("main").get_by_role("link", name=re.compile("покупки")).click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("покупки")
    # What the month has cost so far, be it nothing on its first day.
    expect(page.locator("main header").first).to_contain_text("₽")
    assert page.locator("main a[href*='/ledger/'], main a[href*='/bans'], main a[href*='/purchases/']").count() == 0


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_complaint_is_answered(visitor, demo, family, size):
    """CA-10: a mother says what was wrong with a purchase; the canteen's manager answers, and she reads it at home."""
    child = family[0]["id"]
    sale = demo.ask(f"""
        select id from canteen.sale s where person_id = '{child}' and state = 'completed'
            and not exists (select from canteen.complaint c where c.sale_id = s.id) order by sold_at desc limit 1""")[0][0]
    words = f"Компот кислый {uuid.uuid4().hex[:6]}"
    page = visitor("guardian", size).go(f"/canteen/children/{child}/purchases/{sale}")
    page.get_by_label("Что не так").select_option(label="Плохая еда")
    page.get_by_label("Своими словами").fill(words)
    submit(page, "Отправить")
    expect(page.locator("main li", has_text=words)).to_contain_text("передано в столовую")

    kitchen = visitor("kitchen", size).go("/canteen/complaints")
    waiting = kitchen.locator("main li", has_text=words)
    answer = f"Сварили новый {uuid.uuid4().hex[:6]}"
    waiting.get_by_label("Ответ семье").fill(answer)
    with kitchen.expect_navigation():
        waiting.get_by_role("button", name=re.compile("^Ответить")).click()
    expect(waiting).to_contain_text("есть ответ")
    page.reload()
    expect(page.locator("main li", has_text=words)).to_contain_text(answer)
    for home in reloaded(visitor("guardian", size).go("/")):
        told = unfold(home).get_by_role("listitem").filter(has_text=answer).first
        if told.count():
            break
    expect(told).to_contain_text("Столовая отвечает")
    with home.expect_navigation():
        told.get_by_role("link", name="Покупка").click()
    expect(home.locator("main li", has_text=words)).to_contain_text(answer)


def test_the_monitoring_reads_the_menu(visitor, demo):
    """BY-19: the kitchen's page names the files, and an independent reader opens them without signing in."""
    page = visitor("kitchen", DESK).go("/canteen/kitchen/federal")
    school = demo.ask("select id from canteen.directory_school where name = 'Школа «Набережная»'")[0][0]
    for name, cell, value in ((f"{demo.today}-sm.xlsx", "A3", "Прием пищи"), (f"tm{demo.today.year}-sm.xlsx", "E3", "7-11 лет"),
                              (f"kp{demo.today.year}.xlsx", "A3", "Месяц"), ("findex.xlsx", "A3", "№")):
        expect(page.get_by_role("link", name=re.compile(f"^{re.escape(name)}")).first).to_be_visible()
        with demo.opener().open(f"{demo.facts['address']}/canteen/food/{school}/{name}") as answer:
            sheet = openpyxl.load_workbook(io.BytesIO(answer.read())).active
        assert sheet[cell].value == value, name
