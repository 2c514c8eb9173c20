import Directory
import Events
import Files
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What parents do with notes of absence.
struct AbsenceForms {
    let database: Database
    let outbox: Outbox

    /// What a page says after a form.
    enum Done: String {
        case sent, known, corrected, withdrawn, begun, attached

        var words: String {
            switch self {
            case .sent: "The school knows. The class teacher sees the note now."
            case .known: "The school knows this already."
            case .corrected: "The note is corrected."
            case .withdrawn: "The note is taken back."
            case .attached: "The file is there; the class teacher can read it."
            case .begun: "The absence has begun: only its last day can be changed now."
            }
        }
    }

    /// What can still be done with a note.
    enum Stage: Sendable, Equatable {
        /// It has not begun: everything.
        case ahead
        /// Its last day.
        case running
        /// Nothing: it has passed or was taken back.
        case over

        static func of(_ note: AbsenceNote, _ timetable: SchoolTimetable, _ visit: Visit) -> Stage {
            if note.isWithdrawn || note.term.until < visit.today { return .over }
            if visit.now < note.term.begins(timetable, note.classID, visit.zone) { return .ahead }
            return note.term.isWholeDays ? .running : .over
        }
    }

    /// How late a note is taken for what has been, how early for what will be, and how long it may last, in days.
    private static let (latest, earliest, longest) = (30, 180, 90)

    /// A form makes one note, however often and however late it arrives: a telephone sends what was written without a connection until it
    /// has an answer (BY-17).
    func send(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let form = try await visit.form()
        let isNew = try await database.transaction { [outbox] tx in
            guard let record = try Directory.child(child, in: tx), let schoolClass = record.classID, !record.hasLeft else {
                throw Problem.notFound
            }
            let timetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: tx)
            let text = try Self.text(form, schoolClass, timetable, visit)
            let id = Self.id(of: form, text.term, child, visit)
            // Taken back since, it is not made once more either.
            guard try AbsenceNote.locked(id, of: child, in: tx) == nil else { return false }
            let isNew = try SendAbsenceNote(id: id, child: child, schoolClass: schoolClass, text: text, by: visit.viewer.personID)
                .run(timetable, at: visit.now, in: tx, outbox: outbox)
            if let files = form.files["files"], let note = try AbsenceNote.saying(text.term, of: child, in: tx) {
                try AttachedFile.keep(files, from: "files", on: note.id, for: visit, in: tx)
            }
            return isNew
        }
        return Self.back(child, isNew ? .sent : .known)
    }

    func correct(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let form = try await visit.form()
        return Self.back(
            child,
            try await change(visit, of: child) { note, timetable, tx, outbox in
                let text: AbsenceText
                switch Stage.of(note, timetable, visit) {
                case .over: throw Problem.notFound
                case .ahead: text = try Self.text(form, note.classID, timetable, visit)
                case .running:
                    text = AbsenceText(
                        term: AbsenceTerm(from: note.term.from, until: try Self.lastDay(form, of: note, visit)), reason: note.reason,
                        words: note.words)
                }
                try note.change(to: text, by: visit.viewer.personID, timetable, at: visit.now, in: tx, outbox: outbox)
                return .corrected
            })
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        return Self.back(
            child,
            try await change(visit, of: child) { note, timetable, tx, outbox in
                // Pressed a second time it stays taken back.
                guard note.isWithdrawn || Stage.of(note, timetable, visit) == .ahead else { return .begun }
                try note.withdraw(by: visit.viewer.personID, timetable, at: visit.now, in: tx, outbox: outbox)
                return .withdrawn
            })
    }

    /// A certificate comes when the illness is over: it is hung on what was said.
    func attach(_ visit: Visit) async throws -> Answer {
        let (child, id) = (try visit.uuid("child"), try visit.uuid("note"))
        let files = try await visit.form().files["files"] ?? []
        try await database.transaction { tx in
            guard let note = try AbsenceNote.locked(id, of: child, in: tx), !note.isWithdrawn else { throw Problem.notFound }
            guard !files.isEmpty else { throw FieldErrors(["files": visit.tr("Choose a file.")]) }
            try AttachedFile.keep(files, from: "files", on: id, for: visit, in: tx)
        }
        return Self.back(child, .attached)
    }

    /// A file on one of this child's notes.
    func file(_ visit: Visit) async throws -> Answer {
        let (child, id, file) = (try visit.uuid("child"), try visit.uuid("note"), try visit.uuid("file"))
        return try await database.read { tx in
            guard try !AbsenceNote.rows("id = \(id) and person_id = \(child)", in: tx).isEmpty else { throw Problem.notFound }
            return try AttachedFile.download(file, on: id, in: tx)
        }
    }

    /// The note that a form makes: the same for the same form, unless another absence was written into it after Back.
    private static func id(of form: Form, _ term: AbsenceTerm, _ child: UUID, _ visit: Visit) -> UUID {
        guard let number = form["once"], !number.isEmpty else { return .v7(at: visit.now) }
        let lessons = [term.firstLesson, term.lastLesson].map { $0.map(String.init) ?? "" }.joined(separator: "–")
        return .derived(from: child, "absence note \(visit.viewer.personID.text) \(term.from) \(term.until) \(lessons) \(number)")
    }

    private func change(
        _ visit: Visit, of child: UUID,
        _ body: @escaping @Sendable (AbsenceNote, SchoolTimetable, borrowing Transaction, Outbox) throws -> Done
    ) async throws -> Done {
        let id = try visit.uuid("note")
        return try await database.transaction { [outbox] tx in
            guard let note = try AbsenceNote.locked(id, of: child, in: tx) else { throw Problem.notFound }
            return try body(note, try SchoolTimetable.of(school: note.schoolID, only: note.classID, in: tx), tx, outbox)
        }
    }

    private static func back(_ child: UUID, _ done: Done) -> Answer {
        .seeOther("/journal/children/\(child.text)/absence?done=\(done.rawValue)")
    }
}

