import Directory
import Events
import Files
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which parents send, correct and withdraw absence notes and attach files to them.
struct AbsenceForms {
    static let inputs = AbsenceInputs()
    let database: Database
    let outbox: Outbox

    /// The outcome of a form, which the next page reports.
    enum Done: String, CaseIterable {
        case sent, known, corrected, withdrawn, begun, attached, restricted, different

        var words: String {
            switch self {
            case .sent: "The school knows. The note awaits the class teacher's confirmation."
            case .known: "The school knows this already."
            case .different: "A note for these days exists, so the new reason and text are not saved. Correct that note below."
            case .restricted: "The class teacher will see the note, but it excuses no absence: you may not take the child from school."
            case .corrected: "The note is corrected."
            case .withdrawn: "The note is withdrawn."
            case .attached: "The file is attached for the class teacher."
            case .begun: "The absence began before today: only its last day can be changed now."
            }
        }

        /// Whether the form has not done all that its sender asked.
        var isAlarming: Bool { [.begun, .restricted, .different].contains(self) }

        /// Returns the outcome of a form whose absence a stored note already covers.
        static func repeating(_ note: AbsenceNote?, with text: AbsenceText) -> Done {
            guard let note, !note.isWithdrawn else { return .known }
            return note.reason == text.reason && [note.words, nil, ""].contains(text.words) ? .known : .different
        }
    }

    /// What can still be done with a note.
    enum Stage: Sendable, Equatable {
        /// It can be corrected whole and taken back: until its first school day is over, and on the day on which it was
        /// sent.
        case open
        /// Only its last day can be changed.
        case running
        /// Staff have let the child go. A parent can only take that back, until the day is over.
        case letGo
        /// Nothing: it has passed or was taken back.
        case over

        var mayCorrect: Bool { self == .open || self == .running }
        var mayWithdraw: Bool { self == .open || self == .letGo }

        static func of(_ note: AbsenceNote, _ timetable: SchoolTimetable, _ visit: Visit) -> Stage {
            guard !note.isWithdrawn else { return .over }
            if note.leavesAt != nil { return note.term.until < visit.today ? .over : .letGo }
            let firstDay = note.term.firstSchoolDay(timetable, note.classID) ?? note.term.from
            if visit.today <= firstDay || note.sentAt.map(visit.zone.day(of:)) == visit.today { return .open }
            return note.term.until < visit.today ? .over : .running
        }
    }

    /// The class of a sent form, where the orders alone do not say it.
    private struct NamedClass: Sendable {
        /// For a part of the day of a move, the class whose lessons the note names.
        var ofMove: UUID?
        /// The class of a note that keeps its hours, or the one in which the pupil began the day of a transfer.
        var place: PupilPlaces.Place?
    }

    /// Creates one note per form, however often and however late the form arrives.
    /// A phone resends a form that was filled in offline until it gets a response (BY-17).
    func send(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let reader = try await visit.formReader()
        let uploads: Uploads = await Uploads(AbsenceInputs.files, in: reader)
        let done: Done = try await database.transaction { [outbox] tx in
            guard let record = try Directory.child(child, in: tx), let schoolClass = record.classID, !record.hasLeft else {
                throw Problem.notFound
            }
            let text = try Self.text(reader)
            let id = Self.id(of: reader, text.term, child, visit)
            // Taken back since, it is not made once more either.
            if let known = try AbsenceNote.locked(id, of: child, in: tx) { return .repeating(known, with: text) }
            let named: NamedClass = try Self.checkLessons(of: text.term, reader, about: record, corrected: nil, in: tx)
            let home: UUID = named.place?.classID ?? named.ofMove ?? schoolClass
            let timetable = try SchoolTimetable.of(school: named.place?.schoolID ?? record.schoolID, only: home, in: tx)
            try Self.checkRights(for: text.term, of: child, visit, in: tx)
            let isNew = try SendAbsenceNote(id: id, child: child, schoolClass: home, text: text, by: visit.viewer.personID)
                .run(timetable, at: visit.now, in: tx, outbox: outbox)
            if isNew { try Self.tellParents(of: id, about: child, was: nil, visit, in: tx, outbox) }
            let note: AbsenceNote? =
                try isNew ? AbsenceNote.locked(id, of: child, in: tx) : AbsenceNote.saying(text.term, of: child, numberedIn: home, in: tx)
            if let note { try AttachedFile.keep(uploads, on: note.id, for: visit, in: tx) }
            return !isNew ? .repeating(note, with: text) : note?.mealsUntil == nil ? .sent : .restricted
        }
        return Self.back(child, done)
    }

