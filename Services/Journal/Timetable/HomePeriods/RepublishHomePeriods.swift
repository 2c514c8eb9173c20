import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes a school's days again when Identity changes its classes, or whom its periods at home concern.
package enum RepublishHomePeriods {
    /// Follows classes that were made, renamed or ended.
    ///
    /// A period of a grade concerns the classes that the grade has, and a new class has no timetable.
    package static func react(toClasses classes: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !classes.isEmpty else { return }
        let schools: [UUID] = try Set(Directory.classes(classes, in: tx).map(\.schoolID)).sorted()
        for school in schools { try publish(school, at: now, in: tx, outbox) }
    }

    /// Deletes the periods and the curriculum of a pupil who is erased, and publishes his schools' days without them.
    package static func forget(_ pupil: UUID, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let schools: [UUID] = try tx.rows(
            """
            select school_id from home_period where pupil_id = \(pupil) union select school_id from own_subject where person_id = \(pupil)
            order by 1
            """, as: UUID.self)
        for school in schools {
            try AnnounceClassDays.lock(school, in: tx)
            try tx.execute("delete from home_period where pupil_id = \(pupil) and school_id = \(school)")
            try tx.execute("delete from own_subject where person_id = \(pupil) and school_id = \(school)")
            try publish(school, at: now, in: tx, outbox)
        }
    }

    private static func publish(_ school: UUID, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        try AnnounceClassDays.lock(school, in: tx)
        let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
        let draft: SchoolDaysDraft = try TimetableSnapshot.of(school: school, in: tx).days
        try PublishSchoolDays(draft: draft).run(at: now, on: today, in: tx, outbox: outbox)
    }
}
