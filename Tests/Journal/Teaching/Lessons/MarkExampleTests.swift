import Directory
import Events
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

/// What a work can be given beside a mark, with the examples that a school would check by hand. Today is Friday, 20 November 2026.
@Suite("What a work is given", .serialized, .database(JournalService.migrations)) struct MarkExampleTests {
    private let school = School()
    private var card: String { "/journal/children/\(school.masha.text)/results" }
    private var cell: String { "cell-\(school.masha.text)" }

    @Test("9 of 12 points are 75 %, a 4; a 5 begins with 86 %, a 4 with 71 %, a 3 with 51 %") func points() {
        for (typed, mark) in [
            ("9/12", "4"), ("86/100", "5"), ("85/100", "4"), ("71/100", "4"), ("70/100", "3"), ("51/100", "3"), ("50/100", "2"),
            ("0/20", "2"),
        ] {
            expectEqual(WorkPoints(typed)?.mark, mark, "\(typed)")
        }
        // What can be two marks is two marks, and one of them mistyped is no points.
        for other in ["4/3", "4/6", "5/8", "13/12", "9/", "/12", "9/12/1", "-1/12", "9/1000"] {
            expectNil(WorkPoints(other), "\(other)")
        }
    }

    @Test("зач and points: what has passed is in no average, what has points is; the family reads both") func passes() async throws {
        try await school.story { [school, card, cell] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let wednesday = school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2")
            try await expectEqual(teacher.post(wednesday, [cell: "зачёт"]).status, .seeOther)
            try await expectEqual(teacher.post(school.lesson, [cell: "17/20", "work": "Тест", "weight": "2"]).status, .seeOther)
            let page = try await mother.get(card + "?open=all").body
            for text in ["зач", "17 из 20", "4,00", "2 оценки по 1 предмету"] { #expect(page.contains(text), "\(text)") }
            // Nothing has changed: nothing is told again.
            let told = try await school.database.rows("select count(*) from outbox where type = 'journal.mark.changed.v1'", as: Int.self)
            try await expectEqual(teacher.post(school.lesson, [cell: "4 17 из 20", "work": "Тест", "weight": "2"]).status, .seeOther)
            try await expectEqual(
                school.database.rows("select count(*) from outbox where type = 'journal.mark.changed.v1'", as: Int.self), told)
        }
    }

    @Test("MK-7: a mark has the day of its lesson and the moment at which it was given") func days() async throws {
        try await school.story { [school, cell] client in
            let teacher = try await school.reader(school.biologist, client)
            let wednesday = school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2")
            try await expectEqual(teacher.post(wednesday, [cell: "5"]).status, .seeOther)
            let days = try await school.database.rows(
                "select day || ' ' || (given_at at time zone 'Europe/Moscow')::date from mark join lesson on lesson.id = lesson_id",
                as: String.self)
            expectEqual(days, ["2026-11-18 2026-11-20"])
        }
    }

    @Test("MK-8: homework is done, done in part or not, without a mark; it stands on the page of homework and in no average")
    func homework() async throws {
        try await school.story { [school, card, cell] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            for (typed, shown, words) in [
                ("+", "+", "домашнее задание сделано"), ("+-", "±", "сделано частично"), ("-", "−", "домашнее задание не сделано"),
            ] {
                try await expectEqual(teacher.post(school.lesson, [cell: typed]).status, .seeOther)
                try await expect(teacher.get(school.gradebook + School.biology).body.contains("value=\"\(shown)\""), "\(typed)")
                try await expect(mother.get(card + "/homework").body.contains(words), "\(typed)")
                try await expect(mother.get(school.diary).body.contains(words), "\(typed)")
                try await expect(mother.get(card + ".json").body.contains("\"isEmpty\":true"), "\(typed)")
            }
            try await expectEqual(teacher.post(school.lesson, [cell: ""]).status, .seeOther)
            try await expectEqual(school.database.rows("select count(*) from owed_mark", as: Int.self), [0])
        }
    }

    @Test("the first grade has no marks; homework is looked at all the same") func firstGrade() async throws {
        try await school.open()
        try await school.database.transaction { [school] tx in
            let first = ClassChanged(classID: school.schoolClass, schoolID: school.school, version: 2, grade: 1, letter: "Б", ended: false)
            try Directory.apply([Told(first)], in: tx)
        }
        try await school.serve { [school, cell] client in
            let teacher = try await school.reader(school.biologist, client)
            let refused = try await teacher.post(school.lesson, [cell: "5"])
            expect(refused.status == .unprocessableContent && refused.body.contains("В первом классе оценок нет"))
            #expect(refused.body.contains("work-form unmarked"))
            for typed in ["+", "зачтено", "н", "зач"] {
                try await expectEqual(teacher.post(school.lesson, [cell: typed]).status, .seeOther, "\(typed)")
            }
        }
    }

    @Test("MK-4: three days before a mark must have come pupil and parents are reminded, once") func reminder() async throws {
        try await school.story { [school, cell] client in
            let teacher = try await school.reader(school.biologist, client)
            let other = "cell-\(school.egor.text)"
            let form = [cell: ". 23.11", other: ". 24.11", "work": "Самостоятельная", "weight": "2"]
            try await expectEqual(teacher.post(school.lesson, form).status, .seeOther)
            for expected in [1, 0] {
                let count = try await school.database.transaction { [school] tx in
                    try RemindOfOwed(school: school.school).run(at: School.noon, in: tx, outbox: school.outbox)
                }
                expectEqual(count, expected)
            }
            let said = try await school.database.rows("select body from comment", as: String.self)
            expectEqual(said, ["До 23.11 нужно сдать: Самостоятельная."])
            // The teacher takes it back, and it does not come again.
            let id = try await school.database.rows("select id from comment", as: UUID.self)[0]
            try await expectEqual(teacher.post("\(school.remarks)/\(id.text)/withdrawal").status, .seeOther)
            let again = try await school.database.transaction { [school] tx in
                try RemindOfOwed(school: school.school).run(at: School.noon, in: tx, outbox: school.outbox)
            }
            expectEqual(again, 0)
        }
    }

    @Test("FM-8: marks from a school without a journal here count, and say where they are from; a closed period takes none")
    func earlierMarks() async throws {
        try await school.story { [school, card, cell] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let path = "/journal/children/\(school.masha.text)/earlier-marks"
            let form = ["subject": "Биология", "marks": "5, 4 4", "school": "Лицей № 5", "day": "2026-11-10"]
            try await expectEqual(teacher.get(path).status, .ok)
            for (field, value) in [
                ("subject", "История"), ("marks", "5 6"), ("school", " "), ("day", "2026-11-21"), ("day", "2025-11-10"),
            ] {
                let wrong = try await teacher.post(path, form.merging([field: value]) { $1 })
                expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"\(field)-wrong\""), "\(field)")
            }
            for _ in 1...2 { try await expectEqual(teacher.post(path, form).status, .seeOther) }
            try await expectEqual(teacher.post(school.lesson, [cell: "2"]).status, .seeOther)
            let page = try await mother.get(card + "?open=all").body
            for text in ["(5 + 4 + 4 + 2) : 4 = 15 : 4 = 3,75", "Лицей № 5", "другая школа"] { #expect(page.contains(text), "\(text)") }
            // Who sets the mark of the period sees them in its average.
            let results = try await teacher.get("/journal/classes/\(school.schoolClass.text)/results" + School.biology)
            #expect(results.body.contains("3,75"))
            let gradebook = try await teacher.get(school.gradebook + School.biology)
            #expect(gradebook.body.contains("(5 + 4 + 4 + 2) : 4 = 15 : 4"))
            try await expectEqual(mother.get(path).status, .notFound)

            let director = try await school.reader(school.director, client)
            let closing = "/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7"
            try await expectEqual(director.post(closing).status, .seeOther)
            try await expect(teacher.post(path, form.merging(["marks": "5"]) { $1 }).body.contains("Этот период закрыт"))
        }
    }
}
