"""The secretary's papers: a certificate of study from the parent's order to the shelf, and one place for movement."""
import subprocess

import pytest
from conftest import DESK, PASSWORD, PHONE, fits, reloaded, sign_in, submit
from playwright.sync_api import expect


def signed_in(visitor, login, size):
    page = visitor(None, size).go("/identity/sign-in")
    sign_in(page, login, PASSWORD)
    return page


def downloaded(page, button):
    with page.expect_download() as paper:
        button.click()
    text = subprocess.run(["pdftotext", paper.value.path(), "-"], capture_output=True, text=True, check=True).stdout
    return " ".join(text.split())


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_a_parent_orders_a_certificate_and_is_told_that_it_is_ready(demo, visitor, guardian, size):
    mother = guardian(1, where="""not exists (select from identity.study_certificate_request r
        join identity.guardianship g on g.child_id = r.person_id where g.guardian_id = p.id)""")
    child = mother.children[0]
    home = signed_in(visitor, mother.login, size)
    home.goto("/identity/family/study-certificates")
    submit(home, "Заказать справку")
    expect(home.get_by_text("Вы заказали справку")).to_be_visible()
    fits(home)

    office = visitor("secretary", size).go("/")
    office.get_by_role("link", name="Подготовить", exact=True).click()
    row = office.get_by_role("region", name="Заказали родители").get_by_role("listitem").filter(
        has=office.locator(f'a[href$="{child.id}"]'))
    expect(row).to_be_visible()
    fits(office)
    text = downloaded(office, row.get_by_role("button", name="Выдать справку"))
    assert "СПРАВКА ОБ ОБУЧЕНИИ" in text and f"{child.surname} {child.given}" in text
    assert downloaded(office, row.get_by_role("button", name="Выдать справку")) == text
    with office.expect_navigation():
        row.get_by_role("button", name="Сообщить, что готова").click()
    expect(office.get_by_role("region", name="Журнал выдачи справок")).to_contain_text(child.surname)

    home.goto("/")
    assert any("правка об обучении готова" in page.content() for page in reloaded(home))


def test_the_secretary_finds_all_movement_in_one_place(visitor):
    office = visitor("secretary").go("/")
    office.get_by_role("link", name="Движение учащихся", exact=True).first.click()
    for tab, heading in ("Переводы",) * 2, ("Выбывшие",) * 2, ("Отчёт", "Движение учащихся"), ("Приказы",) * 2:
        office.locator("main .filters").get_by_role("link", name=tab, exact=True).click()
        expect(office.get_by_role("heading", level=1)).to_have_text(heading)
