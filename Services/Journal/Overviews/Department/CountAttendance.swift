import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service

/// Stores the attendance of each school that has, will have or has just left a municipality, for the department's page (CT-8).
package struct CountAttendance: ScheduledJob {
    package static let name: String = "attendance of schools"
    package let context: JobContext
    package var pause: Duration { .seconds(300) }

    /// How long today's count may stand at night and on a free day.
    static let idlePause: TimeInterval = 3600
    /// How many past days are counted again once a day. The passages of earlier days are no longer stored.
    private static let recountedDays: Int = WhenSomebodyPasses.kept - 1
    static let keptDays: Int = 60
    private static let busyMinutes: Range<Int> = 6 * 60..<21 * 60

    package init(context: JobContext) { self.context = context }

    /// - Returns: how many counts have changed.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools: [SchoolRecord] = try await database.read { tx in
            try Directory.openSchools(at: now, in: tx).filter { school in
                let earliest: Day = school.zone.day(of: now) - Self.recountedDays
                return school.placements.contains { earliest <= $0.last ?? earliest }
            }
        }
        return try await Round.shareSchools(schools, id: \.id, in: database) { school in try await count(school, at: now) }
    }

    private func count(_ school: SchoolRecord, at now: Date) async throws -> Int {
        let today: Day = school.zone.day(of: now)
        let due: [(day: Day, before: AttendanceCount?)] = try await database.read { try Self.dueDays(of: school, at: now, in: $0) }
        var changed: Int = 0
        for (day, before) in due {
            let count: AttendanceCount = try await database.read { try AttendanceCount(of: school, on: day, at: now, in: $0) }
            try await database.transaction { tx in
                try StoredAttendance(school: school.id, day: day, count: count, countedAt: now).save(in: tx)
                guard day == today, before == nil else { return }
                try tx.execute("delete from school_attendance where school_id = \(school.id) and day < \(today - Self.keptDays)")
            }
            if count != before { changed += 1 }
        }
        return changed
    }

    /// Returns the days to count, today first, each with its stored count.
    private static func dueDays(
        of school: SchoolRecord, at now: Date, in tx: borrowing Transaction
    ) throws -> [(day: Day, before: AttendanceCount?)] {
        guard try !Directory.classes(ofSchool: school.id, in: tx).isEmpty else { return [] }
        let today: Day = school.zone.day(of: now)
        let rows: [StoredAttendance] = try StoredAttendance.all(of: [school.id], from: today - recountedDays, in: tx)
        let stored: [Day: StoredAttendance] = Dictionary(rows.map { ($0.day, $0) }) { $1 }
        let isBusy: Bool = busyMinutes.contains(school.zone.timeOfDay(of: now).minutes)
        let isFresh: Bool = stored[today].map { now < $0.countedAt + idlePause && (!isBusy || $0.count.isFree) } ?? false
        let midnight: Date = school.zone.date(today, .midnight)
        let past: [Day] = (1...recountedDays).map { today - $0 }.filter { (stored[$0]?.countedAt ?? .distantPast) < midnight }
        return ((isFresh ? [] : [today]) + past).map { ($0, stored[$0]?.count) }
    }
}
