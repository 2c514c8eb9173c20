"""A family's cabinet on a telephone without a network (BY-17), and what becomes of a note of absence that was written there."""

import re
import uuid

import pytest
from conftest import DESK, PASSWORD, PHONE, give_login, sign_in, submit, wait_for
from playwright.sync_api import expect

#: What is on the device of whoever has let it remember; nothing for everybody else.
KEPT = "async () => (await (await caches.open('pocket')).keys()).map((one) => new URL(one.url).pathname)"
#: The style sheets of the open page that have not arrived.
UNSTYLED = """() => [...document.querySelectorAll('link[rel=stylesheet]')]
    .filter((link) => { try { return !link.sheet.cssRules.length; } catch { return true; } })
    .map((link) => link.href)"""
#: The same as if so many days had passed.
AGE = """async (days) => {
    const cache = await caches.open('pocket'), known = await (await cache.match('/pocket/owner')).json();
    known.at -= days * 86400000;
    await cache.put('/pocket/owner', new Response(JSON.stringify(known)));
}"""


def remembering(visitor, parent, size=PHONE):
    """The telephone of a parent that has been told to remember."""
    phone = visitor(size=size)
    sign_in(phone.page, parent.login, PASSWORD)
    phone.go("/").get_by_text("На этом устройстве", exact=True).click()
    phone.page.get_by_role("button", name="Запомнить на этом устройстве").click()
    expect(phone.page.get_by_role("button", name="Стереть с этого устройства")).to_be_visible()
    return phone


def forgive(phone):
    """A page that asks for something without a network says so to its console."""
    phone.complaints = [text for text in phone.complaints if "net::ERR" not in text]


def expect_nothing(phone):
    """Whoever holds the telephone now finds no page of the family."""
    assert phone.page.evaluate(KEPT) == []
    phone.context.set_offline(True)
    for path in ("/", "/journal/diary"):
        phone.page.goto(path)
        expect(phone.page.locator("main")).to_contain_text("Этой страницы на устройстве нет")
    phone.context.set_offline(False)
    forgive(phone)


def test_a_message_outlasts_a_lost_network_and_a_broken_request(visitor, demo):
    mother, text = visitor("guardian", PHONE), f"Длинное письмо {uuid.uuid4().hex}"
    page = mother.go("/notifier/messages/new")
    field, send = page.get_by_label("Сообщение", exact=True), page.get_by_role("button", name="Отправить", exact=True)
    state = page.locator("[data-unsent]")
    page.locator("[name=to]").first.evaluate("(box) => { box.checked = true; }")
    page.get_by_label("Тема", exact=True).fill(text)
    mother.context.set_offline(True)
    field.fill(text)
    expect(state).to_contain_text("Нет связи")
    # The line that comes back shows that the press has been answered; a network that returned sooner would carry it.
    state.evaluate("(line) => line.remove()")
    send.click()
    expect(state).to_contain_text("Нет связи")
    mother.context.set_offline(False)
    expect(state).to_contain_text("Связь появилась")

    # The telephone reports a network that carries nothing.
    page.route("**", lambda route: route.abort())
    page.evaluate("() => { const now = performance.now.bind(performance); performance.now = () => now() + 11000; }")
    send.click()
    expect(state).to_contain_text("Нет связи")
    page.unroute("**")

    # The request itself breaks, and she opens the form anew.
    page.route("**/notifier/messages", lambda route: route.abort(), times=1)
    with page.expect_event("load"):
        send.click()
    page.goto("/notifier/messages/new")
    expect(field).to_have_value(text)
    expect(state).to_contain_text("восстановили")
    submit(page, "Отправить")
    assert demo.ask(f"select count(*) from notifier.message where subject = '{text}'") == [["1"]]
    page.goto("/notifier/messages/new")
    expect(field).to_have_value("")
    forgive(mother)


def of_a_missing_child(demo, guardian):
    """A parent of one child who has not come in by any gate today, and of whom nobody has said why.

    The child learns at school in the first shift, whose lessons have begun at any hour at which the demo runs. The first grade has a
    week of holidays of its own, so its children are left out.
    """
    return guardian(where=f"""exists (
        select from identity.guardianship g where g.guardian_id = p.id
            and not exists (select from identity.pupil join journal.class_shift using (class_id) where person_id = g.child_id and shift > 1)
            and exists (select from identity.pupil u join identity.class c on c.id = u.class_id
                        where u.person_id = g.child_id and c.grade > 1)
            and not exists (select from journal.own_subject where person_id = g.child_id)
            and not exists (select from journal.gate_passage where person_id = g.child_id and day = '{demo.today}')
            and not exists (select from journal.absence_note where person_id = g.child_id))""")


