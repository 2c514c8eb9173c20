import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Applies each scheduled change of year when its school's day has come. The lock of its row makes that once, however many copies run.
///
/// Until that day it lets the plan follow the pupils who come, leave or move in other ways, and the class teachers.
struct DueYearChanges: ScheduledJob {
    static let name = "changes of year"
    let context: JobContext

    var pause: Duration { .seconds(10) }

    /// - Returns: how many were applied.
    func round(at now: Date) async throws -> Int {
        let applied: Int = try await apply(at: now)
        try await follow(at: now)
        return applied
    }

    /// SQL about the `year_change` row `y`: a value that differs whenever something outside it may alter its plan.
    private static let digest: SQL = """
        md5(concat_ws(' ',
            (select (count(*), sum(version)) from pupil where school_id = y.school_id),
            (select (count(*), sum(version)) from class where school_id = y.school_id),
            (select (count(*), sum(version)) from order_line where school_id = y.school_id and change_id is null),
            array(select (id, person_id) from role_held where school_id = y.school_id and not ended order by id)))
        """

    private func follow(at now: Date) async throws {
        let stale = try await database.rows(
            """
            select y.id, y.school_id from year_change y join school s on s.id = y.school_id
            where y.state = 'scheduled' and not s.ended and y.followed_from is distinct from \(Self.digest)
                and y.day_on > (\(now)::timestamptz at time zone s.time_zone)::date
            order by y.id
            """, as: UUID.self, UUID.self)
        _ = try await Round.shareSchools(stale, id: { _, school in school }, in: database) { id, _ in
            try await database.transaction { [outbox] tx -> Int in
                guard let change = try YearChange.lock(id, in: tx) else { return 0 }
                // The digest first: what commits while the plan is read changes it again.
                try tx.execute("update year_change y set followed_from = \(Self.digest) where id = \(id)")
                try YearOrders.follow(change, now: now, in: tx, outbox)
                return 1
            }
        }
    }

    private func apply(at now: Date) async throws -> Int {
        let due = try await database.records(
            """
            select c.id, c.school_id, c.day_on, s.time_zone from year_change c join school s on s.id = c.school_id
            where c.state = 'scheduled' and c.day_on <= \(SchoolZone.moscow.day(of: now) + 1) and not s.ended order by c.id
            """
        ) { row in
            try (
                id: row["id", as: UUID.self], school: row["school_id", as: UUID.self], day: row["day_on", as: Day.self],
                today: row.zone().day(of: now)
            )
        }
        return try await Round.shareSchools(due.filter { $0.day <= $0.today }, id: \.school, in: database) { one in
            try await database.transaction { [outbox] tx -> Int in
                guard let change = try YearChange.lock(one.id, in: tx), change.state == .scheduled, change.expectedDay <= one.today else {
                    return 0
                }
                try BegunDays.skip(in: tx)
                try ApplyYearChange(orders: YearOrders(change: change, now: now)).run(in: tx, outbox)
                return 1
            }
        }
    }

    /// Deletes newcomers, decisions and results of changes that can be neither applied nor undone. Their orders stay.
    static func sweep(now: Date, in database: Database) async throws {
        let over: SQL =
            "select id from year_change where state <> 'scheduled' and year < \(YearChange.year(on: SchoolZone.moscow.day(of: now) - 1))"
        try await Batches().delete(from: "year_change_newcomer", where: "change_id in (\(over))", in: database)
        try await Batches().delete(from: "year_change_decision", where: "change_id in (\(over))", in: database)
        try await Batches().update("year_change", set: "results = null", where: "results is not null and id in (\(over))", in: database)
    }
}
