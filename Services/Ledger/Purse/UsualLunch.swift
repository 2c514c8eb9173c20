import Foundation
import Kernel
import Postgres

extension Transaction {
    /// The usual lunches of several accounts, in one statement; of those that have one.
    func usualLunches(of accountIDs: [UUID]) throws -> [UUID: Money] {
        let rows = try rows(
            """
            select asked.id, (
                select avg(lunch.amount)::bigint from (
                    select latest.amount from (
                        \(latestCharges(of: "asked.id"))
                    ) latest
                    where latest.purchase = 'collective' and latest.amount > 0 order by latest.decided_at desc limit 5
                ) lunch
            ) from unnest(\(accountIDs)) as asked(id)
            """, as: UUID.self, Money?.self)
        return Dictionary(rows.compactMap { id, lunch in lunch.map { (id, $0) } }, uniquingKeysWith: { first, _ in first })
    }

    /// What the latest lunches by the class's request cost beyond the budget's part, on average: it tells how long the money lasts.
    ///
    /// Looked for among the latest purchases only: who has long eaten no lunch has no usual one.
    func usualLunch(of accountID: UUID) throws -> Money? { try usualLunchAndSubsidies(of: accountID).lunch }

    /// The usual lunch, and whether there ever was a subsidy.
    func usualLunchAndSubsidies(of accountID: UUID) throws -> (lunch: Money?, hasSubsidies: Bool) {
        try first(
            """
            select (
                select avg(lunch.amount)::bigint from (
                    select latest.amount from (
                        \(latestCharges(of: "\(accountID)"))
                    ) latest
                    where latest.purchase = 'collective' and latest.amount > 0 order by latest.decided_at desc limit 5
                ) lunch
            ), exists (select from subsidy where meals_id = \(accountID))
            """, as: Money?.self, Bool.self
        ) ?? (nil, false)
    }

    /// The latest 60 that stand, each kind through an index of its own: paid with own money alone, and with subsidies.
    private func latestCharges(of account: SQL) -> SQL {
        """
        select * from (
            (select amount, purchase, decided_at from charge
                where account_id = \(account) and payee_id is not null and state = 'posted' order by position desc limit 60)
            union all
            (select amount - budget, purchase, decided_at from charge
                where account_id = \(account) and payee_id is null and state = 'posted' order by decided_at desc limit 60)
        ) charges order by decided_at desc limit 60
        """
    }
}
