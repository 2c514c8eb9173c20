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
        // His statements' own accounts are not stored, so his contracts say which are his.
        let isToCaterer: SQL = """
            s.payee_account in (
                select party.account from supply_party party join supply_contract contract on contract.id = party.contract_id
                where party.school_id = any(\(schools.terms.map(\.school))) and party.side = 'supplier'
                    and contract.caterer_id = \(schools.caterer))
            """
        let fits: [FormerFit] = try tx.records(
            """
            select l.partner_id, l.number, l.day, b.school_id, m.number as account, b.day < least(l.day, s.dated) as is_after_opening,
                \(ListedPayment.twin(on: "m.number")) as has_twin,
                array(
                    select school_id from opening_list
                    where school_id = any(\(schools.terms.map(\.school))) and is_confirmed and written.number = any(set_aside_numbers)
                ) as set_aside_at
            from unnest(\(payments.map(\.partnerID)), \(payments.map(\.number))) as k(partner_id, number)
            join register_line l on l.partner_id = k.partner_id and l.number = k.number
            join statement_payment s on s.partner_id = l.partner_id and s.number = l.number and s.amount = l.amount
            cross join lateral (select \(FormerNumber.written(toOwnAccount: isToCaterer)) as number offset 0) written
            join opening_balance b on b.school_id = any(\(schools.terms.map(\.school))) and ltrim(b.former_number, '0') = written.number
            join meals_account m on m.id = b.account_id
            """, as: FormerFit.self)
        return Dictionary(grouping: fits.filter { schools.holds($0.school, on: $0.day) }, by: \.payment)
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
