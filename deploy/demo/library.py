"""What the school's library has, and who has it at home: the librarian brings her lists, and gives every class its textbooks."""

import datetime
import time
from urllib.request import OpenerDirector

from opening import school_day_from
from school import Demo
from talk import upload

#: Title, author, year, subject and the classes for which it is made.
TEXTBOOKS = [
    ("Азбука", "Горецкий В. Г., Кирюшкин В. А., Виноградская Л. А.", 2023, "Русский язык", "1"),
    ("Математика", "Моро М. И., Волкова С. И., Степанова С. В.", 2023, "Математика", "1"),
    ("Окружающий мир", "Плешаков А. А.", 2023, "Окружающий мир", "1"),
    ("Русский язык", "Канакина В. П., Горецкий В. Г.", 2023, "Русский язык", "2"),
    ("Математика", "Моро М. И., Бантова М. А., Бельтюкова Г. В.", 2023, "Математика", "2"),
    ("Русский язык", "Канакина В. П., Горецкий В. Г.", 2023, "Русский язык", "3"),
    ("Математика", "Моро М. И., Бантова М. А., Бельтюкова Г. В.", 2023, "Математика", "3"),
    ("Русский язык", "Канакина В. П., Горецкий В. Г.", 2023, "Русский язык", "4"),
    ("Литературное чтение", "Климанова Л. Ф., Горецкий В. Г., Голованова М. В.", 2023, "Литературное чтение", "4"),
    ("Математика", "Виленкин Н. Я., Жохов В. И., Чесноков А. С.", 2023, "Математика", "5"),
    ("Русский язык", "Ладыженская Т. А., Баранов М. Т., Тростенцова Л. А.", 2023, "Русский язык", "5"),
    ("Математика", "Виленкин Н. Я., Жохов В. И., Чесноков А. С.", 2023, "Математика", "6"),
    ("Русский язык", "Баранов М. Т., Ладыженская Т. А., Тростенцова Л. А.", 2023, "Русский язык", "6"),
    ("Алгебра", "Макарычев Ю. Н., Миндюк Н. Г., Нешков К. И.", 2023, "Алгебра", "7"),
    ("Алгебра", "Макарычев Ю. Н., Миндюк Н. Г., Нешков К. И.", 2023, "Алгебра", "8"),
    ("Алгебра", "Макарычев Ю. Н., Миндюк Н. Г., Нешков К. И.", 2023, "Алгебра", "9"),
    ("Геометрия", "Атанасян Л. С., Бутузов В. Ф., Кадомцев С. Б.", 2023, "Геометрия", "7-9"),
    ("Физика", "Пёрышкин А. В.", 2022, "Физика", "7"),
    ("Физика", "Пёрышкин А. В.", 2022, "Физика", "8"),
    ("Физика", "Пёрышкин А. В., Гутник Е. М.", 2022, "Физика", "9"),
    ("Химия", "Габриелян О. С., Остроумов И. Г., Сладков С. А.", 2022, "Химия", "8"),
    ("Химия", "Габриелян О. С., Остроумов И. Г., Сладков С. А.", 2022, "Химия", "9"),
    ("Информатика", "Босова Л. Л., Босова А. Ю.", 2023, "Информатика", "7"),
    ("Алгебра и начала математического анализа", "Алимов Ш. А., Колягин Ю. М., Ткачёва М. В.", 2022, "Алгебра", "10-11"),
    ("Геометрия", "Атанасян Л. С., Бутузов В. Ф., Кадомцев С. Б.", 2022, "Геометрия", "10-11"),
    ("Физика", "Мякишев Г. Я., Буховцев Б. Б., Сотский Н. Н.", 2022, "Физика", "10"),
    ("Физика", "Мякишев Г. Я., Буховцев Б. Б., Чаругин В. М.", 2022, "Физика", "11"),
]
CLASSICS = [
    ("Денискины рассказы", "Драгунский В. Ю."), ("Остров сокровищ", "Стивенсон Р. Л."), ("Приключения Тома Сойера", "Твен М."),
    ("Капитанская дочка", "Пушкин А. С."), ("Дубровский", "Пушкин А. С."), ("Евгений Онегин", "Пушкин А. С."),
    ("Герой нашего времени", "Лермонтов М. Ю."), ("Тарас Бульба", "Гоголь Н. В."), ("Ревизор", "Гоголь Н. В."),
    ("Мёртвые души", "Гоголь Н. В."),
    ("Муму", "Тургенев И. С."), ("Отцы и дети", "Тургенев И. С."), ("Детство", "Толстой Л. Н."), ("Война и мир", "Толстой Л. Н."),
    ("Преступление и наказание", "Достоевский Ф. М."), ("Каштанка", "Чехов А. П."), ("Вишнёвый сад", "Чехов А. П."),
    ("Конёк-Горбунок", "Ершов П. П."), ("Чук и Гек", "Гайдар А. П."), ("Тимур и его команда", "Гайдар А. П."),
    ("Белый Бим Чёрное ухо", "Троепольский Г. Н."), ("Уроки французского", "Распутин В. Г."), ("Маленький принц", "Сент-Экзюпери А. де"),
]
#: Of each classic so many stand in the library; the first has the number 5001, the next title begins ten numbers later.
COPIES = 4


