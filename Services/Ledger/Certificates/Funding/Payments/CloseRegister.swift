import Foundation
import Kernel
import Postgres
import Web

/// Why a monthly register was not closed, corrected or paid.
enum RegisterRefused: Error, Equatable {
    case notOver
    case empty
    /// This earlier month is still open.
    case earlierOpen(Month)
    /// A closed month has differences that nobody has carried forward.
    case uncorrected
    /// The sums are no longer those that the page showed.
    case changed
    /// Only so much can be recorded.
    case beyond(Money)
    /// An order of this number and day is recorded.
    case numberTaken
    /// Another payment is recorded under this ID.
    case differs
}

/// The payer closes an organisation's register of a month that is over, and so freezes it (CE-11).
struct CloseRegister: Sendable {
    let parties: RegisterParties
    let month: Month
    /// The ``digest(of:)`` of the register that the page showed.
    let seen: String
    let by: UUID

    static func digest(of register: MonthlyRegister) -> String {
        CorrectionPreview.digest(
            of: register.lines.map { "\($0.contractID.text) \($0.sum) \($0.advance)" } + ["\(register.corrected)"])
    }

    /// Returns what keeps an open register from being closed today.
    static func obstacle(
        to register: MonthlyRegister, of account: RegisterAccount, hasDifferences: Bool, on today: Day,
        in transaction: borrowing Transaction
    ) throws -> RegisterRefused? {
        guard register.month < Month(of: today) else { return .notOver }
        if hasDifferences { return .uncorrected }
        guard !register.isEmpty else { return .empty }
        let parties: RegisterParties = account.parties
        let first: Month? = try firstOpenMonths(of: parties.payer, with: parties.organisation, in: transaction)[parties]
        return first.flatMap { $0 < register.month ? .earlierOpen($0) : nil }
    }

    /// Returns each account's earliest open month that has a line or a correction.
    ///
    /// - Parameter organisation: nil for all that the payer pays.
    static func firstOpenMonths(
        of payer: UUID, with organisation: UUID?, in transaction: borrowing Transaction
    ) throws -> [RegisterParties: Month] {
        let only: SQL = organisation.map { "and organisation_id = \($0)" } ?? ""
        let rows: [(UUID, Day)] = try transaction.rows(
            """
            select organisation_id, min(month) from (
                select organisation_id, month from funding_month m
                where register_id = \(payer) \(only) and is_paid and (paid > 0 or \(MonthlyRegister.isLine))
                union
                select (select organisation_id from funding where contract_id = c.about_id), month from correction c
                where school_id = \(payer) and subject = 'certificate'
            ) used
            where not exists (
                select from closed_register r
                where r.register_id = \(payer) and r.organisation_id = used.organisation_id and r.month >= used.month)
                \(only)
            group by organisation_id
            """, as: UUID.self, Day.self)
        return Dictionary(
            rows.map { (RegisterParties(payer: payer, organisation: $0), Month(of: $1)) }, uniquingKeysWith: { $1 })
    }

    /// Closes the register; one that is closed stays as it is.
    ///
    /// - Throws: ``RegisterRefused``.
    func run(in transaction: borrowing Transaction, on today: Day, at now: Date) throws {
        try parties.lock(in: transaction)
        let account: RegisterAccount = try .of(parties, in: transaction)
        guard !account.isClosed(month) else { return }
        let register: MonthlyRegister = try .init(of: account, month: month, in: transaction)
        let differences: [ChangeAfterClosing] = try ChangeAfterClosing.all(
            of: parties.payer, with: parties.organisation, in: transaction)
        let obstacle: RegisterRefused? = try Self.obstacle(
            to: register, of: account, hasDifferences: !differences.isEmpty, on: today, in: transaction)
        if let obstacle { throw obstacle }
        guard Self.digest(of: register) == seen else { throw RegisterRefused.changed }
        let names: [UUID: String] = try FundingReports.names(
            of: [parties.payer, parties.organisation], in: transaction)
        try transaction.execute(
            """
            insert into closed_register
                (register_id, organisation_id, month, total, payer, organisation, closed_by, closed_at)
            values (\(parties.payer), \(parties.organisation), \(month.first), \(register.total),
                \(names[parties.payer] ?? ""), \(names[parties.organisation] ?? ""), \(by), \(now))
            """)
        let lines: [MonthlyRegister.Line] = register.lines
        guard !lines.isEmpty else { return }
        try transaction.execute(
            """
            insert into closed_register_line (month, register_id, organisation_id, contract_id, programme, first_on,
                certificate, delivered, amount, advance)
            select \(month.first), \(parties.payer), \(parties.organisation), line.*
            from unnest(\(lines.map(\.contractID)), \(lines.map(\.programme)), \(lines.map(\.from)),
                \(lines.map(\.certificate)), \(lines.map(\.delivered)), \(lines.map(\.sum)), \(lines.map(\.advance))
            ) as line
            """)
    }
}
