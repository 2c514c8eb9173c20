"""What people of the demo school say to each other, by their own pages."""

import datetime
import urllib.request
import uuid
from collections.abc import Callable
from typing import Any

from opening import school_day_from
from school import Demo

HOMEWORK = """Домашнее чтение на каникулы

1. Сказки А. С. Пушкина
2. В. Драгунский, «Денискины рассказы»
3. Любая книга о животных
"""


def speak(demo: Demo, step: Callable[[str], None]) -> None:
    """The school announces something, a mother and the class teacher write to each other, a question is answered; again changes nothing."""
    if demo.facts.get("talk"):
        return
    browsers = {who: demo.signed_in(who) for who in ("director", "class-teacher", "guardian")}
    news = announcements(demo.today)
    for who, form in news:
        demo.send(browsers[who], "/notifier/announcements", form)
    trip(demo, browsers["class-teacher"])
    poll(demo, browsers)
    messages = converse(demo, browsers)
    invite(demo, browsers["director"])
    evening(demo, browsers)
    appeal(demo, browsers)
    application(demo)
    demo.save(talk=len(news) + messages)
    step(f"announcements: {len(news)}, messages: {messages}, a question to the school")


def announcements(today: datetime.date) -> list[tuple[str, dict[str, Any]]]:
    """Who announces what; the days follow from today's."""
    meeting = school_day_from(today + datetime.timedelta(days=5))
    museum = school_day_from(meeting + datetime.timedelta(days=3))
    return [
        ("director", {
            "headline": "Родительское собрание", "people": ["guardians", "classTeachers"], "until": str(meeting), "confirm": "yes",
            "text": f"{meeting:%d.%m} в 18:30 в актовом зале: учёба, питание и безопасность.\n"
                    "После общей части классные руководители ждут родителей в кабинетах."}),
        ("class-teacher", {
            "headline": "Едем в музей", "people": ["guardians", "pupils"], "until": str(museum),
            "text": f"{museum:%d.%m} после третьего урока едем в краеведческий музей. Нужны сменная обувь и хорошее настроение.\n"
                    "Вернёмся к 15:00."}),
    ]


def trip(demo: Demo, teacher: Any) -> None:
    """A trip that waits for answers; one family has refused on paper. Nobody has agreed, so no money has moved."""
    day = school_day_from(demo.today + datetime.timedelta(days=16))
    demo.send(teacher, "/notifier/trips", {
        "headline": "Экскурсия в планетарий", "place": "Городской планетарий", "from": str(day), "leaves": "10:00",
        "returns": "14:00", "price": "450", "meals": "yes", "contact": "yes",
        "notes": "Едем на школьном автобусе. Возьмите воду и перекус."})
    made, pupil = demo.ask("""
        select a.id, p.id from notifier.announcement a
        join notifier.directory_pupil p on 'pupils ' || p.class_id = any(a.audiences) and not p.ended
        where a.kind = 'trip' order by p.roster_number desc limit 1""")[0]
    demo.send(teacher, f"/notifier/trips/{made}/paper", {"pupil": str(pupil), "paper": "no", "terms": "1"})


