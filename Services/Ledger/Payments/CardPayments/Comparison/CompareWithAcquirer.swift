import Foundation
import Kernel
import Logging
import Postgres
import Service

/// Compares every shop with the books each night, and a shop at once when an accountant has asked for it (AC-02).
///
/// A copy takes a shop by noting the time; one that dies is followed by another after ``retry``.
struct CompareWithAcquirer: RepeatedWork {
    static let name = "card payments compared"
    let settle: SettleCardPayment
    let zone: SchoolZone
    let logger: Logger
    var pause: Duration { .seconds(2) }
    var itemRetryDelay: Duration { .seconds(Self.retry + 60) }

    static let retry: TimeInterval = 600
    /// How far the first comparison of a shop looks back.
    static let firstSpan: TimeInterval = 31 * 86_400
    /// How far before the last one the others begin: a receipt must have had its three days.
    static let overlap: TimeInterval = CardDifference.receiptMayTake + 86_400

    func round() async throws -> Int { try await round(at: Date()) }

    /// - Returns: how many differences were new.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        let installation: String? = settle.shops.installation?.number
        let numbers: [String] = try await settle.database.rows(
            """
            select s.number from (select number from card_shop union select \(installation)::text) s
            left join card_comparison c on c.shop = s.number
            where s.number is not null and \(isDue(at: now)) order by s.number
            """, as: String.self)
        return try await Round.run(in: settle.database) { round in
            for number in numbers {
                try await round.attempt("shop \(number)") { try await compare(number, at: now) }
            }
        }
    }

    private func isDue(at now: Date) -> SQL {
        let night: Date = zone.start(of: zone.night(at: now)) + 2 * 3600
        return """
            (c.tried_at is null or c.asked_at > c.tried_at
                or c.tried_at < \(now - Self.retry)
                    and (c.compared_at is null or c.compared_at < greatest(c.tried_at, \(night))))
            """
    }

    private func compare(_ number: String, at now: Date) async throws -> Int {
        let database: Database = settle.database
        let taken: [Date] = try await database.rows(
            """
            insert into card_comparison as c (shop, tried_at) values (\(number), \(now))
            on conflict (shop) do update set tried_at = greatest(excluded.tried_at, c.asked_at), failure = null
            where \(isDue(at: now))
            returning coalesce(least(c.compared_at, c.flows_until), \(now - Self.firstSpan + Self.overlap))
            """, as: Date.self)
        guard let last = taken.first else { return 0 }
        do {
            guard let shop = try await database.read({ try settle.shops.shop(numbered: number, in: $0) }) else {
                throw AcquirerFailure.notTrusted("no secret of shop \(number) can be read")
            }
            let comparison = ShopComparison(shop: shop, settle: settle, since: min(last, now) - Self.overlap, now: now)
            let count: Int = try await comparison.run()
            try await database.execute("update card_comparison set compared_at = tried_at where shop = \(number)")
            return count
        } catch let failure as AcquirerFailure {
            try await database.execute("update card_comparison set failure = \(failure.code) where shop = \(number)")
            throw failure
        }
    }
}

/// How the comparison with a shop stands.
struct CardComparison: Equatable, Sendable {
    let comparedAt: Date?
    /// Whether one has been asked for or begun, and has not ended.
    let isUnderWay: Bool
    /// The acquirer's code of why the last one broke off.
    let failure: String?
}

extension Transaction {
    func cardComparison(of shop: String) throws -> CardComparison? {
        try records(
            """
            select compared_at, failure,
                coalesce(asked_at > tried_at, tried_at is null)
                    or failure is null and compared_at is distinct from tried_at as is_under_way
            from card_comparison where shop = \(shop)
            """
        ) { row in
            try CardComparison(comparedAt: row["compared_at"], isUnderWay: row["is_under_way"], failure: row["failure"])
        }.first
    }

    /// Asks for a comparison with a school's shop, and with those that it has had payments in lately.
    func askForComparison(at school: UUID, installation: String?, at now: Date) throws {
        try execute(
            """
            insert into card_comparison (shop, asked_at)
            select distinct coalesce(s.shop, \(installation)::text), \(now)
            from (
                select (select shop from school_shop where school_id = \(school)) as shop
                union
                select coalesce(shop, (select number from first_shop)) from card_payment
                where school_id = \(school) and made_at > \(now - CompareWithAcquirer.firstSpan)
            ) s
            where coalesce(s.shop, \(installation)::text) is not null order by 1
            on conflict (shop) do update
            set asked_at = greatest(excluded.asked_at, card_comparison.tried_at + interval '1 millisecond')
            """)
    }
}
