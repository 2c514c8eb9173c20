import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A school's retention period for its records of visitors.
enum VisitorTerm {
    /// The default in days: a year, as long as archives keep a guard post's pass requests and shift books.
    static let usual = 365
    static let possible = 1...1825

    static func days(of school: UUID, in tx: borrowing Transaction) throws -> Int {
        try tx.first("select kept_days from visitor_rules where school_id = \(school)", as: Int.self) ?? usual
    }

    static func set(_ days: Int, for school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into visitor_rules (school_id, kept_days) values (\(school), \(days))
            on conflict (school_id) do update set kept_days = excluded.kept_days
            """)
    }
}

/// A job that closes past days' visits with no recorded exit, and erases visitors after the school's retention period.
struct EraseVisitors: ScheduledJob {
    static let name = "visitors of the past"

    let context: JobContext
    var pause: Duration { .seconds(3600) }

    /// - Returns: how many visits ended and how many visitors were forgotten.
    func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.schools(in: $0) }
        return try await Round.shareSchools(schools, id: \.id, in: database) { school in
            let outbox = outbox
            let today = school.zone.day(of: now)
            let (ended, days): (Int, Int) = try await database.transaction { tx in
                let over = try tx.rows(
                    """
                    update visit set is_forgotten = true, version = version + 1
                    where school_id = \(school.id) and day < \(today) and left_at is null and not is_forgotten returning id
                    """, as: UUID.self)
                // Whoever was told of them forgets their names.
                try outbox.publish(try Visitor.visits(over, in: tx), in: tx)
                return (over.count, try VisitorTerm.days(of: school.id, in: tx))
            }
            // A shortened period makes years of visitors due at once, and their visits go with them.
            let forgotten: Int = try await Batches(size: 100).delete(
                from: "visitor", where: "school_id = \(school.id) and until_on < \(today - days)", orderedBy: "until_on", in: database)
            return ended + forgotten
        }
    }
}
