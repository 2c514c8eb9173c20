import Foundation
import Kernel
import Postgres

extension ControlWork {
    /// The least weight at which a lesson's work counts as a control work.
    static let weight = 3

    /// Returns the control works of a class and its groups between two days, in order of time.
    ///
    /// Both planned works and those written without a plan are included.
    static func of(_ schoolClass: UUID, from: Day, to: Day, in transaction: borrowing Transaction) throws -> [ControlWork] {
        let own = WrittenLesson.isOf(schoolClass)
        var works = try transaction.records(
            """
            select class_id, group_id, day, number, subject, title, reason, planned_by_name from control_work
            where \(own) and not ended and day between \(from) and \(to)
            """
        ) { try ControlWork(row: $0, reason: $0["reason"], by: $0["planned_by_name"]) }
        let held = try transaction.records(
            """
            select distinct on (class_id, group_id, day, number) class_id, group_id, day, number, subject, title
            from lesson cross join lateral (
                select work as title, coalesce(lesson.tenths, weight * 10) as tenths
                union all select title, tenths from further_work where lesson_id = lesson.id offset 0) marked
            where \(own) and title is not null and marked.tenths >= \(Self.weight * 10) and day between \(from) and \(to)
            order by class_id, group_id, day, number, marked.tenths desc
            """
        ) { try ControlWork(row: $0) }
        for written in held {
            // What was planned for all is written by each group in its own lesson.
            let plan = works.firstIndex { work in
                work.key == written.key
                    || work.key.groupID == nil
                        && (work.day, work.key.number, work.subject) == (written.day, written.key.number, written.subject)
            }
            if let plan {
                works[plan].title = written.title
            } else {
                works.append(written)
            }
        }
        return works.sorted { ($0.day, $0.key.number, $0.subject) < ($1.day, $1.key.number, $1.subject) }
    }
}
