import Foundation
import Kernel
import Postgres

/// One movement in the books of certificates: a sum of one month of a contract leaves one account and reaches another.
struct FundingMovement: Equatable {
    enum Place: String {
        /// The register's money of the year. What comes back here is free again, for the child and under the cap.
        case budget
        /// Set aside for the month.
        case reserve
        /// What the organisation has earned for the month.
        case organisation
    }

    /// The first day of the calendar month.
    let month: Day
    let source: Place
    let target: Place
    let amount: Money

    /// Returns the movements that bring a month's accounts to what is owed for it (CE-9, CE-10). A rule without I/O.
    ///
    /// - Parameter isDue: whether the month is paid now.
    static func settling(_ month: FundingMonth, isDue: Bool) -> [FundingMovement] {
        let owed = month.certificateOwed
        func movement(_ source: Place, _ target: Place, _ amount: Money) -> [FundingMovement] {
            amount > .zero ? [FundingMovement(month: month.month, source: source, target: target, amount: amount)] : []
        }
        if month.isPaid { return movement(.organisation, .budget, month.paid - owed) }
        return movement(.reserve, .budget, month.reserved - owed) + movement(.reserve, .organisation, isDue ? owed : .zero)
    }

    /// Writes movements of a contract, and with them the balances of its months and of the register's year. Nothing else changes those.
    static func post(
        _ movements: [FundingMovement], of contract: UUID, register: UUID, year: Int, on day: Day, at now: Date,
        in transaction: borrowing Transaction
    ) throws {
        let movements = movements.filter { $0.amount > .zero }
        guard !movements.isEmpty else { return }
        try transaction.execute(
            """
            with moved as (
                insert into funding_movement (contract_id, month, source, target, amount, business_on, made_at)
                select \(contract), month, source, target, amount, \(day), \(now)
                from unnest(\(movements.map(\.month)), \(movements.map(\.source.rawValue)), \(movements.map(\.target.rawValue)),
                    \(movements.map(\.amount))) as new (month, source, target, amount)
                returning month, source, target, amount
            ), net as (
                select month, sum(amount * ((target = 'reserve')::int - (source = 'reserve')::int))::bigint as reserved,
                    sum(amount * ((target = 'organisation')::int - (source = 'organisation')::int))::bigint as paid
                from moved group by month
            ), months as (
                update funding_month m set reserved = m.reserved + net.reserved, paid = m.paid + net.paid
                from net where m.contract_id = \(contract) and m.month = net.month
            )
            update funding_budget
            set reserved = reserved + (select sum(net.reserved) from net), paid = paid + (select sum(net.paid) from net)
            where register_id = \(register) and year = \(year)
            """)
    }
}
