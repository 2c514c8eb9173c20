import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What an account's money will go to: the canteen, judged by the latest purchases, and the dues that wait for it.
struct AccountOutlook: Sendable {
    /// The latest purchases, at what the family would pay for them on the next school day.
    var purchases: [MoneyForecast.Purchase] = []
    var dues: [UnpaidDue] = []
    /// Whether there ever was a subsidy.
    var hasSubsidies = false
    /// The payers whose automatic top-up waits for their yes.
    var pausedPayers: [UUID] = []
}

extension Account {
    /// How long its money lasts, after the dues that it is about to pay; nil where the family pays nothing or the account is closed.
    func forecast(by outlook: AccountOutlook) -> MoneyForecast? {
        guard isOpen else { return nil }
        return MoneyForecast(free: TopUpUse(of: .zero, on: self, dues: outlook.dues).left, purchases: outlook.purchases, today: today)
    }
}

extension Transaction {
    func outlook(of accountID: UUID, on today: Day) throws -> AccountOutlook {
        try outlooks(of: [accountID], on: today)[accountID] ?? AccountOutlook()
    }

    /// The outlooks of several accounts, in one statement unless free meals are about to begin or end.
    func outlooks(of accountIDs: [UUID], on today: Day) throws -> [UUID: AccountOutlook] {
        let rows: [OutlookRow] = try records(
            """
            select m.id, m.school_id, p.class_id, \(latestPurchases(of: "m.id", on: today)) as sales,
                \(UnpaidDues.list(of: "m.id")) as dues, \(ComingBenefit.list) as benefits,
                array(select by_id from auto_top_up where account_id = m.id and state = 'paused' and suspended_until is null) as paused_payers,
                (select true from subsidy where meals_id = m.id limit 1) is not null as has_subsidies
            from unnest(\(accountIDs)) as asked (id)
            cross join lateral (select id, person_id, school_id from meals_account where id = asked.id offset 0) m
            left join lateral (select * from \(Directory.pupilsInClasses) pupil where pupil.person_id = m.person_id offset 0) p on true
            """, as: OutlookRow.self)
        var outlooks: [UUID: AccountOutlook] = [:]
        for row in rows {
            var day: Day = today + 1
            if !row.sales.isEmpty, row.benefits.contains(where: { $0.changes(in: day...(day + MoneyForecast.horizon)) }) {
                let calendar: SchoolDays = try Directory.schoolDays(of: row.schoolID, in: self)
                day =
                    (day...(day + MoneyForecast.horizon)).first { coming in
                        row.classID.map { calendar.learningDay(coming, of: $0).isSchoolDay } ?? false
                    } ?? day
            }
            outlooks[row.id] = AccountOutlook(
                purchases: ComingBenefit.reprice(row.sales, by: row.benefits, on: day), dues: row.dues.filter { $0.isOwed(on: today) },
                hasSubsidies: row.hasSubsidies, pausedPayers: row.pausedPayers)
        }
        return outlooks
    }

    /// A JSON list of the canteen's among the latest charges that stand.
    ///
    /// Each kind is found through an index of its own: paid with own money alone, and with the budget or subsidies.
    private func latestPurchases(of account: SQL, on today: Day) -> SQL {
        // Before the forecast's horizon in every zone.
        let since: Date = SchoolZone.moscow.start(of: today - MoneyForecast.horizon - 1)
        let columns: SQL = "id, coalesce(meal_on, business_on) as day, amount, budget, subsidised, purchase, portions"
        return """
            (select coalesce(jsonb_agg(jsonb_build_object(
                'id', id, 'day', day, 'amount', amount, 'budget', coalesce(budget, 0), 'subsidised', subsidised, 'portions', portions,
                'isClassMeal', purchase = 'collective')), '[]')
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
            where purchase in ('collective', 'personal') and day is not null)
            """
    }
}

private struct OutlookRow: Record {
    let id: UUID
    let schoolID: UUID
    let classID: UUID?
    let sales: [ComingBenefit.Sale]
    let dues: [UnpaidDue]
    let benefits: [ComingBenefit]
    let hasSubsidies: Bool
    let pausedPayers: [UUID]

    init(row: DatabaseRow) throws {
        id = try row["id"]
        schoolID = try row["school_id"]
        classID = try row["class_id"]
        sales = try row["sales", as: JSON<[ComingBenefit.Sale]>.self].value
        dues = try row["dues", as: JSON<[UnpaidDue]>.self].value
        benefits = try row["benefits", as: JSON<[ComingBenefit]>.self].value
        hasSubsidies = try row["has_subsidies"]
        pausedPayers = try row["paused_payers"]
    }
}
