"""Sets homework that is to be handed in."""

import datetime
import re
import uuid

from school import Demo


def set_assignment(demo: Demo, child: str) -> tuple[str, str, datetime.date]:
    """Gives a child's class a task in one of today's lessons, and returns its identifier, its text and its due day."""
    school, school_class = demo.ask(f"select school_id, class_id from journal.directory_pupil where id = '{child}'")[0]
    head = demo.signed_in("director")
    demo.send(head, f"/journal/schools/{school}/submissions", {"enabled": "yes", "quota": "20"})
    diary = demo.send(head, f"/journal/children/{child}/diary")
    today = next(day for day in diary["left"] + diary["right"] if day["isToday"])
    number = next(lesson["number"] for lesson in today["lessons"] if re.fullmatch(r"l-[\d-]{10}-\d+", lesson["rowID"]))
    due = demo.today + datetime.timedelta(days=8 - demo.today.isoweekday() if demo.today.isoweekday() > 4 else 1)
    text = f"Решить в тетради задачу {uuid.uuid4().hex[:6]}"
    form = {"text": text, "due": str(due), "hand-in": "yes"}
    demo.send(head, f"/journal/classes/{school_class}/lessons/{demo.today}/{number}/homework", form)
    return demo.ask(f"select id from journal.homework_task where body = '{text}'")[0][0], text, due