// MARK: - Reading the form

extension AbsenceForms {
    /// What was written; throws everything that is wrong with it at once.
    static func text(_ form: Form, _ schoolClass: UUID, _ timetable: SchoolTimetable, _ visit: Visit) throws -> AbsenceText {
        var errors = FieldErrors()
        let from = Day(form["from"] ?? "")
        let until = form["until"].flatMap { $0.isEmpty ? nil : $0 }.map { Day($0) } ?? from
        if from.map({ !(visit.today - latest...visit.today + earliest).contains($0) }) ?? true {
            errors["from"] = visit.tr(
                "A day between %@ and %@.", visit.format.date(visit.today - latest), visit.format.date(visit.today + earliest))
        }
        if let from, until.map({ $0 < from || $0 > from + longest }) ?? true {
            errors["until"] = visit.tr("The last day: not before the first, and at most three months later.")
        }
        let (first, last) = (number("first", form), number("last", form))
        if let first, let last, last < first { errors["last"] = visit.tr("The last lesson comes after the first.") }
        if first != nil || last != nil, from != until { errors["until"] = visit.tr("A part of a day is of one day only.") }
        let words = (form["words"] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
        if words.count > AbsenceNote.longest { errors["words"] = visit.tr("Write up to %@ characters.", AbsenceNote.longest) }
        try errors.throwIfAny()
        guard let from, let until else { throw Problem.badRequest }
        let term = AbsenceTerm(from: from, until: until, firstLesson: first, lastLesson: last)
        // Of a class without a timetable nobody knows when it has lessons.
        if timetable.hasLessons(schoolClass), term.firstSchoolDay(timetable, schoolClass) == nil {
            throw FieldErrors(["from": visit.tr("There are no lessons then: no note is needed.")])
        }
        return AbsenceText(
            term: term, reason: form["reason"].flatMap(AbsenceNoteReason.init) ?? .illness, words: words.isEmpty ? nil : words)
    }

    private static func number(_ name: String, _ form: Form) -> Int? {
        form[name].flatMap { Int($0) }.flatMap { (0...14).contains($0) ? $0 : nil }
    }

    /// The last day of an absence that has begun: who is back today was away until yesterday.
    private static func lastDay(_ form: Form, of note: AbsenceNote, _ visit: Visit) throws -> Day {
        let earliest = max(note.term.from, visit.today - 1)
        guard let day = Day(form["until"] ?? ""), day >= earliest, day <= note.term.from + longest else {
            throw FieldErrors(["until": visit.tr("The last day away: %@ or later.", visit.format.date(earliest))])
        }
        return day
    }
}
