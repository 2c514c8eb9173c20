"""The supplier's act and a payment to him; the kitchen's cycle."""
import random
import re
import uuid
from pathlib import Path

from conftest import PHONE, fits, submit
from playwright.sync_api import expect

DETAILS = {
    "Наименование": "ООО «Школьный обед»", "ИНН": "0001 000 010", "КПП": "770701001",
    "Расчётный или казначейский счёт": "40702.810.9.3800.0012345", "БИК": "044525225", "Банк": "ПАО Сбербанк", "Город банка": "г. Москва",
    "Корреспондентский счёт": "30101810400000000225"}


def test_the_accountant_goes_from_the_act_to_a_payment_order_and_reverses_the_payment(visitor):
    """SM-11, EX-9: the act is the settlement's sum, and a recorded payment has its file for the bank until it is reversed."""
    page = visitor("accountant", PHONE).go("/ledger/settlement")
    due = page.locator(".sums a").first
    roubles = re.sub(r"\D", "", due.inner_text().split(",")[0])
    due.click()
    assert re.sub(r"\D", "", page.locator(".sums b").last.inner_text().split(",")[0]) == roubles
    page.get_by_role("link", name="Оплата поставщику").click()
    payments = page.url
    page.get_by_role("link", name="Реквизиты").click()
    for side in ["Поставщик", "Плательщик"]:
        page.get_by_role("link", name=side, exact=True).click()
        for label, text in DETAILS.items():
            page.get_by_label(label, exact=True).fill(text)
        submit(page, "Сохранить")
        expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()

    page.goto(payments)
    page.locator("#pay").evaluate("fold => fold.open = true")
    number = str(random.randrange(1000, 9999))
    page.locator("#pay").get_by_label("Сумма").fill("1 200 руб")
    page.locator("#pay").get_by_label("Номер платёжного поручения").fill(f"№ {number}")
    submit(page, "Записать платёж")
    with page.expect_download() as download:
        page.get_by_role("link", name="Скачать поручение для 1С").click()
    order = Path(download.value.path()).read_text(encoding="cp1251").splitlines()
    assert f"Номер={number}" in order
    assert "Сумма=1200.00" in order
    page.locator("#reversal summary").click()
    page.get_by_label("Почему").fill("Проверка")
    submit(page, "Сторнировать платёж")
    expect(page.get_by_text("Сторнировано")).to_be_visible()
    expect(page.get_by_role("link", name="Скачать поручение для 1С")).to_have_count(0)


def test_the_kitchen_writes_a_cycle_for_another_age_group_and_deletes_it(visitor):
    ration = f"Продлёнка {uuid.uuid4().hex[:4]}"
    page = visitor("kitchen", PHONE).go("/canteen/kitchen")
    page.get_by_role("link", name="Цикличное меню").click()
    page.locator("#another").evaluate("fold => fold.open = true")
    page.locator("#another").get_by_label("Рацион").fill(ration)
    submit(page, "Начать цикличное меню")
    cycle = page.url
    page.get_by_role("link", name="Вторник").click()
    page.locator("[name=dish-0]").fill("Запеканка с изюмом")
    page.locator("[name=price-0]").fill("48,50")
    submit(page, "Сохранить")
    expect(page.get_by_role("status").filter(has_text="Сохранено в цикличном меню")).to_be_visible()
    page.goto(cycle)
    expect(page.get_by_text("Запеканка с изюмом")).to_be_visible()
    fits(page)
    page.locator("#delete summary").click()
    submit(page, "Удалить", within="body")
    expect(page.get_by_role("link", name=ration)).to_have_count(0)
