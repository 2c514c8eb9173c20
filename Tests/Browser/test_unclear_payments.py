"""The accountant loads a bank's statement herself, and leaves none of its payments waiting."""
import datetime
import secrets

from conftest import PHONE, fits, submit
from playwright.sync_api import expect


def statement(*payments):
    """A statement for 1C of incoming payments: number, sum, payer, purpose."""
    day = datetime.date.today() - datetime.timedelta(days=1)
    documents = "".join(
        f"СекцияДокумент=Платежное поручение\nНомер={number}\nДата={day:%d.%m.%Y}\nСумма={amount}\n"
        f"Плательщик={payer}\nНазначениеПлатежа={purpose}\nКонецДокумента\n"
        for number, amount, payer, purpose in payments)
    return f"1CClientBankExchange\nВерсияФормата=1.03\n{documents}КонецФайла\n".encode("cp1251")


def test_an_accountant_settles_a_statement(visitor, demo, guardian, tmp_path):
    """EX-9: good payments go together, a slip gets its account proposed, and the statement again credits nothing."""
    child = guardian().children[0]
    slip = child.account[:4] + str((int(child.account[4]) + 1) % 10) + child.account[5:]
    first = secrets.randbelow(800_000) + 100_000
    file = tmp_path / "kl_to_1c.txt"
    file.write_bytes(statement(
        (first, "300.00", "Громов Пётр Ильич", f"За питание, л/с {child.account}"),
        (first + 1, "200.00", "Громова Анна Олеговна", f"За обеды, л/с {slip}"),
        (first + 2, "9000.00", "ООО Ромашка", "Аренда спортивного зала")))

    def balance():
        return int(demo.ask(f"select balance from ledger.meals_account where person_id = '{child.id}'")[0][0])

    def look_at_the_file():
        page.get_by_role("link", name="Загрузить выписку").click()
        page.get_by_label("Чья выписка").select_option(label="Банк школы")
        page.get_by_label("Файл выписки").set_input_files(file)
        submit(page, "Посмотреть выписку")

    before = balance()
    accountant = visitor("accountant", size=PHONE)
    page = accountant.go("/ledger/desk/registers")
    look_at_the_file()
    submit(page, "Загрузить")

    accountant.go("/ledger/desk")
    page.get_by_role("link", name="Невыясненные платежи").click()
    expect(page.get_by_text("Громова Анна Олеговна")).to_be_visible()
    fits(page)
    submit(page, "Зачислить все")
    expect(page.get_by_role("status").filter(has_text="Зачислено платежей")).to_be_visible()
    assert balance() == before + 30_000

    page.get_by_role("link", name=str(first + 1)).click()
    proposal = page.get_by_role("listitem").filter(has_text="одной опечаткой").filter(
        has=page.locator(f"input[value='{child.account}']"))
    expect(proposal).to_be_visible()
    fits(page)
    proposal.get_by_role("button").click()
    expect(page.get_by_role("status").filter(has_text="зачислен на счёт")).to_be_visible()

    accountant.go("/ledger/desk/registers")
    page.get_by_role("link", name=str(first + 2)).click()
    page.get_by_text("Платёж не за наших учеников").click()
    submit(page, "Отметить: не наш")
    expect(page.get_by_role("status").filter(has_text="не относится к счетам учеников")).to_be_visible()

    accountant.go("/ledger/desk/registers")
    look_at_the_file()
    expect(page.get_by_role("button", name="Загрузить", exact=True)).to_have_count(0)
    assert balance() == before + 50_000

    accountant.go("/ledger/desk/registers")
    page.get_by_role("link", name="Найти и исправить платёж").click()
    page.get_by_label("Счёт или ИДН").fill(child.account)
    submit(page, "Найти")
    page.get_by_role("link", name=str(first + 1)).click()
    with page.expect_popup() as owner:
        page.get_by_role("link", name="Показать имя").first.click()
    expect(owner.value.get_by_text(child.account)).to_be_visible()
    owner.value.close()
    page.get_by_role("link", name="Перенести или разделить").click()
    fits(page)
    page.get_by_text("Платёж не надо было зачислять").click()
    submit(page, "Снять со счетов")
    page.get_by_label("Причина").fill("Платёж за ученика другой школы")
    submit(page, "Исправить зачисление")
    assert balance() == before + 30_000


def test_a_clean_statement_takes_three_presses(visitor, demo, guardian, tmp_path):
    """EX-9: the accountant chooses the file on her first page, loads it and credits its payments."""
    child = guardian().children[0]
    file = tmp_path / "kl_to_1c.txt"
    file.write_bytes(statement((secrets.randbelow(800_000) + 100_000, "170.00", "Громов Пётр Ильич", f"л/с {child.account}")))
    balance = f"select balance from ledger.meals_account where person_id = '{child.id}'"
    before = int(demo.ask(balance)[0][0])

    page = visitor("accountant", size=PHONE).go("/ledger/desk")
    fits(page)
    page.get_by_label("Выписка банка школы").set_input_files(file)
    page.wait_for_url("**/register-lists/*")
    submit(page, "Загрузить")
    submit(page, "Зачислить все")
    expect(page.get_by_role("status").filter(has_text="Зачислено платежей")).to_be_visible()
    assert int(demo.ask(balance)[0][0]) == before + 17_000
