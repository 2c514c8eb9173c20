"""A cashier's break: a queue of cards, a teacher, coins, slips, and a network that goes."""
import re
import uuid

import pytest
from conftest import DESK, PHONE, fits, submit, wait_for
from playwright.sync_api import expect

NAMED = "select id from canteen.directory_school where name = 'Школа «Набережная»'"
CARD = "upper(lpad(to_hex(c.value), 10, '0'))"
#: A card that is known by all its 40 bits, so that it fits no other.
WHOLE_CARD = "c.status = 'active' and c.valid_until is null and c.mask = 1099511627775 and to_hex(c.value) ~ '[a-f]'"


def hungry(demo, count):
    """Pupils as (id, surname, card) who can pay a lunch, have had none today, and have nothing that stops a queue."""
    found = demo.ask(f"""
        select distinct on (p.id) p.id, n.surname, {CARD} from canteen.directory_pupil p
        join canteen.directory_person n on n.id = p.id and not n.ended
        join canteen.directory_class k on k.id = p.class_id and k.grade >= 5
        join canteen.account_hint h on h.person_id = p.id
        join canteen.known_card c on c.person_id = p.id and {WHOLE_CARD}
        where p.school_id = ({NAMED}) and not p.ended and h.is_open
            and h.balance_kopecks - h.held_kopecks > 30000 and h.daily_limit_kopecks is null
            and p.roster_number <> all(array{demo.facts["family"]})
            and not exists (select from canteen.diet d where d.person_id = p.id)
            and not exists (select from canteen.ban b where b.person_id = p.id)
            and not exists (
                select from canteen.sale s where s.person_id = p.id and s.day = '{demo.today}' and s.meal <> 'buffet'
                    and s.state in ('pending', 'completed'))
        order by p.id limit {count}""")
    assert len(found) == count
    return found


def read(page, card):
    """A reader types the number and Enter, faster than any hand and wherever the focus is."""
    page.evaluate("""(card) => {
        const field = document.activeElement;
        if (field.matches("[data-card] input, [data-find] input")) {
            field.value = card;
            return field.form.requestSubmit();
        }
        for (const key of [...card, "Enter"])
            field.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, cancelable: true }));
    }""", card)


def opened(cashier):
    page = cashier.go("/canteen/till")
    expect(page.locator("[data-ready]")).to_be_visible()
    return page


def switch_on(page):
    page.get_by_label("Что продаётся сразу по карте").select_option("lunch")
    page.get_by_role("button", name="Приложил и пошёл").click()


def button(page, start):
    return page.get_by_role("button", name=re.compile(f"^{start}")).first


def cash_sales(demo):
    [[count]] = demo.ask(f"select count(*) from canteen.cash_sale where undone_at is null and school_id = ({NAMED})")
    return int(count)


