#!/usr/bin/env python3
"""Makes the demo school's lists in school/ from the real data in data/ and from lists of Russian names.

The lists lie in the repository, so nobody needs to run this to start the demo. It is here so that it can be seen how they came about, and to
make them anew: it needs the package mimesis (MIT, its notice is data/names-LICENSE-mimesis), whose lists of names it reads. People and
the timetable are made up; the menus, the marks and the first card numbers are real (data/*/README.md).
"""
import csv
import importlib.resources
import json
import random
import re
from pathlib import Path

import curriculum
import timetable

HERE = Path(__file__).parent
SCHOOL = HERE / "school"
PUPILS_PER_CLASS = 28
chance = random.Random(20)
#: The stems of patronymics that no rule gives.
STEMS = {"Лев": "Львов", "Павел": "Павлов", "Пётр": "Петров", "Михаил": "Михайлов", "Дмитрий": "Дмитриев"}


def names():
    text = (importlib.resources.files("mimesis") / "datasets" / "ru" / "person.json").read_text("utf-8")
    # The list misspells the daughter of Илья and the children of Евстафий.
    person = json.loads(text.replace('"Ильна"', '"Ильинична"').replace("Ефстаф", "Евстаф"))
    surnames = sorted({name for name in person["surnames"]["male"] if re.search(r"(ов|ев|ин|ский)$", name)})
    return surnames, person["names"], person["patronymic"]


SURNAMES, GIVEN, PATRONYMIC = names()
COMMON = {
    "female": [n for n in GIVEN["female"] if n in set(
        "Мария Анна Софья Алиса Виктория Ева Полина Варвара Александра Елизавета Арина Дарья Екатерина Ксения Вероника Милана Таисия Кира Ольга "
        "Татьяна Наталья Елена Ирина Светлана Юлия Марина Людмила Галина Надежда Вера Любовь Валентина Лариса Тамара Нина".split())],
    "male": [n for n in GIVEN["male"] if n in set(
        "Александр Михаил Иван Артём Лев Максим Дмитрий Матвей Марк Тимофей Кирилл Роман Илья Егор Глеб Фёдор Никита Андрей Алексей Сергей "
        "Павел Николай Владимир Константин Олег Игорь Денис Антон Евгений Виктор Юрий Пётр Степан Григорий Борис Тихон Захар Даниил".split())],
}


def feminine(surname):
    return surname[:-2] + "ая" if surname.endswith("ский") else surname + "а"


def surname(base, gender):
    return feminine(base) if gender == "f" else base


def given(gender):
    return chance.choice(COMMON["female" if gender == "f" else "male"])


def patronymic(gender):
    return chance.choice(PATRONYMIC["female" if gender == "f" else "male"])


def after(father, gender):
    """The patronymic of a father's child."""
    if father in ("Илья", "Никита"):
        return father[:-1] + ("ич" if gender == "m" else "инична" if father == "Илья" else "ична")
    stem = STEMS.get(father) or (father[:-2] + "ьев" if father.endswith("ий") else father[:-1] + "ев" if father[-1] in "йь" else father + "ов")
    return stem + ("на" if gender == "f" else "ич")


