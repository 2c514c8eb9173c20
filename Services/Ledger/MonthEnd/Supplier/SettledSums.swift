import Foundation
import Postgres

/// Reads the open months of many schools from the sums that `PublishMealMonths` has settled, and from the few movements made since.
enum SettledSums {
    /// Returns further `union all` branches of `ServedMeals`' sums for a row `place`. They do not say which budget pays.
    ///
    /// Every month that gains a movement is summed again. So a month's unsettled movements were made around its own last count, or
    /// after the school's latest settled moment, and only these two periods are read.
    static var ofOpenMonths: SQL {
        let open: SQL = "t.school_id = place.id and t.month >= place.counted"
        let isSettled: SQL = #"t.settled_until is not null and (not place."hasHolder" or t.subsidies_until = t.settled_until)"#
        let latest: SQL = "coalesce((select max(t.settled_until) from told_month t where \(open)), place.counted - 2)"
        return """
            union all
            select t.month, s.day, null, s.amount, case when s."categoryID" is null then 0 else s.amount end, 0, 0
            from told_month t, jsonb_to_recordset(t.settled_sums) s (day date, "categoryID" uuid, amount bigint)
            where \(open) and \(isSettled)
            union all
            select t.month, s.key::date, null, 0, 0, s.value::bigint, 0
            from told_month t, jsonb_each_text(t.settled_subsidies) s where \(open) and t.subsidies_until = t.settled_until
            union all
            select l.month, l.day, null, l.amount, l.budget, l.subsidised, 0 from (
                select t.month, t.month, case when \(isSettled) then t.settled_until else t.month - 2 end,
                    least(t.until + make_interval(secs => \(PublishMealMonths.settling)), \(latest))
                from told_month t where \(open)
                union all
                select place.counted, 'infinity', \(latest), 'infinity'
            ) period (first_month, last_month, since, until)
            cross join lateral (
                select month, day, amount, budget, subsidised from meal_line
                where supplier_id = place.supplier and made_at >= period.since and made_at < period.until
                    and month between period.first_month and period.last_month offset 0
            ) l
            union all
            select month, day, null, 0, 0, 0, amount from cash_share where school_id = place.id and month >= place.counted
            union all
            select month, day, null, \(CashSales.signedAmount), 0, 0, \(CashSales.signedAmount) from cash_movement
            where school_id = place.id and month >= place.counted
            """
    }
}
