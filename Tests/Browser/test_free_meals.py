"""Free meals: from the deputy head's form to the till, with the network and without."""
import re

import pytest
from conftest import DESK, PHONE, submit, wait_for
from playwright.sync_api import expect


@pytest.mark.parametrize("is_offline", [False, True], ids=["online", "offline"])
def test_a_child_without_money_gets_his_free_lunch(visitor, demo, is_offline):
    """SM-1, SM-5: the deputy head enters a document, and the till sells that child his lunch although he may spend nothing."""
    child, code, name = demo.ask(f"""
        select p.id, p.pupil_code, n.surname || ' ' || n.given_name from canteen.directory_pupil p
        join canteen.directory_class c on c.id = p.class_id join canteen.directory_person n on n.id = p.id
        where c.grade = 9 and p.school_id = (select id from canteen.directory_school where name = 'Школа «Набережная»')
            and not exists (select from canteen.meal_entitlement e where e.person_id = p.id)
            and not exists (select from canteen.sale s where s.person_id = p.id and s.day = '{demo.today}')
        order by p.id limit 1""")[0]
    page = visitor("deputyHead", PHONE if is_offline else DESK).go("/canteen/categories")
    page.get_by_role("link", name="Дети с ОВЗ", exact=True).click()
    page.get_by_text("Добавить ребёнка").click()
    page.get_by_label("Ученик").select_option(child)
    page.get_by_label("Документ", exact=True).fill("Заключение ПМПК")
    submit(page, "Назначить категорию")
    expect(page.get_by_role("status").filter(has_text=name)).to_contain_text("бессрочно")

    # What the till has last heard of his account.
    demo.ask(f"update canteen.account_hint set balance_kopecks = -20000, daily_limit_kopecks = 0 where person_id = '{child}'")
    before = demo.ask(f"select balance from ledger.meals_account where person_id = '{child}'")
    cashier = visitor("cashier")
    page = cashier.go("/canteen/till")
    wait_for(lambda: page.evaluate("Number(localStorage.getItem('till')) > 0"), "the till is kept")
    if is_offline:
        page.evaluate("dispatchEvent(new Event('offline'))")
        page.get_by_label("Кто покупает").fill(code)
        page.keyboard.press("Enter")
    else:
        page.goto(f"/canteen/till?person={child}")
    page.get_by_role("button", name=re.compile("^Обед")).first.click()
    expect(page.locator(".after:visible")).to_have_text([re.compile("Платит бюджет")])
    page.get_by_role("button", name=re.compile("^Продать" if is_offline else "^Оплатить")).click()
    wait_for(lambda: demo.ask(f"""
        select 1 from canteen.sale where person_id = '{child}' and day = '{demo.today}' and state = 'completed'
            and budget_kopecks = amount_kopecks and portions -> 0 ->> 'ration' = 'ОВЗ'"""), "the budget has paid")
    assert demo.ask(f"select balance from ledger.meals_account where person_id = '{child}'") == before


def test_a_pasted_list_is_previewed(visitor, demo):
    """SM-3: rows copied from a spreadsheet need no file."""
    [[name]] = demo.ask("""
        select n.surname || ' ' || n.given_name || ' ' || coalesce(n.patronymic, '') from canteen.directory_person n
        join canteen.directory_class c on c.id = n.class_id where n.is_pupil and c.grade = 8 and not n.ended
            and c.school_id = (select id from canteen.directory_school where name = 'Школа «Набережная»') order by n.id limit 1""")
    page = visitor("deputyHead").go("/canteen/categories")
    page.get_by_role("link", name="Загрузить список льготников").click()
    page.get_by_role("combobox", name="Категория").select_option(label="Малоимущие семьи")
    page.get_by_text("Вставить список вместо файла").click()
    page.locator("#pasted").fill(f"ФИО\tДокумент\tНомер\n{name}\tСправка\t№ 7741")
    with page.expect_navigation():
        page.locator("main .btn--main").click()
    expect(page.locator("section", has=page.locator("#sample"))).to_contain_text("7741")
