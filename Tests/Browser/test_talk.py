"""What people of a school say to each other, at the width of a telephone and of a desk."""
import datetime
import re
import uuid

import pytest
from conftest import DESK, PASSWORD, PHONE, ROOT, body, fits, letters_to, link_to, reloaded, sign_in, submit, unfold, wait_for
from playwright.sync_api import expect

SIZES = pytest.mark.parametrize("size", [PHONE, DESK], ids=["phone", "desk"])


@SIZES
def test_a_mother_asks_the_teacher_and_finds_his_file_by_a_word(visitor, demo, size, tmp_path):
    """MS-01, MS-02, MS-05, MS-06: she asks, he answers with a file, she finds it by a word of its name, with е for ё."""
    mark = uuid.uuid4().hex[:8]
    mother, teacher = visitor("guardian", size), visitor("class-teacher", size)
    number = next(p for p in demo.facts["signIns"] if p["who"] == "class-teacher")["number"]
    surname = demo.ask(f"select surname from notifier.directory_person where roster_number = '{number}'")[0][0]
    page = mother.go("/notifier/messages")
    page.get_by_role("link", name="Написать", exact=True).click()
    fits(page)
    # The teachers of each child are one press away at most.
    people = page.locator("details[id]", has=page.get_by_label(re.compile(surname))).first
    if people.get_attribute("open") is None:
        people.locator("summary").click()
    people.get_by_label(re.compile(surname)).first.check()
    page.get_by_label("Тема", exact=True).fill(f"Контрольная {mark}")
    page.get_by_label("Сообщение", exact=True).fill("Когда будет контрольная?")
    submit(page, "Отправить")
    expect(page.get_by_role("status").filter(has_text="отправлено")).to_be_visible()

    asked = teacher.go("/notifier/messages")
    expect(asked.get_by_role("link", name=re.compile(mark))).to_be_visible()
    fits(asked)
    asked.get_by_role("link", name=re.compile(mark)).click()
    asked.get_by_text("Приложить файл или ссылку").click()
    tasks = tmp_path / f"Ёлочные задачи {mark}.txt"
    tasks.write_text("Задача 1", encoding="utf-8")
    asked.get_by_label("Сообщение", exact=True).fill(f"В пятницу. Темы приложил: {mark}.")
    asked.get_by_label("Файлы").set_input_files([tasks, ROOT / "deploy" / "pictures" / "diary.png"])
    submit(asked, "Отправить")
    expect(asked.get_by_label("Сообщение", exact=True)).to_be_focused()
    asked.get_by_role("link", name="diary.png").last.click()
    expect(asked.get_by_role("img", name="diary.png")).not_to_have_js_property("naturalWidth", 0)

    page = mother.go("/notifier/messages")
    page.get_by_text("Поиск по переписке").click()
    page.get_by_label("Найти по слову или имени").fill(f"елочная {mark}")
    submit(page, "Найти")
    page.get_by_role("link", name=re.compile(mark)).click()
    fits(page)
    with page.expect_download() as saved:
        page.get_by_role("link", name=tasks.name).click()
    assert saved.value.suggested_filename == tasks.name
    assert saved.value.path().read_text(encoding="utf-8") == "Задача 1"


def test_a_class_teacher_finds_a_mother_by_her_child(guardian, teacher_of):
    """MS-02: the list of the class's parents narrows to the typed name, and Enter there sends nothing."""
    child = guardian(1).children[0]
    page = teacher_of(child.school_class, PHONE).go(f"/notifier/messages/new?open=guardians+{child.school_class}")
    rows = page.locator("details[open] > .close-people--long > .check:visible")
    everybody = rows.count()
    field = page.locator("details[open] > [data-narrows] input")
    field.fill(f"{child.given} {child.surname}".upper())
    field.press("Enter")
    expect(rows.first).to_contain_text(child.given)
    assert rows.count() < everybody and "/messages/new" in page.url


