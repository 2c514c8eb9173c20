import Foundation
import Kernel
import Postgres
import Web

/// A month's payments through banks and terminals by the bank's date, beside those that were credited in the month.
///
/// It is computed on every reading and changes no movement, so a closed month's figures stay.
struct PaymentsByBankDate: Sendable, Equatable {
    struct Line: Encodable, Sendable, Equatable {
        let title: String
        let amount: Money
        let amountText: String
    }

    let credited: Money
    /// The part of `credited` that the bank dates in another month.
    let ofOtherMonths: Money
    /// What the bank dates in this month, and was credited in another, up to a year later.
    let creditedElsewhen: Money

    var total: Money { credited - ofOtherMonths + creditedElsewhen }

    init(of school: UUID, in month: Month, _ zone: SchoolZone, _ tx: borrowing Transaction) throws {
        let sources: [UUID] = [OrganisationAccount.bankRegister, .terminal].map { $0.id(of: school) }
        let sums: (Money, Money, Money)? = try tx.first(
            """
            select coalesce(sum(amount) filter (where is_credited), 0)::bigint,
                coalesce(sum(amount) filter (where is_credited and not is_dated), 0)::bigint,
                coalesce(sum(amount) filter (where is_dated and not is_credited), 0)::bigint
            from (
                select -e.amount as amount,
                    e.made_at >= \(zone.start(of: month.first)) and e.made_at < \(zone.start(of: month.next.first)) as is_credited,
                    p.partner_day >= \(month.first) and p.partner_day < \(month.next.first) as is_dated
                from organisation_entry e
                cross join lateral (select partner_day from partner_payment where transfer_id = e.transfer_id offset 0) p
                where e.account_id = any(\(sources)) and e.kind = 'topUp'
                    and e.made_at >= \(zone.start(of: month.first - 3)) and e.made_at < \(zone.start(of: month.next.first + 366))
            ) paid
            """, as: Money.self, Money.self, Money.self)
        credited = sums?.0 ?? .zero
        ofOtherMonths = sums?.1 ?? .zero
        creditedElsewhen = sums?.2 ?? .zero
    }

    /// Returns the total and how it differs from what was credited; nothing if every payment was credited in its own month.
    func lines(_ visit: Visit) -> [Line] {
        let differences: [(String, Money)] = [
            (visit.tr("Of it, credited in another month"), creditedElsewhen),
            (visit.tr("Credited in this month, paid in another"), ofOtherMonths),
        ].filter { $0.1 != .zero }
        guard !differences.isEmpty else { return [] }
        return ([(visit.tr("Paid through banks and terminals, by the bank's date"), total)] + differences).map {
            Line(title: $0.0, amount: $0.1, amountText: visit.money($0.1))
        }
    }
}
