import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Lets a period at home that is entered late explain the days already past, and undoes that when it is withdrawn (HM-10).
///
/// It also tells of the extra tasks whose lessons a period sets aside or gives back.
package enum WhenSchoolDaysChange {
    /// For how many days back a discrepancy is still ended. Nobody reads the notice of an older one.
    private static let back: Int = 90

    package static func react(at schools: [UUID], _ now: Date, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        for school in schools.sorted() {
            let classes: [UUID] = try Directory.classes(ofSchool: school, in: transaction).map(\.id)
            try WatchDiscrepancies.lock(classes, in: transaction)
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: transaction)
            try HomeReasons.follow(timetable, in: transaction, outbox: outbox)
            let today: Day = try Directory.zone(of: school, in: transaction).day(of: now)
            try endDiscrepancies(in: classes, since: today - back, timetable.schoolDays, in: transaction, outbox)
            try outbox.publish(try ExtraHomework.followNextLessons(at: school, now: now, in: transaction), in: transaction)
            try outbox.publish(try ExtraHomework.followHomePeriods(in: classes, timetable, today: today, in: transaction), in: transaction)
        }
    }

    /// Ends the open discrepancies of pupils who were not expected at school, and publishes those of which parents have heard.
    private static func endDiscrepancies(
        in classes: [UUID], since first: Day, _ days: SchoolDays, in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws {
        let open: [(id: UUID, classID: UUID, pupil: UUID, day: Day)] = try transaction.rows(
            "select id, class_id, person_id, day from discrepancy where class_id = any(\(classes)) and day >= \(first) and not ended",
            as: UUID.self, UUID.self, UUID.self, Day.self)
        let explained: [UUID] = open.filter { !days.learningDay($0.day, of: $0.classID, pupil: $0.pupil).isExpectedAtSchool }.map(\.id)
        guard !explained.isEmpty else { return }
        // An odd version means that the parents have an open notice of it.
        let told: [DiscrepancyChanged?] = try transaction.records(
            """
            update discrepancy set ended = true, version = version + 1 where id = any(\(explained)) and version % 2 = 1
            returning id, version, person_id, school_id, day, kind, lessons, passed_at, found_at
            """
        ) { row in
            guard let kind = DiscrepancyKind(rawValue: try row["kind"]) else { return nil }
            return try DiscrepancyChanged(
                discrepancyID: row["id"], version: row["version"], personID: row["person_id"], schoolID: row["school_id"], day: row["day"],
                kind: kind, lessons: row["lessons"], passedAt: row["passed_at"], at: row["found_at"], ended: true)
        }
        try transaction.execute("update discrepancy set ended = true where id = any(\(explained)) and not ended")
        try outbox.publish(told.compactMap(\.self), in: transaction)
    }
}
