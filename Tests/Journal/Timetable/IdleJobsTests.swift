import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Jobs load only the timetables that they need", .serialized, .database(JournalService.migrations)) struct IdleJobsTests {
    private let school: School = School()
    private var context: JobContext { JobContext(school.database, school.outbox) }

    /// Whether some work asks for a snapshot, cached or not.
    private func loads(_ work: () async throws -> Int) async throws -> Bool {
        let log = StatementLog()
        _ = try await log.noting(work)
        let asking: String = TimetableSnapshot.stampQuery(of: [school.school]).text
        return log.statements.contains { $0.text == asking }
    }

    @Test("the hourly job loads a timetable when the date, the timetable or a teacher's name has changed") func hourly() async throws {
        try await school.open()
        let job = HourlyRound(context: context)
        func loads(afterHours hours: Double) async throws -> Bool {
            try await self.loads { try await job.round(at: School.noon + hours * 3600) }
        }
        try await expectEqual(loads(afterHours: 0), true)
        try await expectEqual(loads(afterHours: 1), false)

        try await school.database.execute("update timetable_line set rooms = '{99}' where school_id = \(school.school)")
        try await expect(job.round(at: School.noon + 7200) > 0)
        let renamed = PersonChanged(
            personID: school.biologist, version: 2, name: PersonName(surname: "Новикова", given: "Анна"), gender: .female, accent: .sea,
            rosterNumber: "S1", schoolID: school.school, isPupil: false, ended: false)
        try await school.database.transaction { tx in _ = try Directory.apply([Told(renamed)], in: tx) }
        try await expect(job.round(at: School.noon + 10_800) > 0)

        try await expectEqual(loads(afterHours: 4), false)
        try await expectEqual(loads(afterHours: 12), true)
    }

    @Test("the search for discrepancies loads none before the first bell, on a day off or in the holidays") func discrepancies()
        async throws
    {
        try await school.open()
        let job = DiscrepancyRound(context: context)
        let early: Date = School.noon - 5 * 3600
        try await expectEqual(loads { try await job.round(at: School.noon) }, true)
        try await expectEqual(loads { try await job.round(at: early) }, false)
        try await expectEqual(loads { try await job.round(at: School.noon - 21 * 86_400) }, false)

        let own: [BellTime] = [
            BellTime(shift: 1, number: 3, startsAt: .midnight.adding(minutes: 420), endsAt: .midnight.adding(minutes: 460))
        ]
        try await school.database.execute(
            """
            insert into class_hours values (\(UUID.v7()), \(school.school), 1, \([school.schoolClass]), '{5}', '2026-11-16', null, 1, \(JSON(own)))
            """)
        try await expectEqual(loads { try await job.round(at: early) }, true)

        try await school.database.execute("insert into unusual_day values (\(school.school), '2026-11-20', null, 'Праздник')")
        try await expectEqual(loads { try await job.round(at: School.noon) }, false)
        let added: UUID = .v7()
        try await school.database.execute(
            """
            insert into lesson_change (lesson_id, held_id, school_id, group_id, held_on, held_number, subject, changed_by, changed_at)
            values (\(added), \(added), \(school.school), \(school.schoolClass), '2026-11-20', 3, 'Химия', \(school.director), now())
            """)
        try await expectEqual(loads { try await job.round(at: School.noon) }, true)
    }

    @Test("ranking pupils without lessons and looking for years to close load none") func others() async throws {
        try await school.open()
        try await expectEqual(loads { try await StandingRound(context: context).round(at: School.noon) }, false)
        try await expectEqual(loads { try await CloseOldYears(context: context).round(at: School.noon) }, false)
    }
}
