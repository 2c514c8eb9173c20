"""A fire drill with the network off (BY-09): a class teacher's telephone and the guard's desk begin apart, and end with one result."""

import re

import pytest
from chaos import stopped
from conftest import DESK, PHONE, fits, sign_in, submit, wait_for
from playwright.sync_api import expect

KEPT = "Список сохранён на этом устройстве"
RUNNING = "Идёт перекличка"
ANDROID = "Mozilla/5.0 (Linux; Android 14; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0.0.0 Mobile Safari/537.36"
LATIN_KEYS = str.maketrans("йцукенгшщзхъфывапролджэячсмитьбюё", "qwertyuiop[]asdfghjkl;'zxcvbnm,.`")


def prepared(visitor, demo, who, size):
    """A device with a sign-in of its own, on which the roll call was opened once."""
    person = next(one for one in demo.facts["signIns"] if one["who"] == who)
    device = visitor(size=size)
    sign_in(device.page, person["login"], person["password"])
    expect(device.go("/access/roll-call").get_by_text(KEPT)).to_be_visible()
    return device


def box(page, name):
    return page.get_by_role("checkbox", name=name)


@pytest.mark.provokes("503 (GET|HEAD|in a browser) /access/")
def test_a_fire_drill_with_the_network_off(visitor, demo):
    """BY-09: ticks outlive a reload without a network, a tick taken back undoes nobody else's, and the list leaves at sign-out."""
    phone, desk = prepared(visitor, demo, "class-teacher", PHONE), prepared(visitor, demo, "guard", DESK)
    teacher, guard = phone.page, desk.page
    # While Access is down, the page that stands in for the guard's leads to the stored list.
    with stopped(demo, "access"):
        desk.go("/access/inside", 503).get_by_role("main").get_by_role("link", name="Перекличка").click()
        expect(guard.get_by_role("button", name="Начать перекличку")).to_be_visible()
    for device in (phone, desk):
        device.context.set_offline(True)

    # Whatever page she opens leads to the roll call, and that begins on the pupils of her lesson or on her class.
    teacher.goto("/journal/gradebook")
    teacher.get_by_role("link", name="Перекличка").click()
    teacher.get_by_role("button", name="Начать перекличку").click()
    own, opened = teacher.evaluate("""() => {
        const { groups, own, taught = [] } = rollCall.list, { beganAt } = rollCall.current();
        const name = groups.find(({ id }) => id === own).name;
        return [name, taught.find(({ from, until }) => from <= beganAt && beganAt < until)?.name ?? name];
    }""")
    expect(teacher.locator("#roll-group")).to_contain_text(opened)
    classes = teacher.get_by_role("group", name="Классы").get_by_role("button")
    classes.filter(has=teacher.get_by_text(own, exact=True)).click()
    first, second, third = teacher.locator("#roll-people label").evaluate_all(
        "all => all.slice(0, 3).map(one => `${one.children[1].textContent} ${one.children[2].textContent}`)"
    )
    box(teacher, first).check()
    box(teacher, second).press("Space")
    teacher.reload()
    expect(teacher.get_by_role("list", name="Вышли").get_by_role("checkbox", checked=True)).to_have_count(2)
    expect(teacher.get_by_text("Ждут отправки: 3")).to_be_visible()
    fits(teacher)
    # Her list did not say who of another class has come, so she asks for all of them.
    classes.filter(has_not=teacher.get_by_text(own, exact=True)).filter(has_not_text=opened).first.click()
    expect(teacher.locator("#roll-unsure")).to_be_visible()
    expect(teacher.locator("#roll-missing li").first).to_be_visible()
    expect(teacher.locator("#roll-others li, #roll-missing small:not(:empty)")).to_have_count(0)
    classes.filter(has=teacher.get_by_text(own, exact=True)).click()

    guard.reload()
    guard.get_by_role("button", name="Начать перекличку").click()
    guard.get_by_role("group", name="Классы").get_by_role("button", name=own).filter(has=guard.get_by_text(own, exact=True)).click()
    box(guard, third).check()
    box(guard, first).check()
    guard.get_by_role("button", name="Отменить").click()
    expect(box(guard, first)).not_to_be_checked()
    guard.get_by_role("searchbox").fill(f"{second} {own}".lower().translate(LATIN_KEYS))
    expect(guard.locator("#roll-people").get_by_role("checkbox")).to_have_accessible_name(re.compile(second))
    guard.get_by_role("searchbox").fill("Курьер с пиццей")
    guard.get_by_role("button", name="Вписать").click()

    phone.context.set_offline(False)
    expect(teacher.get_by_text("Все отметки отправлены")).to_be_visible()
    # Colleagues learn of it on their first pages, also on a device that has never opened the roll call.
    expect(visitor("librarian").go("/").get_by_role("link", name=RUNNING)).to_be_visible()
    expect(visitor("kitchen", PHONE).go("/").get_by_text(RUNNING)).to_be_visible()
    desk.context.set_offline(False)
    for name in (first, second, third):
        expect(box(guard, name)).to_be_checked()
    teacher.reload()
    expect(box(teacher, third)).to_be_checked()

    guard.locator("#roll-end summary").click()
    guard.get_by_role("button", name="Да, завершить").click()
    guard.get_by_role("link", name="Итог переклички").click()
    expect(guard.get_by_text(re.compile(r"Вышли: 4\."))).to_be_visible()
    expect(guard.locator("#out-typed")).to_contain_text("Курьер с пиццей")

    teacher.goto("/identity/sections")
    submit(teacher, "Выйти")
    wait_for(lambda: not teacher.evaluate("caches.has('roll-call')"), "the list is erased", seconds=10)
    for device in (phone, desk):
        device.complaints = [text for text in device.complaints if "net::ERR" not in text]