def test_a_cashier_serves_thirty_children_a_teacher_and_a_child_with_coins(visitor, demo):
    """Thirty-one lunches take the two presses that choose the meal; the coins take a tile, a sum and Enter."""
    children = hungry(demo, 30)
    [teacher] = demo.ask(f"""
        select n.id, n.surname, {CARD}, h.account_number, h.school_id from canteen.directory_person n
        join canteen.account_hint h on h.person_id = n.id and h.is_open and h.school_id = ({NAMED})
        join canteen.known_card c on c.person_id = n.id and {WHOLE_CARD}
        where not n.is_pupil and not n.ended and not exists (select from canteen.sale s where s.person_id = n.id)
        order by n.id limit 1""")
    demo.send(
        demo.signed_in("accountant"), f"/ledger/schools/{teacher[4]}/staff-accounts/{teacher[3]}/top-ups",
        {"id": str(uuid.uuid4()), "amount": "500", "receipt": uuid.uuid4().hex[:8]})
    cashier = visitor("cashier")
    # Every press of a hand, across pages; the reader's keys are not trusted events.
    cashier.context.add_init_script("""
        for (const kind of ["pointerdown", "keydown"]) addEventListener(kind, (event) => {
            if (event.isTrusted) sessionStorage.presses = Number(sessionStorage.presses || 0) + 1;
        }, true);""")
    page = opened(cashier)
    before = cash_sales(demo)
    page.get_by_label("Что продаётся сразу по карте").click()
    switch_on(page)
    for _, surname, card, *_ in [*children, teacher]:
        read(page, card)
        read(page, card)
        expect(page.locator("[data-paid]")).to_contain_text(re.compile(f"{surname}.*Обед.*Оплачено"))
    expect(page.locator("[data-paid]")).to_contain_text("сотрудник")
    assert page.evaluate("Number(sessionStorage.presses)") == 2

    with page.expect_navigation():
        page.keyboard.press("F2")
    button(page, "Чай с лимоном").click()
    page.keyboard.press("F2")
    page.keyboard.type("50")
    expect(page.locator(".after:visible")).to_contain_text("Сдача")
    with page.expect_navigation():
        page.keyboard.press("Enter")
    expect(page.locator("[data-paid]")).to_contain_text(re.compile("Оплачено наличными.*Сдача"))
    assert page.evaluate("Number(sessionStorage.presses)") == 2 + 6

    buyers = [one[0] for one in [*children, teacher]]
    assert demo.ask(f"""
        select count(*), count(distinct s.person_id) from canteen.sale s
        join ledger.charge c on c.sale_id = s.id and c.state = 'posted'
        where s.person_id = any(array{buyers}::uuid[]) and s.day = '{demo.today}' and s.meal = 'lunch'
            and s.state = 'completed'""") == [["31", "31"]]
    assert cash_sales(demo) == before + 1
    wait_for(lambda: not demo.ask("""
        select 1 from canteen.cash_sale s
        where not exists (select from ledger.cash_movement m where m.sale_id = s.id)"""), "the cash is booked")

    # The first child of the queue can still be taken back.
    page.get_by_text("Отмена продажи").first.click()
    with page.expect_navigation():
        page.locator(f"[data-person='{buyers[0]}'] button").first.click()
    expect(page.locator("[data-paid]")).to_contain_text("деньги")

    page = cashier.go("/canteen/till/shift")
    [[taken]] = demo.ask(f"""
        select sum(amount_kopecks) from canteen.cash_sale
        where day = '{demo.today}' and undone_at is null
            and sold_by = (select sold_by from canteen.sale where person_id = '{teacher[0]}')""")
    page.get_by_label("Размен в начале смены").fill("500")
    page.get_by_label("Сейчас в ящике").fill(f"{500 + int(taken) / 100:.2f}")
    submit(page, "Записать пересчёт")
    expect(page.get_by_text("С продажами сходится")).to_be_visible()
    page = visitor("accountant").go("/canteen/sales")
    for row in ("в том числе сотрудникам", "Наличными"):
        expect(page.get_by_role("rowheader", name=row, exact=True)).to_be_visible()


@pytest.mark.parametrize("is_offline", [False, True], ids=["online", "offline"])
def test_the_next_card_asks_before_it_drops_a_bill(visitor, demo, is_offline):
    first, second = hungry(demo, 2)
    page = opened(visitor("cashier", PHONE))
    if is_offline:
        page.evaluate("dispatchEvent(new Event('offline'))")
    read(page, first[2])
    expect(page.locator(".tile:focus")).to_be_visible()
    button(page, "Чай с лимоном").click()
    fits(page)
    question = page.get_by_role("dialog")
    for answer, stays in (("Вернуться к покупке", first), ("Сбросить и принять новую карту", second)):
        read(page, second[2])
        expect(question).to_contain_text(first[1])
        # The reader's Enter presses none of its buttons.
        read(page, second[2])
        question.get_by_role("button", name=answer).click()
        expect(question).to_be_hidden()
        expect(page.locator(".buyer h2:visible")).to_contain_text(stays[1])
    expect(page.locator(".pay:visible")).to_be_disabled()


