import Events
import Foundation
import Kernel
import Postgres

/// What certificates owe an organisation for one month, contract by contract (CE-11).
struct MonthlyRegister: Equatable, Sendable {
    struct Line: Equatable, Sendable {
        let contractID: UUID
        /// The register that pays this line.
        let registerID: UUID
        let programme: String
        /// The contract's first day.
        let from: Day
        let certificate: String
        /// The share of the month that is delivered, in percent.
        let delivered: Int
        let sum: Money
        let advance: Money

        /// The sum left to pay after the advance;
        /// negative when more has gone back since the advance than was left to pay.
        var due: Money { sum - advance }
    }

    static let advancePercent = 80

    /// The lines, ordered by payer, programme and certificate.
    let lines: [Line]

    /// The month's second working day. The days off are Saturdays, Sundays and the holidays of the Labour Code; days that the government
    /// moves from year to year are not known here.
    static func advanceDay(of month: Month) -> Day {
        func isWorking(_ day: Day) -> Bool {
            switch (day.month, day.day) {
            case (1, 1...8), (5, 1), (11, 4): false
            // A holiday at a weekend is taken on the Monday.
            case (5, 2...3) where day.weekday == 1: false
            default: day.weekday < 6
            }
        }
        return (0..<14).map { month.first + $0 }.filter(isWorking).dropFirst().first ?? month.first
    }

    /// Returns the last day for paying what remains after the advance: the 10th of the next month.
    static func paymentDay(of month: Month) -> Day { month.next.first + 9 }

    /// Reads an organisation's lines of a month.
    ///
    /// The advance is counted from the sum as it stood on its day, so what goes back later changes only what is due.
    ///
    /// - Parameter register: only the lines that this register paid; nil for all of the organisation.
    init(of organisation: UUID, paidBy register: UUID?, month: Month, in transaction: borrowing Transaction) throws {
        let ofRegister: SQL = register.map { "and m.register_id = \($0)" } ?? ""
        lines = try transaction.records(
            """
            select m.contract_id, m.register_id, f.programme, f.first_on, coalesce(a.number, '') as number, m.delivered, m.paid,
                (payment.amount - coalesce((
                    select sum(back.amount) from funding_movement back
                    where back.contract_id = m.contract_id and back.month = m.month and back.source = 'organisation'
                        and back.business_on <= \(Self.advanceDay(of: month))), 0))::bigint as advanced
            from funding_month m
            cross join lateral (
                select amount from funding_movement where contract_id = m.contract_id and month = m.month and target = 'organisation' offset 0
            ) payment
            cross join lateral (select programme, first_on, person_id from funding where contract_id = m.contract_id offset 0) f
            left join lateral (select number from certificate_account where person_id = f.person_id offset 0) a on true
            where m.organisation_id = \(organisation) and m.month = \(month.first) \(ofRegister)
            order by m.register_id, f.programme, a.number, m.contract_id
            """
        ) { row in
            try Line(
                contractID: row["contract_id"], registerID: row["register_id"], programme: row["programme"], from: row["first_on"],
                certificate: row["number"], delivered: row["delivered"], sum: row["paid"],
                advance: ContractPrice.share(of: row["advanced"], Self.advancePercent, outOf: 100))
        }
    }
}
