import Directory
import Postgres

/// Which of a class's meal orders end when a pupil moves to a class of another shift.
///
/// A later shift misses the breakfasts, and an earlier one the meals after lunch. Each move is judged by the facts of its first
/// week, so later timetables and classmates' later orders do not change the result.
enum OtherShift {
    /// For how many days after its end the family's and the new class's pages tell of an order.
    static let daysOfNews: Int = 28

    /// Returns the condition that such a move has ended the row `w` of `meal_wish` by a day.
    static func hasEndedOrder(on day: SQL) -> SQL { "(\(endOfOrder(on: day)) is not null)" }

    /// Returns the day from which such a move has ended the row `w` of `meal_wish`; null if none has by `day`.
    static func endOfOrder(on day: SQL) -> SQL {
        // His old class cooks for him through the day of an order that takes effect at once or is dated back.
        """
        (case when w.side = 'class' and w.is_wanted and w.meal <> 'lunch' then (
            select max(moved.begins_on) from \(Directory.classChanges(of: "w.person_id", at: "w.school_id", seenOn: day)) moved
            cross join lateral (select moved.from_on + (\(day)::date - moved.from_on) % 7 as day) compared
            where case when moved.begins_on <= \(day) and \(isOfOldClass) then
                sign(\(shift(of: "moved.new_class")) - \(shift(of: "moved.old_class")))
                    = case when w.meal in ('breakfast', 'secondBreakfast') then 1 else -1 end
                and not \(isChangeOfYear) and not \(isUsualInNewClass) end
        ) end)
        """
    }

    /// Whether the order began before the move, or was given before it by the class that he leaves.
    private static let isOfOldClass: SQL = """
        (w.from_on < moved.begins_on or coalesce(w.prepared_for = moved.old_class, true) and moved.from_on > (w.said_at at time zone
            coalesce((select time_zone from \(Directory.pupilsWithZones) p where p.person_id = w.person_id), 'Europe/Moscow'))::date)
        """

    private static let isChangeOfYear: SQL = """
        (exists (select from year_change y where y.school_id = w.school_id and y.day = moved.from_on offset 0)
            or exists (
                select from \(Directory.comingPlaces) y
                where y.school_id = w.school_id and y.person_id = w.person_id and y.day = moved.from_on offset 0))
        """

    /// Whether most of the new class has a standing order for the meal: some schools serve a meal of that name in both shifts.
    private static let isUsualInNewClass: SQL = """
        (select count(*) filter (where latest.is_wanted) * 2 > count(*) from \(Directory.allStays) s
        left join lateral (
            select m.is_wanted from meal_wish m
            where m.person_id = s.person_id and m.meal = w.meal and m.side = 'class' and m.is_standing
                and m.from_on <= moved.from_on and m.school_id = w.school_id and not m.is_dormant
            order by m.from_on desc limit 1) latest on true
        where s.class_id = moved.new_class and \(DiningPlace.stayIncludes("moved.from_on - 1")))
        """

    /// Returns a class's shift on `compared.day`. The last rule that holds counts, unless it is made for a single day.
    private static func shift(of schoolClass: SQL) -> SQL {
        """
        coalesce((
            select (r.rule ->> 'shift')::integer
            from jsonb_array_elements(\(Directory.calendar(ofSchool: "w.school_id")) -> 'shifts') with ordinality as r (rule, place)
            where strpos(lower(r.rule ->> 'classIDs'), \(schoolClass)::text) > 0
                and coalesce((r.rule ->> 'first')::date <= compared.day, true) and coalesce((r.rule ->> 'last')::date >= compared.day, true)
                and coalesce(r.rule ->> 'first' <> r.rule ->> 'last', true)
                and coalesce(r.rule -> 'weekdays' @> to_jsonb(extract(isodow from compared.day)::integer), true)
            order by r.place desc limit 1), 1)
        """
    }
}
