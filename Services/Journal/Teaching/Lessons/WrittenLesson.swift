import Events
import Foundation
import Kernel
import Postgres

/// What is written about a lesson as a whole.
package struct WrittenLesson: Sendable, Equatable {
    let id: UUID
    /// In whose journal it stands: a class, or a club.
    let classID: UUID
    package let day: Day
    package let number: Int
    package let subject: String
    package let topic: String?
    package let homework: String?
    /// What was marked in it, by place; the first is always there.
    package let works: [Int: LessonWork]
    /// The day for which the homework is; nil for the next lesson.
    package let due: Day?
    /// Who learned, where it was not the whole class.
    package let groupID: UUID?
    /// How long the homework is expected to take.
    var minutes: Int?
    /// The most points of the works whose columns take points, by place.
    var maximumPoints: [Int: Int] = [:]

    /// What its marks are for, where all of them are for one work.
    package var work: LessonWork { works[LessonWork.first] ?? LessonWork() }

    /// The SQL expression for whether a row of `lesson` has a work after which no homework is expected.
    package static let hasMajorWork: SQL = LessonRecorded.majorWorkCondition

    private static let columns: SQL = """
        select id, class_id, day, number, subject, topic, homework, work, coalesce(tenths, weight * 10) as tenths, due_on, group_id,
            homework_minutes, maximum_points,
            (select jsonb_agg(jsonb_build_object(
                    'place', place, 'title', title, 'tenths', further_work.tenths, 'points', further_work.maximum_points))
                from further_work where lesson_id = lesson.id) as further
        from lesson
        """

    private struct FurtherWork: Codable, Sendable {
        let place: Int
        let title: String
        let tenths: Int
        let points: Int?
    }

    private static func found(_ sql: SQL, in transaction: borrowing Transaction) throws -> [WrittenLesson] {
        try transaction.records(sql) { row in
            var works = try [LessonWork.first: LessonWork(title: row["work"], tenths: row["tenths"])]
            var points: [Int: Int] = [:]
            points[LessonWork.first] = try row["maximum_points", as: Int?.self]
            for work in try row["further", as: JSON<[FurtherWork]>?.self]?.value ?? [] {
                works[work.place] = LessonWork(title: work.title, tenths: work.tenths)
                points[work.place] = work.points
            }
            return try WrittenLesson(
                id: row["id"], classID: row["class_id"], day: row["day"], number: row["number"], subject: row["subject"],
                topic: row["topic"], homework: row["homework"], works: works, due: row["due_on"], groupID: row["group_id"],
                minutes: row["homework_minutes"], maximumPoints: points)
        }
    }

    /// The condition that a row with `class_id` and `group_id` is about a class, one of its parts, or what it has together with others.
    ///
    /// The groups stand in an array, for which an index is used; `in (select …)` beside another condition reads the rows of all schools.
    static func isOf(_ schoolClass: UUID) -> SQL { isOf(class: "\(schoolClass)") }

    /// The same condition for a class that an SQL expression names.
    static func isOf(class schoolClass: SQL) -> SQL {
        """
        (class_id = \(schoolClass) or group_id = any(array(
            select id from study_group where kind <> 'wholeClass' and class_ids @> array[\(schoolClass)::uuid])))
        """
    }

    package static func find(_ id: UUID, in transaction: borrowing Transaction) throws -> WrittenLesson? {
        try found(query(id), in: transaction).first
    }

    static func query(_ id: UUID) -> SQL { "\(columns) where id = \(id)" }

    static func find(all ids: [UUID], in transaction: borrowing Transaction) throws -> [WrittenLesson] {
        try found("\(columns) where id = any(\(ids))", in: transaction)
    }

    /// A class's lessons within days, by their identifiers: those of its parts too, and what it had together with others.
    static func of(_ schoolClass: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [UUID: WrittenLesson] {
        Dictionary(
            try found("\(columns) where day between \(from) and \(to) and \(isOf(schoolClass))", in: transaction).map { ($0.id, $0) },
            uniquingKeysWith: { first, _ in first })
    }

    /// The same of several classes and clubs in one statement, by class or club. Of their parts, those count that the timetable knows.
    ///
    /// - Parameters:
    ///   - timetables: by class.
    ///   - others: clubs and classes that are read without a timetable.
    static func of(
        _ timetables: [UUID: SchoolTimetable], and others: [UUID] = [], from: Day, to: Day, in transaction: borrowing Transaction
    ) throws -> [UUID: [UUID: WrittenLesson]] {
        guard !timetables.isEmpty || !others.isEmpty else { return [:] }
        var classesOfParts: [UUID: [UUID]] = [:]
        for (schoolClass, timetable) in timetables {
            for part in timetable.partIDs(of: schoolClass) { classesOfParts[part, default: []].append(schoolClass) }
        }
        let lessons = try found(query(of: timetables, and: others, from: from, to: to), in: transaction)
        var written: [UUID: [UUID: WrittenLesson]] = [:]
        for lesson in lessons {
            if timetables[lesson.classID] != nil || others.contains(lesson.classID) {
                written[lesson.classID, default: [:]][lesson.id] = lesson
            }
            for schoolClass in lesson.groupID.flatMap({ classesOfParts[$0] }) ?? [] { written[schoolClass, default: [:]][lesson.id] = lesson }
        }
        return written
    }

    static func query(of timetables: [UUID: SchoolTimetable], and others: [UUID] = [], from: Day, to: Day) -> SQL {
        let parts: [UUID] = Set(timetables.flatMap { $0.value.partIDs(of: $0.key) }).sorted()
        return """
            \(columns) where day between \(from) and \(to)
                and (class_id = any(\(timetables.keys.sorted() + others)) or group_id = any(\(parts)))
            """
    }

    /// The last lessons of several clubs up to a day, the latest first, by club.
    static func latest(
        ofClubs clubs: [(id: UUID, subject: String)], through day: Day, limit: Int, in transaction: borrowing Transaction
    ) throws -> [UUID: [WrittenLesson]] {
        guard !clubs.isEmpty else { return [:] }
        let lessons = try found(
            """
            \(columns) where id = any(array(
                select recent.id from unnest(\(clubs.map(\.id)), \(clubs.map(\.subject))) as club (id, subject) cross join lateral (
                    select l.id from lesson l where l.class_id = club.id and l.group_id is null and l.subject = club.subject and l.day <= \(day)
                    order by l.day desc, l.number desc limit \(limit)) recent))
            order by day desc, number desc
            """, in: transaction)
        return Dictionary(grouping: lessons, by: \.classID)
    }

    /// A subject's lessons within days in their order, of a class as a whole or of one of its groups.
    static func held(
        _ schoolClass: UUID, group: UUID?, subject: String, from: Day, to: Day, in transaction: borrowing Transaction
    ) throws -> [WrittenLesson] {
        try found(heldQuery(schoolClass, group: group, subject: subject, from: from, to: to), in: transaction)
    }

    static func heldQuery(_ schoolClass: UUID, group: UUID?, subject: String, from: Day, to: Day) -> SQL {
        """
        \(columns) where class_id = \(schoolClass) and group_id is not distinct from \(group) and subject = \(subject)
            and day between \(from) and \(to)
        order by day, number
        """
    }
}
