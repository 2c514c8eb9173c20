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
    /// What it comes to (AB-4).
    let count: AbsenceCount
    /// The days on which he missed every lesson (AB-3).
    let wholeDays: Set<Day>

    /// - Parameter held: the numbers of all lessons that a class had on a day.
    init(_ lessons: [Lesson], held: (UUID, Day) -> Set<Int>) {
        self.lessons = lessons.sorted { ($0.entry.day, $0.entry.number) < ($1.entry.day, $1.entry.number) }
        count = AbsenceCount(lessons.map(\.entry), held: held)
        let days = Dictionary(grouping: lessons.map(\.entry), by: \.day)
        wholeDays = Set(days.filter { AbsenceCount($0.value, held: held).days == 1 }.keys)
    }

    static func of(_ child: ChildRecord, from: Day, to: Day, in tx: borrowing Transaction) throws -> MissedTopics {
        let lessons = try tx.records(
            """
            select class_id, day, number, state, reason, subject, topic, homework, late_minutes
            from attendance join lesson on lesson.id = lesson_id
            where person_id = \(child.id) and state <> 'present' and number <> \(ClubLessons.number) and day between \(from) and \(to)
            """
        ) { row in
            try Lesson(
                entry: AbsenceCount.Entry(row: row), subject: row["subject"], topic: row["topic"], homework: row["homework"],
                lateMinutes: row["late_minutes"])
        }
        let groups = try OwnGroups.of([child.id], in: tx)
        var held: [UUID: [Day: Set<Int>]] = [:]
        for (classID, lessons) in Dictionary(grouping: lessons, by: \.entry.classID) {
            guard let home = try Directory.schoolClass(classID, in: tx) else { continue }
            let timetable = try SchoolTimetable.of(school: home.schoolID, only: classID, in: tx)
            let days = Set(lessons.map(\.entry.day))
            let known = try HeldLessons(timetable, days.map { (classID: classID, day: $0) }, in: tx)
            for day in days {
                let own = groups.own(known.slots(of: classID, on: day), of: child.id, in: classID, on: day, by: timetable)
                held[classID, default: [:]][day] = Set(own.map(\.number))
            }
        }
        return MissedTopics(lessons) { held[$0]?[$1] ?? [] }
    }
}
