"""What lessons were about and what was to be done at home, plausible for subject and grade."""

import datetime
import random
from collections.abc import Iterable
from dataclasses import dataclass, replace

from past.days import Lesson, Year

FRIDAY = 5
#: What a whole class writes at the end of a topic, and what it weighs.
WORKS: dict[str, list[tuple[str, int]]] = {
    "Русский язык": [("Диктант", 2), ("Контрольная работа", 3), ("Изложение", 2)],
    "Литература": [("Сочинение", 2), ("Чтение наизусть", 1)],
    "Литературное чтение": [("Чтение наизусть", 1), ("Проверочная работа", 2)],
    "Математика": [("Самостоятельная работа", 2), ("Контрольная работа", 3)],
    "Алгебра": [("Самостоятельная работа", 2), ("Контрольная работа", 3)],
    "Геометрия": [("Зачёт по теоремам", 2), ("Контрольная работа", 3)],
    "Физика": [("Лабораторная работа", 2), ("Контрольная работа", 3)],
    "Химия": [("Практическая работа", 2), ("Контрольная работа", 3)],
    "Биология": [("Лабораторная работа", 2), ("Проверочная работа", 2)],
    "Английский язык": [("Тест", 2), ("Аудирование", 2)],
    "Информатика": [("Практическая работа", 2)],
    "Физкультура": [("Норматив", 1)],
    "Труд": [("Проект", 2)],
    "Индивидуальный проект": [("Отчёт о работе", 1)],
    "ИЗО": [("Рисунок", 1)],
    "Музыка": [("Слушание музыки", 1)],
}
OTHER_WORKS = [("Проверочная работа", 2), ("Тест", 2)]
#: A lighter work ends only one of so many topics; a class test is never left out.
TOPICS_TO_A_WORK = 5
#: How a topic goes on after its first lesson.
FURTHER = {
    "Русский язык": ["Упражнения", "Словарная работа", "Разбор", "Повторение"],
    "Математика": ["Решение примеров", "Решение задач", "Устный счёт", "Закрепление"],
    "Алгебра": ["Свойства", "Решение задач", "Работа в группах", "Закрепление"],
    "Геометрия": ["Доказательства", "Решение задач", "Построения"],
    "Физика": ["Опыты", "Решение задач"], "Химия": ["Свойства и применение", "Решение задач"],
    "Литература": ["Чтение и анализ", "Герои", "Обсуждение"], "Литературное чтение": ["Выразительное чтение", "Пересказ"],
    "Английский язык": ["Лексика", "Грамматика", "Чтение", "Говорение"], "Физкультура": ["Техника", "Игра"], "Информатика": ["Практикум"],
    "Музыка": ["Слушаем и поём"], "ИЗО": ["Работа в цвете"], "Труд": ["Практическая работа"],
}
#: Homework with the numbers of paragraph and exercise; a subject that is not here sets none.
HOMEWORK: dict[str, list[str]] = {
    "Русский язык": ["Упражнение {e}", "§ {p}, упражнение {e}", "Выучить правило на с. {s}, упражнение {e}", "Словарные слова на с. {s}"],
    "Литература": ["Прочитать с. {s}–{t}", "Ответить на вопросы на с. {s}", "Выучить отрывок наизусть", "План сочинения"],
    "Литературное чтение": ["Читать с. {s}–{t}", "Пересказ, с. {s}", "Выучить стихотворение на с. {s}"],
    "Математика": ["№ {e}, {f}", "С. {s}, задача {k}", "№ {e}, повторить правило на с. {s}"],
    "Алгебра": ["№ {e}, {f}", "§ {p}, № {e}–{f}", "Вариант {k} из сборника"],
    "Геометрия": ["§ {p}, № {e}", "Теорема на с. {s} с доказательством", "№ {e}, {f}, чертёж"],
    "Вероятность и статистика": ["§ {p}, № {k}"],
    "Английский язык": ["Упр. {k}, с. {s}", "Выучить слова, с. {s}", "Рабочая тетрадь, с. {s}, упр. {k}", "Письмо другу, 60 слов"],
    "Окружающий мир": ["С. {s}–{t}, пересказ", "Рабочая тетрадь, с. {s}", "Наблюдения за погодой"],
    "История": ["§ {p}, вопросы", "§ {p}, даты выучить", "Контурная карта, с. {k}"],
    "Обществознание": ["§ {p}", "§ {p}, привести примеры"],
    "География": ["§ {p}", "Контурная карта, с. {k}", "§ {p}, вопросы 1–3"],
    "Биология": ["§ {p}", "§ {p}, рисунок в тетради", "§ {p}, термины"],
    "Химия": ["§ {p}, № {k}", "Закончить уравнения в тетради", "§ {p}, выучить определения"],
    "Физика": ["§ {p}, упр. {k}", "§ {p}, вопросы", "Задачи № {e}, {f}"],
    "Информатика": ["§ {p}", "Закончить программу"],
    "ОБЗР": ["§ {p}"],
    "Труд": ["Принести материалы для работы", "Закончить эскиз"],
    "ИЗО": ["Принести краски и кисти"],
}


