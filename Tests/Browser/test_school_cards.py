"""The cards of a school: one is forgotten, one is lost (AX-02, AX-04, AX-06)."""
import re

from conftest import PASSWORD, PHONE, fits, press, sign_in, submit, wait_for
from playwright.sync_api import expect


def test_whoever_forgot_his_card_gets_one_for_the_day(visitor, demo, guardian, gate):
    """AX-04, D-11: two presses at the entrance, the gate opens, his mother sees it; what she blocks meanwhile stays blocked."""
    mother = guardian()
    child = mother.children[0]
    own = demo.ask(f"select written from access.card where person_id = '{child.id}' and status = 'active'")[0][0]
    page = visitor("guard", PHONE).go("/identity/sections")
    with page.expect_navigation():
        page.locator("main").get_by_role("link", name=re.compile("^Карты")).click()
    page.get_by_label("Фамилия, класс, номер ученика или карта").fill(own)
    press(page, "Enter")
    with page.expect_navigation():
        page.get_by_role("link", name=f"{child.surname} {child.given}").click()
    submit(page, "Выдать временную карту")
    expect(page.get_by_role("status").filter(has_text="Выдайте карту №")).to_be_visible()
    fits(page)
    lent = demo.ask(f"select written from access.card where person_id = '{child.id}' and kind = 'temporary' and status = 'active'")[0][0]
    gate(lent, "in")
    wait_for(
        lambda: demo.ask(f"select 1 from access.reading where person_id = '{child.id}' and received_at > now() - interval '1 minute'"),
        "the gate knows the temporary card")

    home = visitor(size=PHONE)
    sign_in(home.page, mother.login, PASSWORD)
    left_open = home.context.new_page()
    left_open.goto("/")
    warning = left_open.locator("main article > .remark", has_text="Карта заблокирована")
    family = home.go("/access/security")
    expect(family.get_by_role("listitem").filter(has_text=lent)).to_contain_text("временная карта")
    with family.expect_navigation():
        family.get_by_role("listitem").filter(has_text=own).get_by_role("button").click()
    expect(family.get_by_role("status").filter(has_text="Карта заблокирована")).to_be_visible()
    expect(warning).to_contain_text("действует другая")

    page.reload()
    with page.expect_navigation():
        page.get_by_role("row").filter(has_text="временная карта").get_by_role("button", name=re.compile("Карту сдали")).click()
    expect(page.get_by_role("row").filter(has_text=own)).to_contain_text("заблокирована")
    with family.expect_navigation():
        family.get_by_role("listitem").filter(has_text=own).get_by_role("button", name=re.compile("Разблокировать")).click()
    expect(family.get_by_role("status").filter(has_text="снова действует")).to_be_visible()
    expect(warning).to_have_count(0)
