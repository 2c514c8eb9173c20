"""What each grade learns in a five-day week, and who teaches it.

The hours follow the federal curriculum. Where a school may add an hour of its own choice, this one mostly adds sport or mathematics.
"""

import re

#: Lessons a week in grades 1 to 11.
HOURS = {
    "Русский язык":             (5, 5, 5, 5, 5, 6, 4, 3, 3, 2, 3),
    "Литературное чтение":      (4, 4, 4, 4, 0, 0, 0, 0, 0, 0, 0),
    "Литература":               (0, 0, 0, 0, 3, 3, 2, 2, 3, 3, 3),
    "Английский язык":          (0, 2, 2, 2, 3, 3, 3, 3, 3, 3, 3),
    "Математика":               (4, 5, 5, 4, 5, 5, 0, 0, 0, 0, 0),
    "Алгебра":                  (0, 0, 0, 0, 0, 0, 3, 3, 3, 4, 4),
    "Геометрия":                (0, 0, 0, 0, 0, 0, 2, 2, 2, 3, 3),
    "Вероятность и статистика": (0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1),
    "Информатика":              (0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1),
    "Окружающий мир":           (2, 2, 2, 2, 0, 0, 0, 0, 0, 0, 0),
    "ОРКСЭ":                    (0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0),
    "История":                  (0, 0, 0, 0, 3, 3, 3, 3, 2, 2, 2),
    "Обществознание":           (0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 2),
    "География":                (0, 0, 0, 0, 1, 1, 2, 2, 2, 1, 1),
    "Биология":                 (0, 0, 0, 0, 1, 1, 1, 2, 2, 1, 1),
    "Физика":                   (0, 0, 0, 0, 0, 0, 2, 2, 3, 2, 2),
    "Химия":                    (0, 0, 0, 0, 0, 0, 0, 2, 2, 1, 1),
    "Музыка":                   (1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0),
    "ИЗО":                      (1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 0),
    "Труд":                     (1, 1, 1, 1, 2, 2, 2, 1, 1, 0, 0),
    "Физкультура":              (3, 2, 2, 2, 3, 3, 2, 2, 2, 2, 2),
    "ОБЗР":                     (0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1),
    "Индивидуальный проект":    (0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0),
}
#: How many classes each grade has.
PARALLELS = (2, 2, 2, 2, 2, 3, 4, 4, 4, 3, 2)
CLASSES = [f"{number}{letter}" for number, count in enumerate(PARALLELS, 1) for letter in "АБВГ"[:count]]
#: These have English in two groups at one hour.
DIVIDED = ("3Б", "5А", "5Б")
#: This grade learns in the second shift, whose first lesson is at the hour of the first shift's sixth.
LATE_GRADE = 4

#: What one person teaches from the fifth grade on, and the staff numbers of those who do; they share the classes in this order.
CHAIRS: dict[tuple[str, ...], list[int]] = {
    ("География",): [14, 15, 16],
    # The demo's subject teacher has the fifth grade and two classes of the sixth.
    ("Математика", "Алгебра", "Геометрия", "Вероятность и статистика"): [17, 17, *range(18, 28)],
    ("Биология",): [28, 29, 30],
    ("Химия",): [31, 32, 33],
    ("Английский язык",): [*range(34, 41)],
    ("Русский язык", "Литература"): [9, *range(41, 53)],
    ("История", "Обществознание"): [10, *range(53, 59)],
    ("Физика",): [59, 60, 61, 62],
    ("Информатика", "Индивидуальный проект"): [63, 64, 65],
    ("Музыка",): [66, 67],
    ("ИЗО",): [68],
    ("Труд",): [69, 70, 71],
    ("ОБЗР",): [72, 73],
    ("Физкультура",): [*range(74, 80)],
}
#: They teach English in grades 2 to 5, and sport in grades 3 and 4.
JUNIOR_ENGLISH, JUNIOR_SPORT = ("S011", "S012"), "S013"
#: Of the class of the family's younger child.
CLASS_TEACHER = "S006"
#: Who signs in as the subject teacher: she teaches the family's elder child and has no class of her own.
SUBJECT_TEACHER = "S017"
#: Who is ill from the day of the loading on.
ILL = "S036"
#: The pupil who is taught at home, and his individual subjects with their weekdays, counted from 0.
AT_HOME = "P0602"
AT_HOME_SUBJECTS = {"Русский язык": (0, 2), "Биология": (1, 3)}


def grade(school_class: str) -> int:
    return int(re.sub(r"\D", "", school_class))


def week_of(school_class: str) -> dict[str, int]:
    """Lessons a week by subject."""
    return {subject: hours[grade(school_class) - 1] for subject, hours in HOURS.items() if hours[grade(school_class) - 1]}


def teachers(school_class: str, subject: str) -> list[str]:
    """The staff number of who teaches a class a subject; two where the class is divided."""
    place, own_grade = CLASSES.index(school_class), grade(school_class)
    if subject == "Английский язык" and own_grade <= 5:
        return list(JUNIOR_ENGLISH) if school_class in DIVIDED else [JUNIOR_ENGLISH[place % 2]]
    if own_grade <= 4:
        return [JUNIOR_SPORT if subject == "Физкультура" and own_grade > 2 else f"S{place + 1:03d}"]
    subjects, numbers = next((subjects, numbers) for subjects, numbers in CHAIRS.items() if subject in subjects)
    lowest = 6 if subject == "Английский язык" else 5
    taught = [name for name in CLASSES if grade(name) >= lowest and set(subjects) & set(week_of(name))]
    return [f"S{numbers[taught.index(school_class) * len(numbers) // len(taught)]:03d}"]
