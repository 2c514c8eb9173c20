import Directory
import Events
import Foundation
import Kernel
import Postgres

/// One gradebook of a class's book: a subject as the whole class or one group learned it.
struct TaughtSubject: Sendable {
    /// The study group of a gradebook, which may have ended since.
    struct Group: Sendable, Record {
        let id: UUID
        let title: String
        let classIDs: [UUID]
        let isWhole: Bool

        init(row: DatabaseRow) throws {
            id = try row["id"]
            title = try row["title"]
            classIDs = try row["class_ids"]
            isWhole = GroupKind(rawValue: try row["kind"])?.takesWholeClasses ?? false
        }
    }

    let subject: String
    /// Nil for the whole class.
    let group: Group?
    /// The recorded lessons in order of time, without those that were cancelled or gave way to another subject.
    private(set) var written: [WrittenLesson] = []
    /// The lessons before today about which nothing is written.
    private(set) var unwritten: [LessonKey] = []
    /// How many lessons the timetable had before any day's change.
    private(set) var timetabled = 0
    /// The teachers whom the timetable names, by day.
    private var teachers: [Day: [UUID]] = [:]
    /// The substitute teachers, by lesson.
    private(set) var substitutes: [UUID: [UUID]] = [:]

    private init(subject: String, group: Group?) {
        self.subject = subject
        self.group = group
    }

    /// The subject with the group's title: `Английский язык, 1 группа`.
    var title: String { [subject, group?.title].compactMap(\.self).joined(separator: ", ") }

    var everybodyWhoTaught: Set<UUID> { Set(teachers.values.joined()).union(substitutes.values.joined()) }

    func lessons(in term: StudyPeriods.Period) -> [WrittenLesson] { written.filter { term.starts <= $0.day && $0.day <= term.ends } }

    /// Returns the teachers whom the timetable names in `term`, in the order of their first lessons.
    func teachers(in term: StudyPeriods.Period) -> [UUID] {
        teachers.filter { term.starts <= $0.key && $0.key <= term.ends }.sorted { $0.key < $1.key }.flatMap(\.value)
            .reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }
}

extension TaughtSubject {
    private struct Key: Hashable {
        let subject: String
        let group: UUID?
    }

    /// Returns the class's gradebooks that go into its extracurricular journal, or those that go into its class journal.
    static func all(of shown: ClassPeriod, extracurricular: Bool, in tx: borrowing Transaction) throws -> [TaughtSubject] {
        let settings: SubjectSettings = try SubjectSettings.of(school: shown.record.schoolID, in: tx)
        return try all(of: shown, in: tx).filter { shown.kind(of: $0.subject, settings).isExtracurricular == extracurricular }
    }

    /// Returns a class's or a group's gradebooks of the period, sorted by subject and group.
    static func all(of shown: any JournalPeriod, in tx: borrowing Transaction) throws -> [TaughtSubject] {
        let schoolClass = shown.journalID
        let timetable = shown.timetable
        let period = shown.period
        let begin = timetable.calendar.notBeforeHorizon(period.starts)
        let lessons = try WrittenLesson.of(schoolClass, from: begin, to: period.ends, in: tx).values
            .sorted { ($0.day, $0.number) < ($1.day, $1.number) }
        let groupIDs = Set(lessons.compactMap(\.groupID) + timetable.partIDs(of: schoolClass)).sorted()
        let groups = try tx.records(
            "select id, kind, title, class_ids from study_group where id = any(\(groupIDs))", as: Group.self)
        var found: [Key: TaughtSubject] = [:]
        func change(_ subject: String, _ group: UUID?, _ body: (inout TaughtSubject) -> Void) {
            body(
                &found[
                    Key(subject: subject, group: group), default: TaughtSubject(subject: subject, group: groups.first { $0.id == group })])
        }
        let byDay = Dictionary(grouping: lessons, by: \.day)
        var held = Set<UUID>()
        var counted = Set<UUID>()
        for day in period.starts...max(period.starts, period.ends) {
            for slot in timetable.plan(of: schoolClass, on: day) {
                let id = slot.key(in: schoolClass, on: day).lessonID
                // A lesson that is moved within its day stands there twice.
                if slot.change.map({ $0.home?.day == day && counted.insert($0.lesson).inserted }) ?? true {
                    change(slot.change?.was?.subject ?? slot.subject, slot.part?.id) {
                        $0.timetabled += 1
                        $0.teachers[day, default: []] += slot.change?.was?.teachers ?? slot.teachers
                    }
                }
                guard slot.isHeld else { continue }
                held.insert(id)
                if let kind = slot.change?.kind, [.replaced, .otherSubject, .joined].contains(kind) {
                    change(slot.subject, slot.part?.id) { $0.substitutes[id] = slot.teachers }
                }
            }
            let written = byDay[day] ?? []
            for slot in day < shown.today ? timetable.slots(of: schoolClass, on: day, written: written) : [] {
                guard !written.contains(where: { ($0.number, $0.groupID, $0.subject) == (slot.number, slot.part?.id, slot.subject) }) else {
                    continue
                }
                change(slot.subject, slot.part?.id) { $0.unwritten.append(slot.key(in: schoolClass, on: day)) }
            }
        }
        let unheld: [WrittenLesson] = lessons.filter { lesson in
            timetable.isDropped(lesson.id, of: lesson.groupID ?? schoolClass, on: lesson.day)
                || !held.contains(lesson.id) && timetable.changed(on: lesson.day).contains(lesson.id)
        }
        let dropped = try empty(unheld.map(\.id), in: tx)
        for lesson in lessons where !dropped.contains(lesson.id) { change(lesson.subject, lesson.groupID) { $0.written.append(lesson) } }
        if let club = shown.club {
            // A group also meets outside its weekly hours, or has none.
            for lesson in lessons {
                change(lesson.subject, nil) { $0.teachers[lesson.day, default: []] += club.teacherIDs(on: lesson.day) }
            }
        }
        return found.values.sorted {
            ($0.subject, $0.group?.title ?? "", $0.group?.id.text ?? "") < ($1.subject, $1.group?.title ?? "", $1.group?.id.text ?? "")
        }
    }

    /// Returns those of `lessons` that have no mark and no absence.
    ///
    /// An import may have added entries to a lesson that was not held, and the book must not lose them.
    private static func empty(_ lessons: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        let cells = try LessonCells.of(lessons, in: tx)
        return Set(
            lessons.filter { cells[$0]?.values.allSatisfy { $0.marks.isEmpty && $0.attendance?.state ?? .present == .present } ?? true })
    }
}
