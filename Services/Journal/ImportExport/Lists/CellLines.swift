import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Collects imported lines of marks and absences by lesson, and writes them to the gradebook.
struct CellLines {
    private let held: HeldLessons
    private let time: ListedTime
    /// The graded works of the stored lessons, by lesson and by position within the lesson.
    private let works: [UUID: [Int: LessonWork]]
    private var lessons: [LessonKey: WriteLessons.Lesson] = [:]
    /// A cache of each class's lessons on a day.
    private var days: [LessonKey: [SchoolTimetable.Slot]] = [:]
    private let places: ListedPlaces
    private let rules: AssessmentRules
    private let names: TeacherNames
    /// The record of values that a later line has replaced, for the import's report.
    private(set) var account = CellAccount()

    /// - Parameter lines: each with the pupil's class of its day.
    init(
        _ held: HeldLessons, _ time: ListedTime, _ places: ListedPlaces, _ lines: [(line: PupilLine, day: Day)],
        in transaction: borrowing Transaction
    ) throws {
        self.places = places
        self.held = held
        self.time = time
        var written: Set<UUID> = []
        for place in Set(lines.map { LessonKey(classID: $0.line.pupil.schoolClass, day: $0.day, number: 0) }) {
            written.formUnion(held.written(of: place.classID, on: place.day))
        }
        works = try LessonWork.all(of: Array(written), in: transaction)
        names = try TeacherNames(of: held.timetable, in: transaction)
        rules = try AssessmentRules.of(school: held.timetable.school, in: transaction)
    }

    /// Returns the lessons that a line refers to.
    /// That is the lesson with the line's number, else the first of its subject, else, for an absence, the whole day.
    private mutating func slots(_ line: PupilLine, on day: Day) throws(PupilLine.Refused) -> [SchoolTimetable.Slot] {
        let place = LessonKey(classID: line.pupil.schoolClass, day: day, number: 0)
        let ofClass = days[place] ?? held.slots(of: place.classID, on: day)
        days[place] = ofClass
        let all = places.groups.own(ofClass, of: line.pupil.id, in: place.classID, on: day, by: held.timetable)
        guard !all.isEmpty else { throw .init("the class has no lessons on \(day)") }
        let fields = line.fields
        if let text = fields["number"] {
            guard let number = Int(text), let slot = all.first(where: { $0.number == number }) else {
                throw .init("the class has no lesson \(text) on \(day)")
            }
            if let subject = fields["subject"], subject.lowercased() != slot.subject.lowercased() {
                throw .init("lesson \(number) on \(day) is \(slot.subject), not \(subject)")
            }
            return [slot]
        }
        if let subject = fields["subject"] {
            guard let slot = all.first(where: { $0.subject.lowercased() == subject.lowercased() }) else {
                throw .init("the class has no \(subject) on \(day)")
            }
            return [slot]
        }
        guard line.list == .absences else { throw .init("neither number nor subject tells which lesson is meant") }
        return all
    }

    /// Adds a line's mark or attendance to its lessons; a refused line changes nothing.
    mutating func add(_ line: PupilLine, on day: Day) throws(PupilLine.Refused) {
        let pupil = line.pupil
        var changed: [LessonKey: WriteLessons.Lesson] = [:]
        for slot in try slots(line, on: day) {
            let key = slot.key(in: pupil.schoolClass, on: day)
            var lesson =
                lessons[key]
                ?? WriteLessons.Lesson(
                    key, subject: slot.subject, teachers: held.teachers(of: slot, to: key.classID), names: names.byID)
            if line.list == .marks { try mark(line, &lesson) } else { try attendance(line, &lesson) }
            changed[key] = lesson
            guard let part = slot.part, !places.isMember(pupil.id, of: part, on: day) else { continue }
            account.guess(Sentence("%@: lines of pupils who are in no subgroup go to «%@».", slot.subject, part.title))
        }
        for (key, lesson) in changed { noteReplaced(in: key, by: lesson, of: pupil.id) }
        lessons.merge(changed) { $1 }
    }

    private mutating func noteReplaced(in key: LessonKey, by lesson: WriteLessons.Lesson, of pupil: UUID) {
        guard let before = lessons[key] else { return }
        var replaced: [String] = []
        for (place, work) in before.works {
            if let tenths = work.tenths, lesson.works[place]?.tenths != tenths { replaced.append("weight \(Double(tenths) / 10)") }
            if let comment = work.marks[pupil]?.comment, lesson.works[place]?.marks[pupil]?.comment != comment { replaced.append(comment) }
        }
        if let state = before.attendances[pupil], lesson.attendances[pupil] != state { replaced.append(state.state.rawValue) }
        guard !replaced.isEmpty else { return }
        account.skip(Sentence("Lesson %@ on %@", "\(key.number)", key.day.iso), cells: replaced, why: Sentence("A later row replaces it."))
    }

