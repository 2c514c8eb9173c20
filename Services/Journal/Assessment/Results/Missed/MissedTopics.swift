import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What was taught while a pupil was away (JR-11).
struct MissedTopics: Sendable {
    struct Lesson: Sendable, Equatable {
        let entry: AbsenceCount.Entry
        let subject: String
        let topic: String?
        let homework: String?
        let lateMinutes: Int?
    }

    let lessons: [Lesson]
    /// The totals of missed days and lessons (AB-4).
    let count: AbsenceCount
    /// The days on which he missed every lesson (AB-3).
    let wholeDays: Set<Day>

    /// - Parameter held: the numbers of all lessons that a class had on a day.
    /// - Parameter counted: the lessons' entries as `held` numbers them, where that differs.
    init(_ lessons: [Lesson], counted: [AbsenceCount.Entry]? = nil, held: (UUID, Day) -> Set<Int>) {
        self.lessons = lessons.sorted { ($0.entry.day, $0.entry.number) < ($1.entry.day, $1.entry.number) }
        count = AbsenceCount(counted ?? lessons.map(\.entry), held: held)
        let days = Dictionary(grouping: counted ?? lessons.map(\.entry), by: \.day)
        wholeDays = Set(days.filter { AbsenceCount($0.value, held: held).days == 1 }.keys)
    }

    /// Returns the lessons that a pupil missed or was late for, in no order.
    static func lessons(of child: UUID, from: Day, to: Day, in tx: borrowing Transaction) throws -> [Lesson] {
        try tx.records(
            """
            select day, number, state, reason, subject, topic, homework, late_minutes, \(AbsenceClass.expression()) as class_id
            from \(PupilEntries.absences(of: [child], from: from, to: to))
            """
        ) { row in
            try Lesson(
                entry: AbsenceCount.Entry(row: row), subject: row["subject"], topic: row["topic"], homework: row["homework"],
                lateMinutes: row["late_minutes"])
        }
    }

    static func of(_ child: ChildRecord, from: Day, to: Day, in tx: borrowing Transaction) throws -> MissedTopics {
        let lessons = try lessons(of: child.id, from: from, to: to, in: tx)
        guard !lessons.isEmpty else { return MissedTopics([]) { _, _ in [] } }
        let groups = try OwnGroups.of([child.id], in: tx)
        let apart: [OwnSubject] = try Curricula.of([child.id], in: tx).all
        // The lessons of his own subjects belong to his day in the class. Their numbers repeat, so each subject gets its own hundred.
        let counted: [AbsenceCount.Entry] = lessons.map(\.entry).map { entry in
            guard let place = apart.firstIndex(where: { $0.groupID == entry.classID && $0.holds(on: entry.day) }) else { return entry }
            return AbsenceCount.Entry(
                classID: apart[place].classID, day: entry.day, number: entry.number + 100 * place, state: entry.state, reason: entry.reason)
        }
        var held: [UUID: [Day: Set<Int>]] = [:]
        // More than one class only for a pupil who moved within these days.
        for (classID, entries) in Dictionary(grouping: counted, by: \.classID) {
            let school = try classID == child.classID ? child.schoolID : Directory.schoolClass(classID, in: tx)?.schoolID
            guard let school else { continue }
            let timetable = try SchoolTimetable.of(school: school, only: classID, in: tx)
            let days = Set(entries.map(\.day))
            let known = try HeldLessons(timetable, days.map { (classID: classID, day: $0) }, in: tx)
            for day in days {
                let own = groups.own(known.slots(of: classID, on: day), of: child.id, in: classID, on: day, by: timetable)
                let further: [Int] = apart.enumerated().filter { $1.holds(on: day) }.flatMap { place, subject in
                    timetable.clubs.meetings(on: day) { $0.id == subject.groupID }.map { $0.number + 100 * place }
                }
                held[classID, default: [:]][day] = Set(own.map(\.number) + further)
            }
        }
        return MissedTopics(lessons, counted: counted) { held[$0]?[$1] ?? [] }
    }
}
