import Directory
import Foundation
import Kernel
import Postgres

/// The days on which the budget pays for one meal of a child, in whole or in part.
struct FreeDays: Sendable, Equatable {
    var terms: [ClosedRange<Day>] = []

    func contains(_ day: Day) -> Bool { terms.contains { $0.contains(day) } }

    /// Whether any day from `first` on and before `end` is free.
    func hasAny(from first: Day, before end: Day) -> Bool {
        first < end && terms.contains { $0.upperBound >= first && $0.lowerBound < end }
    }

    /// Returns a subquery with a row for each child, school and meal that is ever free; a `FreeDays` is read from it.
    ///
    /// It leaves out begun days, one of which an undone change of year leaves in the next grade.
    static func rows(of children: [UUID]) -> SQL {
        """
        (select e.person_id, e.school_id, m.meal,
            array_agg(e.from_on) as free_from, array_agg(e.until_on) as free_until
        from entitled e cross join unnest(e.category_meals) as m (meal)
        where e.person_id = any(\(children)) and e.kind <> 'home' group by e.person_id, e.school_id, m.meal)
        """
    }

    /// Returns whether the meal of the row `w` is free in the class where the child began a day; null if no order moved him that day.
    static func isFree(onBegunDay day: SQL) -> SQL {
        let place: SQL = "(select begun.person_id, begun.school_id, begun.class_id, \(day)::date as day)"
        return """
            (select exists (select from (\(EntitledAtMeals.of(place))) e where e.kind <> 'home' and w.meal = any(e.category_meals))
            from \(Directory.places(of: "w.person_id", on: day)) begun where begun.is_finishing and begun.school_id = w.school_id)
            """
    }
}

extension FreeDays: Record {
    init(row: DatabaseRow) throws {
        let firsts: [Day] = try row["free_from", as: [Day]?.self] ?? []
        let lasts: [Day] = try row["free_until", as: [Day]?.self] ?? []
        self.init(terms: zip(firsts, lasts).map { min($0, $1)...$1 })
    }
}