def test_a_mother_answers_from_her_mail_in_three_presses(visitor, guardian, teacher_of, demo):
    """MS-14, MS-15: the link, the field and «Отправить»; her reply arrives while the teacher types, and disturbs nothing."""
    mother = guardian(1, where="""exists (select from notifier.contact c where c.person_id = p.id and c.email_from_school and c.email <> '')
        and not exists (select from notifier.message_copy c where c.person_id = p.id)""")
    address = demo.ask(f"select email from notifier.contact where person_id = '{mother.id}'")[0][0]
    school_class = mother.children[0].school_class
    page = visitor(size=PHONE).page
    sign_in(page, mother.login, PASSWORD)
    page.goto("/identity/profile/consents")
    submit(page, "Дать согласие", within="main li:has-text('Обработка персональных данных')")
    wait_for(lambda: demo.ask(f"select 1 from notifier.consent where person_id = '{mother.id}' and holds"), "her consent to letters")
    teacher = teacher_of(school_class, PHONE).go(f"/notifier/messages/new?to=guardians+{school_class}+{mother.id}")
    draft = teacher.get_by_label("Сообщение", exact=True)
    draft.fill("Сможете зайти в четверг?")
    submit(teacher, "Отправить")
    draft.fill("И ещё вопрос")
    draft.press("Home")
    place = draft.bounding_box()

    # The e-mail would wait for a minute, or through the night.
    demo.ask(f"update notifier.letter set try_after = queued_at where person_id = '{mother.id}' and kind = 'message'")
    link = link_to(demo, address, "/notifier/messages/")
    letter = next(one for one in letters_to(demo, address) if link in body(one, "plain") and "Новое сообщение" in one["Subject"])
    assert "четверг" not in letter["Subject"] + body(letter, "plain") + body(letter, "html")
    page.goto("about:blank")
    page.set_content(body(letter, "html"))
    page.get_by_role("link", name="Ответить").click()
    field, send = page.get_by_label("Сообщение", exact=True), page.get_by_role("button", name="Отправить")
    for needed in (page.locator(".bubble", has_text="в четверг"), field, send):
        expect(needed).to_be_in_viewport(ratio=0.99)
    fits(page)
    field.click()
    page.keyboard.type("Да, приду")
    page.evaluate("void Object.defineProperty(navigator, 'onLine', { value: false, configurable: true })")
    send.click()
    expect(page.get_by_text("Не отправлено: нет связи")).to_be_in_viewport()
    page.evaluate("delete navigator.onLine")
    send.click()

    expect(teacher.locator(".bubble", has_text="Да, приду")).to_be_in_viewport()
    assert draft.bounding_box() == place
    teacher.keyboard.type("Спасибо! ")
    expect(draft).to_have_value("Спасибо! И ещё вопрос")
    expect(page.locator(".bubble", has_text="Да, приду")).to_contain_text("прочитано")
    page.get_by_role("link", name="Все сообщения").click()
    expect(page.get_by_role("link", name="Вы: Да, приду")).to_be_visible()
    submit(teacher, "Отправить")
    expect(page.get_by_role("link", name="И ещё вопрос")).to_contain_text("Непрочитанных: 1")


@SIZES
def test_the_director_closes_the_school_and_sees_who_has_read_it(visitor, size):
    """MS-09, MS-10: a counter beside the word, a line on the home page, «Прочитал», and its number with the director."""
    headline = f"Школа закрыта {uuid.uuid4().hex[:8]}"
    page = visitor("director", size).go("/notifier/announcements")
    page.get_by_role("link", name="Написать или спросить").click()
    fits(page)
    page.get_by_label("Заголовок").fill(headline)
    page.get_by_label("Текст").fill("Сегодня уроков нет: отключили воду.")
    page.get_by_label("Просить каждого нажать «Прочитал»").check()
    submit(page, "Опубликовать")
    submit_to = page.get_by_role("link", name="Кто прочитал")
    submit_to.click()
    before = int(re.match(r"\d+", page.locator(".big").inner_text()).group())

    mother = visitor("guardian-of-one", size).go("/")
    counter = mother.locator("[data-unread]:visible").first
    expect(counter).to_have_text(re.compile(r"\d"))
    unfold(mother).get_by_role("listitem").filter(has_text=headline).get_by_role("link").click()
    expect(mother.get_by_text("отключили воду")).to_be_visible()
    fits(mother)
    submit(mother, "Прочитала")
    for seen in reloaded(page):
        if int(re.match(r"\d+", seen.locator(".big").inner_text()).group()) == before + 1:
            break
    else:
        raise AssertionError("the director does not see that she has read it")
    fits(page)


