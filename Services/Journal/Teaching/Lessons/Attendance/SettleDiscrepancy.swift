import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Resolves a discrepancy in a pupil's day, on one press by the class teacher (BY-08).
package struct SettleDiscrepancy {
    let child: UUID
    let schoolClass: ClassRecord
    let zone: SchoolZone
    let by: UUID

    package init(child: UUID, schoolClass: ClassRecord, zone: SchoolZone, by: UUID) {
        self.child = child
        self.schoolClass = schoolClass
        self.zone = zone
        self.by = by
    }

    /// Resolves the discrepancy that the pupil has at this moment; does nothing if he has none.
    package func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let day = zone.day(of: now)
        let today = try ClassToday.of(schoolClass, on: day, zone, in: transaction)
        let time = zone.timeOfDay(of: now)
        guard let pupil = today.pupils.first(where: { $0.child.id == child })?.day, let found = pupil.discrepancy(at: time) else { return }
        let open: [PupilDay.Lesson] = pupil.lessonsConcerned(at: time)
        switch found.kind {
        case .markedAbsent:
            for key in open.compactMap(\.key) { try wasThere(key, at: now, in: transaction, outbox: outbox) }
        case .leftEarly:
            try excuse(from: open.first, on: day, .other, today, now, in: transaction, outbox: outbox)
        case .absentWithoutReason:
            if case .here = pupil.place(at: time) {
                // He has come since: the register has the reason, and nobody takes him off the day's meals.
                let byClass: [UUID?: [PupilDay.Lesson]] = Dictionary(grouping: open, by: \.formerClass)
                for (former, lessons) in byClass {
                    let numbers: [Int] = lessons.map(\.number)
                    let missed: AbsenceTerm = AbsenceTerm(from: day, until: day, firstLesson: numbers.min(), lastLesson: numbers.max())
                    var giving: GiveReason = GiveReason(person: child, term: missed, reason: .illness, replaces: false)
                    giving.numberedIn = former ?? schoolClass.id
                    try giving.run(in: transaction, outbox: outbox)
                }
            } else {
                let wasHere = pupil.lessons.contains { $0.isMissed == false }
                try excuse(from: wasHere ? open.first : nil, on: day, .illness, today, now, in: transaction, outbox: outbox)
            }
        }
        try WatchDiscrepancies(classes: [schoolClass], zone: zone).run(at: now, in: transaction, outbox: outbox)
    }

    /// Writes a confirmed note from a lesson on, by the bells of that lesson's class; for the whole day if `first` is nil.
    private func excuse(
        from first: PupilDay.Lesson?, on day: Day, _ reason: AbsenceNoteReason, _ today: ClassToday, _ now: Date,
        in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        let term: AbsenceTerm = AbsenceTerm(from: day, until: day, firstLesson: first?.number)
        let home: UUID = first?.formerClass ?? schoolClass.id
        let note = SendAbsenceNote(
            id: .v7(at: now), child: child, schoolClass: home, text: AbsenceText(term: term, reason: reason, words: nil), by: by,
            isConfirmed: true)
        _ = try note.run(today.timetable, at: now, in: transaction, outbox: outbox)
        var giving: GiveReason = GiveReason(person: child, term: term, reason: reason == .illness ? .illness : .valid, replaces: false)
        giving.numberedIn = home
        try giving.run(in: transaction, outbox: outbox)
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
