"""A mother adds what her child has achieved, a teacher confirms it, and the portfolio counts it."""
import datetime
import re

import pytest
from conftest import DESK, PASSWORD, PHONE, fits, sign_in, submit
from playwright.sync_api import expect


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_an_achievement_counts_as_soon_as_a_teacher_has_confirmed_it(visitor, demo, guardian, family, teacher_of, size):
    """PF-01 to PF-12: by the menu to the form, with a file; the next round is filled in its cell; a stranger's child is not found."""
    parent = guardian(where="not exists (select from identity.guardianship g"
                            " join journal.achievement a on a.person_id = g.child_id where g.guardian_id = p.id)")
    child = parent.children[0]
    mother = visitor(size=size)
    sign_in(mother.page, parent.login, PASSWORD)
    page = mother.go("/")
    for name in ("Учёба", "Портфолио") if size == DESK else ("Разделы", "Портфолио"):
        with page.expect_navigation():
            page.get_by_role("link", name=re.compile(f"^{name}")).first.click()
    expect(page.get_by_role("heading", name="Портфолио", exact=True)).to_be_visible()
    expect(page.locator(".big")).to_have_text("0 баллов")
    with page.expect_navigation():
        page.get_by_role("link", name="Добавить", exact=True).click()
    with page.expect_navigation():
        page.get_by_role("link", name="Конкурсы", exact=True).click()
    page.get_by_label("Название достижения").fill("Конкурс юных изобретателей")
    page.get_by_label("Когда").fill(str(demo.today - datetime.timedelta(days=1)))
    page.get_by_label("Результат").select_option(label="1 место")
    page.get_by_label("Диплом или другой файл").set_input_files({"name": "диплом.xyz", "mimeType": "x/y", "buffer": b"diploma"})
    submit(page, "Сохранить")
    row = page.get_by_role("row", name=re.compile("Конкурс юных изобретателей"))
    expect(row).to_contain_text("н/п")
    expect(page.locator(".big")).to_have_text("0 баллов")

    # The next round by keyboard alone.
    row.locator("summary").nth(1).focus()
    page.keyboard.press("Enter")
    choice = page.get_by_role("dialog").get_by_role("button", name=re.compile("^2 место"))
    choice.focus()
    with page.expect_navigation():
        page.keyboard.press("Enter")
    expect(row.locator("summary").nth(1)).to_contain_text("2")
    for cell in row.locator("summary").all():
        assert min(cell.bounding_box()[side] for side in ("width", "height")) >= 44
    fits(page)

    teacher = teacher_of(child.school_class, size).go(f"/journal/classes/{child.school_class}/achievements")
    waiting = teacher.locator("main li", has_text="Конкурс юных изобретателей").filter(has_text=child.surname)
    expect(waiting).to_contain_text("диплом.xyz")
    fits(teacher)
    with teacher.expect_navigation():
        waiting.get_by_role("button", name=re.compile("^Подтвердить")).click()
    expect(teacher.get_by_text("Подтверждено, баллы начислены.")).to_be_visible()

    # Four points for the first place at school, six for the second in the town.
    page.reload()
    expect(page.locator(".big")).to_have_text("10 баллов")
    expect(row).not_to_contain_text("н/п")
    mother.go(f"/journal/children/{family[0]['id']}/portfolio", status=404)


def test_the_deputy_head_says_what_counts_how_much(visitor, demo):
    """PF-13: the page opens from where marks are settled, on a phone as well; what is typed wrong stays there with its reason."""
    page = visitor("deputyHead", PHONE).go("/journal/periods")
    with page.expect_navigation():
        page.get_by_role("link", name="Баллы портфолио").click()
    section = page.locator("main li", has=page.get_by_role("heading", name="Элективные курсы"))
    section.get_by_text("Изменить").click()
    points = section.get_by_label("Баллы").first
    before = points.input_value()
    points.fill("пять")
    with page.expect_navigation():
        section.get_by_role("button", name="Сохранить").click()
    expect(points).to_have_value("пять")
    points.fill(before)
    with page.expect_navigation():
        section.get_by_role("button", name="Сохранить").click()
    expect(page.get_by_role("status").filter(has_text="Сохранено")).to_be_visible()
    fits(page)
