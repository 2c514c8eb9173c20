"""Paying by bank card at the acquirer's emulator, and giving it back: the whole way as people walk it."""
import base64
import json
import re
import urllib.request
import uuid

import pytest
from conftest import DESK, PASSWORD, PHONE, reloaded, sign_in
from playwright.sync_api import expect


def balance(page, child):
    """What is on the account, in kopecks."""
    return json.loads(page.request.get(f"/ledger/children/{child}/balance.json").text())["purse"]["balance"]


def trouble(demo, **what):
    """Bends the acquirer's emulator."""
    request = urllib.request.Request(demo.facts["acquirer"] + "/emulator/trouble", json.dumps(what).encode())
    urllib.request.urlopen(request, timeout=10).read()


@pytest.fixture
def acquirer(demo):
    yield lambda **what: trouble(demo, **what)
    trouble(demo, drop=0, fail=0, notify="once", hold=False, refuse=0)


def choose(page, child, roubles):
    """From the money page to the bank's."""
    page.locator(f"main a[href='/ledger/children/{child}/top-up']").click()
    page.get_by_label("Сумма").fill(roubles)
    page.get_by_role("button", name="Продолжить").click()
    page.get_by_role("button", name=re.compile("Оплатить .* картой")).click()


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_mother_pays_by_card(visitor, family, size):
    """AC-02, BY-03: she sees what she pays, pays on the bank's page, comes back, and the money is there."""
    child = family[0]["id"]
    page = visitor("guardian", size).go("/ledger/money")
    before = balance(page, child)
    choose(page, child, "150")
    expect(page.get_by_role("heading", level=1)).to_contain_text("150.00 ₽")
    page.get_by_role("button", name="Оплатить").click()
    expect(page.get_by_role("heading", name=re.compile("150\\s₽ зачислено на счёт"))).to_be_visible()
    assert balance(page, child) == before + 15_000
    page.reload()
    assert balance(page, child) == before + 15_000
    page.goto(f"/ledger/children/{child}/statement")
    expect(page.get_by_text("Пополнение банковской картой").first).to_be_visible()
    expect(page.get_by_text("···· 4477").first).to_be_visible()


def test_one_payment_through_sbp_fills_two_accounts(visitor, family):
    first, second = family[0]["id"], family[1]["id"]
    page = visitor("guardian", PHONE).go(f"/ledger/children/{first}/top-up")
    before = [balance(page, first), balance(page, second)]
    page.get_by_label("Сумма").fill("110")
    page.get_by_text("Заплатить сразу и за других детей").click()
    page.locator(f"[name='for-{second}']").fill("120")
    page.get_by_role("button", name="Продолжить").click()
    page.get_by_role("button", name="Через СБП").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("230.00 ₽")
    page.get_by_role("button", name="Оплатить").click()
    expect(page.get_by_role("heading", name=re.compile("110\\s₽ зачислено на счёт"))).to_be_visible()
    expect(page.get_by_role("heading", level=1)).to_have_text("Пополнение через СБП")
    assert [balance(page, first), balance(page, second)] == [before[0] + 11_000, before[1] + 12_000]


def test_the_saved_picture_is_the_code_on_the_page(visitor, family):
    """The browser decodes the PNG, and every pixel equals the page's drawing, which holds the sum."""
    page = visitor("guardian", PHONE).go(f"/ledger/children/{family[0]['id']}/top-up?amount=700,50")
    with page.expect_download() as saved:
        page.get_by_role("link", name="Сохранить QR-код").click()
    assert re.fullmatch(r"qr-\d{10}\.png", saved.value.suggested_filename)
    assert page.locator(".sheet-qr--pay").evaluate("""async (drawing, file) => {
        const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(file), byte => byte.charCodeAt(0))]));
        const side = drawing.viewBox.baseVal.width * 8;
        const [read, drawn] = [0, 1].map(() => new OffscreenCanvas(side, side).getContext("2d"));
        read.drawImage(picture, 0, 0);
        drawn.fillStyle = "white";
        drawn.fillRect(0, 0, side, side);
        drawn.scale(8, 8);
        drawn.fillStyle = "black";
        drawn.fill(new Path2D(drawing.querySelector(".sheet-qr-ink").getAttribute("d")));
        const [actual, expected] = [read, drawn].map(canvas => canvas.getImageData(0, 0, side, side).data);
        return actual.every((value, index) => value === expected[index]);
    }""", base64.b64encode(saved.value.path().read_bytes()).decode())


