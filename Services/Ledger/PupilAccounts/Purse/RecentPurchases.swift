import Foundation
import Kernel
import Postgres

extension Account {
    /// How long its money lasts; nil where the family has lately paid nothing.
    func forecast(by purchases: [MoneyForecast.Purchase]) -> MoneyForecast? {
        MoneyForecast(free: free, purchases: purchases, today: today)
    }
}

extension Transaction {
    /// The latest purchases of several accounts, in one statement.
    func recentPurchases(ofEach accountIDs: [UUID], on today: Day) throws -> [UUID: [MoneyForecast.Purchase]] {
        let rows: [(UUID, JSON<[MoneyForecast.Purchase]>)] = try rows(
            "select asked.id, \(latestPurchases(of: "asked.id", on: today)) from unnest(\(accountIDs)) as asked(id)",
            as: UUID.self, JSON<[MoneyForecast.Purchase]>.self)
        return Dictionary(rows.map { ($0.0, $0.1.value) }, uniquingKeysWith: { first, _ in first })
    }

    func recentPurchases(of accountID: UUID, on today: Day) throws -> [MoneyForecast.Purchase] {
        try recentPurchasesAndSubsidies(of: accountID, on: today).purchases
    }

    /// The latest purchases, and whether there ever was a subsidy.
    func recentPurchasesAndSubsidies(
        of accountID: UUID, on today: Day
    ) throws -> (purchases: [MoneyForecast.Purchase], hasSubsidies: Bool) {
        let row: (JSON<[MoneyForecast.Purchase]>, Bool)? = try first(
            """
            select \(latestPurchases(of: "\(accountID)", on: today)),
                exists (select from subsidy where meals_id = \(accountID))
            """, as: JSON<[MoneyForecast.Purchase]>.self, Bool.self)
        return (row?.0.value ?? [], row?.1 ?? false)
    }

    /// A JSON list of the canteen's among the latest charges that stand.
    ///
    /// Each kind is found through an index of its own: paid with own money alone, and with the budget or subsidies.
    private func latestPurchases(of account: SQL, on today: Day) -> SQL {
        // Before the forecast's horizon in every zone.
        let since: Date = SchoolZone.moscow.start(of: today - MoneyForecast.horizon - 1)
        return """
            (select coalesce(jsonb_agg(jsonb_build_object(
                'day', day, 'share', share, 'isClassMeal', purchase = 'collective')), '[]')
            from (
                (select coalesce(meal_on, business_on) as day, amount as share, purchase from charge
                    where account_id = \(account) and payee_id is not null and state = 'posted'
                        and position > (select \(EarlierPlace.ofCharges(of: account, before: since)))
                    order by position desc limit 60)
                union all
                (select coalesce(meal_on, business_on), amount - budget - subsidised, purchase from charge
                    where account_id = \(account) and payee_id is null and state = 'posted' and decided_at >= \(since)
                    order by decided_at desc limit 60)
            ) latest
            where purchase in ('collective', 'personal') and day is not null)
            """
    }
}
