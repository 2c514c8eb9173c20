import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What an account's money will go to: the canteen, judged by the orders and the latest purchases, and the dues that wait for it.
struct AccountOutlook: Sendable {
    var diner: MoneyForecast.Diner = MoneyForecast.Diner()
    var dues: [UnpaidDue] = []
    /// Whether there ever was a subsidy.
    var hasSubsidies = false
    /// The payers whose automatic top-up waits for their yes.
    var pausedPayers: [UUID] = []
}

extension Account {
    /// How long its money lasts, after its dues; nil where the family pays nothing or the account is closed.
    func forecast(by outlook: AccountOutlook) -> MoneyForecast? {
        guard isOpen else { return nil }
        return MoneyForecast(free: free, dues: outlook.dues, of: outlook.diner, today: today)
    }
}

extension Transaction {
    func outlook(of accountID: UUID, on today: Day) throws -> AccountOutlook {
        try outlooks(of: [accountID], on: today)[accountID] ?? AccountOutlook()
    }

    /// The outlooks of several accounts, in one statement and one for each school's calendar.
    func outlooks(of accountIDs: [UUID], on today: Day) throws -> [UUID: AccountOutlook] {
        let rows: [OutlookRow] = try records(
            """
            select m.id, m.person_id, m.school_id, p.class_id, \(latestPurchases(of: "m.id", on: today)) as sales,
                \(UnpaidDues.list(of: "m.id")) as dues, \(ComingBenefit.list) as benefits,
                coalesce((select periods from coming_meals where person_id = m.person_id), '[]') as orders,
                array(select by_id from auto_top_up where account_id = m.id and state = 'paused' and suspended_until is null) as paused_payers,
                (select true from subsidy where meals_id = m.id limit 1) is not null as has_subsidies
            from unnest(\(accountIDs)) as asked (id)
            cross join lateral (select id, person_id, school_id from meals_account where id = asked.id offset 0) m
            left join lateral (select * from \(Directory.pupilsInClasses) pupil where pupil.person_id = m.person_id offset 0) p on true
            """, as: OutlookRow.self)
        var outlooks: [UUID: AccountOutlook] = [:]
        for row in rows {
            let diner: MoneyForecast.Diner = try MoneyForecast.Diner(
                pupil: row.personID, of: row.classID, at: row.schoolID, orders: row.orders, today: today, in: self
            ) { ComingBenefit.reprice(row.sales, by: row.benefits, on: $0) }
            outlooks[row.id] = AccountOutlook(
                diner: diner, dues: row.dues.filter { $0.isOwed(on: today) }, hasSubsidies: row.hasSubsidies,
                pausedPayers: row.pausedPayers)
        }
        return outlooks
    }

    /// A JSON list of the canteen's among the latest charges that stand, since the pupil `m` came to his present school.
    ///
    /// Each kind is found through an index of its own: paid with own money alone, and with the budget or subsidies.
    private func latestPurchases(of account: SQL, on today: Day) -> SQL {
        // Before the forecast's horizon in every zone.
        let since: Date = SchoolZone.moscow.start(of: today - MoneyForecast.horizon - 1)
        let columns: SQL = "id, coalesce(meal_on, business_on) as day, amount, refunded, budget, subsidised, purchase, portions"
        return """
            (select coalesce(jsonb_agg(jsonb_build_object(
                'id', id, 'day', day, 'amount', amount, 'budget', coalesce(budget, 0), 'subsidised', subsidised, 'portions', portions,
                'isReturned', refunded = amount, 'isClassMeal', purchase = 'collective', 'refunded', case when refunded = 0 then 0 else (
                    select coalesce(sum(e.amount), 0) from transfer t
                    cross join lateral (select amount from entry where transfer_id = t.id and account_id = \(account) offset 0) e
                    where t.refunds = latest.id) end)), '[]')
            from (
                (select \(columns) from charge
                    where account_id = \(account) and payee_id is not null and state = 'posted'
                        and position > (select \(EarlierPlace.ofCharges(of: account, before: since)))
                    order by position desc limit 60)
                union all
                (select \(columns) from charge
                    where account_id = \(account) and payee_id is null and state = 'posted' and decided_at >= \(since)
                    order by decided_at desc limit 60)
            ) latest
            where purchase in ('collective', 'personal') and day > (
                select coalesce(max(stay.until_on), '-infinity') from \(Directory.allStays) stay
                where stay.person_id = m.person_id and stay.school_id <> m.school_id and stay.until_on < \(today)))
            """
    }
}

private struct OutlookRow: Record {
    let id: UUID
    let personID: UUID
    let schoolID: UUID
    let classID: UUID?
    let sales: [ComingBenefit.Sale]
    let orders: [OrderedMeals]
    let dues: [UnpaidDue]
    let benefits: [ComingBenefit]
    let hasSubsidies: Bool
    let pausedPayers: [UUID]

    init(row: DatabaseRow) throws {
        id = try row["id"]
        personID = try row["person_id"]
        schoolID = try row["school_id"]
        classID = try row["class_id"]
        sales = try row["sales", as: JSON<[ComingBenefit.Sale]>.self].value
        orders = try row["orders", as: JSON<[OrderedMeals]>.self].value
        dues = try row["dues", as: JSON<[UnpaidDue]>.self].value
        benefits = try row["benefits", as: JSON<[ComingBenefit]>.self].value
        hasSubsidies = try row["has_subsidies"]
        pausedPayers = try row["paused_payers"]
    }
}
