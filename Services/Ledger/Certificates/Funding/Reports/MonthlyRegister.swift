import Events
import Foundation
import Kernel
import Postgres

/// What one payer's certificates owe an organisation for one month, contract by contract (CE-11).
///
/// An open register follows the books. A closed one is read as it was stored.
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

    /// A correction of an earlier month that stands in this one.
    struct Carried: Equatable, Sendable {
        let contractID: UUID
        let programme: String
        let certificate: String
        /// The closed month that it corrects.
        let month: Month
        let amount: Money
        let reason: String
        let by: UUID
        let at: Date
    }

    static let advancePercent = 80

    let month: Month
    /// The lines, ordered by programme and certificate.
    let lines: [Line]
    let corrections: [Carried]

    var sum: Money { lines.map(\.sum).total }
    var advance: Money { lines.map(\.advance).total }
    var corrected: Money { corrections.map(\.amount).total }
    /// All that the register asks for, the advance included.
    var total: Money { sum + corrected }
    var isEmpty: Bool { lines.isEmpty && corrections.isEmpty }

    /// The month's second working day.
    static func advanceDay(of month: Month) -> Day { (month.first - 1).adding(workingDays: 2) }

    /// Returns the last day for paying what remains after the advance: the 10th of the next month, or the first
    /// working day after it.
    static func paymentDay(of month: Month) -> Day { (month.next.first + 8).adding(workingDays: 1) }

    /// The SQL for what the row `m` of `funding_month` held on the day of the advance, of which that is a share.
    ///
    /// A contract that began or was made later held nothing. A payment on that very day fixes the sum at once.
    static func advanced(in month: Month) -> SQL {
        """
        (select coalesce(sum(v.amount * ((v.source = 'budget')::int - (v.target = 'budget')::int)), 0)::bigint
        from funding_movement v
        where v.contract_id = m.contract_id and v.month = m.month
            and m.first_on <= \(advanceDay(of: month)) and v.business_on <= \(advanceDay(of: month))
            and v.made_at <= all (
                select p.made_at from register_payment p
                where p.register_id = m.register_id and p.organisation_id = m.organisation_id and p.month = m.month))
        """
    }

    /// The SQL condition that the row `m` of `funding_month` is a line of its register.
    static let isLine: SQL = """
        exists (
            select from funding_movement v
            where v.contract_id = m.contract_id and v.month = m.month and v.target = 'organisation' offset 0)
        """

    init(of account: RegisterAccount, month: Month, in transaction: borrowing Transaction) throws {
        self.month = month
        let parties: RegisterParties = account.parties
        lines =
            try account.isClosed(month)
            ? Self.storedLines(parties, month, in: transaction) : Self.openLines(parties, month, in: transaction)
        corrections = try transaction.records(
            """
            select c.about_id, f.programme, c.day, c.amount, c.reason, c.made_by, c.made_at,
                coalesce(c.cause, '') as certificate
            from correction c
            cross join lateral (
                select programme, organisation_id from funding where contract_id = c.about_id offset 0
            ) f
            where c.school_id = \(parties.payer) and c.subject = 'certificate' and c.month = \(month.first)
                and f.organisation_id = \(parties.organisation)
            order by c.made_at, c.day, c.id
            """
        ) { row in
            try Carried(
                contractID: row["about_id"], programme: row["programme"], certificate: row["certificate"],
                month: Month(of: row["day"]), amount: row["amount"], reason: row["reason"], by: row["made_by"],
                at: row["made_at"])
        }
    }

    private static func openLines(
        _ parties: RegisterParties, _ month: Month, in transaction: borrowing Transaction
    ) throws -> [Line] {
        try transaction.records(
            """
            select m.contract_id, f.programme, f.first_on, coalesce(a.number, '') as number, m.delivered, m.paid,
                \(advanced(in: month)) as advanced
            from funding_month m
            cross join lateral (
                select programme, first_on, person_id from funding where contract_id = m.contract_id offset 0
            ) f
            left join lateral (select number from certificate_account where person_id = f.person_id offset 0) a on true
            where m.organisation_id = \(parties.organisation) and m.month = \(month.first)
                and m.register_id = \(parties.payer) and \(isLine)
            order by f.programme, a.number, m.contract_id
            """
        ) { row in
            try Line(
                contractID: row["contract_id"], registerID: parties.payer, programme: row["programme"],
                from: row["first_on"], certificate: row["number"], delivered: row["delivered"], sum: row["paid"],
                advance: ContractPrice.share(of: row["advanced"], advancePercent, outOf: 100))
        }
    }

    private static func storedLines(
        _ parties: RegisterParties, _ month: Month, in transaction: borrowing Transaction
    ) throws -> [Line] {
        try transaction.records(
            """
            select contract_id, programme, first_on, certificate, delivered, amount, advance from closed_register_line
            where \(parties.condition) and month = \(month.first) order by programme, certificate, contract_id
            """
        ) { row in
            try Line(
                contractID: row["contract_id"], registerID: parties.payer, programme: row["programme"],
                from: row["first_on"], certificate: row["certificate"], delivered: row["delivered"],
                sum: row["amount"], advance: row["advance"])
        }
    }
}
