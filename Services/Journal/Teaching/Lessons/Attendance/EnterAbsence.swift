import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Staff say that pupils of a class are absent on some days, and why (AB-1, BS-4, BY-08).
///
/// The missed lessons get the reason. A valid reason is also stored as a confirmed note, whose event informs the other services.
package struct EnterAbsence {
    package struct Outcome: Sendable {
        /// The note that covers the last pupil's absence; nil if only the register has the reason.
        package var note: AbsenceNote?
        /// How many missed lessons got the reason.
        package var lessons: Int = 0
    }

    /// What one note covers.
    private struct Part {
        let term: AbsenceTerm
        /// The class whose lessons the term names.
        let classID: UUID
        /// Whether the reasons that its lessons have already are replaced.
        let replaces: Bool
    }

    /// For how many days back an absence that is over is still stored as a note.
    package static let daysBack: Int = 30

    let pupils: [UUID]
    let schoolClass: ClassRecord
    let days: ClosedRange<Day>
    /// Nil for an absence without a valid reason, which only the register records.
    let reason: AbsenceNoteReason?
    let by: UUID

    package init(of pupils: [UUID], in schoolClass: ClassRecord, days: ClosedRange<Day>, reason: AbsenceNoteReason?, by: UUID) {
        self.pupils = pupils
        self.schoolClass = schoolClass
        self.days = days
        self.reason = reason
        self.by = by
    }

    private var term: AbsenceTerm { AbsenceTerm(from: days.lowerBound, until: days.upperBound) }

    @discardableResult
    package func run(at now: Date, _ zone: SchoolZone, in tx: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        let day: Day = zone.day(of: now)
        let today: ClassToday = try ClassToday.of(schoolClass, on: day, zone, in: tx)
        let unnoted: Set<UUID> = try reason == nil ? Set(pupils) : needingNoNote(today: day, today.timetable, zone, in: tx)
        var outcome: Outcome = Outcome()
        // Each pupil is locked, so two forms must take them in the same order.
        for pupil in Set(pupils).sorted() {
            guard let reason, !unnoted.contains(pupil) else {
                let giving: GiveReason = GiveReason(person: pupil, term: term, reason: reason?.inRegister ?? .notValid, replaces: true)
                outcome.lessons += try giving.run(in: tx, outbox: outbox)
                continue
            }
            let own: PupilDay? = days == day...day ? today.pupils.first { $0.child.id == pupil }?.day : nil
            for part in parts(of: own, at: zone.timeOfDay(of: now)) {
                outcome.note = try store(part, of: pupil, reason, today.timetable, at: now, in: tx, outbox)
                var giving: GiveReason = GiveReason(
                    person: pupil, term: part.term, reason: reason.inRegister, replaces: part.replaces, note: outcome.note?.id)
                giving.numberedIn = part.classID
                outcome.lessons += try giving.run(in: tx, outbox: outbox)
            }
        }
        if days.contains(day) { try WatchDiscrepancies(classes: [schoolClass], zone: zone).run(at: now, in: tx, outbox: outbox) }
        return outcome
    }

    /// Returns the pupils who have missed only some lessons of days that are over. A note would call them absent for all of those days.
    private func needingNoNote(
        today: Day, _ timetable: SchoolTimetable, _ zone: SchoolZone, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        guard days.upperBound < today, !days.contains(where: { timetable.hasUnlistedLessons(schoolClass.id, on: $0) }) else { return [] }
        guard days.lowerBound >= today - Self.daysBack else { return Set(pupils) }
        let entries: [UUID: [AbsenceCount.Entry]] = try AbsenceCount.entries(of: pupils, school: schoolClass.schoolID, days: days, in: tx)
        let missing: Set<UUID> = Set(entries.filter { $0.value.contains { $0.state != .late } }.keys)
        var seen: Set<UUID> = []
        for day in days where seen != missing && !timetable.slots(of: schoolClass.id, on: day).isEmpty {
            for (child, own) in try ClassToday.of(schoolClass, on: day, zone, in: tx).pupils where missing.contains(child.id) {
                if own.hasCome(by: .midnight.adding(minutes: 24 * 60)) { seen.insert(child.id) }
            }
        }
        return seen
    }

    /// Returns the whole days, or only today's missed lessons of a pupil who has been at school too, so that he keeps his meals.
    ///
    /// - Parameter own: the pupil's day, if the absence is for today alone.
    private func parts(of own: PupilDay?, at time: TimeOfDay) -> [Part] {
        let whole: Part = Part(term: term, classID: schoolClass.id, replaces: true)
        guard let own else { return [whole] }
        let isUnexplained: Bool = own.discrepancy(at: time)?.kind == .absentWithoutReason
        let open: [PupilDay.Lesson] =
            isUnexplained ? own.lessonsConcerned(at: time) : own.lessons.filter { $0.starts <= time && $0.isMissed == true }
        guard let first = open.first else { return [whole] }
        func part(from first: PupilDay.Lesson, to last: PupilDay.Lesson?) -> Part {
            let lessons: AbsenceTerm = AbsenceTerm(
                from: term.from, until: term.until, firstLesson: first == own.lessons.first ? nil : first.number, lastLesson: last?.number)
            return Part(term: lessons, classID: first.formerClass ?? schoolClass.id, replaces: !isUnexplained)
        }
        guard case .here = own.place(at: time) else {
            return isUnexplained && own.lessons.contains { $0.isMissed == false } ? [part(from: first, to: nil)] : [whole]
        }
        return open.map(\.formerClass).withoutRepeats.compactMap { (former: UUID?) -> Part? in
            let ofClass: [PupilDay.Lesson] = open.filter { $0.formerClass == former }
            return ofClass.first.map { part(from: $0, to: ofClass.last) }
        }
    }

    /// Returns the note that covers a part. A parent's note that does is confirmed, and a staff entry of the same days gets the reason.
    private func store(
        _ part: Part, of pupil: UUID, _ reason: AbsenceNoteReason, _ timetable: SchoolTimetable, at now: Date,
        in tx: borrowing Transaction, _ outbox: Outbox
    ) throws -> AbsenceNote? {
        let id: UUID = .v7(at: now)
        let text: AbsenceText = AbsenceText(term: part.term, reason: reason, words: nil)
        let sending: SendAbsenceNote = SendAbsenceNote(
            id: id, child: pupil, schoolClass: part.classID, text: text, by: by, isConfirmed: true)
        if try sending.run(timetable, at: now, in: tx, outbox: outbox) { return try AbsenceNote.locked(id, of: pupil, in: tx) }
        guard let covering = try AbsenceNote.saying(part.term, of: pupil, numberedIn: part.classID, in: tx),
            var known = try AbsenceNote.locked(covering.id, of: pupil, in: tx)
        else { return nil }
        if known.isByTeacher, known.term == part.term, known.reason != reason {
            known.reason = reason
            known.version += 1
            try known.save(timetable, in: tx, outbox: outbox)
        }
        return known
    }
}

extension AbsenceNoteReason {
    /// The reason that a missed lesson gets in the register.
    var inRegister: AbsenceReason { self == .illness ? .illness : .valid }
}