def test_scans_cash_and_undoings_go_on_without_a_network(visitor, demo):
    """BY-01: a sale from before the outage is returned, one from within it is never charged, and the others are once."""
    earlier, slip, eater = hungry(demo, 3)
    cashier = visitor("cashier", DESK)
    page = opened(cashier)
    before = cash_sales(demo)
    switch_on(page)
    read(page, earlier[2])
    expect(page.locator("[data-paid]")).to_contain_text(earlier[1])
    sale = page.locator("[data-sale]").first.get_attribute("data-sale")
    wait_for(lambda: page.evaluate("(id) => caches.match(`/canteen/till/sent/${id}`).then(Boolean)", sale), "it is kept")
    cashier.context.set_offline(True)
    away, done = page.locator("[data-away]"), page.locator("[data-away] [data-done]")
    expect(away).to_be_visible()

    def take_back(place):
        away.get_by_text("Отмена продажи").click()
        away.get_by_role("button", name=re.compile("^Отменить продажу")).nth(place).click()

    for _, surname, card in (slip, eater):
        read(page, card)
        expect(done).to_contain_text(re.compile(f"{surname}.*Обед"))
    read(page, slip[2])
    expect(away.get_by_role("alert").filter(has_text="Второй раз не продано")).to_be_visible()
    page.keyboard.press("Escape")
    expect(page.get_by_text("Продаж и отмен в очереди на отправку: 2")).to_be_visible()
    for count, child in ((3, slip), (4, earlier)):
        take_back(1)
        expect(done).to_contain_text(re.compile(f"Отменено без сети: .*{child[1]}"))
        expect(page.get_by_text(f"Продаж и отмен в очереди на отправку: {count}")).to_be_visible()
    for count in (5, 6):
        page.keyboard.press("F2")
        button(page, "Чай с лимоном").click()
        page.get_by_label("Получено").last.fill("100")
        page.keyboard.press("Control+Enter")
        expect(done).to_contain_text("Сдача")
        expect(page.get_by_text(f"Продаж и отмен в очереди на отправку: {count}")).to_be_visible()
    take_back(0)
    expect(done).to_contain_text("Верните наличными")

    cashier.context.set_offline(False)
    expect(page.get_by_text("Сеть снова есть, всё отправлено")).to_be_visible()

    def state(child):
        return demo.ask(f"""
            select state, exists (select from canteen.attempt a where a.sale_id = s.id) from canteen.sale s
            where person_id = '{child[0]}' order by received_at desc limit 1""")[0]

    ends = [["undone", "t"], ["undone", "f"], ["completed", "t"]]
    wait_for(lambda: [state(child) for child in (earlier, slip, eater)] == ends, "all three have ended")
    assert cash_sales(demo) == before + 1
    cashier.complaints[:] = [said for said in cashier.complaints if "net::ERR" not in said]


@pytest.mark.parametrize("is_offline", [False, True], ids=["online", "offline"])
def test_too_little_cash_is_typed_anew_and_buys_one_portion(visitor, demo, is_offline):
    page = opened(visitor("cashier"))
    if is_offline:
        page.evaluate("dispatchEvent(new Event('offline'))")
    page.locator("[data-guest]:visible").click()
    expect(page.locator(".tile:focus")).to_be_visible()
    button(page, "Чай с лимоном").click()
    page.keyboard.press("F2")
    page.keyboard.type("1")
    page.keyboard.press("Enter")
    expect(page.get_by_role("alert").filter(has_text="Наличных не хватает")).to_be_visible()
    expect(page.locator("[data-given]:visible")).to_be_focused()
    page.keyboard.type("50")
    expect(page.locator("[data-given]:visible")).to_have_value("50")
    expect(page.locator(".after:visible")).to_contain_text("Сдача")
    expect(button(page, "Чай с лимоном")).to_contain_text("×1")


def test_a_card_right_behind_an_unknown_one_asks(visitor, demo):
    """Or the child with the unknown card would walk off behind the next child's «paid»."""
    [(_, surname, card)] = hungry(demo, 1)
    page = opened(visitor("cashier"))
    switch_on(page)
    # The clock stands, so the card is right behind however slow the machine is.
    page.evaluate("() => { const moment = Date.now(); Date.now = () => moment; }")
    read(page, "04AABBCCDD")
    expect(page.locator("[data-till] .wrong")).to_be_visible()
    read(page, card)
    question = page.get_by_role("dialog")
    expect(question).to_contain_text("такой карты ни у кого нет")
    question.get_by_role("button", name="Сбросить и принять новую карту").click()
    expect(page.locator("[data-paid]")).to_contain_text(surname)


def test_a_card_that_is_read_while_a_bill_is_dropped_is_whole(visitor, demo):
    first, second = hungry(demo, 2)
    page = opened(visitor("cashier"))
    read(page, first[2])
    expect(page.locator(".tile:focus")).to_be_visible()
    page.keyboard.press("Escape")
    page.keyboard.type(second[2][:4])
    expect(page.locator("[data-bill]")).to_have_count(0)
    page.keyboard.type(second[2][4:])
    page.keyboard.press("Enter")
    expect(page.locator(".buyer h2:visible")).to_contain_text(second[1])


def test_a_tile_that_is_tapped_before_the_modules_have_come_counts_once(visitor):
    page, held = visitor("cashier").page, []
    page.route("**/till-page.*.js", lambda route: route.continue_() if held else held.append(route))
    page.goto("/canteen/till?cash=1", wait_until="commit")
    button(page, "Чай с лимоном").click()
    held[0].continue_()
    expect(button(page, "Чай с лимоном")).to_contain_text("×1")