def missed(phone, child):
    """The number of a lesson that a child's whole class has today."""
    diary = phone.page.request.get(f"/journal/children/{child.id}/diary.json").json()
    today = next(day for day in diary["left"] + diary["right"] if day["isToday"])
    # Lessons of a part of the class, and those that are not held, say so in their names.
    return next(lesson["number"] for lesson in today["lessons"] if re.fullmatch(r"l-[\d-]{10}-\d+", lesson["rowID"]))


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_an_illness_reported_without_a_network_settles_the_day(visitor, guardian, teacher_of, demo, size):
    """BY-08, BY-17, JR-18: the register lacks a reason; the mother's note waits for a connection, comes once and is confirmed."""
    parent = of_a_missing_child(demo, guardian)
    child = parent.children[0]
    name = f"{child.surname} {child.given}"
    phone = remembering(visitor, parent, size)
    teacher = teacher_of(child.school_class, size)
    number = missed(phone, child)
    written = teacher.page.request.post(
        f"/journal/classes/{child.school_class}/lessons/{demo.today}/{number}", form={f"cell-{child.id}": "н"},
        headers={"origin": demo.facts["address"]})
    assert written.ok, written.text()[:300]
    class_today = teacher.go("/journal/my-class")
    troubles = class_today.get_by_role("region", name="Нужно уточнить").locator("li", has_text=name)
    expect(troubles).to_contain_text(re.compile("входа в школу не было, записки нет|отсутствие без записки"))

    page = phone.page
    phone.context.set_offline(True)
    for path in ("/access/attendance", "/canteen/meals", "/journal/diary", "/"):
        page.goto(path)
        expect(page.locator("#offline")).to_contain_text("Нет связи. Данные на")
        assert page.evaluate(UNSTYLED) == []
    expect(page.locator("main")).to_contain_text(child.given)
    page.goto("/journal/absence")
    words = f"Кашель {uuid.uuid4().hex[:6]}"
    page.locator("input[name=from]").fill(str(demo.today))
    page.get_by_text("Часть дня, пояснение").click()
    page.get_by_label("Несколько слов классному руководителю").fill(words)
    submit(page, "Сообщить школе")
    expect(page.locator("#unsent")).to_contain_text("Записка об отсутствии ждёт связи")
    count = f"select count(*) from journal.absence_note where person_id = '{child.id}' and words = '{words}'"
    assert demo.ask(count) == [["0"]]

    # Nobody presses anything: the page itself comes back with the connection, and with the note.
    phone.context.set_offline(False)
    note = page.locator("main li", has_text=words)
    expect(note).to_contain_text("отправлена")
    page.reload()
    expect(note).to_have_count(1)
    expect(page.locator("#unsent")).to_be_hidden()
    assert demo.ask(count) == [["1"]]

    class_today.reload()
    expect(troubles).to_have_count(0)
    with class_today.expect_navigation():
        class_today.locator("li", has_text=words).get_by_role("button", name=re.compile("^Подтвердить")).click()
    expect(class_today.get_by_text("Подтверждено, родители это видят.")).to_be_visible()
    expect(troubles).to_have_count(0)
    page.reload()
    expect(note).to_contain_text("подтверждена")
    forgive(phone)

    sign_in(page, guardian().login, PASSWORD)
    page.get_by_text("На этом устройстве", exact=True).click()
    expect(page.get_by_role("button", name="Запомнить на этом устройстве")).to_be_visible()
    expect_nothing(phone)


def test_signing_out_erases_the_copy(visitor, guardian):
    phone = remembering(visitor, guardian())
    assert "/" in phone.page.evaluate(KEPT)
    phone.go("/identity/sections")
    submit(phone.page, "Выйти")
    expect(phone.page.get_by_text("Вы вышли.")).to_be_visible()
    expect_nothing(phone)


def test_whose_session_has_ended_leaves_no_copy(visitor, guardian, demo):
    """A new password ends the session on a telephone that was lost: the next page that it asks for erases what it has."""
    parent = guardian()
    phone = remembering(visitor, parent)
    give_login(demo, parent.number)
    phone.context.clear_cookies(name="__Host-session")
    phone.page.goto("/journal/diary")
    expect(phone.page.locator("input[name=password]")).to_be_visible()
    wait_for(lambda: phone.page.evaluate(KEPT) == [], "the copy is erased", 20)
    expect_nothing(phone)


def test_a_copy_lives_a_week(visitor, guardian):
    parent = guardian()
    phone = remembering(visitor, parent)
    page = phone.page
    phone.context.set_offline(True)
    page.evaluate(AGE, 6)
    page.goto("/")
    expect(page.locator("main")).to_contain_text(parent.children[0].given)
    # Reading it makes it no younger.
    page.goto("/journal/diary")
    expect(page.locator("#offline")).to_be_visible()
    page.evaluate(AGE, 1)
    page.goto("/")
    expect(page.locator("main")).to_contain_text("Этой страницы на устройстве нет")
    assert page.evaluate(KEPT) == []
    forgive(phone)


def test_the_diary_of_every_child_is_there(visitor, guardian):
    parent = guardian(2)
    first, second = parent.children
    phone = remembering(visitor, parent)
    page = phone.page
    phone.context.set_offline(True)
    # By the address that the home page links to, and then by the switch between the children.
    page.goto(f"/journal/diary?child={second.id}")
    expect(page.locator("main .title-bar")).to_contain_text(second.given)
    for child in (first, second):
        page.locator(f".kids a[href='/journal/children/{child.id}/diary']").click()
        expect(page.locator("main .title-bar")).to_contain_text(child.given)
    phone.context.set_offline(False)
    forgive(phone)
