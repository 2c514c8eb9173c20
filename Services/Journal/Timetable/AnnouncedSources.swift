import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What a school's announced days follow when no form announces them: the date, the timetable and the staff.
///
/// While these stay the same, the hourly job has nothing to announce and need not load the timetable.
package struct AnnouncedSources: Sendable, Equatable {
    private let today: Day
    private let stamps: [UUID]
    /// A hash of who works at the school under which name. It means nothing to another process.
    private let staff: Int

    package init(school: UUID, at now: Date, in tx: borrowing Transaction) throws {
        today = try Directory.zone(of: school, in: tx).day(of: now)
        stamps = try TimetableSnapshot.stampIDs(of: school, in: tx)
        var hasher: Hasher = Hasher()
        for person in try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: tx) {
            hasher.combine(person.id)
            hasher.combine(person.name)
        }
        staff = hasher.finalize()
    }
}
