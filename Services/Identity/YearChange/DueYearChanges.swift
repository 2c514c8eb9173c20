import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service

/// Applies each scheduled change of year when its school's day has come. The lock of its row makes that once, however many copies run.
struct DueYearChanges: RepeatedWork {
    static let name = "changes of year"
    let database: Database
    let outbox: Outbox
    let logger: Logger

    var pause: Duration { .seconds(30) }

    func round() async throws -> Int { try await run(at: Date()) }

    /// - Returns: how many were applied.
    func run(at now: Date) async throws -> Int {
        let due = try await database.records(
            """
            select c.id, c.day_on, s.time_zone from year_change c join school s on s.id = c.school_id
            where c.state = 'scheduled' and c.day_on <= \(SchoolZone.moscow.day(of: now) + 1) and not s.ended order by c.id
            """
        ) { row in try (id: row["id", as: UUID.self], day: row["day_on", as: Day.self], today: row.zone().day(of: now)) }
        var applied = 0
        var failure: (any Error)?
        for (id, day, today) in due where day <= today {
            do {
                applied += try await database.transaction { [outbox] tx -> Int in
                    guard let change = try YearChange.lock(id, in: tx), change.state == .scheduled, change.expectedDay <= today else {
                        return 0
                    }
                    try ApplyYearChange(orders: YearOrders(change: change, now: now)).run(in: tx, outbox)
                    return 1
                }
            } catch {
                // One school's failure holds no other up.
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
        return applied
    }

    /// Forgets who was expected and what was decided once a change can be neither applied nor undone. Its orders stay.
    static func sweep(now: Date, in tx: borrowing Transaction) throws {
        let over: SQL =
            "select id from year_change where state <> 'scheduled' and year < \(YearChange.year(on: SchoolZone.moscow.day(of: now) - 1))"
        try tx.pipeline([
            "delete from year_change_newcomer where change_id in (\(over))",
            "delete from year_change_decision where change_id in (\(over))",
            "update year_change set results = null where results is not null and id in (\(over))",
        ])
    }
}
