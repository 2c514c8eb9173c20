import Foundation
import Kernel
import Postgres
import Web

/// An order by which one holder pays another. It keeps both as they were when it was made.
struct HolderOrder: Sendable, Record {
    let id: UUID
    let debtor: MoneyHolder
    let creditor: MoneyHolder
    let number: Int
    let day: Day
    let amount: Money
    let payee: BankParty
    let isPaid: Bool
    let isCancelled: Bool

    var isWaiting: Bool { !isPaid && !isCancelled }

    init(row: DatabaseRow) throws {
        id = try row["id"]
        debtor = try row["debtor", as: JSON<MoneyHolder>.self].value
        creditor = try row["creditor", as: JSON<MoneyHolder>.self].value
        number = try row["number"]
        day = try row["day"]
        amount = try row["amount"]
        payee = try row["payee", as: JSON<BankParty>.self].value
        isPaid = try row["is_paid"]
        isCancelled = try row["is_cancelled"]
    }

    /// Returns the orders from and to a school's holders, newest first.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [HolderOrder] { try all(ofEach: [school], in: tx) }

    static func all(ofEach schools: [UUID], in tx: borrowing Transaction) throws -> [HolderOrder] {
        try tx.records(
            """
            select id, debtor, creditor, number, day, amount, payee, marked_at is not null as is_paid,
                cancelled_at is not null as is_cancelled
            from holder_order where school_id = any(\(schools)) or other_school_id = any(\(schools)) order by made_at desc, number desc
            """, as: HolderOrder.self)
    }
}

/// What two holders owe each other, set off into one debt.
struct HolderDebt: Sendable {
    let id: UUID
    let debtor: MoneyHolder
    let creditor: MoneyHolder
    let claims: [HolderClaim]
    let orders: [HolderOrder]

    /// What the bank has not paid yet; never below zero.
    var unpaid: Money {
        let paid: Money = orders.filter { $0.isPaid && !$0.isCancelled }.map { signed($0.amount, from: $0.debtor) }.total
        return claims.map { signed($0.amount, from: $0.debtor) }.total - paid
    }

    /// The sum of the debtor's orders that wait for their mark.
    var ordered: Money { orders.filter { $0.isWaiting && $0.debtor.organisation == debtor.organisation }.map(\.amount).total }

    /// Whether the waiting orders would pay what is no longer owed.
    var hasExcessOrders: Bool { orders.filter(\.isWaiting).map(\.amount).total > min(unpaid, ordered) }

    /// What a new order may hold.
    var left: Money { max(.zero, unpaid - ordered) }

    /// Returns a sum as it counts for the debt: below zero if it is the creditor's.
    func signed(_ amount: Money, from holder: MoneyHolder) -> Money { holder.organisation == debtor.organisation ? amount : -amount }

    /// Returns the id of the debt between two holders, which is the same in both directions and at both schools.
    static func id(_ one: MoneyHolder, _ other: MoneyHolder) -> UUID {
        let sides: [String] = [one, other].map { "\($0.school.text) \($0.organisation)" }.sorted()
        return .derived(from: min(one.school, other.school), "debt \(sides.joined(separator: " "))")
    }

    /// Returns the debts of a school's holders and those to them, the largest first.
    static func all(under terms: SupplyTerms, on today: Day, in tx: borrowing Transaction) throws -> [HolderDebt] {
        try all(HolderClaims(terms: terms, today: today).all(in: tx), HolderOrder.all(of: terms.school, in: tx))
    }

    static func all(_ claims: [HolderClaim], _ orders: [HolderOrder]) -> [HolderDebt] {
        let claims: [UUID: [HolderClaim]] = Dictionary(grouping: claims) { id($0.debtor, $0.creditor) }
        let orders: [UUID: [HolderOrder]] = Dictionary(grouping: orders) { id($0.debtor, $0.creditor) }
        let debts: [HolderDebt] = Set(claims.keys).union(orders.keys).compactMap { id in
            let own: [HolderClaim] = (claims[id] ?? []).sorted { $0.day < $1.day }
            let made: [HolderOrder] = orders[id] ?? []
            guard let one = own.last?.debtor ?? made.first?.debtor, let other = own.last?.creditor ?? made.first?.creditor else {
                return nil
            }
            let debt = HolderDebt(id: id, debtor: one, creditor: other, claims: own, orders: made)
            let opposite = HolderDebt(id: id, debtor: other, creditor: one, claims: own, orders: made)
            // A debt of zero keeps the direction of an order that still waits.
            return (debt.unpaid, debt.ordered) >= (opposite.unpaid, opposite.ordered) ? debt : opposite
        }
        return debts.sorted { ($0.unpaid, $0.id) > ($1.unpaid, $1.id) }
    }

    /// Returns the debt that a route names; throws `Problem.notFound` if the route's school has no part in it.
    static func named(by visit: Visit, in tx: borrowing Transaction) throws -> HolderDebt {
        try named(by: visit, among: all(under: SupplyTerms(of: visit.uuid("school"), in: tx), on: visit.today, in: tx))
    }

    static func named(by visit: Visit, among debts: [HolderDebt]) throws -> HolderDebt {
        let id: UUID = try visit.uuid("debt")
        guard let debt = debts.first(where: { $0.id == id }) else { throw Problem.notFound }
        return debt
    }
}

extension Visit {
    func name(of holder: MoneyHolder) -> String { holder.name.isEmpty ? tr("The supplier is not entered") : holder.name }

    func title(of debt: HolderDebt) -> String { "\(name(of: debt.debtor)) → \(name(of: debt.creditor))" }
}
