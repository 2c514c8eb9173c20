import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// One comparison of Canteen's sales with Ledger's charges, over the broker.
///
/// It goes backwards in time, one time slice per query. Settling Ledger's report of a slice and sending the next query
/// happen in one transaction.
struct SalesComparison {
    /// The attempts and charges that one query asked Ledger about.
    struct Queried: Codable, Sendable {
        var attempts: [ComparedAttempt] = []
        /// The ids of Ledger's charges that belong to no known sale.
        var unknownCharges: [UUID] = []
    }

    /// The approximate number of attempts in one query.
    static let pageSize = 1000
    /// How far before its period a comparison starts, since answers and withdrawals come later than their attempts.
    static let overlap: TimeInterval = 86_400
    /// The delay of a second comparison after a database restore, which covers messages in transit during the first.
    static let secondLook: TimeInterval = 300

    let id: UUID
    let since: Date
    /// The end of the period that is still to be compared.
    let until: Date

    /// Plans a night's comparison unless it exists; it reaches back to the previous nightly one, however long ago.
    static func plan(night: Day, in transaction: borrowing Transaction) throws {
        // The very first only marks where comparing begins.
        try transaction.execute(
            """
            insert into sales_comparison (id, night, due_at, since, finished_at)
            select \(UUID.v7()), \(night), now(), date_trunc('second', coalesce(max(due_at), now())) - make_interval(secs => \(overlap)),
                case when count(*) = 0 then now() end
            from sales_comparison where night is not null
            having coalesce(max(night) < \(night), true)
            on conflict (night) do nothing
            """)
    }

    /// Plans a comparison of everything since a moment.
    ///
    /// - Parameter lost: the period whose sales Canteen itself may have lost.
    static func plan(since: Date, after delay: TimeInterval = 0, lost: DateInterval? = nil, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into sales_comparison (id, due_at, since, lost_from, lost_until)
            values (\(UUID.v7()), now() + make_interval(secs => \(delay)), date_trunc('second', \(since)::timestamptz), \(lost?.start),
                \(lost?.end))
            """)
    }

    /// Plans the comparisons needed after Ledger's database or Canteen's own has lost a period of data.
    static func plan(afterLosing period: DateInterval, isOwn: Bool, in transaction: borrowing Transaction) throws {
        // An open query or its report may be among what is lost.
        try transaction.execute("update sales_comparison set query_id = null, queried_at = null where finished_at is null")
        for delay in [0, secondLook] {
            try plan(since: period.start - overlap, after: delay, lost: isOwn ? period : nil, in: transaction)
        }
    }

    /// Sends the query of the oldest comparison that is due, unless one was sent within five minutes.
    ///
    /// - Returns: whether a query was sent.
    static func advance(pageSize: Int = pageSize, in transaction: borrowing Transaction, outbox: Outbox) throws -> Bool {
        let due = try transaction.first(
            """
            select id, since, coalesce(until, date_trunc('second', now()) + interval '1 second'),
                coalesce(queried_at > now() - interval '5 minutes', false)
            from sales_comparison where finished_at is null and due_at <= now() order by due_at, id limit 1 for update
            """, as: UUID.self, Date.self, Date.self, Bool.self)
        guard let (id, since, until, isWaiting) = due, !isWaiting else { return false }
        try SalesComparison(id: id, since: since, until: until).query(pageSize, in: transaction, outbox: outbox)
        return true
    }

    /// Settles a report, then sends the next query or finishes the comparison.
    ///
    /// A duplicate report, or one for a query that has been replaced, is ignored.
    static func receive(_ report: ChargesReported, pageSize: Int = pageSize, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let open = try transaction.first(
            "select id, since, queried from sales_comparison where query_id = \(report.queryID) for update",
            as: UUID.self, Date.self, JSON<Queried>.self)
        guard let (id, since, queried) = open else { return }
        try SettleDifferences(queried: queried.value, report: report, outbox: outbox).run(in: transaction)
        let rest = SalesComparison(id: id, since: since, until: report.from)
        if rest.until > since {
            try rest.query(pageSize, in: transaction, outbox: outbox)
        } else {
            try rest.finish(in: transaction, outbox: outbox)
        }
    }

    /// Queries Ledger about the latest uncompared slice. Slices begin at whole seconds, which messages carry exactly.
    private func query(_ pageSize: Int, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let cut = try transaction.first(
            """
            select date_trunc('second', asked_at) from attempt where asked_at >= \(since) and asked_at < \(until)
            order by asked_at desc offset \(pageSize - 1) limit 1
            """, as: Date.self)
        let from = cut ?? since
        var queried = Queried()
        queried.attempts = try transaction.records(
            """
            select a.charge_id, a.sale_id, a.state, s.amount_kopecks, s.class_id is null and not s.is_offline as is_awaited
            from attempt a join sale s on s.id = a.sale_id where a.asked_at >= \(from) and a.asked_at < \(until)
            order by a.sale_id, a.number
            """
        ) { row in
            try ComparedAttempt.State(rawValue: row["state"]).map {
                try ComparedAttempt(
                    chargeID: row["charge_id"], saleID: row["sale_id"], state: $0, amount: row["amount_kopecks"],
                    isAwaited: row["is_awaited"])
            }
        }.compactMap(\.self)
        queried.unknownCharges = try transaction.rows(
            "select id from unknown_charge where charged_at >= \(from) and charged_at < \(until) order by charged_at desc limit \(pageSize)",
            as: UUID.self)
        let query = ChargesQueried(
            queryID: .v7(), from: from, until: until, chargeIDs: queried.attempts.map(\.chargeID) + queried.unknownCharges)
        try transaction.execute(
            """
            update sales_comparison set until = \(until), query_id = \(query.queryID), queried_at = now(), queried = \(JSON(queried))
            where id = \(id)
            """)
        try outbox.publish(query, in: transaction)
    }

    private func finish(in transaction: borrowing Transaction, outbox: Outbox) throws {
        let lost = try transaction.first(
            """
            update sales_comparison set finished_at = now(), query_id = null, queried_at = null, queried = null where id = \(id)
            returning lost_from, lost_until
            """, as: Date?.self, Date?.self)
        try transaction.execute(
            "delete from sales_comparison where due_at < now() - interval '90 days' and finished_at < now() - interval '90 days'")
        guard case (let from?, let until?)? = lost else { return }
        // A class's meal belongs to a day up to a week before it was sold; the second on each side covers the rounding in messages.
        let kept = try transaction.rows(
            """
            select id from sale
            where day >= \(SchoolZone.moscow.day(of: from) - ConfirmMeal.daysToConfirm - 1) and sold_at between \(from - 1) and \(until + 1)
                and state in ('pending', 'completed')
            union
            select sale_id from unknown_charge where charged_at >= \(since)
            """, as: UUID.self)
        try outbox.publish(SalesForgotten(comparisonID: id, from: from, until: until, keptSaleIDs: kept), in: transaction)
    }
}
