import Foundation
import Kernel
import Postgres

/// How the parents' part of a contract stands in one month (CE-6). Only the organisation reads it.
struct ParentsPayment: Equatable, Sendable {
    /// Taken from the child's account, less what has gone back.
    let paid: Money
    /// What the account had no money for.
    let owed: Money

    /// Returns the parents' payments of a month by contract, leaving out those with nothing to pay.
    ///
    /// A contract that parents pay alone is included, though it is in no register.
    static func of(organisation: UUID, in month: Month, _ transaction: borrowing Transaction) throws -> [UUID: ParentsPayment] {
        let contracts = try transaction.rows(
            "select contract_id from funding_month where organisation_id = \(organisation) and month = \(month.first) and parents > 0",
            as: UUID.self)
        guard !contracts.isEmpty else { return [:] }
        let rows = try transaction.rows(
            """
            select asked.contract_id, d.state = 'paid',
                d.amount - coalesce((select k.refunded from charge k where k.id = d.charge_id), 0)
            from unnest(\(contracts), \(contracts.map(ParentsPart.serviceID))) as asked (contract_id, service_id)
            cross join lateral (
                select state, amount, charge_id from service_due
                where service_id = asked.service_id and period = \(month.iso) and state <> 'lapsed' offset 0
            ) d
            """, as: UUID.self, Bool.self, Money.self)
        let payments = rows.map { contract, isPaid, sum in
            (contract, ParentsPayment(paid: isPaid ? sum : .zero, owed: isPaid ? .zero : sum))
        }
        return Dictionary(payments, uniquingKeysWith: { $1 })
    }
}
