"""The presses that homework for two classes and a morning's substitution take."""

from typing import Any
from urllib.parse import urlencode

import pytest
from conftest import DESK, PASSWORD, PHONE, fits, give_login, sign_in, submit
from playwright.sync_api import Page, expect

BOTH_WIDTHS = pytest.mark.parametrize("size", [DESK, PHONE], ids=["desk", "phone"])


def count_presses(page: Page) -> list[str]:
    """Returns a list that grows with every press on the pages that are opened afterwards. A choice from a list takes two."""
    presses: list[str] = []
    page.expose_function("pressed", lambda kind: presses.extend([kind] * (2 if kind == "list" else 1)))
    page.add_init_script("""
        addEventListener("pointerdown", () => pressed("press"), true);
        addEventListener("change", ({ target }) => target.matches("select") && pressed("list"), true);""")
    return presses


@BOTH_WIDTHS
def test_homework_with_a_file_reaches_two_classes_in_four_presses(visitor: Any, demo: Any, size: dict[str, int]) -> None:
    """Topic, homework, file and one button, on the page of the marks. One more press takes the copy back."""
    known = ",".join(str(person["number"]) for person in demo.facts["signIns"])
    number, school_class, subject, day = demo.ask(f"""
        with free as (
            select c.id, c.grade, d.day, l ->> 'subject' as subject, line.teacher_ids[1] as teacher
            from journal.class_day d cross join jsonb_array_elements(d.lessons) l join journal.directory_class c on c.id = d.class_id
            join journal.timetable_line line on line.group_id = c.id and line.subject = l ->> 'subject'
            where d.day >= '{demo.today}' and l ->> 'isCancelled' = 'false' and not exists (
                select from journal.lesson w
                where w.class_id = c.id and w.day = d.day and w.subject = line.subject and coalesce(topic, homework) is not null))
        select p.roster_number, a.id, a.subject, a.day
        from free a join free b using (grade, day, subject, teacher) join journal.directory_person p on p.id = a.teacher
        where a.id <> b.id and p.roster_number <> all('{{{known}}}') order by 1 desc, 4 desc, 2 limit 1""")[0]
    teacher = visitor(size=size)
    sign_in(teacher.page, give_login(demo, number), PASSWORD)
    presses = count_presses(teacher.page)
    page = teacher.go(f"/journal/classes/{school_class}/gradebook?{urlencode({'subject': subject, 'day': day})}")
    for field, text in [("topic", "Повторение"), ("homework", "Рабочий лист")]:
        page.locator(f"textarea[name={field}]").click()
        page.keyboard.insert_text(text)
    with page.expect_file_chooser() as chooser:
        page.get_by_label("Файлы к заданию").click()
    chooser.value.set_files({"name": "лист.txt", "mimeType": "text/plain", "buffer": b"1, 2, 3"})
    submit(page, "Задать то же и им")
    other = page.locator(".other-class", has_text="Записано: тема, задание").first
    expect(other).to_be_visible()
    assert len(presses) == 4
    fits(page)
    copy = teacher.context.new_page()
    copy.goto(other.get_by_role("link").get_attribute("href"))
    expect(copy.locator("textarea[name=homework]")).to_have_value("Рабочий лист")
    assert copy.request.get(copy.get_by_role("link", name="лист.txt").get_attribute("href")).body() == b"1, 2, 3"
    for field in ["topic", "homework"]:
        page.locator(f"textarea[name={field}]").clear()
    with page.expect_navigation():
        page.locator("button[name=unshare]").last.click()
    copy.reload()
    expect(copy.locator("textarea[name=homework]")).to_have_value("")
    expect(copy.get_by_role("link", name="лист.txt")).to_have_count(0)


@BOTH_WIDTHS
def test_a_mornings_substitution_takes_five_presses(visitor: Any, demo: Any, size: dict[str, int]) -> None:
    """The link, the teacher from a list, the absence, and one substitute for all her lessons."""
    ill = demo.ask(f"""
        select line.teacher_ids[1] from journal.class_day d cross join jsonb_array_elements(d.lessons) l
        join journal.timetable_line line on line.group_id = d.class_id and line.subject = l ->> 'subject'
        where d.day = '{demo.today}' and line.teacher_ids[1] not in (
            select person_id from journal.absent_teacher union select unnest(teacher_ids || was_teacher_ids) from journal.lesson_change)
        group by 1 having count(distinct l) > 1 order by count(distinct l), 1 limit 1""")[0][0]
    deputy = visitor("deputyHead", size)
    presses = count_presses(deputy.page)
    page = deputy.go("/journal/school")
    page.get_by_role("link", name="Заменить учителя").click()
    page.get_by_label("Кого не будет").select_option(ill)
    submit(page, "Записать отсутствие")
    fits(page)
    with page.expect_navigation():
        page.get_by_role("region", name="Один учитель на все уроки").get_by_role("button").first.click()
    chosen = [pick.input_value() for pick in page.locator("main select[name^='do-']").all()]
    assert len(presses) == 5
    assert len(chosen) > 1 and len(set(chosen)) == 1 and chosen[0].startswith("teacher-")
    with page.expect_navigation():
        page.get_by_role("button", name="Снять замену").click()
    page.locator("form[action$='/return'] input[type=date]").fill(demo.today.isoformat())
    submit(page, "Изменить срок")
