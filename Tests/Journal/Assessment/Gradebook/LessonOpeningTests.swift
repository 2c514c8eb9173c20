import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November 2026, 12:47. Biology was the third lesson, and history is the fourth.
@Suite("The lines that open a lesson", .serialized, .database(JournalService.migrations)) struct LessonOpeningTests {
    private let school: School = School()
    private var history: String { school.lesson.replacing("20/3", with: "20/4") }
    private var historyTable: String { TeacherAddress.gradebook(school.schoolClass, "История", School.today, 4, group: nil) }
    private var biologyTable: String { TeacherAddress.gradebook(school.schoolClass, "Биология", School.today, 3, group: nil) }

    /// Returns whether the table and the keypad of a lesson have a text.
    private func shows(_ text: String, inHistory: Bool = true, to teacher: Browser) async throws -> [Bool] {
        let table: String = try await teacher.get(inHistory ? historyTable : biologyTable).body
        let keypad: String = try await teacher.get((inHistory ? history : school.lesson) + "/keypad").body
        return [table.contains(text), keypad.contains(text)]
    }

    private func register() async throws -> [String] {
        try await school.database.rows(
            """
            select state || coalesce(' ' || reason, '') from attendance join lesson on lesson.id = lesson_id
            where number = 4 and state <> 'present' order by 1
            """, as: String.self)
    }

    private func record(by teacher: Browser) async throws -> Browser.Seen {
        let fields: [(String, String)] = [("key", "absent"), ("table", "1"), ("away", school.masha.text), ("away", school.egor.text)]
        return try await teacher.post(history + "/keypad", fields: fields)
    }

    @Test("both pages show the homework of the lesson before, and homework that names this day") func homework() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await expectEqual(shows("Задано на этот урок", inHistory: false, to: teacher), [false, false])
            let set: [(lesson: String, form: [String: String])] = [
                ("06/3", ["homework": "Старое"]), ("11/2", ["homework": "Гербарий", "due": "2026-11-20"]),
                ("13/3", ["homework": "Доклад", "due": "2026-11-25"]), ("18/2", ["homework": "Параграф 12"]),
                ("20/3", ["homework": "Новое"]),
            ]
            for one in set {
                try await expectEqual(teacher.post(school.lesson.replacing("20/3", with: one.lesson), one.form).status, .seeOther)
            }
            try await expectEqual(shows("<b>Гербарий · Параграф 12</b>", inHistory: false, to: teacher), [true, true])
            try await expectEqual(shows("Задано на этот урок", to: school.reader(school.classTeacher, client)), [false, false])
        }
    }

    @Test("the button carries an earlier lesson's absence over, and keeps what the teacher has entered") func earlier() async throws {
        try await school.story { client in
            let biologist: Browser = try await school.reader(school.biologist, client)
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            _ = try await biologist.post(school.lesson, ["cell-\(school.masha.text)": "б", "cell-\(school.egor.text)": "н"])
            for text in ["Не были на 3-м уроке:", "<b>Агапов, Белова</b>", "Отметить пропуск"] {
                try await expectEqual(shows(text, to: teacher), [true, true], "\(text)")
            }
            try await expectEqual(shows("Не входили", to: teacher), [false, false], "the school has no gates")
            _ = try await teacher.post(history, ["cell-\(school.egor.text)": "5"])
            try await expectEqual(record(by: school.reader(school.stranger, client)).status, .notFound)
            try await expectEqual(register(), [])
            try await expectEqual(record(by: teacher).location, historyTable)
            try await expectEqual(register(), ["excused illness"])
            for text in ["Не были на", "Пропуск на 3-м"] { try await expectEqual(shows(text, to: teacher), [false, false], "\(text)") }
        }
    }

    @Test("the gates name a pupil only once they work, and his entry ends the hint of an earlier lesson") func gates() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            try await school.tellCard(of: school.egor)
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.egor.text)": "н"])
            try await expectEqual(shows("Нет входа в школу", to: teacher), [false, false], "no gate has read a card today")
            for (pupil, isMissing) in [(school.masha, true), (school.egor, false)] {
                try await school.database.execute(
                    """
                    insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
                    values (\(UUID.v7()), \(school.school), \(pupil), '2026-11-20', true, \(School.noon - 3600))
                    """)
                for text in ["Нет входа в школу:", "<b>Агапов</b>"] {
                    try await expectEqual(shows(text, to: teacher), [isMissing, isMissing], "\(text)")
                }
            }
        }
    }

    @Test("an entry through the gates before the missed lesson does not end its hint") func enteredEarlier() async throws {
        try await school.story { client in
            try await school.database.execute(
                """
                insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
                values (\(UUID.v7()), \(school.school), \(school.egor), '2026-11-20', true, \(School.noon - 5 * 3600))
                """)
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.egor.text)": "н"])
            try await expectEqual(shows("Пропуск на 3-м уроке:", to: school.reader(school.classTeacher, client)), [true, true])
        }
    }

    @Test("a note's absence is not offered for a pupil who has come, and the table says why") func cameDespiteNote() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            _ = try await school.reader(school.mother, client, kids: [school.masha])
                .post("/journal/children/\(school.masha.text)/absence", ["reason": "illness", "from": School.today.iso])
            let offered: String = "name=\"cell-\(school.masha.text)\" value=\"б\""
            try await expect(teacher.get(historyTable).body.contains(offered))
            try await school.database.execute(
                """
                insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
                values (\(UUID.v7()), \(school.school), \(school.masha), '2026-11-20', true, \(School.noon - 3600))
                """)
            let table: String = try await teacher.get(historyTable).body
            expectEqual([table.contains(offered), table.contains("но приход отмечен")], [false, true])
        }
    }

    @Test("a subject that has had homework says when none is due") func nothingDue() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            _ = try await teacher.post(school.lesson.replacing("20/3", with: "13/3"), ["homework": "Доклад"])
            try await expectEqual(shows("<b>ничего не задано</b>", inHistory: false, to: teacher), [true, true])
        }
    }

    @Test("«Все были» ends the hints, and a closed period has no button") func ended() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let head: Browser = try await school.reader(school.director, client)
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.egor.text)": "н"])
            try await expectEqual(shows("Поставить «н»", to: teacher), [true, true])
            _ = try await teacher.post(history + "/keypad", ["key": "present"])
            try await expectEqual(shows("Пропуск на 3-м", to: teacher), [false, false])

            try await school.database.execute("update lesson set all_present_at = null")
            try await expectEqual(head.post("/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7").status, .seeOther)
            try await expectEqual(shows("Поставить «н»", to: teacher), [false, false])
            try await expectEqual(record(by: teacher).status, .unprocessableContent)
            try await expectEqual(register(), [])
        }
    }
}
