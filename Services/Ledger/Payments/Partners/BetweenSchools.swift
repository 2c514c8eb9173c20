import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A day's money that one school's statement has brought for pupils of another, such as those who have moved.
///
/// It is booked at the pupil's school and lies in the other's bank, so both accountants are told.
struct BetweenSchools: Encodable, Sendable, Equatable {
    /// Above zero where this school's bank has the other's money.
    let amount: Money
    let text: String

    /// Returns what was credited in a period, the latest day first.
    static func all(
        of school: UUID, from: Date, until: Date, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [BetweenSchools] {
        let isOfStatement: SQL = """
            s.partner_id = p.partner_id and s.number = p.number and s.brought_at <= p.received_at
                and not exists (select from partner_cancel c where c.partner_id = p.partner_id and c.number = p.number)
            """
        let found: [(Day, UUID, Money)] = try tx.rows(
            """
            select day, other, sum(amount)::bigint from (
                select s.day, a.school_id as other, p.amount
                from statement_payment s join partner_payment p on \(isOfStatement)
                join entry e on e.transfer_id = p.transfer_id and e.position is null
                join account a on a.id = e.account_id
                where s.school_id = \(school) and p.received_at >= \(from) and p.received_at < \(until)
                union all
                select s.day, s.school_id, -p.amount
                from account a
                cross join lateral (
                    select id from organisation_line
                    where line_of = a.id and made_at >= \(from) and made_at < \(until) offset 0
                ) t
                join partner_payment p on p.transfer_id = t.id
                join statement_payment s on \(isOfStatement)
                where a.school_id = \(school) and a.person_id is null and a.kind in ('bankRegister', 'terminal')
            ) paid
            where other <> \(school) group by day, other, amount > 0 order by 1 desc, 2, 3
            """, as: Day.self, UUID.self, Money.self)
        var all: [BetweenSchools] = []
        for (day, other, amount) in found {
            let name: String = try Directory.school(other, in: tx)?.name ?? visit.tr("another school")
            let text: String =
                amount > .zero
                ? visit.tr(
                    "%@: %@ came by our statement for pupils of another school (%@), and stand in its settlement.",
                    visit.date(day), visit.money(amount), name)
                : visit.tr(
                    "%@: %@ for our pupils came by another school's statement (%@), and stand in our settlement.",
                    visit.date(day), visit.money(-amount), name)
            all.append(BetweenSchools(amount: amount, text: text))
        }
        return all
    }
}