    func correct(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let reader = try await visit.formReader()
        return Self.back(
            child,
            try await change(visit, of: child) { note, timetable, tx, outbox in
                let text: AbsenceText
                var named: NamedClass = NamedClass()
                switch Stage.of(note, timetable, visit) {
                case .over, .letGo: throw Problem.notFound
                // A form with the last day alone changes only that.
                case .open where reader.has(Self.inputs.days.first) || !note.term.isWholeDays:
                    text = try Self.text(reader)
                    guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
                    named = try Self.checkLessons(of: text.term, reader, about: record, corrected: note, in: tx)
                    try Self.checkRights(for: text.term, of: child, visit, in: tx)
                case .open, .running:
                    text = AbsenceText(
                        term: AbsenceTerm(from: note.term.from, until: try Self.lastDay(reader, of: note)), reason: note.reason,
                        words: note.words)
                    let writer: UUID = visit.viewer.personID
                    guard try Directory.rights(ofGivers: [writer], in: tx).hold(of: writer, about: child, on: text.term.until) else {
                        throw FieldErrors(AbsenceInputs.lastDay, visit.tr("Your access ends before this day."))
                    }
                }
                try note.change(
                    to: text, numberedIn: named.ofMove, placedIn: named.place, by: visit.viewer.personID, timetable, at: visit.now,
                    in: tx, outbox: outbox)
                return .corrected
            })
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        return Self.back(
            child,
            try await change(visit, of: child) { note, timetable, tx, outbox in
                // Pressed a second time it stays taken back.
                guard note.isWithdrawn || Stage.of(note, timetable, visit).mayWithdraw else { return .begun }
                try note.withdraw(by: visit.viewer.personID, timetable, at: visit.now, in: tx, outbox: outbox)
                return .withdrawn
            })
    }

    /// Attaches files to an existing note: a doctor's certificate comes only when the illness is over.
    func attach(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("note")
        let files = try await visit.formReader().read(AbsenceInputs.files)
        let uploads: Uploads = await Uploads(files, from: AbsenceInputs.files.name, for: visit)
        try await database.transaction { tx in
            guard let note = try AbsenceNote.locked(id, of: child, in: tx), !note.isWithdrawn else { throw Problem.notFound }
            guard !files.isEmpty else { throw FieldErrors(AbsenceInputs.files, visit.tr("Choose a file.")) }
            try AttachedFile.keep(uploads, on: id, for: visit, in: tx)
        }
        return Self.back(child, .attached)
    }

    /// Downloads a file that is attached to one of the child's notes.
    func file(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("note")
        let file = try visit.uuid("file")
        return try await database.read { tx in
            guard try !AbsenceNote.rows("id = \(id) and person_id = \(child)", in: tx).isEmpty else { throw Problem.notFound }
            return try StoredFile.find(file, on: id, in: tx)
        }.download(for: visit)
    }

    /// Returns the ID of the note that a form creates.
    /// The same form gives the same ID, unless another absence was typed into it after Back.
    private static func id(of reader: FormReader, _ term: AbsenceTerm, _ child: UUID, _ visit: Visit) -> UUID {
        guard let number = reader.form["once"], !number.isEmpty else { return .v7(at: visit.now) }
        let picks: [LessonPick?] = [reader[inputs.firstLesson], reader[inputs.lastLesson]]
        let lessons: String = picks.map { $0?.text ?? "" }.joined(separator: "–")
        return .derived(from: child, "absence note \(visit.viewer.personID.text) \(term.from) \(term.until) \(lessons) \(number)")
    }

