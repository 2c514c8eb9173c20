import Events
import Foundation
import Kernel
import Postgres

/// A discrepancy found between a sale and its charge in Ledger.
struct SaleDifference: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        /// Sold and not charged. Settled by charging again.
        case notCharged
        /// Refused or undone, and still charged. Settled by giving the money back.
        case notReturned
        /// Sold, and Ledger has given the money back. Settled by undoing the sale.
        case undone
        /// Charged, and Canteen has no such sale.
        case unknownSale
        /// Ledger has another amount than the sale.
        case otherAmount
        /// Ledger has lost both the charge and a refund of it.
        case refunded
        /// Sold offline, and Ledger cannot post the charge.
        case notPaid
    }

    /// A difference with what has become of it.
    struct Listed: Sendable {
        let difference: SaleDifference
        let isSettled: Bool
        let isChecked: Bool
    }

    let kind: Kind
    let saleID: UUID
    let chargeID: UUID
    let personID: UUID
    let schoolID: UUID
    let day: Day
    let what: String
    /// The amount that Ledger charged, or else the amount of the sale.
    let amount: Money

    /// The condition for a difference that still waits for Ledger or for the accountant.
    static let isOpen: SQL = "settled_at is null and checked_at is null"

    /// Stores the difference; one that is found again is not duplicated, and is reopened if it had been settled.
    func save(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into sale_difference as known (sale_id, kind, charge_id, person_id, school_id, day, what, amount_kopecks)
            values (\(saleID), \(kind.rawValue), \(chargeID), \(personID), \(schoolID), \(day), \(what), \(amount))
            on conflict (sale_id, kind) do update set charge_id = excluded.charge_id, amount_kopecks = excluded.amount_kopecks,
                settled_at = null, found_at = case when known.settled_at is null then known.found_at else now() end,
                checked_by = case when known.settled_at is null then known.checked_by end,
                checked_at = case when known.settled_at is null then known.checked_at end
            """)
    }

    /// Marks differences as settled: sale and charge agree now.
    static func settle(_ charges: [UUID], _ kinds: [Kind], in transaction: borrowing Transaction) throws {
        guard !charges.isEmpty else { return }
        try transaction.execute(
            """
            update sale_difference set settled_at = now()
            where charge_id = any(\(charges)) and kind = any(\(kinds.map(\.rawValue))) and settled_at is null
            """)
    }

    /// Settles completed sales that Ledger has charged again, and moves their attempts to the new posting day.
    static func settle(chargedAgain answers: [ChargeAccepted], in transaction: borrowing Transaction) throws {
        guard !answers.isEmpty else { return }
        try transaction.execute(
            """
            update attempt set charged_on = said.day, charged_at = said.posted_at
            from unnest(\(answers.map(\.chargeID)), \(answers.map(\.day)), \(answers.map(\.postedAt))) as said (id, day, posted_at)
            where charge_id = any(\(answers.map(\.chargeID))) and charge_id = said.id and state = 'accepted' and charged_at < said.posted_at
            """)
        try settle(answers.map(\.chargeID), [.notCharged], in: transaction)
    }

    /// Marks a sale's open differences as checked by the accountant.
    static func markChecked(sale: UUID, school: UUID, by accountant: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update sale_difference set checked_by = \(accountant), checked_at = now()
            where sale_id = \(sale) and school_id = \(school) and \(isOpen)
            """)
    }

    /// A school's differences: the open ones first, then the newest.
    static func list(of school: UUID, limit: Int, in transaction: borrowing Transaction) throws -> [Listed] {
        try transaction.records(
            """
            select kind, sale_id, charge_id, person_id, day, what, amount_kopecks, settled_at is not null as is_settled,
                checked_at is not null as is_checked
            from sale_difference where school_id = \(school) order by (\(isOpen)) desc, found_at desc, sale_id, kind limit \(limit)
            """
        ) { row in
            try Kind(rawValue: row["kind"]).map {
                try Listed(
                    difference: SaleDifference(
                        kind: $0, saleID: row["sale_id"], chargeID: row["charge_id"], personID: row["person_id"], schoolID: school,
                        day: row["day"], what: row["what"], amount: row["amount_kopecks"]),
                    isSettled: row["is_settled"], isChecked: row["is_checked"])
            }
        }.compactMap(\.self)
    }
}
