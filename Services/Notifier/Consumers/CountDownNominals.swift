import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// The scheduled job that warns parents that a certificate pays less each month until a programme is chosen (SE-03).
///
/// The digest says so six, three and one day before the month ends: on days 1, 4 and 6 of its last seven, as for a
/// contract that can still be refused (BY-20).
struct CountDownNominals: ScheduledJob {
    static let name = "nominals that shrink"
    private static let hours = 9..<20
    private static let portion = 500

    let context: JobContext
    var pause: Duration { .seconds(900) }

    /// - Returns: of how many certificates parents were told.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.schools(in: $0) }
        return try await Round.shareSchools(schools, id: \.id, in: database) { school in
            guard Self.hours.contains(school.zone.timeOfDay(of: now).hour) else { return 0 }
            let today = school.zone.day(of: now)
            guard let step = Self.step(on: today) else { return 0 }
            var count = 0
            while true {
                let told = try await tell(of: school.id, for: step, today, at: now)
                count += told
                if told < Self.portion { return count }
            }
        }
    }

    /// Returns the latest warning day reached in this month; nil before the month's last week.
    static func step(on today: Day) -> Day? {
        let last = lastDay(ofMonthWith: today)
        return CountDownProlongations.steps.map { last - 7 + $0 }.last { $0 <= today }
    }

    static func lastDay(ofMonthWith day: Day) -> Day {
        let next = day + (32 - day.day)
        return next - next.day
    }

    private func tell(of school: UUID, for step: Day, _ today: Day, at now: Date) async throws -> Int {
        try await database.transaction { tx in
            let children = try tx.rows(
                """
                update child_certificate set told_for = \(step) where child_id in (
                    select child_id from child_certificate
                    where school_id = \(school) and year = \(today.year) and is_shrinking and (told_for is null or told_for < \(step))
                    order by child_id limit \(Self.portion) for update skip locked)
                returning child_id, nominal_kopecks
                """, as: UUID.self, Money.self)
            let until = Self.lastDay(ofMonthWith: today)
            let departures = try Departures(of: children.map { child, _ in child }, in: tx)
            try Notice.tell(
                children.filter { child, _ in !departures.hasLeft(child, by: until + 1) }.map { child, nominal in
                    Notice(
                        id: .derived(from: child, "nominal \(step)"), childID: child, schoolID: school, day: today, at: now,
                        audience: .guardians, topic: .certificate,
                        facts: .shrinkingCertificate(
                            thisMonth: CertificateChanged.left(of: nominal, in: today.month),
                            nextMonth: today.month == 12 ? .zero : CertificateChanged.left(of: nominal, in: today.month + 1),
                            lastDayOfMonth: until),
                        version: 1)
                }, in: tx)
            return children.count
        }
    }

    /// Stores what a certificate can pay. Once it stops shrinking, the notices that warned of it are ended.
    static func remember(_ change: Received<CertificateChanged>, in tx: borrowing Transaction) throws {
        let certificate = change.event
        let isShrinking =
            !certificate.ended && certificate.isUsable && certificate.chosenOn == nil && certificate.nominal > .zero
        let changed = try tx.execute(
            """
            insert into child_certificate as known (child_id, school_id, year, nominal_kopecks, is_shrinking, version)
            values (\(certificate.personID), \(certificate.schoolID), \(certificate.year), \(certificate.nominal), \(isShrinking),
                \(change.version))
            on conflict (child_id) do update set school_id = excluded.school_id, year = excluded.year,
                nominal_kopecks = excluded.nominal_kopecks, is_shrinking = excluded.is_shrinking, version = excluded.version
            where excluded.version > known.version
            """)
        guard changed > 0, !isShrinking else { return }
        try tx.execute(
            """
            update notice set ended = true
            where child_id = \(certificate.personID) and \(StoredFacts.isShrinkingCertificate) and not ended
            """)
    }
}
