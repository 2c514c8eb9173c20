"""A teacher goes through handed-in work by keyboard and by thumb (HW-4, HW-7, HW-8)."""
import uuid

import pytest
from conftest import DESK, PHONE, fits, press, reloaded, submit
from handed_in import RIGHT, WRONG, classmates, send, set_task
from playwright.sync_api import expect


def test_work_is_turned_marked_and_returned(visitor, demo, family):
    son = family[1]["id"]
    school_class = demo.ask(f"select class_id from journal.directory_pupil where id = '{son}'")[0][0]
    [(classmate, own_browser)] = classmates(demo, school_class, 1)
    teacher, text = demo.signed_in("subjectTeacher"), f"Примеры {uuid.uuid4().hex[:6]}"
    task = set_task(demo, teacher, school_class, text, [son, classmate])
    # The mark for a period's last task waits for the next period, so the task is set in that one's first lesson.
    if task and not (review := demo.send(teacher, f"/journal/reviews/{task}?pupil={son}"))["open"]["keys"]:
        task = set_task(demo, teacher, school_class, f"{text}, часть 2", [son, classmate], review["gradebook"])
    if not task:
        pytest.skip("no work is taken across the change of year")
    mother = demo.signed_in("guardian")
    send(demo, mother, son, task, WRONG)
    send(demo, own_browser, classmate, task, RIGHT)

    desk = visitor("subjectTeacher", DESK).go(f"/journal/reviews/{task}?pupil={classmate}")
    with desk.expect_response(lambda response: response.request.method == "POST"):
        desk.keyboard.press("r")
    desk.keyboard.type("5-")
    press(desk, "Enter")
    expect(desk.locator("form.notice")).to_contain_text(", 5-")
    expect(desk.locator("#pupil-name")).to_contain_text(family[1]["given"])
    submit(desk, "Отменить")
    expect(desk.get_by_label("Оценка", exact=True)).to_have_value("")
    expect(desk.locator(".review-picture")).to_have_attribute("data-turns", "1")
    press(desk, "Enter")

    phone = visitor("subjectTeacher", PHONE).go(f"/journal/reviews/{task}")
    fits(phone)
    phone.get_by_label("Комментарий ученику").fill("Проверь второй пример.")
    send(demo, mother, son, task, WRONG, "Переписал аккуратнее.")
    submit(phone, "Вернуть на доработку")
    expect(phone.locator("main")).to_contain_text("Пришла новая версия")
    submit(phone, "Вернуть на доработку")
    expect(phone.locator("main")).to_contain_text("Непроверенных работ нет")

    home = visitor("guardian", PHONE).go("/")
    assert any("учитель вернул работу" in page.content() for page in reloaded(home))
    send(demo, mother, son, task, RIGHT)
    phone.reload()
    submit(phone, "+ домашнее задание сделано")
    expect(phone.locator("form.notice")).to_contain_text(", +")
    assert any("учитель вернул работу" not in page.content() for page in reloaded(home))
