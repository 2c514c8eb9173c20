"""The lessons of a played day: the class teacher of the demo family writes topics, homework, marks, absences and a remark."""
import json
import re
import uuid

from past import bring
from past.pupils import agree


class Teacher:
    """Writes into the gradebook through its page, and remembers which marks were taken."""

    def __init__(self, demo, chance):
        self.demo, self.chance = demo, chance
        self.given, self.lessons = {}, 0
        self.opener = demo.signed_in("class-teacher")
        self.course = bring.courses(demo)

    def page(self, address):
        status, text = self.demo.request(self.opener, address)
        return json.loads(text) if status == 200 else None

    def plan(self):
        """What the teacher writes when: a list of (moment, act)."""
        book = self.page("/journal/gradebook") or {}
        links = (book.get("today") or book.get("classes") or [])[:6]
        child, gender = self.demo.ask(
            f"select id, gender from journal.directory_person where roster_number = '{self.demo.facts['family'][0]}'")[0]
        acts = [(9 * 60 + 15 + 60 * number, lambda link=link: self.write(
                    link["address"], link is links[-1] and len(links) > 1, child if link is links[0] else None))
                for number, link in enumerate(links)]
        for text, readers in ((agree("{Забыл|Забыла} сменную обувь.", gender == "female"), "parents"), ("Хорошая работа на уроке.", "both")):
            acts.append((13 * 60 + 20, lambda text=text, readers=readers: self.demo.patient(
                self.opener, f"/journal/children/{child}/remarks", form={"id": str(uuid.uuid4()), "text": text, "for": readers})))
        return acts

    def write(self, address, with_test=False, called=None):
        """One lesson, its form again until it is answered; one of them has a test beside the classwork."""
        status, text = self.demo.patient(self.opener, address)
        if status != 200:
            return
        page = json.loads(text)
        # Whoever is away with a note stands there already.
        marks = {row["field"]: row["value"] if row.get("away") else self.chance.choice(["5", "4", "4 за работу у доски", "3", "", "", "н", "оп 5"])
                 for row in page["rows"]}
        # On the first day of a term his family would otherwise, by chance, have no mark to look at.
        if called:
            marks[f"cell-{called}"] = self.chance.choice(["5", "4 за работу у доски"])
        topic, homework = self.course(page["className"], page["subject"])
        form = marks | {"topic": topic, "homework": homework, "work": "", "weight": "1"}
        if with_test:
            form |= {"work-2": "Тест по теме", "weight-2": "2"} | {
                field.replace("cell-", "cell-2-"): self.chance.choice(["4/3", "5/4", "2-4", "."]) for field, mark in marks.items() if not mark}
        if self.demo.patient(self.opener, page["address"], form=form)[0] < 400:
            self.lessons += 1
            schoolclass, day, number = re.search(r"/classes/([^/]+)/lessons/([^/]+)/(\d+)", page["address"]).groups()
            for field, mark in marks.items():
                if mark[:1].isdigit():
                    self.given[schoolclass, day, number, re.search(r"[0-9a-f]{8}-[0-9a-f-]{27}", field).group(0)] = mark[0]

    def count(self):
        """What became of the marks."""
        # An earlier play of the day may have left the same value for the lesson's second work: each such mark has its own notice.
        found = self.demo.gather(
            "create temporary table sent (class uuid, day date, number integer, person uuid, value text)", "sent",
            [(*key, value) for key, value in self.given.items()],
            "select m.id, (select count(*) from notifier.notice n where n.child_id = s.person and n.kind = 'mark' and not n.ended"
            "   and n.day = s.day and n.facts->>'lessonNumber' = s.number::text and n.facts->>'value' = s.value)"
            "   - (select count(*) from journal.mark o where o.lesson_id = l.id and o.person_id = s.person and o.value = s.value"
            "   and not o.ended and o.id <> m.id)"
            " from sent s left join journal.lesson l on l.class_id = s.class and l.day = s.day and l.number = s.number"
            " left join journal.mark m on m.lesson_id = l.id and m.person_id = s.person and m.value = s.value and not m.ended"
            "   and (m.place, m.part, m.attempt) = (1, 1, 1)")
        kept = [line for line in found if line[0]]
        told = [line for line in kept if int(line[1]) > 0]
        return [
            ("marks", len(found), len(kept), len(found) - len(kept), 0),
            ("marks in the feed", len(kept), len(told), len(kept) - len(told), sum(1 for line in told if int(line[1]) > 1)),
        ]
