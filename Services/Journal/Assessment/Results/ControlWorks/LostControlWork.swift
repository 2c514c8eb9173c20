import Foundation
import Kernel
import Postgres

/// An announced test whose lesson has disappeared, and which its teacher has neither planned again nor given up.
struct LostControlWork: Sendable {
    let id: UUID
    let book: PlannedRecords.Book
    let day: Day
    let title: String

    /// For how many days after its own a test is still offered.
    private static let offeredDays: Int = 30

    /// Returns those of some classes and their groups, in the order of their days.
    static func of(_ classes: [UUID], today: Day, in tx: borrowing Transaction) throws -> [LostControlWork] {
        guard !classes.isEmpty else { return [] }
        return try tx.records(
            """
            select w.id, w.class_id, w.group_id, w.subject, w.day, w.title
            from displaced_record d cross join lateral (select * from control_work where id = d.id offset 0) w
            where d.class_id = any(\(classes)) and d.kind = 'test' and d.day >= \(today - offeredDays) and not d.is_settled
            order by w.day, w.number, w.id
            """
        ) { row in try LostControlWork(id: row["id"], book: PlannedRecords.Book(row: row), day: row["day"], title: row["title"]) }
    }

    /// Ends the offer, so that the test does not return with its lesson.
    static func settle(_ id: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update displaced_record set is_settled = true where kind = 'test' and id = \(id)")
    }

    /// Ends the offer of the earliest lost test that a newly planned one repeats by its gradebook and title.
    static func settle(repeatedBy work: ControlWork, in tx: borrowing Transaction) throws {
        let lost: UUID? = try tx.first(
            """
            select d.id from displaced_record d cross join lateral (select * from control_work where id = d.id offset 0) w
            where d.class_id = \(work.key.classID) and d.kind = 'test' and not d.is_settled and w.subject = \(work.subject)
                and w.group_id is not distinct from \(work.key.groupID) and w.title = \(work.title)
                and d.day >= \(work.day - SchoolTimetable.farthest)
            order by d.day, d.id limit 1
            """, as: UUID.self)
        if let lost { try settle(lost, in: tx) }
    }
}