    private func change(
        _ visit: Visit, of child: UUID,
        _ body: @escaping @Sendable (AbsenceNote, SchoolTimetable, borrowing Transaction, Outbox) throws -> Done
    ) async throws -> Done {
        let id = try visit.uuid("note")
        return try await database.transaction { [outbox] tx in
            guard let note = try AbsenceNote.locked(id, of: child, in: tx),
                try !AbsenceNote.known([note], to: visit.viewer.personID, today: visit.today, in: tx).isEmpty
            else { throw Problem.notFound }
            let done: Done = try body(note, try SchoolTimetable.of(school: note.schoolID, only: note.classID, in: tx), tx, outbox)
            try Self.tellParents(of: id, about: child, was: note, visit, in: tx, outbox)
            return done
        }
    }

    /// Publishes for the other parents what the user has done with a note, unless it is as it was.
    private static func tellParents(
        of id: UUID, about child: UUID, was old: AbsenceNote?, _ visit: Visit, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws {
        guard let note = try AbsenceNote.locked(id, of: child, in: tx), note.version != old?.version else { return }
        // Notifier takes that from the note's own event, and keeps it from a parent who may not take the child.
        guard note.leavesAt == nil else { return }
        let step: AbsenceNoteStep = old == nil ? .sent : note.isWithdrawn ? .withdrawn : .corrected
        let change: AdultChangedAbsenceNote = AdultChangedAbsenceNote(
            noteID: id, personID: child, changedBy: visit.viewer.personID, step: step, from: note.term.from, until: note.term.until,
            isPartOfDay: !note.term.isWholeDays, at: visit.now)
        try outbox.publish(change, in: tx)
    }

    private static func back(_ child: UUID, _ done: Done) -> Answer {
        .seeOther(Routes.address("/journal/children/{child}/absence", child, query: ["done": done.rawValue]))
    }
}

// MARK: - Reading the form

extension AbsenceForms {
    /// Reads the note's days, reason and text from the form; throws all validation errors at once.
    private static func text(_ reader: FormReader) throws -> AbsenceText {
        let visit = reader.visit
        var errors = FieldErrors()
        let first: LessonPick? = reader.read(inputs.firstLesson, noting: &errors)
        let last: LessonPick? = reader.read(inputs.lastLesson, noting: &errors)
        if let first, let last {
            if first.side != last.side {
                errors[inputs.lastLesson] = visit.tr("Choose both lessons in one class, or send a note for each class.")
            } else if last.number < first.number {
                errors[inputs.lastLesson] = visit.tr("The last lesson cannot precede the first.")
            }
        }
        if first != nil || last != nil, let days = reader[inputs.days], days.lowerBound != days.upperBound {
            errors[inputs.days.last] = visit.tr("Choose lessons only in a one-day note.")
        }
        let (days, words) = try reader.read(inputs.days, inputs.words, besides: errors)
        let term = AbsenceTerm(from: days.lowerBound, until: days.upperBound, firstLesson: first?.number, lastLesson: last?.number)
        return AbsenceText(term: term, reason: reader[inputs.reason] ?? .illness, words: words)
    }

    /// Refuses a note whose lessons have other hours than its form showed, and one that covers no lesson.
    private static func checkLessons(
        of term: AbsenceTerm, _ reader: FormReader, about child: ChildRecord, corrected: AbsenceNote?, in tx: borrowing Transaction
    ) throws -> NamedClass {
        let places: PupilPlaces? = try PupilPlaces(of: child, in: tx)
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: child.schoolID, in: tx)
        let lessons: NoteLessons = try NoteLessons(
            of: child, in: child.classID ?? child.id, on: term.from, corrected: corrected, places, snapshot, in: tx)
        let shown: String? = reader[inputs.shown]
        var home: UUID = lessons.usualClass
        for input in [inputs.firstLesson, inputs.lastLesson] {
            let chosen: LessonPick? = reader[input]
            guard let chosen else { continue }
            guard lessons.isAsShown(chosen, in: shown) else {
                throw FieldErrors(input, reader.visit.tr("This day has other lessons or bells. Check the lessons and send the note again."))
            }
            home = lessons.schoolClass(of: chosen)
        }
        let picks: [LessonPick?] = [reader[inputs.firstLesson], reader[inputs.lastLesson]]
        if let note = lessons.unlisted, picks.contains(where: { $0?.side == .kept }) {
            return NamedClass(place: PupilPlaces.Place(schoolID: note.schoolID, classID: note.classID))
        }
        if !lessons.coversFormerLesson(term, numberedIn: home), try !mayHaveLessons(child.id, places, within: term, in: tx) {
            throw FieldErrors(inputs.days.first, reader.visit.tr("There are no lessons then: no note is needed."))
        }
        let ofMove: UUID? = lessons.isDayOfMove && !term.isWholeDays ? home : nil
        return NamedClass(ofMove: ofMove, place: term.from == term.until ? lessons.finishing : nil)
    }

