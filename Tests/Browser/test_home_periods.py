"""A class is sent home, from the deputy head's preview to the withdrawal."""
import datetime
import re
import uuid

from conftest import PASSWORD, PHONE, fits, sign_in, submit
from opening import school_day_from
from playwright.sync_api import expect

#: No other test looks at the coming days of this grade.
IN_SEVENTH_GRADE = """exists (
    select from identity.guardianship g join identity.pupil u on u.person_id = g.child_id join identity.class c on c.id = u.class_id
    where g.guardian_id = p.id and not g.ended and c.grade = 7)"""


def test_a_class_is_sent_home_and_called_back(visitor, demo, guardian):
    """HM-1, HM-3, HM-5: the preview counts pupils and portions, the mother reads the reason, and a withdrawal takes it away."""
    family = guardian(where=IN_SEVENTH_GRADE)
    child = family.children[0]
    day, reason = school_day_from(demo.today + datetime.timedelta(days=2)), f"Карантин {uuid.uuid4().hex[:8]}"
    page = visitor("deputyHead", PHONE).go("/journal/substitutions")
    page.get_by_role("link", name="Карантин и дни дома").click()
    page.get_by_role("link", name="Оставить классы дома").click()
    page.get_by_label("Что с уроками").select_option("suspended")
    page.locator("[name=first]").fill(str(day))
    page.locator("summary", has_text="Отдельные классы").click()
    page.locator(f"#class-{child.school_class}").check()
    page.locator("[name=reason]").fill(reason)
    fits(page)
    submit(page, "Показать, что изменится")

    preview = page.locator("[aria-labelledby=preview]")
    expect(preview.locator("dl > div", has_text="Учеников").locator("dd")).to_have_text(re.compile(r"^[23]\d$"))
    # In long holidays the next school day has no menu yet.
    has_menu = demo.ask(f"select id from canteen.menu where day = '{day}'")
    expect(preview).to_contain_text(re.compile(r"Снимутся порции: .*обед.+\d+" if has_menu else "Снимутся порции|Заказанных порций"))
    fits(page)
    submit(page, "Сохранить дни дома")
    address = page.url.split("?")[0]
    try:
        mother = visitor(size=PHONE)
        sign_in(mother.page, family.login, PASSWORD)
        diary = f"/journal/children/{child.id}/diary?week={day}"
        expect(mother.go(diary).locator("main .notice", has_text=reason)).to_contain_text("Занятия приостановлены")
        fits(mother.page)

        submit(page, "Отменить дни дома")
        expect(preview).to_contain_text("Уроков возвращается")
        submit(page, "Отменить дни дома")
        expect(page.get_by_role("status").filter(has_text="Эти дни дома отменены")).to_be_visible()
        expect(mother.go(diary).locator("main")).not_to_contain_text(reason)
    finally:
        page.request.post(f"{address}/withdrawal", form={"sure": "1"}, headers={"origin": demo.facts["address"], "accept": "text/html"})
