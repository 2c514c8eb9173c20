import Foundation
import Kernel
import Postgres
import Web

/// A contract's month that has changed since its register was closed, and is not corrected yet.
struct ChangeAfterClosing: Equatable, Sendable {
    let organisationID: UUID
    let contractID: UUID
    let month: Month
    let programme: String
    let certificate: String
    let delivered: Int
    /// What the closed register and its corrections have asked for.
    let billed: Money
    /// What is owed by the facts as they are known now.
    let owed: Money
    /// How often this month of the contract was corrected before.
    let corrections: Int

    var amount: Money { owed - billed }

    static func digest(of differences: [ChangeAfterClosing]) -> String {
        CorrectionPreview.digest(
            of: differences.map { "\($0.contractID.text) \($0.month.iso) \($0.billed) \($0.owed)" })
    }

    /// - Parameter organisation: nil for all that the payer pays.
    static func all(
        of payer: UUID, with organisation: UUID?, in transaction: borrowing Transaction
    ) throws -> [ChangeAfterClosing] {
        let only: SQL = organisation.map { "and organisation_id = \($0)" } ?? ""
        return try transaction.records(
            """
            select m.organisation_id, m.contract_id, m.month, m.delivered, m.paid, c.corrections,
                coalesce(l.amount, 0) + c.amount as billed,
                (select programme from funding where contract_id = m.contract_id) as programme,
                coalesce(l.certificate, (
                    select a.number from funding f join certificate_account a on a.person_id = f.person_id
                    where f.contract_id = m.contract_id), '') as certificate
            from (
                select organisation_id, max(month) as month from closed_register
                where register_id = \(payer) \(only) group by organisation_id
            ) closed
            cross join lateral (
                select organisation_id, contract_id, month, delivered, paid from funding_month
                where organisation_id = closed.organisation_id and month <= closed.month and register_id = \(payer)
                offset 0
            ) m
            left join lateral (
                select amount, certificate from closed_register_line
                where contract_id = m.contract_id and month = m.month offset 0
            ) l on true
            cross join lateral (
                select count(*) as corrections, coalesce(sum(amount), 0)::bigint as amount from correction
                where about_id = m.contract_id and subject = 'certificate' and day = m.month
            ) c
            where m.paid <> coalesce(l.amount, 0) + c.amount
            order by m.month, m.contract_id
            """
        ) { row in
            try ChangeAfterClosing(
                organisationID: row["organisation_id"], contractID: row["contract_id"], month: Month(of: row["month"]),
                programme: row["programme"], certificate: row["certificate"], delivered: row["delivered"],
                billed: row["billed"], owed: row["paid"], corrections: row["corrections"])
        }
    }
}
