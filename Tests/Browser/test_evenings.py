"""A parents' evening, on telephones (PO-5)."""
import datetime

from conftest import PHONE, fits, submit
from playwright.sync_api import expect


def test_a_teacher_opens_the_booking_and_a_mother_confirms_her_round(visitor):
    """PO-5: every default is kept but the day, so that no other evening shares it."""
    teacher = visitor("class-teacher", PHONE).go("/notifier/evenings/new")
    day = teacher.get_by_label("День встреч")
    later = datetime.date.fromisoformat(day.input_value()) + datetime.timedelta(days=14)
    day.fill(str(later))
    fits(teacher)
    submit(teacher, "Открыть запись")
    address = teacher.url.split("?")[0]

    mother = visitor("guardian", PHONE).go("/notifier/announcements")
    mother.goto(address)
    for index in range(3):
        mother.get_by_role("checkbox").nth(index).check()
    fits(mother)
    submit(mother, "Подобрать время")
    submit(mother, "Записаться")
    times = mother.get_by_role("region", name="Ваши встречи").locator("li > b")
    expect(times).to_have_text(["18:00", "18:20", "18:40"])
    fits(mother)

    teacher.get_by_role("link", name="Мои встречи").click()
    expect(teacher.locator(".log b")).to_have_count(1)
    teacher.get_by_label("Кабинет", exact=True).fill("21")
    fits(teacher)
    submit(teacher, "Сохранить")
    mother.reload()
    expect(mother.get_by_text("кабинет: 21")).to_be_visible()

    teacher.goto(f"{address}/families")
    teacher.locator("#cancel > summary").click()
    with teacher.expect_navigation():
        teacher.get_by_role("button", name="Отменить вечер").last.click()
    mother.reload()
    expect(mother.get_by_text("Все встречи этого вечера отменены")).to_be_visible()
