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

/// BY-14: nobody changes a mark unnoticed. Today is Friday, 20 November 2026.
@Suite("History of marks", .serialized, .database(JournalService.migrations)) struct MarkHistoryTests {
    private static let today = Day(year: 2026, month: 11, day: 20) ?? Day(daysSince1970: 0)
    private let school = School()
    private var marks: String { "/journal/children/\(school.masha.text)/marks" }
    private var written: String { "/journal/children/\(school.masha.text)/written-marks" }
    private var cell: String { "cell-\(school.masha.text)" }
    private var lesson: UUID { LessonKey(classID: school.schoolClass, day: Self.today, number: 3).lessonID }

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style="] { #expect(!seen.body.contains(wrong)) }
    }

    /// The teacher writes into the open lesson, so many hours after noon.
    private func write(_ mark: String, after hours: Double, by teacher: UUID? = nil) async throws {
        try await school.serve(at: School.noon + hours * 3600) { [school, cell] client in
            let teacher = try await school.reader(teacher ?? school.biologist, client)
            try await expectEqual(teacher.post(school.lesson, [cell: mark]).status, .seeOther)
        }
    }

    @Test("from a mark one press leads to all that happened to it: value, when, who") func corrected() async throws {
        try await school.open()
        try await write("3", after: 0)
        try await write("4", after: 1, by: school.director)
        try await write("5", after: 2)
        try await school.serve(at: School.noon + 3 * 3600) { [school, marks, written, lesson] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let address = marks + "?lesson=\(lesson.text)"
            for page in [school.diary + "?week=2026-11-20", "/journal/children/\(school.masha.text)/results?open=all"] {
                let seen = try await mother.get(page)
                Self.isWhole(seen)
                #expect(seen.body.contains("href=\"\(address)\""), "\(page)")
            }
            let history = try await mother.get(address)
            Self.isWhole(history)
            let places = ["поставлена оценка 3", "исправлено с 3 на 4", "исправлено с 4 на 5"].map {
                history.body.range(of: $0)?.lowerBound
            }
            expect(places.allSatisfy { $0 != nil } && places.compactMap(\.self) == places.compactMap(\.self).sorted())
            for text in ["сегодня, 12:47, ", "сегодня, 13:47, ", "сегодня, 14:47, ", "Ветрова"] {
                #expect(history.body.contains(text), "\(text)")
            }
            // The same for the pupil himself, and for whoever writes there.
            Self.isWhole(try await school.reader(school.masha, client, isPupil: true).get(address))
            let teacher = try await school.reader(school.biologist, client)
            try await expect(teacher.get(school.gradebook + School.biology).body.contains(written + School.biology))
            let book = try await teacher.get(written + School.biology)
            Self.isWhole(book)
            #expect(book.body.contains("исправлено с 3 на 4"))
        }
    }

    @Test("a mark that was taken away stays listed where the family looks at the subject, and counts no more") func gone() async throws {
        try await school.open()
        try await write("2", after: 0)
        try await write("", after: 1)
        try await school.serve(at: School.noon + 2 * 3600) { [school, marks] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let card = try await mother.get("/journal/children/\(school.masha.text)/results?open=all")
            Self.isWhole(card)
            #expect(card.body.contains("оценка 2 убрана") && card.body.contains("<del>2</del>"))
            try await expect(!mother.get(school.diary + "?week=2026-11-20").body.contains("<del>2</del>"))
            let history = try await mother.get(marks + School.biology)
            Self.isWhole(history)
            #expect(history.body.contains("поставлена оценка 2") && history.body.contains("оценка 2 убрана"))
        }
        try await write("4", after: 3)
        try await school.serve(at: School.noon + 4 * 3600) { [school, marks] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(mother.get(marks + School.biology).body.contains("снова поставлена оценка 4"))
            let card = try await mother.get("/journal/children/\(school.masha.text)/results?open=all")
            #expect(!card.body.contains("оценка 2 убрана"))
        }
    }

    /// Returns the diary, the report card and the history, as the mother and the pupil read them, and the teacher's history.
    private func read(after hours: Double, _ check: @escaping @Sendable (_ family: String, _ staff: String) -> Void) async throws {
        try await school.serve(at: School.noon + hours * 3600) { [school, marks, written] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let pupil: Browser = try await school.reader(school.masha, client, isPupil: true)
            var family: String = ""
            for page in [school.diary + "?week=2026-11-20", "/journal/children/\(school.masha.text)/results?open=all", marks] {
                for reader in [mother, pupil] {
                    let seen: Browser.Seen = try await reader.get(page)
                    Self.isWhole(seen)
                    family += seen.body
                }
            }
            let teacher: Browser = try await school.reader(school.biologist, client)
            check(family, try await teacher.get(written + School.biology).body)
        }
    }

    /// Returns the values that the personal-data file has in the mark and its history.
    private func valuesInFile() async throws -> [String] {
        try await school.database.rows(
            """
            select value from mark t where \(MarkSlips.isShownMark(of: school.masha))
            union select unnest(array_remove(array[value, previous], null)) from (\(MarkSlips.shownChanges(of: school.masha))) c
            order by 1
            """, as: String.self)
    }

    @Test("BY-14: what its author replaces within ten minutes is a slip, which only staff read", arguments: [false, true])
    func slip(isErasedFirst: Bool) async throws {
        try await school.open()
        try await write("2", after: 0)
        if isErasedFirst { try await write("", after: 0.1) }
        try await write("5", after: 0.15)
        try await read(after: 1) { family, staff in
            for hidden in ["<del>2", "исправлено", "оценка 2", "снова поставлена", "описка"] {
                #expect(!family.contains(hidden), "\(hidden)")
            }
            #expect(family.contains("поставлена оценка 5"))
            for kept in ["поставлена оценка 2", "описка"] { #expect(staff.contains(kept), "\(kept)") }
        }
        try await expectEqual(valuesInFile(), ["5"])
        let told: [String] = try await school.database.rows(
            "select convert_from(body, 'UTF8') from outbox where type = 'journal.mark.changed.v1'", as: String.self)
        expectEqual(told.map { $0.contains("previous") }, Array(repeating: false, count: isErasedFirst ? 3 : 2))
        let archived: [String] = try await school.database.rows(
            "select coalesce(previous, value) from mark_change where previous is not null or ended", as: String.self)
        expectEqual(archived, ["2"])

        try await write("4", after: 2)
        try await read(after: 3) { family, _ in
            for shown in ["<del>5</del>", "поставлена оценка 5", "исправлено с 5 на 4"] { #expect(family.contains(shown), "\(shown)") }
            #expect(!family.contains("с 2 на 5"))
        }
    }

    @Test("BY-14: an erased slip leaves the family nothing") func erasedSlip() async throws {
        try await school.open()
        try await write("2", after: 0)
        try await write("", after: 0.1)
        try await read(after: 1) { family, staff in
            for hidden in ["<del>2", "оценка 2"] { #expect(!family.contains(hidden), "\(hidden)") }
            #expect(staff.contains("оценка 2 убрана"))
        }
        try await expectEqual(valuesInFile(), [])
    }

    @Test("BY-14: the ten minutes run from the first entry, and only for the author", arguments: [false, true])
    func noSlip(isByColleague: Bool) async throws {
        try await school.open()
        try await write("2", after: 0)
        try await write("3", after: 0.1)
        try await write("4", after: isByColleague ? 0.12 : 0.2, by: isByColleague ? school.director : nil)
        try await write("5", after: isByColleague ? 0.14 : 0.22, by: isByColleague ? school.director : nil)
        try await read(after: 1) { family, _ in
            for shown in ["исправлено с 3 на 4", "исправлено с 4 на 5"] { #expect(family.contains(shown), "\(shown)") }
            #expect(!family.contains("с 2 на 3"))
        }
    }

    @Test("BY-14: a change with a reason, as in a closed period, is a correction at once") func withReason() async throws {
        try await school.open()
        try await write("2", after: 0)
        try await school.serve(at: School.noon + 60) { [school, cell] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await expectEqual(teacher.post(school.lesson, [cell: "5", "reason": "апелляция"]).status, .seeOther)
        }
        try await read(after: 1) { family, _ in #expect(family.contains("исправлено с 2 на 5")) }
    }

    @Test("strangers find nothing, a colleague what he teaches, and no remark is among the marks") func readers() async throws {
        try await school.open()
        try await write("3", after: 0)
        try await school.serve(at: School.noon + 3600) { [school, marks, written, lesson] client in
            let teacher = try await school.reader(school.biologist, client)
            let remark = ["id": UUID.v7().text, "text": "тайна для родителей", "for": "parents", "lesson": "2026-11-20/3"]
            try await expectEqual(teacher.post(school.remarks, remark).status, .seeOther)
            for address in [marks, marks + School.biology, marks + "?lesson=\(lesson.text)"] {
                for stranger in [school.otherMother, school.stranger] {
                    try await expectEqual(school.reader(stranger, client).get(address).status, .notFound)
                }
                let own = try await school.reader(school.masha, client, isPupil: true).get(address)
                Self.isWhole(own)
                #expect(own.body.contains("поставлена оценка 3") && !own.body.contains("тайна"))
            }
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(mother.get(written).status, .notFound)
            try await expectEqual(mother.get(marks + "?lesson=\(UUID.v7().text)").status, .notFound)
            try await expectEqual(school.reader(school.stranger, client).get(written + School.biology).status, .notFound)
            // He teaches biology there, and no history.
            let other = written + "?subject=%D0%98%D1%81%D1%82%D0%BE%D1%80%D0%B8%D1%8F"
            try await expect(!teacher.get(other).body.contains("поставлена"))
        }
    }
}
