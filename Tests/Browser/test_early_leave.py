"""Permissions to leave before lessons end."""
from conftest import PHONE, fits, submit
from playwright.sync_api import expect


def test_a_parent_permits_leaving_early_and_the_guard_reads_it(visitor, family):
    """The head switches the rule on; the mother finds the form on the attendance page, gives a permission and withdraws it."""
    head = visitor("director", PHONE).go("/access/early-leave")
    head.get_by_label("Кому нужно разрешение").select_option("11")
    submit(head, "Сохранить")
    try:
        mother = visitor("guardian", PHONE).go(f"/access/children/{family[0]['id']}/attendance")
        mother.locator("main").get_by_role("link", name="Ранний уход").click()
        mother.get_by_label("С какого времени можно уйти").fill("11:30")
        submit(mother, "Разрешить")
        expect(mother.get_by_role("status").filter(has_text="Разрешение дано")).to_be_visible()

        desk = visitor("guard", PHONE).go("/access/early-leave")
        given = desk.get_by_role("listitem").filter(has_text=family[0]["given"]).filter(has_text="сегодня с 11:30")
        expect(given).to_have_count(1)
        for page in (head, mother, desk):
            fits(page)

        with mother.expect_navigation():
            mother.get_by_role("button", name="Отозвать").click()
        desk.reload()
        expect(given).to_have_count(0)
    finally:
        head.get_by_label("Кому нужно разрешение").select_option("")
        submit(head, "Сохранить")