    private func mark(_ line: PupilLine, _ lesson: inout WriteLessons.Lesson) throws(PupilLine.Refused) {
        let fields = line.fields
        let key = lesson.key
        let pupil = line.pupil.id
        guard let value = CellMarks.value(GridCell.withoutZeros(fields["value"] ?? "")), rules.gives(value) else {
            throw .init("«\(fields["value"] ?? "")» is no mark from \(rules.givesOnes ? 1 : 2) to 5")
        }
        let place = try self.place(of: fields["work"], for: pupil, in: lesson)
        var work = lesson.works[place] ?? WriteLessons.Work()
        if let other = work.marks[pupil], other.value != value {
            throw .init(
                "the list has a \(other.value) for lesson \(key.number) on \(key.day) already: another mark needs a work of its own")
        }
        if let text = fields["weight"] {
            guard let tenths = GridWork.weight(text) else { throw .init("«\(text)» is no weight from 0 to 10") }
            work.tenths = tenths
        }
        work.title = fields["work"] ?? work.title
        work.marks[pupil] = WriteLessons.Mark(value: value, comment: fields["comment"])
        lesson.works[place] = work
    }

    /// Returns the position, within the lesson, of the work that a line names (MK-1).
    /// A line without a name means the first work, and an unnamed first work takes the first name that is imported.
    private func place(of name: String?, for pupil: UUID, in lesson: WriteLessons.Lesson) throws(PupilLine.Refused) -> Int {
        guard let name else { return LessonWork.first }
        var names = (works[lesson.id] ?? [:]).compactMapValues(\.title)
        for (place, work) in lesson.works { names[place] = work.title ?? names[place] }
        if let known = names.first(where: { $0.value == name }) { return known.key }
        if names[LessonWork.first] == nil, lesson.works[LessonWork.first]?.marks[pupil] == nil { return LessonWork.first }
        guard let free = LessonWork.places.first(where: { $0 != LessonWork.first && names[$0] == nil }) else {
            throw .init("lesson \(lesson.key.number) on \(lesson.key.day) has \(LessonWork.places.upperBound) works already")
        }
        return free
    }

    private func attendance(_ line: PupilLine, _ lesson: inout WriteLessons.Lesson) throws(PupilLine.Refused) {
        let text = line.fields["state"] ?? ""
        let named: CellEntry? =
            if let state = AttendanceState(rawValue: text) {
                CellEntry(mark: nil, comment: nil, attendance: state, lateMinutes: nil)
            } else {
                text.isEmpty ? nil : try? CellEntry(text)
            }
        guard let named, named.mark == nil, named.owed == nil else { throw .init("«\(text)» is no state") }
        lesson.attendances[line.pupil.id] = WriteLessons.Attendance(
            state: named.attendance, minutes: named.lateMinutes, reason: named.reason)
    }

    /// What is said of a stored mark that a list changes.
    static func replacement(at place: String, of old: String, by teacher: String, with new: String) -> Sentence {
        Sentence("%@: the %@ by %@ is replaced by %@.", place, old, teacher, new)
    }

    /// Names each stored mark that the lines change.
    private mutating func noteCorrections(in tx: borrowing Transaction) throws {
        var listed: [UUID: (lesson: LessonKey, subject: String, pupil: UUID, value: String)] = [:]
        for lesson in lessons.values where works[lesson.id] != nil {
            for (place, work) in lesson.works {
                for (pupil, mark) in work.marks {
                    let id: UUID = SaveMarks.id(lesson.id, pupil, place: place)
                    listed[id] = (lesson.key, lesson.subject, pupil, mark.value)
                }
            }
        }
        guard !listed.isEmpty else { return }
        let stored: [(UUID, String, String?, String)] = try tx.rows(
            """
            select id, value, shown, given_by_name from mark
            where id = any(\(Array(listed.keys))) and not ended order by given_at, id
            """, as: UUID.self, String.self, String?.self, String.self)
        for (id, value, shown, teacher) in stored {
            let old: String = CellMarks.shown(value, shown)
            guard let new = listed[id], new.value != old else { continue }
            let number: String = try Directory.child(new.pupil, in: tx)?.rosterNumber ?? ""
            let place = "\(number), \(new.subject), \(new.lesson.day)"
            account.guess(Self.replacement(at: place, of: old, by: teacher, with: new.value))
        }
    }

    mutating func write(school: UUID, in transaction: borrowing Transaction, outbox: Outbox) throws {
        try noteCorrections(in: transaction)
        try WriteLessons(school: school, lessons: Array(lessons.values), time: time).run(in: transaction, outbox: outbox)
    }
}
