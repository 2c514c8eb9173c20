"""Tests of the class teacher for the family's class: one is open, one is over, taken, marked and may be read through (TS-01 to TS-05)."""

import datetime
from urllib.request import OpenerDirector

from school import Demo

OPEN = """1. Какая планета ближе всех к Солнцу?
+ Меркурий
- Венера
- Марс

2. Какие из них звёзды? (2 балла)
+ Солнце
+ Полярная звезда
- Луна
- Юпитер

3. Сколько планет в Солнечной системе?
= 8
= восемь

4. Почему на Земле бывают день и ночь? (3 балла)"""
DONE = """1. Чем дышит рыба?
+ жабрами
- лёгкими

2. Сколько ног у паука?
= 8
= восемь

3. Кто из них зимует в спячке? (2 балла)
+ ёж
+ медведь
- заяц"""
#: What the pupil answers in the one that is over: the first is wrong.
ANSWERS = {"лёгкими", "восемь", "ёж", "медведь"}


def make(demo: Demo, teacher: OpenerDirector, title: str, questions: str) -> str:
    """A test with its questions; made again it is the same."""
    quiz: str = demo.send(teacher, "/journal/quizzes", {"title": title, "once": title})["address"]
    demo.send(teacher, f"{quiz}/list", {"text": questions, "once": title})
    return quiz


def give(demo: Demo, teacher: OpenerDirector, quiz: str, begin: datetime.datetime, end: datetime.datetime) -> str:
    """Gives it to the class and says where its results are."""
    groups = demo.send(teacher, f"{quiz}/groups")["groups"]
    group = next((one for one in groups if one["subject"] == "Окружающий мир"), groups[0])
    chosen = demo.send(teacher, group["address"])
    days = period(begin, end)
    found = demo.send(teacher, f"{quiz}/groups", days | {"group": chosen["group"], "subject": chosen["subject"], "once": "demo"})
    return str(found["given"][0]["address"])


def period(begin: datetime.datetime, end: datetime.datetime) -> dict[str, str]:
    days = {"from": f"{begin:%Y-%m-%d}", "from-time": f"{begin:%H:%M}", "until": f"{end:%Y-%m-%d}", "until-time": f"{end:%H:%M}"}
    return days | {"answers": "yes"}


def take(demo: Demo, assigned: str) -> None:
    """The family's elder child takes a test as he would by hand."""
    pupil = demo.signed_in("pupil")
    attempt = demo.send(pupil, f"/journal/tests/{assigned.rsplit('/', 1)[1]}/attempts", {"number": "1"})
    if not attempt["isOpen"]:
        return
    form = [("sure", "1")]
    for question in attempt["questions"]:
        form.append(("shown", question["id"]))
        chosen = [option["value"] for option in question["options"] if option["text"] in ANSWERS]
        form += [(question["name"], value) for value in (chosen if question["isChoice"] else ["восемь"])]
    demo.send(pupil, attempt["address"], form)


def teach(demo: Demo) -> str:
    """Everything by the pages that people use; repeated it changes nothing."""
    teacher = demo.signed_in("class-teacher")
    now = datetime.datetime.now(demo.zone)
    done = make(demo, teacher, "Животные зимой", DONE)
    results = give(demo, teacher, done, now - datetime.timedelta(days=2), now + datetime.timedelta(hours=1))
    take(demo, results)
    pupil = demo.ask(f"select id from journal.directory_pupil where roster_number = '{demo.facts['family'][0]}'")[0][0]
    demo.send(teacher, f"{results}/marks", {f"mark-{pupil}": "4"})
    demo.send(teacher, results, period(now - datetime.timedelta(days=2), now))
    quiz = make(demo, teacher, "Солнечная система", OPEN)
    give(demo, teacher, quiz, now - datetime.timedelta(hours=1), now + datetime.timedelta(days=7))
    return "tests: one is open, one is over"
