import Foundation
import Kernel
import Postgres

/// A payment to the supplier, or the reversal of one.
struct SupplierPayment: Sendable, Equatable {
    let id: UUID
    /// The sum paid; negative for a reversal.
    let amount: Money
    let paidOn: Day
    /// The number of the payment order.
    let number: Int
    /// The month whose act is paid; nil for an advance.
    let month: Month?
    let reverses: UUID?
    let reason: String
}

extension SupplierPayment: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], amount: row["amount"], paidOn: row["paid_on"], number: row["number"],
            month: row["month", as: Day?.self].map(Month.init(of:)), reverses: row["reverses"], reason: row["reason"])
    }
}

/// All that a school's supplier has served and was paid.
struct SupplierAccount: Sendable {
    struct Act: Sendable, Equatable {
        let month: Month
        let total: Money
        let isClosed: Bool

        /// The act's date in the account: the last day of its month.
        var day: Day { month.next.first - 1 }
    }

    /// The acts, oldest first, like `payments`.
    let acts: [Act]
    let payments: [SupplierPayment]

    /// What the supplier is owed at the end of a month, or altogether; below zero when he was paid ahead.
    func debt(after month: Month? = nil) -> Money {
        func counts(_ day: Day) -> Bool { month.map { day < $0.next.first } ?? true }
        return acts.filter { counts($0.day) }.map(\.total).total - payments.filter { counts($0.paidOn) }.map(\.amount).total
    }

    func reversal(of payment: UUID) -> SupplierPayment? { payments.first { $0.reverses == payment } }

    /// The payments that were not reversed, without the reversals.
    var standing: [SupplierPayment] {
        let reversed = Set(payments.compactMap(\.reverses))
        return payments.filter { $0.reverses == nil && !reversed.contains($0.id) }
    }

    /// What is left to pay of each act. Advances, and what an act was paid too much, go to the oldest ones.
    var unpaid: [(act: Act, left: Money)] {
        let own = acts.map { act in max(.zero, act.total - payments.filter { $0.month == act.month }.map(\.amount).total) }
        var spare = own.total - debt()
        return zip(acts, own).map { act, left in
            let covered = min(left, spare)
            spare -= covered
            return (act, left - covered)
        }
    }
}

extension Transaction {
    func supplierAccount(of school: UUID) throws -> SupplierAccount {
        let acts = try records(
            """
            select l.month, l.total, exists (select from closed_month c where c.school_id = \(school) and c.month >= l.month) as is_closed
            from (
                select month, sum(amount)::bigint as total from meal_line
                where supplier_id = \(OrganisationAccount.supplier.id(of: school)) group by month
            ) l
            where l.total <> 0 order by l.month
            """
        ) { row in try SupplierAccount.Act(month: Month(of: row["month"]), total: row["total"], isClosed: row["is_closed"]) }
        return SupplierAccount(acts: acts, payments: try supplierPayments(of: school))
    }

    func supplierPayments(of school: UUID) throws -> [SupplierPayment] {
        try records(
            """
            select id, case target when 'supplier' then amount else -amount end as amount, paid_on, number, month, reverses, reason
            from supplier_payment where school_id = \(school) order by paid_on, made_at, reverses is not null, number
            """, as: SupplierPayment.self)
    }
}
