import Foundation
import Kernel
import Postgres

/// An account whose number in a school's former system a payment of a caterer's statement names (IN-5).
struct FormerFit: Sendable {
    let payment: StatementNumbers.Key
    let day: Day
    /// The school that has brought the number with its opening balances.
    let school: UUID
    /// The account's present number.
    let account: String
    let isAfterOpening: Bool
    /// See `ListedPayment.hasTwin`.
    let hasTwin: Bool
    /// His schools whose confirmed lists have set aside a row with this number.
    let setAsideAt: [UUID]

    /// Returns the fits of each payment in the schools whose money he holds on its day, in one statement.
    static func all(
        of payments: [ListedPayment], _ schools: HeldSchools, in tx: borrowing Transaction
    ) throws -> [StatementNumbers.Key: [FormerFit]] {
        let fits: [FormerFit] = try tx.records(
            """
            select l.partner_id, l.number, l.day, b.school_id, m.number as account, b.day < least(l.day, s.dated) as is_after_opening,
                \(ListedPayment.twin(on: "m.number")) as has_twin,
                array(
                    select school_id from opening_list
                    where school_id = any(\(schools.terms.map(\.school))) and is_confirmed and written.number = any(set_aside_numbers)
                ) as set_aside_at
            from \(writtenNumbers(of: payments, schools))
            join opening_balance b on b.school_id = any(\(schools.terms.map(\.school))) and ltrim(b.former_number, '0') = written.number
            join meals_account m on m.id = b.account_id
            """, as: FormerFit.self)
        return Dictionary(grouping: fits.filter { schools.holds($0.school, on: $0.day) }, by: \.payment)
    }

    /// Returns for each payment a school that has set aside a row with its number, among those whose money he holds on its day.
    static func schoolsOfSetAsideRows(
        for payments: [ListedPayment], _ schools: HeldSchools, in tx: borrowing Transaction
    ) throws -> [StatementNumbers.Key: UUID] {
        let found: [(UUID, String, Day, UUID)] = try tx.rows(
            """
            select l.partner_id, l.number, l.day, aside.school_id from \(writtenNumbers(of: payments, schools))
            join opening_list aside on aside.school_id = any(\(schools.terms.map(\.school))) and aside.is_confirmed
                and written.number = any(aside.set_aside_numbers)
            order by aside.day, aside.school_id
            """, as: UUID.self, String.self, Day.self, UUID.self)
        return found.filter { schools.holds($0.3, on: $0.2) }
            .reduce(into: [:]) { $0[StatementNumbers.Key(partnerID: $1.0, number: $1.1)] = $1.3 }
    }

    /// Joins each payment's line `l` and statement `s` to the number that it names, `written.number`.
    private static func writtenNumbers(of payments: [ListedPayment], _ schools: HeldSchools) -> SQL {
        // His statements' own accounts are not stored, so his contracts say which are his.
        let isToCaterer: SQL = """
            s.payee_account in (
                select party.account from supply_party party join supply_contract contract on contract.id = party.contract_id
                where party.school_id = any(\(schools.terms.map(\.school))) and party.side = 'supplier'
                    and contract.caterer_id = \(schools.caterer))
            """
        return """
            unnest(\(payments.map(\.partnerID)), \(payments.map(\.number))) as k(partner_id, number)
            join register_line l on l.partner_id = k.partner_id and l.number = k.number
            join statement_payment s on s.partner_id = l.partner_id and s.number = l.number and s.amount = l.amount
            cross join lateral (select \(FormerNumber.written(toOwnAccount: isToCaterer)) as number offset 0) written
            """
    }
}

extension FormerFit: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            payment: StatementNumbers.Key(partnerID: row["partner_id"], number: row["number"]), day: row["day"], school: row["school_id"],
            account: row["account"], isAfterOpening: row["is_after_opening"], hasTwin: row["has_twin"],
            setAsideAt: row["set_aside_at"])
    }
}
