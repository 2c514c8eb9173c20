import Directory
import Foundation
import Kernel
import Postgres

/// The rows of the view `entitled` by which meals are served: a day that has begun keeps the categories of the class where it began.
enum EntitledAtMeals {
    /// Returns a subquery with the columns of `entitled` and one row for each category that holds for these children on a day.
    static func rows(of children: [UUID], on day: Day) -> SQL {
        let finishing: SQL = """
            (select p.*, \(day)::date as day from \(Directory.places(of: "any(\(children))", on: "\(day)")) p where p.is_finishing)
            """
        return """
            (select * from entitled e where e.person_id = any(\(children)) and \(day) between e.from_on and e.until_on and not exists (
                select from \(Directory.places(of: "e.person_id", on: "\(day)")) p
                where p.is_finishing and p.school_id = e.school_id offset 0)
            union all \(of(finishing)))
            """
    }

    /// Returns a subquery of the row of `dated_rate` that holds for a category on a day; it is empty before the first rate.
    static func rate(of category: SQL, on day: SQL) -> SQL {
        "(select * from dated_rate r where r.category_id = \(category) and r.from_on <= \(day) order by r.from_on desc limit 1)"
    }

    /// Returns a query with the columns of `entitled`, whose rows each hold on one day.
    ///
    /// It applies the view's rules to the places that pupils finish, which the view cannot read.
    ///
    /// - Parameter places: a subquery with `person_id, school_id, class_id, day`.
    static func of(_ places: SQL) -> SQL {
        """
        select b.person_id, b.school_id, b.class_id, home.grade, category.id as category_id, category.kind, held.id as entitlement_id,
            b.day as from_on, b.day as until_on, category.title as category_title, category.meals as category_meals
        from \(places) b
        cross join lateral (select grade from stay_with_grade where class_id = b.class_id limit 1) home
        cross join lateral (
            select c.id, c.kind, c.title, rate.meals from meal_category c
            cross join lateral \(rate(of: "c.id", on: "b.day")) rate
            where c.school_id = b.school_id and not c.ended and home.grade between rate.grade_from and rate.grade_to
                and coalesce(c.valid_until >= b.day, true) offset 0
        ) category
        cross join lateral (
            select null::uuid as id where category.kind = 'grade'
            union all
            select d.id from meal_entitlement d
            where category.kind <> 'grade' and d.person_id = b.person_id and d.category_id = category.id and not d.ended
                and d.valid_from <= b.day and coalesce(d.valid_until >= b.day, true)
        ) held
        """
    }
}
