"""Work that is handed in through the diary: a task in mathematics in the class of each of the family's sons (HW-2, HW-7)."""

import itertools
import secrets
import struct
import zlib
from urllib.request import OpenerDirector

from school import Demo
from talk import upload

TASK = "Решить четыре примера с доски и сфотографировать страницу."
RIGHT = ["127+45=172", "304-68=236", "24x7=168", "590+130=720"]
WRONG = [RIGHT[0], "304-68=246", *RIGHT[2:]]
#: The strokes of each sign. A point is two digits, its x and y on a grid of 7 by 10.
STROKES = {
    "0": "30 11 04 18 39 58 64 51 30", "1": "13 40 49", "2": "12 20 40 52 44 09 69", "3": "11 30 51 34 56 58 39 08", "4": "30 06 66, 53 59",
    "5": "60 20 14 44 56 58 39 08", "6": "50 21 06 19 49 57 44 15", "7": "00 60 29, 25 55", "8": "30 12 56 58 39 18 16 52 30",
    "9": "54 25 03 20 50 63 58 19", "+": "05 65, 32 38", "-": "05 65", "=": "04 64, 07 67", "x": "13 57, 53 17",
}
SQUARE, WIDTH, HEIGHT = 50, 750, 500
#: The colours of paper, ruling and ink.
PALETTE = bytes.fromhex("fbf8f0 c3d3e6 26358c")


def exercise_page(lines: list[str]) -> bytes:
    """Draws sums on squared paper, as a PNG."""
    rows = [bytearray(x % SQUARE == 0 or y % SQUARE == 0 for x in range(WIDTH)) for y in range(HEIGHT)]
    for number, line in enumerate(lines):
        for place, sign in enumerate(line):
            left, top = (place + 1) * SQUARE + 15, (2 * number + 1) * SQUARE + 7
            for stroke in STROKES[sign].split(","):
                points = [complex(left + 4 * int(point[0]) - int(point[1]), top + 4 * int(point[1])) for point in stroke.split()]
                for start, end in itertools.pairwise(points):
                    for dot in (start + (end - start) * step / 40 for step in range(41)):
                        for row in rows[int(dot.imag):int(dot.imag) + 3]:
                            row[int(dot.real):int(dot.real) + 3] = b"\2\2\2"
    pixels = zlib.compress(b"".join(b"\0" + row for row in rows))
    chunks = [b"IHDR" + struct.pack(">IIBBBBB", WIDTH, HEIGHT, 8, 3, 0, 0, 0), b"PLTE" + PALETTE, b"IDAT" + pixels, b"IEND"]
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) for chunk in chunks)


def set_task(demo: Demo, teacher: OpenerDirector, school_class: str, text: str, pupils: list[str] | None = None, book: str = "") -> str:
    """Sets a task in `book` or the nearest lesson of mathematics, and returns its identifier; empty if the year has no day left."""
    books = demo.send(teacher, "/journal/gradebook")["classes"]
    book = book or next(one["address"] for one in books if school_class in one["address"] and "Математика" in one["title"])
    lesson = demo.send(teacher, book)["address"]
    demo.patient(teacher, f"{lesson}/homework", form={"text": text, "hand-in": "yes", "once": text, "pupil": pupils or []})
    found = demo.ask(f"select id from journal.homework_task where class_id = '{school_class}' and body = '{text}' and needs_submission")
    return str(found[0][0]) if found else ""


def send(demo: Demo, sender: OpenerDirector, pupil: str, task: str, lines: list[str], text: str = "") -> None:
    upload(demo, sender, f"/journal/children/{pupil}/assignments/{task}", {"text": text}, "Тетрадь.png", exercise_page(lines))


def classmates(demo: Demo, school_class: str, count: int) -> list[tuple[str, OpenerDirector]]:
    """Gives logins to the last pupils of a class who have none, and signs them in."""
    found = []
    for pupil, number in demo.ask(
            f"select id, roster_number from journal.directory_pupil p where class_id = '{school_class}' and not ended"
            f" and roster_number <> all(array{demo.facts['family']}) and not exists (select from identity.login where person_id = p.id)"
            f" order by roster_number desc limit {count}"):
        login, password = f"classmate-{number.lower()}", f"Tetrad7{secrets.token_hex(4)}"
        demo.run("identity", "set-password", "--number", number, "--login", login, "--password-stdin", given=password + "\n")
        found.append((pupil, demo.sign_in(login, password)))
    return found


def collect(demo: Demo) -> str:
    """Both sons' works wait for review. Of three fifth-graders' works one is accepted, one is returned and one waits."""
    if demo.ask("select id from journal.submission limit 1"):
        return "handed-in work: as before"
    for number, who, sender in zip(demo.facts["family"], ("class-teacher", "subjectTeacher"), ("pupil", "guardian"), strict=True):
        son, school_class, school = demo.ask(
            f"select id, class_id, school_id from journal.directory_pupil where roster_number = '{number}'")[0]
        if sender == "pupil":
            demo.send(demo.signed_in("deputyHead"), f"/journal/schools/{school}/submissions", {"enabled": "yes", "quota": "20"})
        teacher = demo.signed_in(who)
        task = set_task(demo, teacher, school_class, TASK)
        if not task:
            return "handed-in work: none at the end of the year"
        send(demo, demo.signed_in(sender), son, task, RIGHT)
    reviews = [{"comment": "Всё верно."}, {"comment": "Проверь вычитание во втором примере.", "return": "yes"}, {}]
    for (pupil, browser), review in zip(classmates(demo, school_class, 3), reviews, strict=True):
        send(demo, browser, pupil, task, WRONG if "return" in review else RIGHT)
        if review:
            demo.send(teacher, f"/journal/reviews/{task}", review | {"pupil": pupil, "version": "1"})
    return "handed-in work: 5 works for 2 tasks"
