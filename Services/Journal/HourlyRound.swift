import Directory
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Service

/// The hourly work of every school: updates groups from the timetable, announces new class days, applies imported lines that waited for
/// their pupil, sends reminders of owed marks, and forgets old presses of the keypad.
struct HourlyRound: ScheduledJob {
    static let name = "class days and waiting lines"
    let context: JobContext
    var pause = Duration.seconds(3600)
    /// The sources from which this replica last announced each school's days.
    private let announced: BoundedCache<UUID, AnnouncedSources> = BoundedCache(megabytes: 1)

    /// - Returns: how many class days were announced anew.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.schools(in: $0).map(\.id) }
        return try await Round.run(in: database) { round in
            try await round.shareSchools(schools) { try await serve($0, at: now) }
            // All of them once after they came into being, and what a command has changed without saying.
            for school in try await database.rows("select distinct school_id from study_group where told_version < version", as: UUID.self) {
                try await round.step("school \(school.text)") { _ = try GroupStates.tell(of: school, in: $0, outbox: outbox) }
            }
            try await round.cleanUp("old presses") { try await LessonPress.sweep(at: now, in: database) }
            try await round.cleanUp("old exit alarms") { try await ExitAlarms.sweep(at: now, in: database) }
        }
    }

    private func serve(_ school: UUID, at now: Date) async throws -> Int {
        try await database.transaction { try FollowTimetable(school: school).runWithoutCache(at: now, in: $0) }
        let count = try await announce(school, at: now)
        try await database.transaction { _ = try WaitingLines.apply(school: school, at: now, in: $0, outbox: outbox) }
        try await database.transaction { _ = try RemindOfOwed(school: school).run(at: now, in: $0, outbox: outbox) }
        return count
    }

    /// Announces a school's days and moves its homework, if either may have changed.
    private func announce(_ school: UUID, at now: Date) async throws -> Int {
        // Read first, so that a change that commits later makes the next round announce again.
        let sources = try await database.read { try AnnouncedSources(school: school, at: now, in: $0) }
        guard announced[school] != sources else { return 0 }
        let count = try await database.transaction { try AnnounceClassDays(school: school).run(at: now, in: $0, outbox: outbox) }
        try await database.transaction { try outbox.publish(try ExtraHomework.followNextLessons(at: school, now: now, in: $0), in: $0) }
        announced.store(sources, for: school, bytes: 64)
        return count
    }
}
