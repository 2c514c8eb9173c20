"""The accountant's month of meals (SM-6, SM-7, SM-12)."""
import re
import subprocess

import openpyxl
import pytest
from conftest import DESK, PHONE, fits, reloaded, submit
from playwright.sync_api import expect


def saved(page, name, folder):
    """Downloads the file behind a link."""
    with page.expect_download() as download:
        page.get_by_role("link", name=name, exact=True).click()
    path = folder / download.value.suggested_filename
    download.value.save_as(path)
    return path


def printed(path):
    return " ".join(subprocess.run(["pdftotext", "-layout", path, "-"], capture_output=True, text=True, check=True).stdout.split())


def total(path, title):
    """The numbers of the first sheet's last row that begins so."""
    rows = [row for row in openpyxl.load_workbook(path).worksheets[0].iter_rows(values_only=True) if str(row[0]).startswith(title)]
    return [cell for cell in rows[-1] if isinstance(cell, (int, float))]


@pytest.mark.provokes("503 in a browser .*/month/steps")
def test_steps_are_called_missing_only_after_their_request_fails(visitor):
    page = visitor("accountant", DESK).go("/ledger/desk")
    page.route("**/month/steps*", lambda route: route.fulfill(status=503, body=""))
    page.get_by_role("link", name="Месяц", exact=True).first.click()
    missing = page.get_by_text("Проверка пока не загрузилась")
    expect(page.locator(".month-steps [aria-busy]")).to_have_count(0)
    expect(missing).to_be_visible()
    for step in ("Сверка с учётом", "Компенсация на дому"):
        expect(page.locator(".month-steps").get_by_role("link", name=step)).to_be_visible()
    page.locator(".month-steps > [data-fragment]").evaluate("place => place.setAttribute('aria-busy', 'true')")
    expect(missing).to_be_hidden()
    expect(page.get_by_text("Идёт проверка")).to_be_visible()


def test_from_the_first_of_the_month_to_the_signed_papers(visitor, tmp_path):
    """SM-6, SM-7, SM-12, D-05: she looks, names who signs, closes, and has papers that agree; the director prints them with names."""
    page = visitor("accountant", DESK).go("/ledger/desk")
    page.get_by_role("link", name="Месяц", exact=True).first.click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Питание за месяц")
    shown = page.request.get(page.url, headers={"accept": "application/json"}).json()
    if not shown["kopecks"]:
        pytest.skip("the demo served no meals in the last month")
    expect(page.get_by_role("link", name="Сверка с учётом")).to_be_visible()

    # A month closes for good: on a demo that is used again, only its papers are read.
    if "closed" not in shown:
        page.get_by_role("link", name="Проверка перед закрытием").click()
        expect(page.locator("main")).to_contain_text("Питались, хотя отсутствовали весь день")
        page.locator("main").get_by_role("link", name="Питание за месяц").click()
        page.locator("#signers summary").click()
        for label, text in (("Директор", "И. П. Соколова"), ("Главный бухгалтер", "О. Н. Белова"), ("Телефон исполнителя", "звоните")):
            page.get_by_label(label).fill(text)
        submit(page, "Сохранить")
        expect(page.get_by_label("Телефон исполнителя")).to_have_attribute("aria-invalid", "true")
        page.get_by_label("Телефон исполнителя").fill("8 (495) 123-45-67")
        submit(page, "Сохранить")
        page.get_by_text("Закрыть месяц", exact=True).click()
        submit(page, "Закрыть окончательно", within="body")
    expect(page.get_by_role("status").filter(has_text="Месяц закрыт")).to_be_visible()

    report = printed(saved(page, "Отчёт о льготном питании, PDF", tmp_path))
    assert all(words in report for words in ("Соколова", "Белова", "123-45-67", shown["month"][:4])) and "не закрыт" not in report
    *_, days, claimed = total(saved(page, "Отчёт о льготном питании, XLSX", tmp_path), "Итого")
    assert days > 0 and round(claimed * 100) == shown["budget"]["amount"]
    assert "Акт" in printed(saved(page, "Акт поставщика, PDF", tmp_path))
    assert "Директор" in printed(saved(page, "Компенсация на дому, PDF", tmp_path))

    page.get_by_role("link", name="Табели классов", exact=True).click()
    for _ in reloaded(page):
        if not page.get_by_text("Месяц не закрыт").count():
            break
    expect(page.get_by_text("Табели сходятся с учётом до копейки")).to_be_visible()
    _, sheet_days, _, budget, *_ = total(saved(page, "XLSX", tmp_path), "Всего")
    assert (sheet_days, budget) == (days, claimed)
    page.get_by_role("rowheader").get_by_role("link").first.click()
    sheet = page.url
    page.get_by_role("link", name=re.compile(r"^\d{10}$")).first.click()
    expect(page.get_by_role("cell", name=re.compile("^бюджет")).first).to_be_visible()

    director = visitor("director", PHONE).go(sheet)
    pupil = director.get_by_role("rowheader").get_by_role("link").first.inner_text()
    fits(director)
    named = printed(saved(director, "PDF", tmp_path))
    assert pupil.split()[0] in named and "Классный руководитель" in named and not re.search(r"\d{10}", named)
    assert "Бухгалтер" not in named