def bring(demo: Demo, librarian: OpenerDirector, path: str, name: str, lines: list[list[object]]) -> None:
    """A list as she has it: looked at, then loaded."""
    text = "\n".join(";".join(map(str, line)) for line in lines) + "\n"
    shown = upload(demo, librarian, path, {}, name, text.encode(), field="file")
    demo.send(librarian, shown, {})
    # A slow machine goes on loading it after it has answered.
    end = time.time() + 120
    while demo.ask(f"select count(*) from access.list_loading where list_id = '{shown.rsplit('/', 1)[1]}'")[0][0] != "0":
        if time.time() > end:
            raise SystemExit(f"{name}: not loaded within two minutes")
        time.sleep(0.5)


def keep(demo: Demo) -> str:
    """Everything by the pages that people use."""
    if known := demo.facts.get("library"):
        return f"the library: {known} books, as before"
    librarian = demo.signed_in("librarian")
    school = demo.ask("select id from access.directory_school where not ended order by id limit 1")[0][0]
    # Her rights have just been given: 503 until they are there.
    demo.patient(librarian, f"/access/schools/{school}/library")
    grades = {int(grade): int(count) for grade, count in demo.ask(
        "select c.grade, count(*) from access.directory_pupil p join access.directory_class c on c.id = p.class_id"
        " where not p.ended group by 1")}
    books: list[list[object]] = [["Название", "Автор", "Год издания", "Вид", "Предмет", "Класс", "Экземпляров", "Инвентарные номера"]]
    for title, author, year, subject, classes in TEXTBOOKS:
        first, last = (int(grade) for grade in (classes.split("-") * 2)[:2])
        # Some are spare.
        count = sum(grades.get(grade, 0) for grade in range(first, last + 1)) + 5
        books.append([title, author, year, "Учебник", subject, classes, count, ""])
    for place, (title, author) in enumerate(CLASSICS):
        number = 5001 + place * 10
        books.append([title, author, 2019, "Художественная", "", "", "", f"{number}-{number + COPIES - 1}"])
    bring(demo, librarian, f"/access/schools/{school}/book-lists", "Книги.csv", books)
    summer = datetime.date(demo.today.year, 5, 31)
    year_end = summer if demo.today < summer - datetime.timedelta(days=4) else summer.replace(year=summer.year + 1)
    classes_of_school = demo.ask("select id, grade from access.directory_class where not ended order by grade, letter")
    for klass, grade in classes_of_school:
        found = demo.ask(
            f"select id from access.library_book where school_id = '{school}' and {grade} between from_grade and to_grade order by title")
        demo.send(librarian, f"/access/classes/{klass}/textbooks", {
            "book": [line[0] for line in found], "until": year_end.isoformat()})
    # The family's first child has kept a book too long; one more is due soon, one is new. Their teacher reads too.
    elder, younger = demo.facts["family"][:2]
    teacher = next(person["number"] for person in demo.facts["signIns"] if person["who"] == "class-teacher")
    loans: list[list[object]] = [["Номер", "Инвентарный номер", "Дата выдачи", "Вернуть до"]]
    # A due day in the holidays moves to the next school day, so just after a short break the late book was due before it.
    late = next((days for days in range(-4, -19, -1) if school_day_from(demo.today + datetime.timedelta(days=days)) < demo.today), -4)
    lent_out = ((elder, 5001, late - 14, late), (elder, 5011, -9, 5), (younger, 5021, -1, 13), (teacher, 5031, -11, 3))
    for person, number, lent, due in lent_out:
        loans.append([person, number, *(f"{demo.today + datetime.timedelta(days=days):%d.%m.%Y}" for days in (lent, due))])
    bring(demo, librarian, f"/access/schools/{school}/loan-lists", "На руках.csv", loans)
    demo.save(library=len(books) - 1)
    return f"the library: {len(books) - 1} books, textbooks for {len(classes_of_school)} classes"
