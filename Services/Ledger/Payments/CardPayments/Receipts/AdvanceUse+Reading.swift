import Foundation
import Kernel
import Postgres

extension AdvanceUse {
    /// Reads an account from the oldest of these card payments on.
    init(since payments: [UUID], on account: Account, in tx: borrowing Transaction) throws {
        let lines: [(line: Line, before: Money)] = try tx.records(
            """
            select l.id, l.purchase, l.moved, l.made_at, (l.balance - l.moved)::bigint as before,
                coalesce(l.returns, case when l.method = 'bankCard' then (
                    select t.returns from chargeback_reversal u join transfer t on t.id = u.return_id where u.transfer_id = l.id) end,
                    case when l.kind = 'correction' then (
                        select t.id from top_up_part x join transfer t on t.id = x.top_up_id
                        where x.transfer_id = l.id and t.account_id = l.line_of) end
                ) as returns,
                case when l.purchase = 'service' then coalesce(l.refunds, l.id) end as charge_id,
                case when l.purchase = 'service' then (select d.first_on from service_due d where d.id = l.sale_id) end as first_on,
                coalesce((select c.subject = 'meal' from correction c where c.id = l.id), false) as is_recount
            from account_line l
            where l.line_of = \(account.id) and l.position >= (
                select min(e.position) from entry e
                where e.transfer_id = any(\(payments.map(CardPayment.transferID(of:)))) and e.account_id = \(account.id))
            order by l.position
            """
        ) { row in
            let kind: Line.Kind
            if let topUp = try row["returns", as: UUID?.self] {
                kind = .returned(topUp)
            } else if let purchase = try row["purchase", as: String?.self] {
                kind = purchase == Purchase.service.rawValue ? .service : .meals
            } else {
                kind = try row["is_recount", as: Bool.self] ? .meals : .other
            }
            let line = try Line(
                id: row["id"], kind: kind, moved: row["moved"], madeAt: row["made_at"], charge: row["charge_id"],
                beginsAt: row["first_on", as: Day?.self].map { account.zone.start(of: $0) })
            return (line, try row["before"])
        }
        self.init(opening: lines.first?.before ?? .zero, lines: lines.map(\.line))
    }
}
