"""A trip, from the teacher's form to its cancellation, on telephones."""
import datetime
import uuid

from conftest import PHONE, fits, submit, unfold
from playwright.sync_api import expect


def test_a_teacher_asks_and_a_mother_consents_in_two_presses(visitor, demo):
    """PO-1 to PO-3: three fields make a trip; she consents from home; he sees it, and a new place asks her again."""
    headline = f"В зоопарк {uuid.uuid4().hex[:8]}"
    teacher = visitor("class-teacher", PHONE).go("/notifier/announcements")
    teacher.get_by_role("link", name="Написать или спросить").click()
    teacher.get_by_role("link", name="Поездка или мероприятие", exact=True).click()
    fits(teacher)
    teacher.locator("[name=headline]").fill(headline)
    teacher.locator("[name=place]").fill("Зоопарк")
    teacher.locator("[name=from]").fill(str(demo.today + datetime.timedelta(days=40)))
    submit(teacher, "Спросить родителей")
    address = teacher.url.split("?")[0]
    try:
        mother = visitor("guardian", PHONE).go("/")
        unfold(mother).get_by_role("listitem").filter(has_text=headline).get_by_role("link").first.click()
        expect(mother.get_by_text("Ответа пока нет")).to_be_visible()
        fits(mother)
        mother.locator("[name=phone]").fill("Мама, +7 916 000-11-22")
        submit(mother, "Даю согласие")
        expect(mother.get_by_text("Согласие дано")).to_be_visible()

        teacher.goto(address)
        teacher.locator("#agreed summary").click()
        expect(teacher.locator("#agreed li")).to_contain_text(["+7 916 000-11-22"])
        fits(teacher)
        submit(teacher, "Напомнить тем, кто не ответил")
        teacher.get_by_role("link", name="Изменить", exact=True).click()
        teacher.locator("[name=place]").fill("Ботанический сад")
        submit(teacher, "Сохранить")
        teacher.get_by_label("Другое место").check()
        fits(teacher)
        submit(teacher, "Сохранить")
        mother.goto(address)
        expect(mother.get_by_text("нужно новое согласие")).to_be_visible()
        expect(mother.get_by_text("было «Зоопарк», стало «Ботанический сад»")).to_be_visible()
        expect(mother.locator("[name=phone]")).to_have_value("Мама, +7 916 000-11-22")
    finally:
        # Other tests share the mother's home page.
        withdrawal = f"{address.replace('/trips/', '/announcements/')}/end"
        teacher.request.post(withdrawal, form={}, headers={"origin": demo.facts["address"], "accept": "text/html"})
    teacher.goto(address)
    expect(teacher.get_by_text("Поездка отменена.")).to_be_visible()
