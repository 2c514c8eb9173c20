"""From the keeper's activation of a certificate to the mother's rating, at the palace of creativity (SE-01 to SE-21, CE-3 to CE-11)."""
import datetime
import random
import re

import pytest
from conftest import DESK, PASSWORD, PHONE, fits, reloaded, sign_in, submit
from playwright.sync_api import expect

ROBOTICS, SWIMMING = "Робототехника: от шестерёнки до робота", "Плавание для начинающих"
GROUP = "Утренняя группа"


def comes(page, locator):
    """Waits for what another service has to tell first."""
    assert any(locator.count() for _ in reloaded(page)), f"{page.url} does not come to show {locator}"
    fits(page)


def said(page, words):
    expect(page.get_by_role("status").filter(has_text=words)).to_be_visible()
    fits(page)


def value_of(page, title):
    """What stands beside a title in the page's first list of data that has it."""
    return page.locator("main dl > div").filter(has=page.get_by_text(title, exact=True)).first.locator("dd").inner_text()


@pytest.fixture(scope="module")
def palace(demo):
    """Its identifier. Both programmes get a group that has begun, for in summer the demo's own have not."""
    organiser, month = demo.signed_in("organiser"), datetime.timedelta(days=30)
    programmes = demo.ask(f"select organisation_id, id from journal.programme where title in ('{ROBOTICS}', '{SWIMMING}')")
    for organisation, programme in programmes:
        demo.send(organiser, f"/journal/schools/{organisation}/programmes/{programme}/groups", {
            "title": GROUP, "starts": demo.today - month, "ends": demo.today + 8 * month, "places": "100", "from-7": "10:00",
            "until-7": "11:30", "open": "yes", "once": "browser"})
    return programmes[0][0]


def open_programme(mother, words, title):
    """Gives the row of the group that has begun."""
    page = mother.go("/journal/programmes")
    page.get_by_label("Что искать").fill(words)
    submit(page, "Найти")
    page.locator("main .rows a").filter(has_text=title).click()
    row = page.locator("main li", has_text=GROUP)
    expect(row).to_be_visible()
    fits(page)
    return row


def apply(page, row):
    row.get_by_role("link", name=re.compile("^Подать заявку")).click()
    expect(page.locator("main")).to_contain_text("По данным школы")
    expect(page.get_by_label("Дата рождения")).to_have_count(0)
    fits(page)
    submit(page, "Подать заявку")
    said(page, "Заявка отправлена")


def confirm(desk, number, title):
    row = desk.locator("main li", has_text=number).filter(has_text=title)
    with desk.expect_navigation():
        row.get_by_role("button", name=re.compile("^Зачислить")).click()


def open_contract(mother, title):
    page = mother.go("/journal/contracts")
    contract = page.locator("main .rows a").filter(has_text=title)
    comes(page, contract)
    contract.click()
    expect(page.locator("main").get_by_text("действует", exact=True)).to_be_visible()
    fits(page)


def stop(page):
    page.locator("summary", has_text="Прекратить обучение").click()
    with page.expect_navigation():
        page.get_by_role("dialog").get_by_role("button", name="Прекратить обучение").click()


@pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])
def test_from_the_keepers_activation_to_the_mothers_rating(visitor, demo, guardian, palace, size):
    parent = guardian(younger_than=14, where="""not exists (
        select from identity.guardianship g join identity.person c on c.id = g.child_id
        where g.guardian_id = p.id and coalesce(age(c.birth_on) < interval '8 years', true))""")
    child, number = parent.children[0], f"{random.randrange(10**10):010}"
    mother = visitor(size=size)
    sign_in(mother.page, parent.login, PASSWORD)

    # A typed number is only a request; a wrong one comes back with words beside it.
    page = mother.go("/journal/certificate")
    page.get_by_label("Номер сертификата").fill("12345")
    submit(page, "Попросить об активации")
    expect(page.locator(".wrong")).to_have_text("Десять цифр, как на сертификате.")
    page.get_by_label("Номер сертификата").fill(number)
    submit(page, "Попросить об активации")
    said(page, "Запрос отправлен")
    expect(page.locator("main")).to_contain_text("ждёт проверки")

    # The keeper starts on the requests.
    keeper = visitor("registerKeeper", size).go("/")
    request = keeper.locator("main li", has_text=number).get_by_role("link", name=re.compile(child.surname))
    comes(keeper, request)
    request.click()
    keeper.get_by_label("Документы ребёнка проверены").check()
    fits(keeper)
    submit(keeper, "Активировать")
    said(keeper, "готово")
    comes(page, page.locator("main").get_by_text("активирован", exact=True))
    expect(page.locator("main")).to_contain_text(number)

    # The split stands on the programme's page, before she applies.
    row = open_programme(mother, "роботы", ROBOTICS)
    expect(row).to_contain_text("Доплачивают родители")
    part = row.locator("dl > div", has_text="Оплачивает сертификат").first.locator("dd").inner_text()
    apply(page, row)
    apply(page, open_programme(mother, "плаванию", SWIMMING))

    # The organisation starts on its applications; the certificate's place is held until the money is reserved.
    desk = visitor("organiser", size).go("/")
    fits(desk)
    confirm(desk, number, ROBOTICS)
    said(desk, "Место забронировано")
    confirm(desk, number, SWIMMING)
    said(desk, "Ребёнок зачислен")

    open_contract(mother, ROBOTICS)
    assert value_of(page, "Оплачивает сертификат") == part
    page.emulate_media(media="print")
    expect(page.locator(".signatures")).to_be_visible()
    expect(page.locator("footer a[href^='tel:']:visible")).to_have_count(0)
    page.emulate_media(media="screen")
    mother.go("/journal/certificate")
    expect(page.get_by_role("region", name="Что он оплачивает")).to_contain_text(ROBOTICS)
    fits(page)
    desk.goto(f"/ledger/schools/{palace}/certificate-register")
    comes(desk, desk.locator("main tr", has_text=number))
    expect(desk.locator("main")).not_to_contain_text(child.surname)

    # A contract that the certificate pays goes on to the month's end. Another ends at once, and can be rated.
    open_contract(mother, ROBOTICS)
    stop(page)
    said(page, "до конца этого месяца")
    open_contract(mother, SWIMMING)
    stop(page)
    page.get_by_role("link", name="Оценить программу").click()
    page.get_by_role("slider", name="Работа педагога").press("End")
    page.get_by_role("slider", name="Помещения и оборудование").press("Home")
    expect(page.locator("main output").filter(has_text="100")).to_be_visible()
    expect(page.locator("main output").filter(has_text="без оценки")).to_have_count(2)
    fits(page)
    submit(page, "Сохранить")
    scores = page.get_by_role("region", name="Ваша оценка")
    expect(scores).to_contain_text("100")
    expect(scores).not_to_contain_text("50")
    expect(page.get_by_role("link", name="Изменить оценку")).to_be_visible()

    # The statement has the same number.
    mother.go("/journal/certificate")
    page.locator("summary", has_text="Данные для заявлений и выписка").click()
    page.locator("summary", has_text="Новая выписка").click()
    page.get_by_label("Ваш текущий пароль").fill(PASSWORD)
    submit(page, "Сформировать новую выписку")
    expect(page.locator("article.sheet")).to_contain_text(number)
    fits(page)
