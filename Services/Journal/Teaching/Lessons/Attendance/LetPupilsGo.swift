import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Staff let pupils of a class go from some time of a day on.
///
/// Each gets a confirmed note for the rest of that day, in place of an earlier one of this kind. It excuses his lessons, so his exit
/// raises no alert. Its event shows him at the guard's and tells his guardians.
package struct LetPupilsGo {
    let pupils: [UUID]
    let schoolClass: ClassRecord
    let day: Day
    let time: TimeOfDay
    let reason: AbsenceNoteReason
    let by: UUID

    package init(_ pupils: [UUID], of schoolClass: ClassRecord, on day: Day, from time: TimeOfDay, reason: AbsenceNoteReason, by: UUID) {
        self.pupils = pupils
        self.schoolClass = schoolClass
        self.day = day
        self.time = time
        self.reason = reason
        self.by = by
    }

    package func run(at now: Date, _ zone: SchoolZone, in tx: borrowing Transaction, outbox: Outbox) throws {
        let ofDay: ClassToday = try ClassToday.of(schoolClass, on: day, zone, in: tx)
        // Each pupil is locked, so two forms must take them in the same order.
        for pupil in Set(pupils).sorted() {
            try AbsenceNote.lock(pupil, in: tx)
            let earlier: AbsenceNote? = try AbsenceNote.rows(
                "person_id = \(pupil) and from_on = \(day) and leaves_at is not null and not ended for update", in: tx
            ).first { $0.schoolID == schoolClass.schoolID }
            if let earlier, earlier.leavesAt == time, earlier.reason == reason { continue }
            var note: AbsenceNote = note(for: pupil, ofDay.pupils.first { $0.child.id == pupil }?.day, replacing: earlier, at: now)
            try note.place(keepsSchool: true, keepsFormer: true, in: tx)
            try note.save(ofDay.timetable, in: tx, outbox: outbox)
            if let earlier { try GiveReason.takeBack(of: earlier, in: tx, outbox: outbox) }
            try GiveReason(of: note).run(in: tx, outbox: outbox)
        }
        if day == zone.day(of: now) { try WatchDiscrepancies(classes: [schoolClass], zone: zone).run(at: now, in: tx, outbox: outbox) }
    }

    private func note(for pupil: UUID, _ own: PupilDay?, replacing earlier: AbsenceNote?, at now: Date) -> AbsenceNote {
        let lessons: [PupilDay.Lesson] = own?.lessons ?? []
        let bells: [Int: SchoolTimetable.Bell] = own?.classBells ?? [:]
        let gone: TimeOfDay = time.adding(minutes: PupilDay.onTheWay)
        let missed: PupilDay.Lesson? = lessons.first { gone < $0.ends }
        // Where no lesson is left or known, the note begins after the last one, and never with the first, which would excuse the morning.
        let afterLast: Int = (lessons.map(\.number).max() ?? bells.keys.max() ?? 1) + 1
        let first: Int = missed?.number ?? bells.filter { gone < $0.value.ends }.keys.min() ?? afterLast
        return AbsenceNote(
            id: earlier?.id ?? .v7(at: now), schoolID: schoolClass.schoolID, classID: missed?.formerClass ?? schoolClass.id,
            personID: pupil, term: AbsenceTerm(from: day, until: day, firstLesson: first), reason: reason, words: nil, writtenBy: by,
            writtenAt: now, confirmedBy: by, confirmedAt: now, version: (earlier?.version ?? 0) + 1, sentAt: now, leavesAt: time)
    }
}
