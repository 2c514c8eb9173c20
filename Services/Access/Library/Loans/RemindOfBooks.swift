import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A job that reminds a family three days before a book is due and three days after; each once, in daytime.
struct RemindOfBooks: ScheduledJob {
    static let name = "books that are due"
    /// How many days before and after the due date the reminders go out.
    static let days = 3
    private static let hours = 9..<20
    private static let portion = 500

    let context: JobContext
    var pause: Duration { .seconds(900) }

    /// Publishes the reminders that are due, and returns how many.
    func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.openSchools(at: now, in: $0) }
        return try await Round.shareSchools(schools, id: \.id, in: database) { school in
            guard Self.hours.contains(school.zone.timeOfDay(of: now).hour) else { return 0 }
            var count = 0
            while true {
                let told = try await remind(school, at: now)
                count += told
                if told < Self.portion { return count }
            }
        }
    }

    private func remind(_ school: SchoolRecord, at now: Date) async throws -> Int {
        let outbox = outbox
        let today = school.zone.day(of: now)
        return try await database.transaction { tx in
            let told = try tx.rows(
                """
                update library_loan set reminder = case when due_on < \(today) then 'overdue' else 'soon' end, told_at = \(now),
                    told_on = \(today), version = version + 1
                where id in (
                    select id from library_loan where school_id = \(school.id) and returned_on is null and (
                        (reminder is null and lent_on < \(today) and due_on between \(today) and \(today + Self.days))
                        or (reminder is distinct from 'overdue' and due_on <= \(today - Self.days)))
                    order by id limit \(Self.portion) for update skip locked)
                returning id
                """, as: UUID.self)
            try outbox.publish(try Loan.these(told, in: tx).map(\.changed), in: tx)
            return told.count
        }
    }
}
