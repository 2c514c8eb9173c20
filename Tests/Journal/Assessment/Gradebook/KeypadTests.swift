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

/// Today is Friday, 20 November 2026, 12:47; biology was the third lesson.
@Suite("A lesson's keypad", .serialized, .database(JournalService.migrations)) struct KeypadTests {
    private let school = School()
    private var keypad: String { school.lesson + "/keypad" }

    /// Presses a key for Masha, and gives the status of the answer.
    @discardableResult
    private func press(_ key: String, by teacher: Browser, _ more: [String: String] = [:], at address: String? = nil) async throws -> Int {
        let fields = ["key": key, "pupil": school.masha.text, "press": UUID.v7().text].merging(more) { $1 }
        return try await teacher.post(address ?? keypad, fields).status.code
    }

    /// Leaves Masha's cell in the gradebook's table with a text, and gives the status of the answer.
    @discardableResult
    private func type(_ text: String, by teacher: Browser, _ more: [String: String] = [:], at address: String? = nil) async throws -> Int {
        try await press("typed", by: teacher, more.merging(["cell-\(school.masha.text)": text]) { $1 }, at: address)
    }

    /// What a pupil has in the lesson, work by work.
    private func cells(of pupil: UUID? = nil) async throws -> [String] {
        let lesson = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-20")), number: 3)
        let pupil = pupil ?? school.masha
        let own = try await school.database.read { try LessonCells.of(lesson.lessonID, in: $0) }[pupil]
        return LessonWork.places.compactMap { own?.entry(of: $0).text }.filter { !$0.isEmpty }
    }

    @Test(
        "a key changes what it is about, keeps the rest, and does no more when pressed twice",
        arguments: [
            ("", "5", "5"), ("оп 10", "4", "оп 10 4"), ("3 у доски", "4", "4 у доски"), ("4", "н", "н 4"), ("н", "б", "б"), ("•", "5", "5"),
            ("4", "/3", "4/3"), ("4/2", "/3", "4/3"), ("2", "→4", "2→4"), ("2→2→3", "→4", "2→2→4"), ("оп 10", "оп", "оп 10"),
            ("н 4", "erase", ""), ("5", "•", "•"), ("", "/3", nil), ("н", "→4", nil), ("", "comment", nil),
        ] as [(String, String, String?)])
    func keys(cell: String, key: String, result: String?) throws {
        let pressed = try #require(CellKey.all.first { $0.text == key }?.key)
        let once = pressed.applied(to: try CellEntry(cell))
        expectEqual(once?.text, result)
        expectEqual(once.flatMap(pressed.applied), once)
    }

    @Test("JR-21: a press is recorded at once, counts once however late it comes again, and can be undone") func once() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            try await expect(teacher.get("/journal/gradebook").body.contains("href=\"\(keypad)?lesson-id="))
            let saved: String = try await teacher.post(school.lesson, ["topic": "Листья", "keypad": "1"]).location ?? ""
            expect(saved.hasPrefix(keypad + "?saved=1&lesson-id="), "\(saved)")
            expect(saved.hasSuffix("#plan"), "\(saved)")
            let first = UUID.v7().text
            let second = UUID.v7().text
            try await expectEqual(press("3", by: teacher, ["press": first]), 303)
            // It waited behind the first, and knows the cell as empty.
            try await expectEqual(press("5", by: teacher, ["press": second]), 303)
            try await press("5", by: teacher)
            try await press("3", by: teacher, ["press": first])
            try await expectEqual(cells(), ["5"])
            let page = try await teacher.get(keypad).body
            #expect(page.contains("Записано: Белова Маша, 5") && page.contains("name=\"undone\" value=\"\(second)\""))
            expect(page.contains("оценки 5; средний 5,00") && !page.contains("[[") && !page.contains("{{"))

            for _ in 1...2 { try await expectEqual(press("undo", by: teacher, ["undone": second]), 303) }
            try await press("5", by: teacher, ["press": second])
            try await expectEqual(cells(), ["3"])
            try await expect(teacher.get(keypad).body.contains("Отменено: Белова Маша, 5"))
            try await expectEqual(school.database.rows("select version::integer from mark", as: Int.self), [3])

            for _ in 1...2 { try await press("4", by: teacher, ["work": "Д"]) }
            try await press("comment", by: teacher, ["work": "Д", "comment": "аккуратно"])
            try await expectEqual(cells(), ["3", "4 аккуратно"])
            try await expectEqual(
                school.database.rows("select topic || ': ' || title from lesson, further_work", as: String.self),
                [
                    "Листья: Домашняя работа"
                ])
            try await expectEqual(press("remark", by: teacher), 303)
            try await expectEqual(press("1", by: teacher), 422, "the school has no such mark")
            try await expectEqual(press("5", by: teacher, ["pupil": ""]), 422)
            try await expectEqual(press("5", by: teacher, ["pupil": school.mother.text]), 404)
            try await expectEqual(press("5", by: teacher, ["teacher": school.director.text]), 404)
            try await expectEqual(press("5", by: school.reader(school.stranger, client)), 404)
            try await expectEqual(cells(), ["3", "4 аккуратно"])
        }
    }

    @Test("a teacher is asked before he overwrites another, and undoes nothing of his") func twoTeachers() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            let head = try await school.reader(school.director, client)
            let own = UUID.v7().text
            let was = "was-\(school.masha.text)"
            try await press("4", by: head)
            let asked = try await teacher.post(keypad, ["key": "5", "pupil": school.masha.text, "press": own])
            expect(asked.status == .conflict && asked.body.contains("Этот урок уже изменили") && asked.body.contains("Записать «5»"))
            try await expectEqual(cells(), ["4"])
            try await expectEqual(press("5", by: teacher, ["press": own, was: "4"]), 303)
            try await expectEqual(press("3", by: head, [was: "5"]), 303)
            try await expectEqual(press("undo", by: teacher, ["undone": own]), 409)
            try await expectEqual(cells(), ["3"])
        }
    }

    @Test("a sign, a second mark or a comment that completes a typed mark is no correction, even after a pause")
    func completions() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            var seen: String = ""
            let steps: [(text: String, completes: Bool, history: Int)] = [
                ("5", false, 0), ("5-", true, 0), ("5-/4", true, 0), ("5-/4 у доски", true, 0), ("5-/4 у доски, устно", false, 1),
                ("5+/4", true, 2),
            ]
            for step in steps {
                try await school.database.execute("update mark set given_at = given_at - version * interval '10 minutes'")
                try await school.letMarksStand()
                try await expectEqual(
                    type(step.text, by: teacher, step.completes ? ["seen": seen, "completes": "1"] : ["seen": seen]), 303)
                try await expectEqual(cells(), [step.text])
                try await expectEqual(school.database.rows("select count(*) from mark_change", as: Int.self), [step.history])
                seen = step.text
            }
            let answer: String = try await teacher.get("\(keypad).json?pupil=\(school.masha.text)&work=1").body
            #expect(answer.contains(#""average":"4,50""#))
        }
    }

    @Test("a key asks before it replaces what its teacher wrote on another device") func ownOtherDevice() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await type("2", by: teacher)
            try await press("5", by: teacher, ["alone": "1"])
            try await expectEqual(cells(), ["2"])
            try await press("5", by: teacher, ["alone": "1", "was-\(school.masha.text)": "2"])
            try await expectEqual(cells(), ["5"])
            try await press("4", by: teacher)
            try await expectEqual(cells(), ["4"], "it was queued behind her 5")
        }
    }

    @Test("a typed cell counts once, is read like the form's, and replaces only what its teacher saw or queued")
    func typedCells() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let head: Browser = try await school.reader(school.director, client)
            let (first, second) = (UUID.v7().text, UUID.v7().text)
            try await type("y", by: teacher, ["press": first])
            try await expectEqual(type("", by: teacher, ["press": second, "after": first]), 303)
            try await type("y", by: teacher, ["press": first])
            try await expectEqual(cells(), [])
            try await expectEqual(type("3", by: head, ["seen": "н"]), 409, "the cell was erased meanwhile")
            try await press("undo", by: teacher, ["undone": second])
            try await expectEqual(type("4", by: teacher), 409, "her other device has not seen the absence")
            try await expectEqual(type("н", by: head), 303, "both mean the same")
            for wrong in ["7", "1", "5 4 3"] { try await expectEqual(type(wrong, by: teacher, ["seen": "н"]), 422) }
            try await expectEqual(type("5", by: teacher, ["seen": "н", "work": "2"]), 422)
            try await expectEqual(type("5", by: teacher, ["pupil": school.mother.text]), 404)
            try await expectEqual(cells(), ["н"])
        }
    }

    @Test("BY-14: a lesson that has not begun asks first, and a closed period takes only corrections with a reason") func locks()
        async throws
    {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            let head = try await school.reader(school.director, client)
            let later = keypad.replacing("2026-11-20", with: "2026-11-27")
            try await expectEqual(press("5", by: teacher, at: later), 422)
            try await expectEqual(type("5", by: teacher, at: later), 422)
            try await expectEqual(press("present", by: teacher, at: later), 422)
            try await expectEqual(school.database.rows("select count(*) from lesson", as: Int.self), [0])
            try await expectEqual(press("5", by: teacher, ["ahead": "1"], at: later), 303)

            try await expectEqual(head.post("/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7").status, .seeOther)
            try await expectEqual(press("5", by: teacher), 422)
            try await expect(!teacher.get(keypad).body.contains("value=\"erase\""))
            try await expectEqual(press("5", by: head), 422)
            for writer in [teacher, head] { try await expectEqual(type("5", by: writer), 422) }
            try await expectEqual(cells(), [])
            try await expectEqual(press("5", by: head, ["reason": "Пропущена при переносе"]), 303)
            try await expectEqual(cells(), ["5"])
        }
    }

    @Test("«н?» is only the turnstile's hint, until one press records it for all whom it names") func hints() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            try await school.tellCard(of: school.egor)
            let quiet = try await teacher.get(keypad).body
            #expect(quiet.contains("Все были") && !quiet.contains("н?"), "nobody has used the gate")
            try await school.database.execute(
                """
                insert into gate_passage (id, school_id, person_id, day, is_entering, passed_at)
                values (\(UUID.v7()), \(school.school), \(school.masha), '2026-11-20', true, \(School.noon - 4 * 3600))
                """)
            let hinted = try await teacher.get(keypad).body
            expect(hinted.contains("<b>Агапов</b>") && hinted.components(separatedBy: "н?").count == 2)
            try await expectEqual(school.database.rows("select count(*) from attendance", as: Int.self), [0])
            let token = UUID.v7().text
            try await press("absent", by: teacher, ["away": school.egor.text, "press": token])
            try await expectEqual([cells(), cells(of: school.egor)], [[], ["н"]])
            try await expect(teacher.get(keypad).body.contains("На уроке 1 из 2"))
            try await press("undo", by: teacher, ["undone": token])
            try await expectEqual(cells(of: school.egor), [])
        }
    }

    @Test("a head is not told above the school's gradebooks that he has no lessons") func freeHead() async throws {
        try await school.story { client in
            for (sections, isTold) in [(["gradebook"], true), (["gradebook", "school"], false)] {
                let page = try await school.reader(school.director, client, sections: sections).get("/journal/gradebook").body
                expect(page.contains("Все журналы") && page.contains("Сегодня у вас нет уроков") == isTold)
            }
        }
    }

    @Test("JR-03: only a comment or a work's own title makes a red corner, and the report card shows weights") func corners() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let card = "/journal/children/\(school.masha.text)/results"
            func corners(_ path: String) async throws -> Int {
                try await mother.get(path).body.components(separatedBy: "mark--note").count - 1
            }
            _ = try await teacher.post(school.lesson, ["work": "Ответ на уроке", "cell-\(school.masha.text)": "5"])
            try await expectEqual([corners(school.diary), corners(card)], [0, 0])
            try await press("4", by: teacher, ["work": "С"])
            try await expectEqual([corners(school.diary), corners(card)], [1, 1])
            try await expect(mother.get(card).body.contains(">×2</small>"))
            try await expect(mother.get(card).body.contains("есть пояснение"))
            let holidays = try await mother.get(school.diary + "?week=2027-01-04").body
            expect(holidays.components(separatedBy: "Каникулы").count == 2 && !holidays.contains("<section class=\"day"))
        }
    }
}