def test_a_link_with_a_sum_opens_on_the_buttons_that_pay(visitor, family):
    """An alert or a letter leads here: nothing is to be scrolled or confirmed, and the sum can still be changed."""
    page = visitor("guardian", PHONE).go(f"/ledger/children/{family[0]['id']}/top-up?amount=900")
    expect(page.get_by_role("button", name=re.compile("Оплатить 900.* картой"))).to_be_in_viewport(ratio=1)
    expect(page.get_by_role("button", name="Продолжить")).to_be_hidden()
    page.get_by_text("Изменить сумму или добавить детей").click()
    page.get_by_label("Сумма").fill("300")
    page.get_by_role("button", name="Продолжить").click()
    expect(page.get_by_role("button", name=re.compile("Оплатить 300.* картой"))).to_be_in_viewport(ratio=1)


def test_who_refuses_at_the_bank_pays_nothing(visitor, family):
    """AC-02: nothing was paid, and she can try again."""
    child = family[0]["id"]
    page = visitor("guardian").go("/ledger/money")
    before = balance(page, child)
    choose(page, child, "150")
    page.get_by_role("button", name="Отказаться").click()
    expect(page.get_by_role("heading", name="Оплата не прошла")).to_be_visible()
    expect(page.get_by_role("link", name="Попробовать ещё раз")).to_be_visible()
    assert balance(page, child) == before


def test_lost_answers_and_notifications_change_nothing(visitor, family, acquirer):
    """AC-02: the answer to the creation is lost, nobody is told of the payment, the window is closed: credited once."""
    child = family[1]["id"]
    mother = visitor("guardian")
    page = mother.go("/ledger/money")
    before = balance(page, child)
    acquirer(drop=1, notify="off")
    choose(page, child, "77")
    expect(page.get_by_role("heading", level=1)).to_contain_text("77.00 ₽")
    page.get_by_role("button", name="Оплатить").click(no_wait_after=True)
    page.wait_for_url(re.compile("/payments/"))
    page.goto("about:blank")
    page = mother.go("/ledger/money")
    for _ in range(60):
        if balance(page, child) == before + 7_700:
            break
        page.wait_for_timeout(500)
    assert balance(page, child) == before + 7_700


def test_an_accountant_gives_a_payment_back(visitor, family):
    """AC-02: found by its account, given back to the card, gone from the account once."""
    child = family[0]["id"]
    mother = visitor("guardian")
    page = mother.go("/ledger/money")
    choose(page, child, "60")
    page.get_by_role("button", name="Оплатить").click()
    expect(page.get_by_role("heading", name=re.compile("60\\s₽ зачислено на счёт"))).to_be_visible()
    before = balance(page, child)
    desk = visitor("accountant").go("/ledger/desk")
    desk.get_by_role("link", name="Платежи картой").click()
    desk.get_by_role("table").get_by_role("link").first.click()
    expect(desk.get_by_role("heading", level=1)).to_contain_text("60")
    desk.get_by_label("Почему").fill("Ошиблись ребёнком")
    desk.get_by_role("button", name="Вернуть").click()
    expect(desk.get_by_text(re.compile("60\\s₽ — возвращено на карту"))).to_be_visible()
    expect(desk.get_by_text("Всё уже возвращено.")).to_be_visible()
    assert balance(page, child) == before - 6_000
    page.goto(f"/ledger/children/{child}/statement")
    expect(page.get_by_text("Возврат на банковскую карту").first).to_be_visible()


def paid(mother, child, roubles):
    """A payment that is on the account; gives the balance after it."""
    page = mother.go("/ledger/money")
    choose(page, child, roubles)
    page.get_by_role("button", name="Оплатить").click()
    expect(page.get_by_role("heading", name=re.compile(f"{roubles}\\s₽ зачислено на счёт"))).to_be_visible()
    return balance(page, child)


def opened(accountant):
    """The latest payment, as the accountant finds it."""
    desk = accountant.go("/ledger/desk")
    desk.get_by_role("link", name="Платежи картой").click()
    desk.get_by_role("table").get_by_role("link").first.click()
    return desk


def test_what_the_bank_does_not_give_back_stays_on_the_account(visitor, family, acquirer):
    """AC-02: the bank refuses the return: the accountant reads it, the sum is free again, and the next attempt goes back, once."""
    child = family[1]["id"]
    mother, accountant = visitor("guardian"), visitor("accountant")
    before = paid(mother, child, "61")
    acquirer(refuse=1)
    desk = opened(accountant)
    desk.get_by_label("Сколько вернуть").fill("1000")
    desk.get_by_label("Почему").fill("Ошиблись ребёнком")
    desk.get_by_role("button", name="Вернуть").click()
    expect(desk.get_by_text(re.compile("Столько вернуть нельзя"))).to_be_visible()
    desk.get_by_label("Сколько вернуть").fill("61")
    desk.get_by_role("button", name="Вернуть").click()
    expect(desk.get_by_text(re.compile("61\\s₽: банк отказал"))).to_be_visible()
    assert balance(mother.page, child) == before
    # The answer to the second attempt is lost: it is asked again with the same key.
    acquirer(fail=1)
    desk.get_by_label("Почему").fill("Ошиблись ребёнком")
    desk.get_by_role("button", name="Вернуть").click()
    for page in reloaded(desk):
        if page.get_by_text(re.compile("61\\s₽ — возвращено на карту")).count():
            break
    assert balance(mother.page, child) == before - 6_100


