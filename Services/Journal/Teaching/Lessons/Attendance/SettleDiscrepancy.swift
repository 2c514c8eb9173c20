import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Marks a pupil as present in the lessons from which he is marked absent though the gate has him inside, on one press (BY-08).
package struct SettleDiscrepancy {
    let child: UUID
    let schoolClass: ClassRecord
    let zone: SchoolZone

    package init(child: UUID, schoolClass: ClassRecord, zone: SchoolZone) {
        self.child = child
        self.schoolClass = schoolClass
        self.zone = zone
    }

    /// Does nothing unless the pupil has that discrepancy at this moment.
    package func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let today = try ClassToday.of(schoolClass, on: zone.day(of: now), zone, in: transaction)
        let time = zone.timeOfDay(of: now)
        guard let pupil = today.pupils.first(where: { $0.child.id == child })?.day, pupil.discrepancy(at: time)?.kind == .markedAbsent
        else { return }
        for key in pupil.lessonsConcerned(at: time).compactMap(\.key) { try wasThere(key, at: now, in: transaction, outbox: outbox) }
        try WatchDiscrepancies(classes: [schoolClass], zone: zone).run(at: now, in: transaction, outbox: outbox)
    }

    private func wasThere(_ key: LessonKey, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws {
        try key.lock(in: transaction)
        guard let lesson = try WrittenLesson.find(key.lessonID, in: transaction) else { return }
        let changed = try NotedAttendance.rows(
            """
            update attendance set state = 'present', late_minutes = null, reason = null, noted_at = \(now), version = version + 1
            where lesson_id = \(key.lessonID) and person_id = \(child) and state in ('absent', 'excused')
            """, in: transaction)
        let facts = LessonFacts(key: key, id: lesson.id, subject: lesson.subject, topic: lesson.topic)
        try outbox.publish(changed.map { facts.changed($0) }, in: transaction)
    }
}