def poll(demo: Demo, browsers: dict[str, Any]) -> None:
    """The class teacher asks the parents, and the mother has answered."""
    demo.send(browsers["class-teacher"], "/notifier/polls", {
        "headline": "Куда поедем всем классом весной?", "options": "В планетарий\nВ зоопарк\nНа фабрику мороженого",
        "until": str(demo.today + datetime.timedelta(days=10))})
    asked = demo.ask("select announcement_id from notifier.poll")[0][0]
    child = demo.ask(f"select id from notifier.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0][0]
    demo.send(browsers["guardian"], f"/notifier/children/{child}/polls/{asked}/answer", {"option": "0"})


def invite(demo: Demo, director: Any) -> None:
    """What everybody may read without having been written to: news of the school and of the region, and two events."""
    demo.send(director, "/notifier/news", {
        "headline": "Наша команда — первая в районе",
        "text": "Сборная 7–9 классов выиграла районную олимпиаду по физике.\nПоздравляем ребят и их учителей!", "public": "yes"})
    school = demo.ask(f"select school_id from notifier.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0][0]
    demo.send(director, f"/notifier/schools/{school}/page", {
        "open": "yes", "address": "Набережная улица, 12", "shows": ["contacts", "bells", "holidays", "menu"],
        "about": "Канцелярия открыта по будням с 9:00 до 17:00.\nОт остановки «Школа» — две минуты пешком."})
    demo.send(demo.signed_in("operator"), "/notifier/news", {
        "from": "regionalOperator", "authority": "Центр дополнительного образования", "headline": "Открыта запись в кружки",
        "text": "Программы можно выбрать в кабинете, оплатить их можно сертификатом."})
    for title, days, begins, ends, place, people in (
        ("День открытых дверей", 6, "11:00", "13:00", "Школа, актовый зал", "Будущие первоклассники и родители"),
        ("Ярмарка поделок", 12, "12:30", "15:00", "Школа, холл первого этажа", "Все желающие"),
    ):
        day = school_day_from(school_day_from(demo.today + datetime.timedelta(days=1)) + datetime.timedelta(days=days))
        demo.send(director, "/notifier/events", {
            "headline": title, "day": str(day), "begins": begins, "ends": ends, "place": place, "people": people, "text": ""})


def converse(demo: Demo, browsers: dict[str, Any]) -> int:
    """A mother asks the class teacher, who answers with a file, writes to all parents and sets her hours."""
    number = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "class-teacher")
    teacher = demo.ask(f"select id from notifier.directory_person where roster_number = '{number}'")[0][0]
    klass = demo.ask(f"select class_id from notifier.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0][0]
    question = demo.send(browsers["guardian"], "/notifier/messages", {
        "to": f"teachers {klass} {teacher}", "subject": "Что почитать?",
        "text": "Добрый день! Посоветуйте, пожалуйста, что почитать дома."})
    demo.send(browsers["class-teacher"], f"/notifier/messages/{question['id']}")
    upload(demo, browsers["class-teacher"], "/notifier/messages", {
        "answers": question["id"], "subject": "Что почитать?", "link": "https://example.org/knigi",
        "text": "Здравствуйте! Список в файле, начните с любого пункта. О самих книгах рассказывает библиотека."},
        "Список для чтения.txt", HOMEWORK.encode())
    demo.send(browsers["class-teacher"], "/notifier/messages", {
        "to": f"guardians {klass}", "subject": "Сменная обувь", "text": "Проверьте, пожалуйста, что сменная обувь подписана."})
    demo.send(browsers["class-teacher"], "/notifier/messages/hours", [
        *(("weekday", str(day)) for day in range(1, 6)), ("begins", "8:00"), ("ends", "19:00")])
    return 3


def evening(demo: Demo, browsers: dict[str, Any]) -> None:
    """The class teacher opens a parents' evening, and a mother books three teachers."""
    day = school_day_from(demo.today + datetime.timedelta(days=7))
    opened = demo.send(browsers["class-teacher"], "/notifier/evenings", {"day": str(day)})
    booking = demo.send(browsers["guardian"], opened["families"].removesuffix("/families"))["booking"]
    wanted = [teacher["key"] for teacher in booking["choices"][0]["teachers"][:3]]
    held = demo.send(browsers["guardian"], booking["proposal"], {"with": wanted})["booking"]["held"]
    demo.send(browsers["guardian"], booking["confirmation"], {"meeting": [meeting["id"] for meeting in held]})


def appeal(demo: Demo, browsers: dict[str, Any]) -> None:
    """A question to the school with its answer, and another that waits for the head."""
    asked = demo.send(browsers["guardian"], "/notifier/appeals", {
        "addressee": "school", "subject": "Холодно в раздевалке",
        "text": "В раздевалке спортзала холодно, дети переодеваются в куртках. Можно ли это исправить?"})
    demo.send(browsers["director"], asked["address"], {
        "text": "Спасибо, что написали. Батарею заменили, сегодня в раздевалке 21 градус."})
    demo.send(demo.signed_in("guardian-of-one"), "/notifier/appeals", {
        "addressee": "school", "subject": "Темно у входа со двора", "text": "По утрам там не горит фонарь. Когда его починят?"})


def application(demo: Demo) -> None:
    """A mother without a cabinet has brought an application on paper: she is told by letter when her child comes and goes."""
    child = demo.facts["family"][0]
    found = demo.ask(
        "select g.guardian_id from notifier.directory_guardianship g join notifier.directory_pupil p on p.id = g.child_id"
        f" where p.class_id = (select class_id from notifier.directory_pupil where roster_number = '{child}')"
        f" and p.roster_number <> '{child}' and g.is_primary order by 1 limit 1")
    for (parent,) in found:
        demo.send(demo.signed_in("curator"), f"/notifier/applications/{parent}", {
            "phone": "+7 916 000-12-34", "email": "zayavlenie@example.org", "day": str(demo.today), "on": "passages email"})


def upload(demo: Demo, opener: Any, path: str, form: dict[str, str], name: str, content: bytes, field: str = "files") -> str:
    """Sends a form with a file, as a browser does; gives the path to which it led."""
    line = uuid.uuid4().hex
    parts = [f'name="{name_of}"\r\n\r\n{value}'.encode() for name_of, value in form.items()]
    parts.append(f'name="{field}"; filename="{name}"\r\n\r\n'.encode() + content)
    body = b"".join(f"--{line}\r\nContent-Disposition: form-data; ".encode() + part + b"\r\n" for part in parts)
    body += f"--{line}--\r\n".encode()
    head = {"Origin": demo.facts["address"], "Accept": "application/json", "Content-Type": f"multipart/form-data; boundary={line}"}
    with opener.open(urllib.request.Request(demo.facts["address"] + path, data=body, headers=head), timeout=30) as answer:
        answer.read()
        return str(answer.geturl()).removeprefix(demo.facts["address"])