def test_payments_that_were_begun_are_found_and_end(visitor, guardian):
    """AC-02: the answer to a creation is lost and the window closed; the payment is found where one tops up, and not begun for ever."""
    mother = guardian()
    child = mother.children[0].id
    page = visitor().page
    sign_in(page, mother.login, PASSWORD)
    for _ in range(5):
        page.goto(f"/ledger/children/{child}/top-up?amount=50")
        page.get_by_role("button", name=re.compile("Оплатить .* картой")).click()
        expect(page.get_by_role("heading", level=1)).to_contain_text("50.00 ₽")
    page.goto(f"/ledger/children/{child}/top-up?amount=50")
    page.get_by_role("button", name=re.compile("Оплатить .* картой")).click()
    expect(page.get_by_text(re.compile("По этому счёту уже ждут 5 платежей"))).to_be_visible()
    page.get_by_role("list", name="Незавершённые платежи").get_by_role("link").first.click()
    page.get_by_role("link", name=re.compile("банк")).first.click()
    page.get_by_role("button", name="Отказаться").click()
    expect(page.get_by_role("heading", name="Оплата не прошла")).to_be_visible()
    page.goto(f"/ledger/children/{child}/top-up?amount=50")
    page.get_by_role("button", name=re.compile("Оплатить .* картой")).click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("50.00 ₽")


def test_an_accountant_uploads_a_register(visitor, demo, family, tmp_path):
    """AC-04: the file as a bank's program writes it; what is no register is told beside the field, and the file is chosen again."""
    name = f"terminals-{uuid.uuid4().hex[:6]}"
    demo.run("ledger", "partners", "add", name, "--title", f"Терминалы {name[-6:]}", "--dialect", "osmp", "--from", "127.0.0.1/32")
    account = demo.ask(f"select number from ledger.meals_account where person_id = '{family[0]['id']}'")[0][0]
    register = tmp_path / "реестр 20.11.csv"
    register.write_bytes(f"txn_id;date;account;sum;payer\r\n1;20.11.2026;{account};50,00;Иванов\r\n".encode("cp1251"))
    photo = tmp_path / "фото.png"
    photo.write_bytes(b"\x89PNG\r\n\x1a\n" + bytes(range(256)))
    page = visitor("accountant").go("/ledger/desk")
    page.locator("main").get_by_role("link", name="Выписки", exact=True).click()
    page.get_by_text("Вставить строки вручную").click()
    page.get_by_label("Чья выписка").select_option(name)
    page.get_by_label("Файл выписки").set_input_files(photo)
    page.get_by_role("button", name="Сверить").click()
    expect(page.get_by_text(re.compile("Это не список: в файле нет текста"))).to_be_visible()
    expect(page.get_by_label("Чья выписка")).to_have_value(name)
    page.get_by_label("Файл выписки").set_input_files(register)
    page.get_by_role("button", name="Сверить").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Что изменит выписка")
    page.get_by_role("button", name="Загрузить", exact=True).click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Выписка загружена")
    page.locator("main").get_by_role("link", name="Выписки", exact=True).click()
    expect(page.get_by_text("реестр 20.11.csv").first).to_be_visible()
    expect(page.get_by_role("region", name="Платежи к зачислению")).to_contain_text("с верным лицевым счётом")


def test_a_refund_in_the_shops_cabinet_leaves_the_account(visitor, family, demo):
    """AC-02: somebody refunds at the acquirer; the money leaves the account, and the accountant takes note of it."""
    child = family[0]["id"]
    mother, accountant = visitor("guardian"), visitor("accountant")
    before = paid(mother, child, "63")
    bank = mother.page.context.new_page()
    bank.goto(demo.facts["acquirer"])
    bank.get_by_role("link", name="Магазин 100500").click()
    payment = bank.get_by_role("listitem").filter(has_text="63.00 ₽").first
    payment.get_by_label("Сумма возврата").fill("23")
    payment.get_by_role("button", name="Вернуть").click()
    expect(payment).to_contain_text("Возврат 23.00 ₽")
    bank.close()
    desk = accountant.go("/ledger/desk/cards")
    desk.get_by_role("link", name="Сверка с ЮKassa").first.click()
    desk.get_by_role("button", name="Сверить сейчас").click()
    difference = desk.get_by_role("listitem").filter(has_text=re.compile("Возврат в кабинете магазина: 23\\s₽"))
    for _ in reloaded(desk):
        if difference.count():
            break
    assert balance(mother.page, child) == before - 2_300
    difference.get_by_role("button", name="Принять к сведению").click()
    expect(difference).to_have_count(0)
