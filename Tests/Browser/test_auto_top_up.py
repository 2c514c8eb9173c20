"""Automatic top-up on a telephone, at the acquirer's emulator."""
import json
import re

from conftest import PASSWORD, PHONE, body, fits, letters_to, sign_in, wait_for
from playwright.sync_api import expect

REACHED = """exists (
    select from notifier.contact c where c.person_id = p.id and c.email_from_school and c.email <> '')"""


def letter(demo, address, words):
    """The newest letter with these words in its subject, as soon as there is one."""
    return wait_for(lambda: next((one for one in letters_to(demo, address) if words in one["Subject"]), None), words)


def test_a_mother_sets_up_automatic_top_up(visitor, guardian, demo):
    """She agrees and links her card, is warned, debited and told, and stops it with one press from the letter."""
    mother = guardian(1, where=REACHED)
    child = mother.children[0].id
    address = demo.ask(f"select email from notifier.contact where person_id = '{mother.id}'")[0][0]
    # The test runs at any hour.
    demo.ask(f"""
        insert into notifier.alert_reader (person_id, quiet_from, quiet_until) values ('{mother.id}', '00:00', '00:00')
        on conflict (person_id) do update set quiet_from = '00:00', quiet_until = '00:00'""")
    page = visitor(size=PHONE).page
    sign_in(page, mother.login, PASSWORD)
    page.goto("/ledger/money")

    def balance():
        return json.loads(page.request.get(f"/ledger/children/{child}/balance.json").text())["purse"]["balance"]

    before = balance()
    page.get_by_role("link", name="Автопополнение").click()
    fits(page)
    page.get_by_label("Когда на счёте меньше").fill("15000")
    page.get_by_label("Пополнять на").fill("700")
    page.get_by_role("button", name="Продолжить").click()
    expect(page.get_by_text(re.compile("мы списываем 700\\s₽"))).to_be_visible()
    fits(page)
    page.get_by_label("Даю согласие на списания").check()
    page.get_by_role("button", name="Включить автопополнение").click()
    page.get_by_role("button", name="Привязать", exact=True).click()
    expect(page.get_by_role("heading", name="Автопополнение включено")).to_be_visible()
    fits(page)

    warning = letter(demo, address, "втопополнение спишет 700")
    assert balance() == before
    # Three hours pass.
    wait_for(lambda: demo.ask(f"""
        with due as (
            update ledger.auto_debit set due_at = now(), next_at = now()
            where by_id = '{mother.id}' and state = 'warned' returning id)
        select id from due"""), "Ledger hears of the warning")
    letter(demo, address, "втопополнение списало 700")
    assert balance() == before + 70_000

    page.goto(re.search(r"https://\S+/auto-top-up", body(warning, "plain")).group(0))
    expect(page.get_by_text(re.compile("700\\s₽, списано"))).to_be_visible()
    page.get_by_role("button", name="Отключить автопополнение").click()
    expect(page.get_by_text("Автопополнение отключено. Вы его отключили.")).to_be_visible()
    fits(page)
