import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Staff end an absence of a pupil of a class. Each step is idempotent, and returns the note as it is afterwards.
package struct EndAbsence {
    package let note: AbsenceNote
    let schoolClass: ClassRecord
    let by: UUID
    let now: Date
    let zone: SchoolZone

    /// Locks the note; returns nil unless it is about a pupil of the class, reaches into his coming stay in it,
    /// or was written in it for today.
    package init?(_ id: UUID, in schoolClass: ClassRecord, by: UUID, at now: Date, _ zone: SchoolZone, _ tx: borrowing Transaction) throws {
        guard let found = try AbsenceNote.rows("id = \(id)", in: tx).first else { return nil }
        let isOfToday: Bool = found.classID == schoolClass.id && found.term.from == zone.day(of: now) && !found.term.isWholeDays
        guard
            try isOfToday || Directory.pupils(of: schoolClass.id, in: tx).contains(where: { $0.id == found.personID })
                || AbsenceNote.ofComingPupils(of: schoolClass, from: zone.day(of: now), in: tx).contains(where: { $0.id == id })
        else { return nil }
        try AbsenceNote.lock(found.personID, in: tx)
        guard let note = try AbsenceNote.locked(id, of: found.personID, in: tx) else { return nil }
        self.note = note
        self.schoolClass = schoolClass
        self.by = by
        self.now = now
        self.zone = zone
    }

    private var today: Day { zone.day(of: now) }

    /// Withdraws a staff entry, and takes its reason from the missed lessons.
    package func withdraw(in tx: borrowing Transaction, outbox: Outbox) throws -> AbsenceNote { try end(after: nil, in: tx, outbox) }

    /// Gives a staff entry an earlier last day.
    package func shorten(to last: Day, in tx: borrowing Transaction, outbox: Outbox) throws -> AbsenceNote {
        last < note.term.until ? try end(after: last, in: tx, outbox) : note
    }

    /// Ends every note by which the pupil is away now, and those that continue them, because he has come.
    /// The lessons that he has missed today stay excused.
    ///
    /// - Returns: also the last of the days that were dropped; nil if nothing was ended.
    package func arrive(in tx: borrowing Transaction, outbox: Outbox) throws -> (note: AbsenceNote, dropped: Day?) {
        let time: TimeOfDay = zone.timeOfDay(of: now)
        let ofClass: ClassToday = try ClassToday.of(schoolClass, on: today, zone, in: tx)
        guard let own = ofClass.pupils.first(where: { $0.child.id == note.personID })?.day else { return (note, nil) }
        let running: [AbsenceNote] = own.runningNotes(at: time)
        let void: [AbsenceNote] = ofClass.voidNotes(on: today).filter { $0.personID == note.personID }
        var chain: [AbsenceNote] = running + void
        guard chain.contains(where: { $0.id == note.id }) else { return (note, nil) }
        let later: [AbsenceNote] = ofClass.notes.filter { $0.personID == note.personID && $0.term.isWholeDays && $0.term.from > today }
        for next in later.sorted(by: { $0.term.from < $1.term.from }) where chain.contains(where: next.continues) { chain.append(next) }
        var ended: [AbsenceNote] = []
        for id in chain.map(\.id) {
            guard let old = try AbsenceNote.locked(id, of: note.personID, in: tx) else { continue }
            let cut: AbsenceNote = try save(old, endingAfter: today - 1, in: tx, outbox)
            if !void.contains(where: { $0.id == id }) { ended.append(old) }
            guard !old.isByTeacher else { continue }
            let told: AdultChangedAbsenceNote = AdultChangedAbsenceNote(
                noteID: id, personID: old.personID, changedBy: by, step: cut.isWithdrawn ? .withdrawn : .corrected, from: cut.term.from,
                until: cut.term.until, isPartOfDay: !cut.term.isWholeDays, cameOn: today, at: now)
            try outbox.publish(told, in: tx)
        }
        for old in running { try excuseMissedLessons(of: old, own, at: time, ofClass.timetable, in: tx, outbox) }
        for old in ended { try GiveReason.takeBack(of: old, in: tx, outbox: outbox) }
        // Without the note, a pupil whom nothing shows at school would be reported as missing.
        if case .here = own.place(at: time) {
            try WatchDiscrepancies(classes: [schoolClass], zone: zone).run(at: now, in: tx, outbox: outbox)
        } else {
            try RecordSighting.run(of: note.personID, in: schoolClass, isSeen: true, at: now, tx, outbox)
        }
        return (try AbsenceNote.locked(note.id, of: note.personID, in: tx) ?? note, chain.map(\.term.until).max())
    }

    private func end(after last: Day?, in tx: borrowing Transaction, _ outbox: Outbox) throws -> AbsenceNote {
        guard !note.isWithdrawn else { return note }
        let cut: AbsenceNote = try save(note, endingAfter: last, in: tx, outbox)
        try GiveReason.takeBack(of: note, in: tx, outbox: outbox)
        if note.term.takesIn(today) { try WatchDiscrepancies(classes: [schoolClass], zone: zone).run(at: now, in: tx, outbox: outbox) }
        return cut
    }

    /// Saves a note with an earlier last day, or as withdrawn if no day is left. A shortened note stays its writer's.
    private func save(_ old: AbsenceNote, endingAfter last: Day?, in tx: borrowing Transaction, _ outbox: Outbox) throws -> AbsenceNote {
        var cut: AbsenceNote = old
        if let last, old.term.from <= last {
            cut.term = AbsenceTerm(from: old.term.from, until: last)
            cut.recordedUntil = old.recordedUntil.map { min($0, last) }
        } else {
            (cut.writtenBy, cut.writtenAt, cut.isWithdrawn) = (by, now, true)
            (cut.confirmedBy, cut.confirmedAt) = (by, now)
        }
        cut.version += 1
        try cut.save(try SchoolTimetable.of(school: old.schoolID, only: old.classID, in: tx), in: tx, outbox: outbox)
        return cut
    }

    /// Stores a note for the lessons that an ended note has covered before the pupil came.
    private func excuseMissedLessons(
        of old: AbsenceNote, _ own: PupilDay, at time: TimeOfDay, _ timetable: SchoolTimetable, in tx: borrowing Transaction,
        _ outbox: Outbox
    ) throws {
        let entry: TimeOfDay? = own.passages.last { $0.isEntering && $0.time <= time }?.time
        let missed: [PupilDay.Lesson] = own.lessons.filter { (lesson: PupilDay.Lesson) -> Bool in
            guard own.covers(old, lesson), lesson.starts <= time else { return false }
            // The gradebook fills in a note's sign even for a pupil whom the gate has inside.
            if let entry, old.term.isWholeDays, entry <= lesson.starts { return false }
            return lesson.isMissed ?? (lesson.ends <= entry ?? time)
        }
        for former in missed.map(\.formerClass).withoutRepeats {
            let numbers: [Int] = missed.filter { $0.formerClass == former }.map(\.number)
            let first: Int? = old.term.firstLesson == nil ? nil : numbers.min()
            let term: AbsenceTerm = AbsenceTerm(from: today, until: today, firstLesson: first, lastLesson: numbers.max())
            let sending: SendAbsenceNote = SendAbsenceNote(
                id: .v7(at: now), child: old.personID, schoolClass: former ?? schoolClass.id,
                text: AbsenceText(term: term, reason: old.reason, words: nil), by: by, isConfirmed: true)
            _ = try sending.run(timetable, at: now, in: tx, outbox: outbox)
            let stored: AbsenceNote? = try AbsenceNote.saying(term, of: old.personID, numberedIn: former ?? schoolClass.id, in: tx)
            if let stored { try GiveReason(of: stored).run(in: tx, outbox: outbox) }
        }
    }
}

extension ClassToday {
    /// Returns the notes that cancel a day's meals and excuse nothing, because their writers may not take the child.
    package func voidNotes(on day: Day) -> [AbsenceNote] {
        restricted.filter { $0.term.isWholeDays && $0.term.takesIn(day) && $0.heldTerm?.takesIn(day) != true }
    }
}

extension PupilDay {
    /// Returns the stored notes by which he is away at a time: those for the whole day, and those for a part that has begun and goes on.
    /// A staff entry with a last lesson only records what he has missed.
    package func runningNotes(at time: TimeOfDay) -> [AbsenceNote] {
        notes.filter { (note: AbsenceNote) -> Bool in
            guard isTaught, note.trip == nil else { return false }
            if note.term.isWholeDays { return true }
            if note.isByTeacher, note.term.lastLesson != nil { return false }
            if let leavesAt = note.leavesAt { if case .here = place(at: time) { return false } else { return leavesAt <= time } }
            let covered: [Lesson] = lessons.filter { covers(note, $0) }
            guard let first = covered.first, let last = covered.last else { return hasUnlistedLessons && note.term.firstLesson == nil }
            return (note.term.firstLesson == nil || first.starts <= time) && time < last.ends
        }
    }
}
