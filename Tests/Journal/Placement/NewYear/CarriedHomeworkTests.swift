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

@Suite("Homework over the summer", .serialized, .database(JournalService.migrations)) struct CarriedHomeworkTests {
    private let turning = TurningSchool()
    private let turn: Day = TurningSchool.day("2026-09-01")

    private var school: School { turning.school }

    /// 7Б gets «Гербарий» for 8 September, and «Наблюдения» in its last lesson without a day.
    private func open() async throws {
        try await turning.open()
        try await turning.record([:], in: turning.seventh, on: TurningSchool.day("2026-05-20"), homework: "Гербарий")
        try await school.database.execute("update lesson set due_on = \(turn + 7) where class_id = \(turning.seventh)")
        let last: Day = try await school.database.read { tx in
            try SchoolCalendar.of(school: school.school, in: tx).terms.map(\.ends).filter { $0 < turn }.max() ?? turn
                - 1
        }
        try await turning.record([:], in: turning.seventh, on: last, number: 7, homework: "Наблюдения")
    }

    /// The homework that a pupil has in a class in the first two weeks of September.
    private func due(_ pupil: UUID, in home: UUID) async throws -> [String] {
        try await school.database.read { tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, only: home, in: tx)
            let due: DueHomework = try DueHomework.of(
                pupil, in: home, from: turn, to: turn + 13, timetable, OwnGroups.of([pupil], in: tx), in: tx)
            return (turn...(turn + 13)).flatMap { due.tasks(on: $0) }.map(\.text)
        }
    }

    @Test("YR-3: it follows its pupils into their new class, to its teacher too, and not to those who take the name")
    func follows() async throws {
        try await open()
        try await turning.move(on: turn, version: 2)
        try await turning.hear(.applied, version: 2, times: 1, on: turn)
        let line = TimetableLine(
            id: .v7(), group: turning.eighth, weekday: 2, number: 2, subject: "Биология", rooms: [],
            teachers: [school.biologist], from: turn)
        try await school.database.transaction { tx in _ = try ReviseLine.save(line, school: school.school, in: tx) }
        try await school.serve(at: TurningSchool.noon(turn)) { client in
            let head = try await school.reader(school.director, client)
            let lesson = "/journal/classes/\(turning.eighth.text)/gradebook\(School.biology)&number=2&day="
            let first: String = try await head.get(lesson + "2026-09-01").body
            #expect(first.contains("Наблюдения") && !first.contains("Гербарий"))
            let second: String = try await head.get(lesson + "2026-09-08").body
            #expect(second.contains("Гербарий") && !second.contains("Наблюдения"))
        }
        try await expectEqual(due(school.masha, in: turning.eighth), ["Наблюдения", "Гербарий"])
        try await expectEqual(due(turning.younger[0], in: turning.seventh), [])
    }

    @Test("it does so before the day of a scheduled change") func ahead() async throws {
        try await open()
        try await turning.scheduleWithPlaces(on: turn, version: 1)
        try await expect(due(school.masha, in: turning.eighth).contains("Гербарий"))
        try await expectEqual(due(turning.younger[0], in: turning.seventh), [])
    }

    @Test("a task with files may be set in spring for September") func lastDue() {
        expectEqual(ExtraHomework.lastDue(setOn: TurningSchool.day("2026-05-20")).iso, "2026-09-30")
        expectEqual(ExtraHomework.lastDue(setOn: TurningSchool.day("2026-11-01")).iso, "2026-12-31")
    }
}
