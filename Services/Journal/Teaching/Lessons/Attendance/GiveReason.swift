import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Sets the reason for all of a pupil's absences within some days (AB-1, AB-2).
///
/// Only lessons that he missed are touched: a reason makes nobody absent.
package struct GiveReason {
    let person: UUID
    let term: AbsenceTerm
    let reason: AbsenceReason
    /// Whether to overwrite a reason that is already recorded. One that a period at home has given is always overwritten.
    let replaces: Bool
    /// The confirmed note from which the reason comes.
    var note: UUID?
    /// The class whose lessons the term names on the day of a move or transfer; nil for the new class of a move.
    var numberedIn: UUID?
    /// The school and class of a note that names another class's lessons than the pupil has on its day.
    private var otherPlace: (UUID, UUID)?

    package init(person: UUID, term: AbsenceTerm, reason: AbsenceReason, replaces: Bool, note: UUID? = nil) {
        self.person = person
        self.term = term
        self.reason = reason
        self.replaces = replaces
        self.note = note
    }

    /// The reason of a confirmed note, for absences that have none.
    init(of note: AbsenceNote) {
        self.init(person: note.personID, term: note.term, reason: note.registerReason, replaces: false, note: note.id)
        numberedIn = note.numberedIn ?? note.classID
        if note.namesOtherClass || note.isOfOtherSchool { otherPlace = (note.schoolID, note.classID) }
    }

    /// - Returns: how many lessons were changed.
    @discardableResult
    package func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        let covered: SQL = try coveredLessons(in: transaction)
        let lessons: SQL = """
            person_id = \(person) and lesson.day between \(term.from) and \(term.until) and \(covered)
                and (state = 'absent' and reason is null or \(replaces) and state in ('absent', 'excused')
                    and reason is distinct from \(reason.rawValue) or \(HomeReasons.isGiven))
            """
        return try Self.set(reason, from: note, where: lessons, in: transaction, outbox: outbox).count
    }

    /// Returns the condition for the lessons of the term's days that it covers: by their numbers,
    /// but by their hours on the day of a move or transfer and for a note of another class.
    private func coveredLessons(in transaction: borrowing Transaction) throws -> SQL {
        let byNumber: SQL = """
            (\(term.firstLesson)::bigint is null or lesson.number >= \(term.firstLesson))
                and (\(term.lastLesson)::bigint is null or lesson.number <= \(term.lastLesson))
            """
        guard !term.isWholeDays else { return byNumber }
        let day: Day = term.from
        guard let (school, next) = try placeOfBells(on: day, in: transaction) else { return byNumber }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: transaction)
        let hours: MissedHours? = term.hours(in: numberedIn ?? next, timetable)
        let noted: [(UUID, UUID, Int, UUID)] = try transaction.rows(
            """
            select attendance.id, class_id, number, lesson.school_id from attendance join lesson on lesson.id = lesson_id
            where person_id = \(person) and day = \(day)
            """, as: UUID.self, UUID.self, Int.self, UUID.self)
        var timetables: [UUID: SchoolTimetable] = [school: timetable]
        var covered: [UUID] = []
        for (id, schoolClass, number, heldAt) in noted {
            if timetables[heldAt] == nil { timetables[heldAt] = try SchoolTimetable.of(school: heldAt, in: transaction) }
            let bell: SchoolTimetable.Bell? = timetables[heldAt]?.bell(number, of: schoolClass, on: day)
            if term.takesIn(number, on: day, at: bell, during: hours) { covered.append(id) }
        }
        return "attendance.id = any(\(covered))"
    }

    /// Returns the school and class whose bells give the term its hours; nil on a day on which the lessons' numbers are enough.
    private func placeOfBells(on day: Day, in transaction: borrowing Transaction) throws -> (UUID, UUID)? {
        if let otherPlace { return otherPlace }
        guard let move = try Directory.move(of: person, on: day, in: transaction) else { return nil }
        if let next = move.classChange?.next { return (next.schoolID, next.classID) }
        guard let numberedIn, let record = try Directory.schoolClass(numberedIn, in: transaction) else { return nil }
        return (record.schoolID, numberedIn)
    }

    /// Removes the reason of a corrected or withdrawn note from the lessons for which no note or trip gives it now.
    /// The pupil stays absent.
    ///
    /// A reason is the note's if confirming it wrote the reason, or if a teacher saved it after the note was sent: the
    /// gradebook fills it in.
    /// - Parameter old: the note as it was before the change, which is already saved.
    static func takeBack(of old: AbsenceNote, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let person = old.personID
        let term = old.term
        let reason = old.registerReason
        var all: [AbsenceNote] = try AbsenceNote.standing(
            of: [person], from: term.from, to: term.until, in: transaction)
        for trip in try TripPlace.of([person], from: term.from, to: term.until, in: transaction) {
            all += try trip.notesForAbsences(in: transaction)
        }
        let standing = all.filter { $0.registerReason == reason }
        let hasMove: Bool = (standing + [old]).contains { $0.numberedIn != nil }
        func covers(_ note: AbsenceNote, _ key: LessonKey, _ timetable: SchoolTimetable?) -> Bool {
            timetable.map { note.takesIn(key, $0) } ?? note.term.takesIn(key.number, on: key.day)
        }
        let given: [(UUID, UUID, Day, Int, UUID)] = try transaction.rows(
            """
            select attendance.id, class_id, day, number, lesson.school_id from attendance join lesson on lesson.id = lesson_id
            where person_id = \(person) and day between \(term.from) and \(term.until) and reason = \(reason.rawValue)
                and (note_id = \(old.id) or noted_at >= \(old.sentAt ?? old.writtenAt))
            """, as: UUID.self, UUID.self, Day.self, Int.self, UUID.self)
        var timetables: [UUID: SchoolTimetable] = [:]
        var stale: [UUID] = []
        for (id, schoolClass, day, number, heldAt) in given {
            if hasMove, timetables[heldAt] == nil { timetables[heldAt] = try SchoolTimetable.of(school: heldAt, in: transaction) }
            let timetable: SchoolTimetable? = timetables[heldAt]
            let key: LessonKey = LessonKey(classID: schoolClass, day: day, number: number)
            if covers(old, key, timetable), !standing.contains(where: { covers($0, key, timetable) }) { stale.append(id) }
        }
        guard !stale.isEmpty else { return }
        let lessons: SQL = "attendance.id = any(\(stale)) and reason = \(reason.rawValue)"
        try set(nil, from: nil, where: lessons, in: transaction, outbox: outbox)
        // Of an illness and a trip in one lesson, the one that remains gives its reason.
        for note in all where note.state == .confirmed && (note.trip != nil || old.trip != nil) {
            try GiveReason(of: note).run(in: transaction, outbox: outbox)
        }
    }

    /// Writes a reason, or none, into absences and publishes them. Returns their identifiers.
    @discardableResult
    static func set(
        _ reason: AbsenceReason?, from note: UUID?, where condition: SQL, in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> [UUID] {
        let state = reason.map { RegisterSign.state(for: $0) } ?? .absent
        let changed: [(facts: LessonFacts, attendance: NotedAttendance)] = try transaction.records(
            """
            update attendance set state = \(state.rawValue), reason = \(reason?.rawValue), note_id = \(note),
                version = attendance.version + 1
            from lesson
            where lesson.id = lesson_id and \(condition)
            returning attendance.id, attendance.version, person_id, noted_at, lesson.id as lesson_id, class_id, day, number, subject, topic
            """
        ) { row in
            let key = try LessonKey(classID: row["class_id"], day: row["day"], number: row["number"])
            let attendance = try NotedAttendance(
                id: row["id"], version: row["version"], person: row["person_id"], state: state, lateMinutes: nil, reason: reason,
                at: row["noted_at"])
            return try (LessonFacts(key: key, id: row["lesson_id"], subject: row["subject"], topic: row["topic"]), attendance)
        }
        let standing: [NotedAttendance] = try HomeReasons.explain(changed.map(\.attendance), in: transaction)
        try outbox.publish(zip(changed, standing).map { $0.facts.changed($1) }, in: transaction)
        return standing.map(\.id)
    }
}
