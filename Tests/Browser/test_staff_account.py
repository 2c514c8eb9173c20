"""A teacher's own account, from the accountant's list to his statement."""
import uuid

from conftest import PHONE, fits, submit
from playwright.sync_api import expect


def test_the_accountant_finds_a_teacher_by_name_and_takes_his_cash(visitor, demo):
    """AC-04, AC-05: he reads the receipt in his statement, and reaches the page of top-ups from it."""
    teacher = visitor("subjectTeacher", PHONE)
    number = teacher.context.request.get("/ledger/my-account.json").json()["purse"]["accountNumber"]
    receipt = f"С-{uuid.uuid4().hex[:8]}"

    desk = visitor("accountant").go("/ledger/desk?part=account")
    desk.locator("main").get_by_role("link", name="Счета сотрудников").click()
    desk.get_by_role("link", name="Показать все").click()
    desk.locator("main li", has_text=number).get_by_role("link").click()
    expect(desk.get_by_role("heading", level=1)).to_have_text("Счёт сотрудника")
    desk.locator("main a.btn--main").click()
    desk.locator("#amount").fill("120")
    desk.locator("#receipt").fill(receipt)
    submit(desk, "Положить на счёт")

    page = teacher.go("/ledger/my-account")
    expect(page.locator("main tr", has_text=receipt)).to_contain_text("120,00")
    fits(page)
    page.locator("main").get_by_role("link", name="Пополнить").click()
    expect(page.locator("main")).to_contain_text(number[:4])
    fits(page)
