"""Supplementary education: two organisations publish what they teach, and the family says what it looks for (SE-08 to SE-10)."""

import datetime
from urllib.request import OpenerDirector

from school import Demo, write
from sign_ins import give_sign_in
from waiting import awaited

PALACE = "Дворец творчества «Маяк»"
#: What families read about an organisation.
ABOUT = {
    "school": {
        "about": "Кружки школы во второй половине дня: сразу после уроков, в тех же кабинетах и с теми же учителями.",
        "municipality": "Речной район", "address": "Набережная, 5", "coordinates": "55.7520, 37.6250", "phone": "+7 (000) 777-00-01",
    },
    "palace": {
        "about": "Сорок студий и лабораторий в доме у маяка.\nБассейн, мастерские, сцена на триста мест. Первое занятие — пробное.",
        "municipality": "Заречный район", "address": "Маячная улица, 12", "coordinates": "55.7610, 37.6480", "phone": "+7 (000) 777-02-02",
        "site": "https://mayak.example.org",
    },
}
#: Whose, title, direction, ages, payment, price, special needs, what is learned, places, and the week by day: from and until.
PROGRAMMES = [
    ("palace", "Робототехника: от шестерёнки до робота", "technical", (7, 14), "certificate", "14400", "no",
     "Собираем механизмы, учим их видеть линию и обходить препятствия. К весне у каждого будет свой робот.",
     12, {2: ("17:00", "18:30"), 4: ("17:00", "18:30")}),
    ("palace", "Плавание для начинающих", "sport", (6, 14), "paid", "21600", "yes",
     "Учимся держаться на воде, дышать и плыть кролем. Группы по восемь человек, вода 29 градусов.",
     8, {1: ("16:00", "16:45"), 3: ("16:00", "16:45"), 5: ("16:00", "16:45")}),
    ("palace", "Театральная студия «Парус»", "arts", (8, 17), "free", "", "yes",
     "Сценическая речь, движение и два спектакля за год. Костюмы и декорации делаем сами.", 20, {6: ("11:00", "13:30")}),
    ("school", "Юный краевед", "tourism", (9, 15), "free", "", "no",
     "Ходим по городу с картой, записываем рассказы старожилов, весной — поход на два дня.", 15, {3: ("15:30", "17:00")}),
    ("school", "Лаборатория живой природы", "science", (7, 17), "free", "", "no",
     "Микроскоп, аквариум и школьная теплица: наблюдаем, ставим опыты, готовим работы к конкурсам.", 12, {2: ("15:30", "16:30")}),
]


def period(today: datetime.date) -> dict[str, str]:
    """A year of study that is not over for a while yet, whenever the demo is loaded."""
    year = today.year if today.month >= 5 else today.year - 1
    return {"starts": f"{year}-09-01", "ends": f"{year + 1}-05-31"}


def found(demo: Demo) -> str:
    """The palace is an organisation like a school, with a curator of its own; gives its identifier."""
    folder = demo.file.parent / "lists" / "palace"
    folder.mkdir(exist_ok=True)
    write(folder / "school.csv", ["school", "name", "time_zone", "modules"], [["palace", PALACE, demo.facts["zone"], "management"]])
    write(folder / "staff.csv", [
        "school", "staff_number", "surname", "given_name", "patronymic", "gender", "role", "class", "subject", "phone", "email"],
          [["palace", "D001", "Маякова", "Вера", "Андреевна", "f", "curator", "", "", "", ""]])
    demo.run("identity", "import-roster", folder / "school.csv", folder / "staff.csv", "--wait")
    give_sign_in(demo, "organiser", "D001")
    known = f"select id from journal.directory_school where name = '{PALACE}'"
    return str(awaited(f"the journal knows {PALACE}", lambda: demo.ask(known))[0][0])


def write_programme(demo: Demo, opener: OpenerDirector, school: str, programme: tuple) -> None:
    """A programme with its group, for families to see; made again it is the same."""
    _, title, direction, (youngest, oldest), payment, price, needs, about, places, week = programme
    made = demo.send(opener, f"/journal/schools/{school}/new-programme", {
        "title": title, "direction": direction, "about": about, "from-age": str(youngest), "until-age": str(oldest), "payment": payment,
        "price": price, "needs": needs, "hours": "72" if payment == "certificate" else "", "once": "demo"})
    hours = {f"{edge}-{day}": time_ for day, times in week.items() for edge, time_ in zip(("from", "until"), times, strict=True)}
    demo.send(opener, f"{made['address']}/groups", {
        **period(demo.today), **hours, "title": "Группа 1", "places": str(places), "open": "yes", "once": "demo"})
    if not made["isPublished"]:
        demo.send(opener, f"{made['address']}/publication", {})


def publish(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    schools = {
        "palace": found(demo),
        "school": str(demo.ask("select id from journal.directory_school where not ended order by id limit 1")[0][0]),
    }
    openers = {"palace": demo.signed_in("organiser"), "school": demo.signed_in("deputyHead")}
    for whose, school in schools.items():
        demo.send(openers[whose], f"/journal/schools/{school}/organisation", ABOUT[whose] | {"open": "yes"})
    for programme in PROGRAMMES:
        write_programme(demo, openers[programme[0]], schools[programme[0]], programme)
    # The mother has said where lessons suit her, and how old her first child is.
    child, born = demo.ask(f"select id, birth_on from identity.person where roster_number = '{demo.facts['family'][0]}'")[0]
    demo.send(demo.signed_in("guardian"), f"/journal/children/{child}/navigator", {"born": born, "address": "Набережная, 17"})
    return f"supplementary education: {len(PROGRAMMES)} programmes of {len(schools)} organisations"
