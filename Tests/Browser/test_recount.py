"""A document that comes late: from the deputy head's form to the family's statement."""
import re

import pytest
from conftest import DESK, PHONE, fits, reloaded, submit, wait_for
from playwright.sync_api import expect

SCHOOL = "(select id from canteen.directory_school where name = 'Школа «Набережная»')"


def close_last_month(demo):
    """Closes the last month unless it is closed already, as it is after test_month.py."""
    [[school]] = demo.ask(f"select {SCHOOL}")
    accountant, address = demo.signed_in("accountant"), f"/ledger/schools/{school}/month"
    shown = demo.send(accountant, address)
    if shown["kopecks"] and "closed" not in shown:
        # test_month.py looks for these in the closed month's papers.
        demo.send(accountant, f"{address}/signers", {
            "head": "И. П. Соколова", "chief-accountant": "О. Н. Белова", "author": "О. Н. Белова", "telephone": "8 (495) 123-45-67"})
        demo.send(accountant, f"{address}/closing", {"month": shown["month"]})


@pytest.mark.parametrize("is_closed", [False, True], ids=["open month", "closed month"])
def test_a_late_document_is_recounted(visitor, demo, is_closed):
    """SM-3, SM-12: her first page and an open month's check name it; one press repays the family, not the supplier."""
    if is_closed:
        close_last_month(demo)
    lunches = demo.ask(f"""
        select s.person_id, s.school_id, s.day, s.id from canteen.sale s
        join canteen.directory_pupil p on p.id = s.person_id join canteen.directory_class c on c.id = p.class_id
        where s.school_id = {SCHOOL} and s.state = 'completed' and s.undone_because is null and s.class_id is not null
            and c.grade >= 5 and s.meal = 'lunch' and s.portions is not null and s.amount_kopecks >= 8200
            and s.budget_kopecks + s.subsidy_kopecks = 0
            and not exists (select from canteen.meal_entitlement e where e.person_id = s.person_id)
            and not exists (select from canteen.known_refund r where r.person_id = s.person_id)
            and not exists (select from canteen.sale o where o.person_id = s.person_id and o.day = s.day and o.id <> s.id)
            and {is_closed} = exists (
                select from ledger.closed_month m where m.school_id = s.school_id and m.month >= date_trunc('month', s.day))
        order by s.day desc, s.person_id desc limit 1""")
    # On a month's first school day the open month has no such lunch yet, and no meals were served in a summer month.
    if not lunches:
        pytest.skip(f"no family has paid for a lunch in {'a closed' if is_closed else 'an open'} month")
    [[child, school, day, sale]] = lunches
    [[number]] = demo.ask(f"select number from ledger.meals_account where person_id = '{child}'")
    day = str(day)

    page = visitor("deputyHead", DESK).go("/canteen/categories")
    page.get_by_role("link", name="Малоимущие семьи", exact=True).click()
    page.get_by_text("Добавить ребёнка").click()
    form = page.locator("form", has=page.get_by_label("Ученик"))
    form.get_by_label("Ученик").select_option(child)
    form.get_by_label("Документ", exact=True).fill("Справка")
    for field in ("from", "until"):
        form.locator(f"[name={field}]").fill(day)
    form.locator("[name=until]").blur()
    expect(form).to_contain_text("Затронуто списаний за питание: 1")
    submit(page, "Назначить категорию")

    accountant = visitor("accountant", PHONE)
    page = accountant.go("/ledger/desk")
    waiting = page.get_by_role("link", name=re.compile("нужно пересчитать питание"))
    for _ in reloaded(page):
        if waiting.count():
            break
    if is_closed:
        waiting.click()
    else:
        expect(waiting).to_be_visible()
        page = accountant.go(f"/canteen/schools/{school}/month/checks?month={day[:7]}")
        page.locator("#unclaimed").evaluate("part => part.open = true")
        expect(page.locator("#unclaimed")).to_contain_text(number)
        page.locator("#unclaimed").get_by_role("link", name="Пересчитать").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Перерасчёт питания")
    row = page.locator("li").filter(has=page.locator(f"a[href*='{child}']"))
    for _ in reloaded(page):
        if row.count():
            break
    if is_closed:
        expect(page.get_by_text("Закрытые месяцы не меняются")).to_be_visible()
    group = page.locator("details.fold").filter(has=page.locator(f"a[href*='{child}']"))
    group.evaluate("part => part.open = true")
    expect(group).to_contain_text("действует льгота")
    expect(row).to_contain_text("семье вернётся 82")
    effect = group.locator("[data-effect]").last
    before = effect.inner_text()
    row.get_by_role("checkbox").uncheck()
    expect(effect).not_to_have_text(before)
    row.get_by_role("checkbox").check()
    expect(effect).to_contain_text("Семьям вернётся")
    fits(page)
    group.get_by_label("Причина исправления").fill("Справку принесли позже")
    group.get_by_role("button", name="Применить решение").click()
    expect(row).to_have_count(0)
    expect(page.locator("main")).to_contain_text("Справку принесли позже")

    moved = demo.ask(f"""
        select a.kind || ' ' || e.amount from ledger.charge k join ledger.correction c on c.about_id = k.id
        join ledger.entry e on e.transfer_id = c.id join ledger.account a on a.id = e.account_id
        where k.sale_id = '{sale}' order by 1""")
    assert moved == [["meals 8200"], ["municipality -8200"]]
    if is_closed:
        page = accountant.go(f"/ledger/schools/{school}/act?month={demo.today:%Y-%m}#all-rations")
        expect(page.get_by_role("row").filter(has_text="Корректировка за").first).to_contain_text(re.compile(r"по цене\s\d"))
        fits(page)
    page = accountant.go(f"/ledger/children/{child}/statement")
    expect(page.locator("main")).to_contain_text("Перерасчёт питания за")
    expect(page.get_by_role("listitem").filter(has_text="поступления")).to_be_visible()
    wait_for(lambda: demo.ask(f"select 1 from canteen.known_correction where sale_id = '{sale}'"), "the sheet has it")
    wait_for(lambda: demo.ask(f"select 1 from notifier.notice where child_id = '{child}' and facts ? 'causes'"), "the family is told")