    /// Returns whether a pupil misses anything on these days, in the classes that he has then.
    private static func mayHaveLessons(
        _ child: UUID, _ places: PupilPlaces?, within term: AbsenceTerm, in tx: borrowing Transaction
    ) throws -> Bool {
        guard let places else { return true }
        for place in places.places(from: term.from, to: term.until) where place.classID != child {
            let days: [Day] = (term.from...term.until).filter { places.place(on: $0) == place }
            guard let first = days.first, let last = days.last else { continue }
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: place.schoolID, in: tx)
            let timetable: SchoolTimetable = snapshot.timetable(only: place.classID)
            let own: AbsenceTerm = AbsenceTerm(from: first, until: last, firstLesson: term.firstLesson, lastLesson: term.lastLesson)
            if hasOwnLessons(child, in: place.classID, within: own, snapshot) { return true }
            let learning: [LearningDay] = days.map { timetable.schoolDays.learningDay($0, of: place.classID) }
            if learning.allSatisfy({ $0.homePeriod != nil && !$0.hasLessons }) { continue }
            // Of a class without a timetable nothing else says when it has lessons.
            if !timetable.hasLessons(place.classID) || own.firstSchoolDay(timetable, place.classID) != nil { return true }
        }
        // He may be marked absent from a lesson that was held before a move or a quarantine was entered.
        let missed: [(Day, Int)] = try tx.rows(
            """
            select lesson.day, lesson.number from attendance join lesson on lesson.id = attendance.lesson_id
            where attendance.person_id = \(child) and attendance.state in ('absent', 'excused')
                and lesson.day between \(term.from) and \(term.until)
            """, as: Day.self, Int.self)
        return missed.contains { term.takesIn($0.1, on: $0.0) }
    }

    /// Returns whether a pupil has lessons apart from his class on these days. At home they go on during its quarantine.
    private static func hasOwnLessons(
        _ child: UUID, in schoolClass: UUID, within term: AbsenceTerm, _ snapshot: TimetableSnapshot
    ) -> Bool {
        let calendar: SchoolDays = snapshot.timetable().schoolDays
        let curricula: Curricula = snapshot.timetable().curricula
        guard term.isWholeDays, !curricula.subjects(of: child).isEmpty else { return false }
        return (term.from...term.until).contains { day in
            snapshot.clubs.meetings(on: day) { curricula.own(in: $0.id, of: child, on: day) != nil }
                .contains { !calendar.keeps(child, of: schoolClass, from: $0) }
        }
    }

    /// Refuses days after the writer's last day as the child's guardian, because the note would not hold for them.
    private static func checkRights(for term: AbsenceTerm, of child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        let writer: UUID = visit.viewer.personID
        let rights: GiverRights = try Directory.rights(ofGivers: [writer], in: tx)
        guard let last = rights.lastDay(of: writer, about: child), last < term.until else { return }
        let words: String = visit.tr("Your access ends before this day.")
        throw last < term.from ? FieldErrors(inputs.days.first, words) : FieldErrors(inputs.days.last, words)
    }

    /// Reads the new last day of an absence that has begun. It may be yesterday, for a child who is back today.
    private static func lastDay(_ reader: FormReader, of note: AbsenceNote) throws -> Day {
        let visit = reader.visit
        let earliest = max(note.term.from, visit.today - 1)
        guard let day = reader[AbsenceInputs.lastDay], day >= earliest, day <= note.term.from + AbsenceInputs.longest else {
            throw FieldErrors(AbsenceInputs.lastDay, visit.tr("The last day away: %@ or later.", visit.format.date(earliest)))
        }
        return day
    }
}