@dataclass(frozen=True)
class Written:
    """A lesson with what its teacher wrote about it."""

    lesson: Lesson
    topic: str
    homework: str
    #: The next lesson of the course, for which the homework is.
    due: datetime.date | None
    #: What the whole class was marked for, and its weight.
    work: tuple[str, int] | None


def of_course(course: list[Lesson], topics: list[str], busy: set[datetime.date], chance: random.Random) -> Iterable[Written]:
    """Writes a course's lessons of the whole year: its topics in their order, a work at the end of some.

    `busy` has the days on which the class writes something already: two heavy works on one day are too many.
    """
    subject = course[0].subject
    kinds, owed = WORKS.get(subject, OTHER_WORKS), 0
    turn = chance.randrange(TOPICS_TO_A_WORK)
    page, exercise = 6, chance.randint(12, 40)
    for place, lesson in enumerate(course):
        index = place * len(topics) // len(course)
        is_first = place == 0 or (place - 1) * len(topics) // len(course) < index
        is_last = place + 1 == len(course) or (place + 1) * len(topics) // len(course) > index
        owed += is_last
        page += 1 + chance.randint(0, 1)
        exercise += chance.randint(2, 6)
        topic, work = topics[index], None
        if owed and lesson.is_marked and lesson.day not in busy:
            kind, weight = kinds[index % len(kinds)]
            owed = 0
            if weight > 2 or index % TOPICS_TO_A_WORK == turn:
                work = f"{kind} по теме «{topic}»" if weight > 1 else f"{kind}. {topic}", weight
            if work and weight > 1:
                busy.add(lesson.day)
        due = course[place + 1].day if place + 1 < len(course) else None
        if due == lesson.day:
            # The first of two lessons in a row.
            due = None
        if work:
            title = work[0]
        else:
            further = FURTHER.get(subject, ["Практикум", "Закрепление"])
            title = topic if is_first else f"{topic}. {further[place % len(further)]}"
        is_test = work is not None and work[1] > 1
        yield Written(lesson, title, "" if is_test else homework(lesson, index, page, exercise, due, chance), due, work)


def sets_homework(lesson: Lesson, due: datetime.date | None) -> bool:
    """Not in the first grade, over holidays, and for Monday below the seventh."""
    if lesson.subject not in HOMEWORK or lesson.grade == 1 or due is None or due - lesson.day > datetime.timedelta(days=7):
        return False
    return lesson.grade >= 7 or due.isoweekday() != 1


def homework(lesson: Lesson, topic: int, page: int, exercise: int, due: datetime.date | None, chance: random.Random) -> str:
    if not sets_homework(lesson, due):
        return ""
    return chance.choice(HOMEWORK[lesson.subject]).format(
        p=topic * 3 + 1 + page % 3, e=exercise, f=exercise + 2, k=chance.randint(2, 9), s=page, t=page + chance.randint(2, 5))


def until(today: datetime.date, year: Year, school_class: str, known: dict[tuple[str, int], list[str]]) -> list[Written]:
    """The lessons of a class before today. A day off has been made a school day with Friday's lessons, and those need their homework."""
    past = [one for one in of_class(year, school_class, known) if one.lesson.day < today]
    if today not in year.days:
        last = {one.lesson.subject: place for place, one in enumerate(past)}
        for place in {last[subject] for _, subject in year.week.get((school_class, FRIDAY), []) if subject in last}:
            one = past[place]
            if not one.homework and not (one.work and one.work[1] > 1) and sets_homework(one.lesson, today):
                past[place] = replace(one, homework="Повторить пройденное", due=today)
    return past


def of_class(year: Year, school_class: str, known: dict[tuple[str, int], list[str]]) -> list[Written]:
    """All lessons of a class in the year, the same each time; `known` has the topics by subject and grade."""
    chance = random.Random(f"{school_class} {year.days[0]}")
    busy: set[datetime.date] = set()
    found: list[Written] = []
    for subject, course in sorted(year.courses(school_class).items()):
        found += of_course(course, known.get((subject, course[0].grade), [subject, "Повторение"]), busy, chance)
    return found


def table(lines: list[dict[str, str]]) -> dict[tuple[str, int], list[str]]:
    """`topics.csv` by subject and grade."""
    return {
        (line["subject"], grade): line["topics"].split("|")
        for line in lines for grade in range(int(line["from"]), int(line["to"]) + 1)}
