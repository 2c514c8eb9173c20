import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Publishes the charges behind the sums of ``PublishBookedDays``, so that a consumer with another sum can find the charge that differs.
struct ListBookedCharges: ScheduledJob {
    static let name = "booked charges"
    /// How many movements one message holds.
    static let page = 200

    let context: JobContext
    var pause: Duration { .seconds(60) }

    func round(at _: Date) async throws -> Int {
        let due: SQL = "select school_id from booked_day where listed_until is distinct from until"
        return try await Round.together("school", due: due, in: database) { schools in
            var count = 0
            while let named = try await nameNext(of: schools) { count += named }
            return count
        }
    }

    /// Publishes the next movements of a day that has some left.
    ///
    /// - Returns: how many; nil when everything that was summed up has been published.
    func nameNext(_ page: Int = Self.page, of schools: ItemFilter = .all) async throws -> Int? {
        let outbox = outbox
        return try await database.transaction { tx -> Int? in
            guard let next = try DayToList.next(of: schools, in: tx) else { return nil }
            let movements = try next.movements(page, in: tx)
            if !movements.isEmpty {
                try outbox.publish(
                    [ChargesBooked(bookID: next.id, schoolID: next.school, day: next.day, charges: movements)], in: tx)
            }
            try next.remember(movements, isEnd: movements.count < page, in: tx)
            return movements.count
        }
    }

    /// Returns a page of a period's movements, republished for a consumer that was restored from backup.
    static func told(_ period: DateInterval, _ page: KeysetPage, in transaction: borrowing Transaction) throws -> [ChargesBooked] {
        try transaction.records(
            """
            with line as materialized (
                select l.id, l.made_at, b.school_id, (l.made_at at time zone b.time_zone)::date as day, sum(l.moved)::bigint as moved
                from organisation_line l join school_books b on b.supplier_id = l.line_of
                where l.kind in ('charge', 'reversal') and l.made_at >= \(period.start) and l.made_at < \(period.end)
                    and \(page.condition(on: "l.id"))
                group by l.id, l.made_at, b.school_id, b.time_zone
                order by l.id limit \(page.limit)
            )
            select line.school_id, line.day, \(columns) from line \(charge) order by line.id
            """
        ) { row in
            let booked = try movement(row)
            // One message for each movement, under the movement's id: republishing pages by that id.
            return try ChargesBooked(bookID: booked.movementID, schoolID: row["school_id"], day: row["day"], charges: [booked])
        }
    }

    /// SQL that joins a supplier's `line` to its charge as `paid`; a reversal joins the charge that it reverses.
    fileprivate static let charge: SQL = """
        cross join lateral (
            select k.id, k.sale_id, k.person_id, k.what, k.business_on from charge k
            where k.id = coalesce((select t.reverses from transfer t where t.id = line.id), line.id) offset 0
        ) paid
        """
    fileprivate static let columns: SQL = """
        line.id as movement_id, paid.id as charge_id, paid.sale_id, paid.person_id, line.moved, coalesce(paid.what, '') as what,
            coalesce(paid.business_on, line.day) as sold_on, line.made_at
        """

    fileprivate static func movement(_ row: DatabaseRow) throws -> BookedCharge {
        try BookedCharge(
            movementID: row["movement_id"], chargeID: row["charge_id"], saleID: row["sale_id"], personID: row["person_id"],
            amount: row["moved"], what: row["what"], soldOn: row["sold_on"], at: row["made_at"])
    }
}

/// A day whose sum has been published, with the position up to which its movements have been published.
private struct DayToList {
    let id: UUID
    let school: UUID
    let day: Day
    let supplier: UUID
    let from: Date
    let until: Date
    /// The day is over: nothing comes any more.
    let isOver: Bool
    let lastAt: Date?
    let lastID: UUID?

    static func next(of schools: ItemFilter, in transaction: borrowing Transaction) throws -> DayToList? {
        try transaction.record(
            """
            select d.id, d.school_id, d.day, b.supplier_id, d.day::timestamp at time zone b.time_zone as begins_at, d.until,
                d.until >= (d.day + 1)::timestamp at time zone b.time_zone as is_over, d.listed_at, d.listed_id
            from booked_day d join school_books b on b.school_id = d.school_id
            where d.listed_until is distinct from d.until and \(schools.allows("d.school_id"))
            order by d.day, d.id limit 1
            for update of d skip locked
            """, as: DayToList.self)
    }

    private var lines: SQL {
        """
        organisation_line l
        where l.line_of = \(supplier) and l.kind in ('charge', 'reversal') and l.made_at >= \(from) and l.made_at < \(until)
        """
    }

    /// Returns the day's next movements by time; one paid by both a subsidy and the child's own money counts as one.
    func movements(_ limit: Int, in transaction: borrowing Transaction) throws -> [BookedCharge] {
        try transaction.records(
            """
            with line as materialized (
                select l.id, l.made_at, \(day)::date as day, sum(l.moved)::bigint as moved
                from \(lines) and l.made_at >= \(lastAt ?? from)
                    and (\(lastAt)::timestamptz is null or (l.made_at, l.id) > (\(lastAt)::timestamptz, \(lastID)::uuid))
                group by l.id, l.made_at order by l.made_at, l.id limit \(limit)
            )
            select \(ListBookedCharges.columns) from line \(ListBookedCharges.charge) order by line.made_at, line.id
            """, ListBookedCharges.movement)
    }

    func remember(_ named: [BookedCharge], isEnd: Bool, in transaction: borrowing Transaction) throws {
        if let last = named.last {
            try transaction.execute(
                """
                update booked_day set listed_at = \(last.at), listed_id = \(last.movementID), listed = listed + \(named.count)
                where id = \(id)
                """)
        }
        guard isEnd else { return }
        // What was written late stands before what had been named: then a day that is over is named once more from its beginning.
        if isOver {
            let again = try transaction.execute(
                """
                update booked_day set listed_at = null, listed_id = null, listed = 0, listed_again = true
                where id = \(id) and not listed_again and listed < (select count(distinct l.id) from \(lines))
                """)
            guard again == 0 else { return }
        }
        try transaction.execute("update booked_day set listed_until = until where id = \(id)")
    }
}

extension DayToList: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], school: row["school_id"], day: row["day"], supplier: row["supplier_id"], from: row["begins_at"],
            until: row["until"], isOver: row["is_over"], lastAt: row["listed_at"], lastID: row["listed_id"])
    }
}
