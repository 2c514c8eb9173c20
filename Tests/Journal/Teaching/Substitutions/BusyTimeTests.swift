import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Teachers' busy times for parents' evenings", .database(JournalService.migrations)) struct BusyTimeTests {
    @Test("PO-5: an evening weeks ahead gets its lessons; an absence, a substitution and their undoing follow")
    func follows() async throws {
        let divided: DividedClass = DividedClass()
        let school: School = divided.school
        try await divided.open()
        try await school.serve { client in
            func times(of teacher: UUID) async throws -> [BusyTime] {
                try await school.outgoing(BusyTimesChanged.self).last?.times.filter { $0.teacherID == teacher } ?? []
            }
            let day: Day = try #require(Day("2026-12-09"))
            let hours: Range<Date> = SchoolZone.moscow.bounds(of: day)
            let evening: EveningAnnounced = EveningAnnounced(
                eveningID: .v7(), schoolID: school.school, startsAt: hours.lowerBound, endsAt: hours.upperBound)
            for _ in 1...2 {
                try await school.database.transaction {
                    try PublishBusyTimes.react(to: Received(evening), at: hours.lowerBound - 19 * 86_400, in: $0, school.outbox)
                }
            }
            try await expectEqual(school.outgoing(BusyTimesChanged.self).count, 1)
            let lessons: [BusyTime] = try await times(of: divided.ivanova)
            expect(lessons.map(\.isAbsence) == [false] && lessons.allSatisfy { hours.contains($0.startsAt) })

            let deputy = try await school.reader(school.director, client)
            let form: [String: String] = ["teacher": divided.ivanova.text, "from": day.iso]
            let page: String = try #require(try await deputy.post("/journal/schools/\(school.school.text)/absent-teachers", form).location)
            let away: BusyTime = BusyTime(teacherID: divided.ivanova, startsAt: hours.lowerBound, endsAt: hours.upperBound, isAbsence: true)
            try await expectEqual(times(of: divided.ivanova), [away])
            let field: Substring = try #require(try await deputy.get(page).body.firstMatch(of: /name="(do-[0-9a-f-]+)"/)?.output.1)
            try await expectEqual(deputy.post(page, [String(field): "teacher-\(school.stranger.text)"]).status, .seeOther)
            try await expectEqual(times(of: school.stranger).map(\.startsAt), lessons.map(\.startsAt))

            try await expectEqual(deputy.post("\(page)/return", ["back": day.iso]).status, .seeOther)
            try await expectEqual(times(of: divided.ivanova), lessons)
            try await expect(times(of: school.stranger).isEmpty)

            try await school.database.transaction { try EraseTeacher.run(divided.ivanova, in: $0) }
            let stored: [JSON<[BusyTime]>] = try await school.database.rows("select times from busy_times", as: JSON<[BusyTime]>.self)
            expect(stored.count == 1 && !stored.flatMap(\.value).contains { $0.teacherID == divided.ivanova })
        }
    }
}