@SIZES
def test_a_school_invites_and_a_mother_takes_the_day_into_her_calendar(visitor, size):
    """SE-22: news and events are beside the announcements, for whoever looks; an event goes into a calendar."""
    title = f"Ярмарка {uuid.uuid4().hex[:8]}"
    day = (datetime.date.today() + datetime.timedelta(days=9)).isoformat()
    page = visitor("director", size).go("/notifier/events")
    page.get_by_role("link", name="Добавить мероприятие").click()
    fits(page)
    for label, value in {
        "Название": title, "День": day, "Начало": "12:00", "Окончание": "14:00", "Место": "Двор школы", "Для кого": "все",
    }.items():
        page.get_by_label(label).fill(value)
    submit(page, "Опубликовать")
    expect(page.get_by_role("status").filter(has_text="видят все")).to_be_visible()

    mother = visitor("guardian-of-one", size).go("/notifier/announcements")
    mother.get_by_role("link", name="Новости", exact=True).click()
    fits(mother)
    mother.get_by_role("link", name="Мероприятия", exact=True).click()
    fits(mother)
    mother.get_by_role("link", name=re.compile(title)).click()
    fits(mother)
    with mother.expect_download() as saved:
        mother.get_by_role("link", name="Добавить в календарь").click()
    calendar = saved.value.path().read_text(encoding="utf-8")
    assert f"SUMMARY:{title}" in calendar and f"DTSTART:{day.replace('-', '')}T" in calendar


def test_earlier_news_are_offered_once_this_page_is_shown_whole(visitor, demo):
    """SE-22: one press shows the rest of a page, and the way to the next one leads past no story."""
    publisher = uuid.uuid4()
    demo.ask(f"""
        insert into notifier.news_story (id, publisher_id, publisher_kind, publisher_name, school_id, written_by, title, body, published_at)
        select lpad(n::text, 32, '0')::uuid, '{publisher}', 'authority', 'Комитет', school_id, written_by, 'Весть ' || n, body, published_at
        from generate_series(1, 35) n, (select * from notifier.news_story limit 1) model""")
    try:
        page = visitor("guardian-of-one", PHONE).go(f"/notifier/news?from={publisher}")
        earlier, shown = page.get_by_role("link", name="Более ранние новости"), page.locator("[data-first] > li:visible")
        expect(shown).to_have_count(8)
        expect(earlier).to_have_count(0)
        page.get_by_role("button", name="Показать ещё (22)").click()
        expect(shown).to_have_count(30)
        earlier.click()
        expect(shown).to_have_count(5)
    finally:
        demo.ask(f"delete from notifier.news_story where publisher_id = '{publisher}'")


@SIZES
def test_anybody_reads_what_the_school_tells_everybody(visitor, size):
    """NT-08: without a sign-in one finds the school, its address and its telephones."""
    page = visitor(None, size).go("/identity/sign-in")
    page.get_by_role("link", name="Сведения о школах").click()
    fits(page)
    page.locator("main").get_by_role("link").first.click()
    expect(page.locator("main")).to_contain_text("Набережная улица, 12")
    expect(page.get_by_role("heading", name="Звонки")).to_be_visible()
    fits(page)
