import Foundation
import Kernel
import Postgres

extension DeskOwner {
    /// Returns what the school owes for the cash that its own desk took and did not pay out: a claim for each month and holder.
    static func claims(under terms: SupplyTerms, _ zone: SchoolZone, in tx: borrowing Transaction) throws -> [HolderClaim] {
        let entries: SQL = "from desk_owner where school_id = \(terms.school)"
        let sums: [(Day, Money)] = try tx.rows(
            """
            select greatest(period.first_day, min(entry.starts_on)), -sum(l.amount)::bigint
            from (
                select (made_at at time zone \(zone.identifier))::date as day, sum(amount) as amount from organisation_entry
                where account_id = \(OrganisationAccount.cashDesk.id(of: terms.school))
                    and made_at >= (select min(starts_on)::timestamp at time zone \(zone.identifier) \(entries) and is_school)
                group by 1
            ) l
            cross join lateral (
                select starts_on, is_school \(entries) and starts_on <= l.day order by starts_on desc, number desc limit 1
            ) entry
            cross join lateral (
                select greatest(date_trunc('month', l.day::timestamp)::date,
                    (\(terms.changes)::date[])[width_bucket(l.day, \(terms.changes)::date[])]) as first_day
            ) period
            where entry.is_school
            group by period.first_day order by 1
            """, as: Day.self, Money.self)
        // A holder who is entered as the school's payer would pay himself.
        return sums.map { HolderClaim(debtor: terms.itself, creditor: terms.holder(on: $0), day: $0, ground: .deskCash, amount: $1) }
            .filter { $0.debtor.inn == nil || $0.debtor.inn != $0.creditor.inn }
    }
}
