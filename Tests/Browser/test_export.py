"""A school takes its data away."""
import csv
import io
import zipfile

from playwright.sync_api import expect


def table(page, link, name):
    """Downloads a ZIP by its link, and returns the rows of one of its tables."""
    with page.expect_download() as download:
        link.click()
    text = zipfile.ZipFile(download.value.path()).read(name).decode("utf-8-sig")
    return list(csv.DictReader(io.StringIO(text, newline=""), delimiter=";"))


def test_every_balance_has_an_owner(visitor):
    """EX-3: the director's ZIP names the owners of the accountant's accounts, and his page says what no file has."""
    desk = visitor("accountant").page
    desk.goto("/ledger/export")
    accounts = table(desk, desk.locator("main a[href*='export.zip']").first, "accounts.csv")
    page = visitor("director").page
    page.goto("/journal/export")
    page.get_by_text("Что не выгружается и почему").click()
    expect(page.get_by_text("Логины, пароли, PIN")).to_be_visible()
    owners = table(page, page.get_by_role("link", name="Люди и приказы"), "account-owners.csv")
    assert accounts
    assert {row["Код человека"] for row in accounts} <= {row["Код человека"] for row in owners if row["ФИО"]}
