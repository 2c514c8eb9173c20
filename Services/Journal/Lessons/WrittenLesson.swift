import Foundation
import Kernel
import Postgres

/// What is written about a lesson as a whole.
struct WrittenLesson: Sendable, Equatable {
    let id: UUID
    let day: Day
    let number: Int
    let subject: String
    let topic: String?
    let homework: String?
    /// What was marked in it, by place; the first is always there.
    private(set) var works: [Int: LessonWork]
    /// The day for which the homework is; nil for the next lesson.
    let due: Day?
    /// Who learned, where it was not the whole class.
    let groupID: UUID?

    /// What its marks are for, where all of them are for one work.
    var work: LessonWork { works[LessonWork.first] ?? LessonWork() }

    private static let columns: SQL =
        "select id, day, number, subject, topic, homework, work, coalesce(tenths, weight * 10) as tenths, due_on, group_id from lesson"

    private static func found(_ sql: SQL, in transaction: borrowing Transaction) throws -> [WrittenLesson] {
        var lessons = try transaction.records(sql) { row in
            try WrittenLesson(
                id: row["id"], day: row["day"], number: row["number"], subject: row["subject"], topic: row["topic"],
                homework: row["homework"], works: [LessonWork.first: LessonWork(title: row["work"], tenths: row["tenths"])],
                due: row["due_on"], groupID: row["group_id"])
        }
        let further = try LessonWork.further(of: lessons.map(\.id), in: transaction)
        for index in lessons.indices { lessons[index].works.merge(further[lessons[index].id] ?? [:]) { $1 } }
        return lessons
    }

    static func find(_ id: UUID, in transaction: borrowing Transaction) throws -> WrittenLesson? {
        try found("\(columns) where id = \(id)", in: transaction).first
    }

    /// A class's lessons within days, by their identifiers: those of its parts too, and what it had together with others.
    static func of(_ schoolClass: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [UUID: WrittenLesson] {
        Dictionary(
            try found(
                """
                \(columns) where day between \(from) and \(to) and (class_id = \(schoolClass)
                    or group_id in (select id from study_group where kind <> 'wholeClass' and \(schoolClass) = any(class_ids)))
                """, in: transaction
            ).map { ($0.id, $0) },
            uniquingKeysWith: { first, _ in first })
    }

    /// A subject's lessons within days in their order, of a class as a whole or of one of its groups.
    static func held(
        _ schoolClass: UUID, group: UUID?, subject: String, from: Day, to: Day, in transaction: borrowing Transaction
    ) throws -> [WrittenLesson] {
        try found(
            """
            \(columns) where class_id = \(schoolClass) and group_id is not distinct from \(group) and subject = \(subject)
                and day between \(from) and \(to) and number <> \(ClubLessons.number)
            order by day, number
            """, in: transaction)
    }

    /// The last lessons of a subject before a place in the timetable, oldest first.
    static func before(
        _ key: LessonKey, subject: String, limit: Int, in transaction: borrowing Transaction
    ) throws -> [WrittenLesson] {
        try found(
            """
            \(columns) where class_id = \(key.classID) and group_id is not distinct from \(key.groupID) and subject = \(subject)
                and (day, number) < (\(key.day), \(key.number))
            order by day desc, number desc limit \(limit)
            """, in: transaction
        ).reversed()
    }
}
