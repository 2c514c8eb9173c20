import Foundation
import Kernel
import Postgres

/// Keeps what a shop has earned, and raises a ``CardDifference`` when the bank statements lastingly show another sum.
///
/// A statement names the owner of a transfer and not its shop, so the shops of one ИНН are compared together.
struct ShopTransfers: Sendable {
    let shop: String
    /// The number of the shop that serves every school without one of its own.
    let installation: String?
    let now: Date

    private struct Flow {
        let thing: String
        let moment: Date?
        let amount: Money
    }

    /// The days from the first payment that a school's statements show to the shop's owner, to the end of those statements.
    private struct Coverage {
        let school: UUID
        let first: Day
        let last: Day
    }

    private static let zone: SchoolZone = .moscow

    /// Stores the payments and refunds that the acquirer lists from a moment on. Each counts once, and a test shop's not at all.
    func note(_ payments: [AcquirerPayment], _ refunds: [AcquirerRefund], since: Date, in tx: borrowing Transaction) throws {
        guard !payments.contains(where: \.isTest), try tx.standing(ofShop: shop)?.isTest != true else { return }
        let paid: [Flow] = payments.filter { $0.status == .succeeded }.compactMap { told in
            told.income.map { Flow(thing: told.id, moment: told.capturedAt ?? told.madeAt, amount: $0) }
        }
        let refunded: [Flow] = refunds.filter { $0.status == .succeeded }.compactMap { told in
            told.amount.map { Flow(thing: told.id, moment: told.madeAt, amount: -$0) }
        }
        let flows: [Flow] = paid + refunded
        let days: [Day] = flows.map { Self.zone.day(of: $0.moment ?? now) }
        try tx.execute(
            """
            update card_comparison
            set flows_from = coalesce(flows_from, \(Self.zone.day(of: since) + 1)), flows_until = greatest(flows_until, \(now))
            where shop = \(shop)
            """)
        try tx.execute(
            """
            insert into shop_flow (shop, thing, day, amount)
            select \(shop)::text, f.thing, f.day, f.amount
            from unnest(\(flows.map(\.thing)), \(days), \(flows.map(\.amount))) as f(thing, day, amount)
            on conflict do nothing
            """)
    }

    /// Replaces the difference that waits with the present one, if any. Returns for how many schools it is news.
    func compare(in tx: borrowing Transaction) throws -> Int {
        let inn: String = try tx.first("select inn from shop_standing where shop = \(shop) and inn is not null", as: String.self) ?? ""
        let shops: [String] = try tx.rows(
            "select shop from shop_standing where inn = \(inn) and inn <> '' union select \(shop)::text order by 1", as: String.self)
        let isOfShops: SQL = "shop = any(\(shops)) and kind = \(CardDifference.Kind.transfers.rawValue)"
        // The lock keeps an accountant from settling a difference after the settled ones have been read.
        let waiting: [UUID] = try tx.rows(
            "select id from card_difference where \(isOfShops) and ended_at is null order by id for update", as: UUID.self)
        let settled: [(String, Money)] = try tx.rows(
            "select distinct thing, amount from card_difference where \(isOfShops) and ended_at is not null", as: String.self, Money.self)
        let covered: [Coverage] = try coverage(of: shops, ownedBy: inn, in: tx)
        var found: [UUID] = []
        var count = 0
        if let gap = try gap(of: shops, ownedBy: inn, covered, settled: settled.map(\.1).total, in: tx) {
            // Another sum is another difference, so an accountant settles only the sum that she has seen.
            let difference = CardDifference(
                kind: .transfers, shop: shops.first ?? shop, thing: "transfers.\(settled.count).\(gap.amount.kopecks)",
                amount: gap.amount, happenedAt: Self.zone.start(of: gap.since) + 12 * 3600)
            found = covered.map { difference.id(at: $0.school) }
            count = try difference.raise(at: Set(covered.map(\.school)), in: tx)
        }
        try tx.execute("delete from card_difference where id = any(\(waiting)) and id <> all(\(found))")
        return count
    }

    private func gap(
        of shops: [String], ownedBy inn: String, _ covered: [Coverage], settled: Money, in tx: borrowing Transaction
    ) throws -> RunningTotals.Gap? {
        guard let first = covered.map(\.first).min(), let last = covered.map(\.last).max(),
            let known = try tx.first(
                "select flows_from from card_comparison where shop = any(\(shops)) and flows_from is not null order by 1", as: Day.self)
        else { return nil }
        let earned: [(Day, Money)] = try tx.rows(
            "select day, sum(amount)::bigint from shop_flow where shop = any(\(shops)) group by day", as: Day.self, Money.self)
        guard !earned.isEmpty else { return nil }
        let transferred: [(Day, Money)] = try tx.rows(
            """
            select p.day, sum(p.amount)::bigint from statement_payment p join register_decision d using (partner_id, number)
            where d.is_of_acquirer and \(Self.mayBelong(to: inn)) and d.school_id = any(\(covered.map(\.school))::uuid[] || array(
                    select caterer_id from supply_contract where school_id = any(\(covered.map(\.school))) and caterer_id is not null))
                and (d.school_id = any(\(covered.map(\.school))) or p.payee_inn <> '' and p.payee_inn = \(inn))
            group by p.day
            """, as: Day.self, Money.self)
        return RunningTotals(
            earned: Dictionary(uniqueKeysWithValues: earned), transferred: Dictionary(uniqueKeysWithValues: transferred), settled: settled
        ).gap(from: max(first, known), through: min(last, Self.zone.day(of: now)))
    }

    /// Returns the shops' schools that load the owner's statements: those name the owner's ИНН, or hold a transfer of the acquirer.
    private func coverage(of shops: [String], ownedBy inn: String, in tx: borrowing Transaction) throws -> [Coverage] {
        let schools: [UUID] = try tx.rows(
            """
            select b.school_id from school_books b left join school_shop s on s.school_id = b.school_id
            where coalesce(s.shop, \(installation)::text) = any(\(shops))
            """, as: UUID.self)
        return try tx.records(
            """
            select p.school_id, min(p.day) as first_on,
                greatest(max(p.day), (
                    select max(b.last_on) from bank_period b where b.school_id = p.school_id and (\(inn.isEmpty) or b.inn in ('', \(inn)))
                )) as last_on
            from statement_payment p left join register_decision d using (partner_id, number)
            where p.school_id = any(\(schools)) and \(Self.mayBelong(to: inn))
            group by p.school_id having bool_or(d.is_of_acquirer or p.payee_inn <> '' and p.payee_inn = \(inn))
            """
        ) { try Coverage(school: $0["school_id"], first: $0["first_on"], last: $0["last_on"]) }
    }

    /// The condition that the statement's payment `p` did not reach another owner. An empty ИНН is unknown.
    private static func mayBelong(to inn: String) -> SQL { "(\(inn.isEmpty) or p.payee_inn in ('', \(inn)))" }
}