def write(name, header, rows):
    with open(SCHOOL / name, "w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(header)
        writer.writerows(rows)


def people():
    classes = curriculum.CLASSES
    seats = [(klass, seat) for klass in classes for seat in range(PUPILS_PER_CLASS)]
    chance.shuffle(seats)
    pupils, guardians, guardian_count, families = [], [], 0, 0
    while seats:
        size = min(len(seats), chance.choices([1, 2, 3], [70, 25, 5])[0])
        base = chance.choice(SURNAMES)
        families += 1
        adults = []
        father = chance.choice(COMMON["male"])
        for gender, relation in (("f", "мать"), ("m", "отец")):
            if relation == "отец" and chance.random() < 0.38:
                continue
            guardian_count += 1
            number = f"R{guardian_count:04d}"
            first = given(gender) if gender == "f" else father
            adults.append([
                number, relation, surname(base, gender), first, patronymic(gender), gender, f"+7000555{guardian_count:04d}",
                f"semya{families:04d}{'' if gender == 'f' else '.otec'}@example.org",
            ])
        for _ in range(size):
            klass, _ = seats.pop()
            grade = int(re.match(r"\d+", klass).group())
            gender = chance.choice("fm")
            number = f"P{len(pupils) + 1:04d}"
            # Drawn and not used: without it everybody after him would have another name and card.
            patronymic(gender)
            middle = after(father, gender)
            born = f"{2026 - 7 - grade + 1}-{chance.randint(1, 12):02d}-{chance.randint(1, 28):02d}"
            pupils.append(["demo", klass, number, surname(base, gender), given(gender), middle, gender, born])
            guardians += [[number, *adult] for adult in adults]
    pupils.sort(key=lambda p: (int(re.match(r"\d+", p[1]).group()), p[1], p[3], p[4]))
    write("classes.csv", ["school", "class"], [["demo", klass] for klass in classes])
    write("pupils.csv", "school class pupil_number surname given_name patronymic gender birth_date".split(), pupils)
    write("guardians.csv", "pupil_number guardian_number relation surname given_name patronymic gender phone email".split(), guardians)
    return pupils, classes


def staff_of(classes):
    staff = []

    def hire(role, klass="", subject="", gender=None, number=None):
        if number is None:
            number = f"S{len({row[1] for row in staff}) + 1:03d}"
            gender = gender or chance.choices("fm", [80, 20])[0]
            person = [surname(chance.choice(SURNAMES), gender), given(gender), patronymic(gender), gender]
        else:
            person = next(row[2:6] for row in staff if row[1] == number)
        phone, email = f"+7000777{number[1:]:0>4}", f"{number.lower()}@school.example.org"
        staff.append(["demo", number, *person, role, klass, subject, phone, email])
        return number

    subject = {f"S{number:03d}": subjects[0] for subjects, numbers in curriculum.CHAIRS.items() for number in numbers}
    for index, klass in enumerate(classes[:10], 1):
        taught = subject.get(f"S{index:03d}", "Начальные классы")
        hire("subjectTeacher", "", taught, number=hire("classTeacher", klass, taught, "f"))
    for _ in curriculum.JUNIOR_ENGLISH:
        hire("subjectTeacher", "", "Английский язык")
    hire("subjectTeacher", "", "Физкультура", "m")
    for number in sorted(set(subject) - {row[1] for row in staff}):
        hire("subjectTeacher", "", subject[number])
    busy = {curriculum.SUBJECT_TEACHER, curriculum.ILL} | {row[1] for row in staff if row[6] == "classTeacher"}
    for klass in classes[10:]:
        hours = curriculum.week_of(klass)
        head = next(one for name in sorted(hours, key=lambda name: -hours[name]) for one in curriculum.teachers(klass, name) if one not in busy)
        busy.add(head)
        hire("classTeacher", klass, subject[head], number=head)
    for role in ("director", "deputyHead", "socialPedagogue", "psychologist", "nurse", "librarian", "secretary", "curator", "tutor", "cashier",
                 "kitchen", "guard", "accountant", "operator"):
        hire(role)
    write("staff.csv", "school staff_number surname given_name patronymic gender role class subject phone email".split(), staff)
    return staff


def cards(pupils, staff):
    """The first numbers are real ones in the notation in which they were printed; the rest are made in every notation there is."""
    real = []
    with open(HERE / "data/access-events/em4100-vectors.csv", encoding="utf-8") as file:
        for index, row in enumerate(csv.DictReader(file)):
            real.append(row[["id40_hex", "dez10", "dez14", "d5_5", "dez8", "d3_5c"][index % 6]])
    rows, seen = [], set()
    for index, person in enumerate([p[2] for p in pupils] + sorted({s[1] for s in staff})):
        if index < len(real):
            rows.append([person, "serviceCard", real[index]])
            continue
        while True:
            value = chance.getrandbits(40)
            if value & 0xFFFFFF not in seen:
                seen.add(value & 0xFFFFFF)
                break
        low = value & 0xFFFFFFFF
        text = [
            f"{low:010d}", f"{value >> 16 & 0xFF:03d},{value & 0xFFFF:05d}", f"{value:010X}", f"{value:014d}",
            f"{low >> 16:05d}.{low & 0xFFFF:05d}", f"{value & 0xFFFFFF:08d}",
        ][index % 6]
        rows.append([person, chance.choices(["serviceCard", "socialCard", "bracelet"], [80, 15, 5])[0], text])
    write("cards.csv", ["person_number", "kind", "number"], rows)


def plain():
    write("school.csv", ["school", "name", "time_zone", "modules"], [[
        "demo", "Школа «Набережная»", "Europe/Moscow", "canteen;entrance;wallet;library;wardrobe;management",
    ]])
    write("contacts.csv", ["school", "question", "name", "phone"], [
        ["demo", "Питание", "Чуковская Юлия Игоревна, заведующая столовой", "+7 (000) 777-00-90"],
        ["demo", "Качество питания", "Крапивина Любовь Ермиловна, социальный педагог", "+7 (000) 777-00-82"],
        ["demo", "Лицевые счета", "Бухгалтерия", "+7 (000) 777-00-95"],
    ])
    write("bells.csv", ["number", "starts", "ends"], [
        [1, "08:30", "09:15"], [2, "09:25", "10:10"], [3, "10:30", "11:15"], [4, "11:35", "12:20"], [5, "12:30", "13:15"], [6, "13:25", "14:10"],
        [7, "14:20", "15:05"],
    ])
    write("late-bells.csv", ["number", "starts", "ends", "shift"], [
        [1, "13:25", "14:10", 2], [2, "14:20", "15:05", 2], [3, "15:25", "16:10", 2], [4, "16:30", "17:15", 2], [5, "17:25", "18:10", 2],
        [6, "18:15", "19:00", 2],
    ])
    write("products.csv", ["name", "price", "group", "allergens"], [
        ["Булочка с маком", "32.00", "выпечка", "глютен, молоко, яйца"], ["Чай с лимоном", "13.00", "напитки", "цитрусовые"],
        ["Сок яблочный 0,2 л", "38.00", "напитки", "нет"], ["Пирожок с картофелем", "35.00", "выпечка", ""],
        ["Яблоко", "24.00", "фрукты", "нет"], ["Вода 0,5 л", "30.00", "напитки", "нет"],
        ["Шоколад молочный", "64.00", "сладости", "молоко, соя, орехи"], ["Йогурт питьевой", "56.00", "молочное", "молоко"],
    ])


if __name__ == "__main__":
    SCHOOL.mkdir(exist_ok=True)
    everyone, all_classes = people()
    employees = staff_of(all_classes)
    cards(everyone, employees)
    plain()
    timetable.arrange()