def test_the_list_outlives_an_expired_sign_in_and_not_an_ended_one(visitor, demo) -> None:
    """BY-09: a teacher's phone stays signed in for 30 days, and then still opens the list, until her session is ended elsewhere."""
    person = next(one for one in demo.facts["signIns"] if one["who"] == "subjectTeacher")
    desk, phone = visitor(), visitor(size=PHONE, agent=ANDROID)
    expect(desk.go("/identity/sign-in").get_by_label("Это мой телефон")).to_have_count(0)
    page = phone.go("/identity/sign-in")
    expect(page.get_by_label("Это мой телефон")).not_to_be_checked()
    fits(page)
    page.get_by_label("Это мой телефон").check()
    page.fill("input[name=login]", person["login"])
    page.fill("input[name=password]", person["password"])
    submit(page, "Войти")
    is_ready = """Promise.all([navigator.serviceWorker.getRegistration("/").then((found) => found?.active),
        ...["", "/list"].map((end) => caches.match("/access/roll-call" + end, { ignoreVary: true }))]).then((all) => all.every(Boolean))"""
    wait_for(lambda: page.evaluate(is_ready), "her first page keeps the roll call", seconds=30)
    expect(phone.go("/access/roll-call").get_by_text(KEPT)).to_be_visible()
    session, days = page.evaluate("[rollCall.list.session, Math.round((rollCall.list.sessionEnds - rollCall.list.now) / 864e5)]")
    assert days == 30

    # A browser drops the cookies of a session that has expired.
    phone.context.clear_cookies(name=re.compile("__Host-(session|renewal)"))
    phone.go("/identity/sign-in").get_by_role("link", name="Перекличка").click()
    expect(page.locator("#roll-sign-in")).to_contain_text(re.compile("Срок входа истёк. Список обновлялся .* назад. Он хранится до"))
    expect(page.get_by_role("button", name="Начать перекличку")).to_be_visible()
    fits(page)

    sign_in(desk.page, person["login"], person["password"])
    line = desk.go("/identity/profile#sessions").locator("li", has=desk.page.locator(f"form[action*='{session}']"))
    expect(line).to_contain_text("мой телефон, до")
    with desk.page.expect_navigation():
        line.locator("form").evaluate("form => form.submit()")
    page.reload()
    expect(page.get_by_role("button", name="Начать перекличку")).to_be_hidden()
    wait_for(lambda: not page.evaluate("caches.has('roll-call')"), "the list is erased", seconds=10)


def test_a_roll_call_in_another_building_leaves_a_class_teacher_in_her_own(visitor, demo):
    """BY-09: she is shown the building whose roll call runs only if she has a lesson there, or no building of her own."""
    phone = prepared(visitor, demo, "class-teacher", PHONE)
    phone.context.set_offline(True)
    shown = phone.page.evaluate("""async () => {
        const kept = rollCall.list, cache = await caches.open("roll-call"), names = [];
        const call = { start: "other", starts: ["other"], beganAt: rollCall.now(), ticks: [] };
        const lesson = { from: call.beganAt, until: call.beganAt + 1, name: "", people: [] };
        for (const [own, taught] of [[kept.own, []], [undefined, []], [kept.own, [lesson]]]) {
            const otherBuildings = [{ building: "annex", buildingName: "other", groups: [], call, taught }];
            const list = {
                ...kept, now: kept.now + 6e4, own, taught: [], call: undefined, building: kept.school, buildingName: "own", otherBuildings,
            };
            await cache.put("/access/roll-call/list", new Response(JSON.stringify(list)));
            rollCall.show(undefined);
            await rollCall.load(kept.school);
            names.push(rollCall.list.buildingName);
        }
        return names;
    }""")
    assert shown == ["own", "other", "other"]
