import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Flags the accounts whose past charges an order or a period at home contradicts, so that the list finds them in closed months too.
enum WhenPlacesChange {
    /// A lateral subquery of the unrefunded charges for meals of the account `m`, with the meal's `day`.
    private static func meals(since first: SQL) -> SQL {
        """
        (select * from (
            select id, payee_id, portions, budget, amount, refunded, state, coalesce(sold_at, decided_at) as sold_at,
                coalesce(meal_on, business_on) as day
            from charge where account_id = m.id and payee_id is not null and decided_at >= \(first) - 2
            union all
            select id, payee_id, portions, budget, amount, refunded, state, coalesce(sold_at, decided_at), coalesce(meal_on, business_on)
            from charge where account_id = m.id and payee_id is null and decided_at >= \(first) - 2
        ) own where day >= \(first) and state = 'posted' and refunded < amount and (portions is not null or budget > 0) offset 0)
        """
    }

    /// Follows a change of these pupils' stays.
    static func follow(pupils: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let oldest: SQL = "\(Recount.firstDay(today: SchoolZone.moscow.day(of: now) - 1))::date"
        // Only a pupil with a stay that began or ended within the reach can have a meal outside his stays.
        let found: [(UUID, UUID, Day)] = try tx.rows(
            """
            with m as materialized (select id, person_id from meals_account where person_id = any(\(pupils)))
            select served.school_id, m.id, min(k.day)
            from (
                select * from m where exists (
                    select from \(Directory.allStays) s
                    where s.person_id = m.person_id and (s.from_on > \(oldest) or s.until_on is not null) offset 0)
                offset 0
            ) m
            cross join lateral \(meals(since: oldest)) k
            cross join lateral (
                select school_id from account where id = coalesce(k.payee_id, (
                    select account_id from entry where transfer_id = k.id and position is null and amount > 0 limit 1))
                offset 0
            ) served
            left join lateral (
                select grade from stay_with_grade s
                where s.person_id = m.person_id and s.school_id = served.school_id
                    and coalesce(s.from_on <= k.day, true) and coalesce(s.until_on >= k.day, true)
                limit 1
            ) stay on true
            where stay.grade is null or exists (select from budget_part p where p.charge_id = k.id and p.grade <> stay.grade offset 0)
            group by served.school_id, m.id
            union all
            select d.school_id, m.id, min(d.day) from m cross join lateral (
                select school_id, day from meal_decision where account_id = m.id and day >= \(oldest) and cause = 'order' offset 0
            ) d group by d.school_id, m.id
            """, as: UUID.self, UUID.self, Day.self)
        for (school, own) in Dictionary(grouping: found, by: \.0).sorted(by: { $0.key < $1.key }) {
            let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
            try WhenRightsChange.note(
                .accounts(Dictionary(own.map { ($0.1, $0.2) }, uniquingKeysWith: min)), at: school, today: today, in: tx)
        }
    }

    /// Follows the classes' meals that were charged since a moment, which contradict even a period at home that was known before.
    static func follow(classMealsAt school: UUID, since moment: Date, today: Day, in tx: borrowing Transaction) throws {
        let periods: [HomePeriod] = try Directory.schoolDays(of: school, in: tx).homePeriods.filter(\.keepsAtHome)
        guard !periods.isEmpty else { return }
        let found: [(UUID, Day)] = try tx.rows(
            """
            select l.account_id, min(l.day) from meal_line l
            join unnest(\(periods.map(\.first))::date[], \(periods.map(\.last))::date[],
                \(periods.map { $0.pupilID.map { Account.id(of: $0) } })::uuid[]) p (first_day, last_day, account_id)
                on l.day between p.first_day and p.last_day and coalesce(p.account_id = l.account_id, true)
            where l.supplier_id = \(OrganisationAccount.supplier.id(of: school)) and l.made_at >= \(moment) and l.kind = 'charge'
                and l.purchase = \(Purchase.collective.rawValue) and l.portions is not null
            group by l.account_id
            """, as: UUID.self, Day.self)
        guard !found.isEmpty else { return }
        try WhenRightsChange.note(.accounts(Dictionary(found, uniquingKeysWith: min)), at: school, today: today, in: tx)
    }

    /// Follows a change of these schools' calendars.
    static func follow(calendarsOf schools: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        for school in schools.sorted() {
            let zone: SchoolZone = try Directory.zone(of: school, in: tx)
            let today: Day = zone.day(of: now)
            let oldest: Day = Recount.firstDay(today: today)
            // The calendar may arrive after charges that were made when Journal had the period already.
            try follow(classMealsAt: school, since: now - 86_400, today: today, in: tx)
            // A decision that the family pays lapses when its period is withdrawn or shortened.
            var found: [(UUID, Day)] = try tx.rows(
                """
                select account_id, min(day) from meal_decision
                where school_id = \(school) and made_at >= \(zone.start(of: oldest)) and choice = 'family' and cause like 'home %'
                group by account_id
                """, as: UUID.self, Day.self)
            for period in try Directory.schoolDays(of: school, in: tx).homePeriods where period.last >= oldest {
                guard let entered = period.changedAt, period.contradictsMeals(soldAt: zone.start(of: period.first)) else { continue }
                let who: SQL = if let pupil = period.pupilID { "person_id = \(pupil)" } else { "class_id = any(\(period.classIDs))" }
                found += try tx.rows(
                    """
                    select m.id, min(k.day) from meals_account m cross join lateral \(meals(since: "\(max(period.first, oldest))::date")) k
                    where m.person_id = any(array(select person_id from \(Directory.allStays) s where school_id = \(school) and \(who)))
                        and k.day <= \(period.last) and k.sold_at < \(entered)
                        and not exists (
                            select from meal_decision d
                            where d.account_id = m.id and d.day = k.day and d.cause = \(ContradictionCause.home(period).key)
                                and d.choice <> 'uneaten' offset 0)
                    group by m.id
                    """, as: UUID.self, Day.self)
            }
            guard !found.isEmpty else { continue }
            try WhenRightsChange.note(.accounts(Dictionary(found, uniquingKeysWith: min)), at: school, today: today, in: tx)
        }
    }
}
