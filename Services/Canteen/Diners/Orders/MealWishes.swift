import Directory
import Foundation
import Kernel
import Postgres

/// Which of the stored orders and cancellations count on a day.
///
/// A family's word counts while its giver has rights. When it lapses, the word that it replaced counts again. A class's request for
/// a pupil who was only expected in that class counts while he has a stay there. A move to another shift may end a class's request.
enum MealWishes {
    private static let columns: SQL =
        "person_id, school_id, meal, side, from_on, is_standing, is_wanted, said_by, said_at, was_free, free_counts_from, says_he_comes"

    /// Sorts the rows `w` of one child, school, meal and side so that the deciding one comes first.
    static let precedence: SQL = "w.from_on desc, w.is_replaced, case when w.is_replaced then w.said_at end desc, w.is_standing"

    /// Returns a subquery with the stored words about these children, for `counts(on:)` and `precedence`.
    static func rows(of children: [UUID]) -> SQL {
        """
        (select \(columns), false as is_replaced, null::uuid as replaced_by, prepared_for from meal_wish m
        where person_id = any(\(children)) and not is_dormant and (prepared_for is null or prepared_in is not null or exists (
            select from \(Directory.allStays) s where s.person_id = m.person_id and s.class_id = m.prepared_for offset 0))
        union all
        select \(columns), true, replaced_by, null::uuid from replaced_wish where person_id = any(\(children)))
        """
    }

    /// Returns the condition that the row `w` has not lapsed on a day, and is not replaced by one that counts.
    static func counts(on day: SQL) -> SQL { "(\(holdsByRights(on: day)) and not \(OtherShift.hasEndedOrder(on: day)))" }

    /// Returns the part of `counts(on:)` that depends on the givers' rights.
    static func holdsByRights(on day: SQL) -> SQL {
        """
        (not \(hasLapsed("w.said_by", on: day)) and (w.replaced_by is null or \(hasLapsed("w.replaced_by", on: day))))
        """
    }

    /// Returns the condition that a person's words do not count on a day for the child and the side of the row `w`.
    static func hasLapsed(_ giver: SQL, on day: SQL) -> SQL {
        """
        (w.side = 'family' and exists (
            select from lapsed_giver l
            where l.person_id = w.person_id and l.giver_id = \(giver) and l.from_on <= \(day) and coalesce(l.until_on >= \(day), true)
            offset 0))
        """
    }

    /// Keeps the words that a person is about to replace at a school, if they are another relative's or another school's.
    ///
    /// - Parameter condition: This chooses the rows `w` by the columns of the primary key of `meal_wish`.
    static func keepReplaced(where condition: SQL, at school: UUID, by person: UUID, in tx: borrowing Transaction) throws {
        try tx.pipeline([
            "update replaced_wish w set replaced_by = \(person) where \(condition) and w.school_id = \(school)",
            """
            insert into replaced_wish (\(columns), replaced_by)
            select \(columns), case when w.school_id = \(school) then \(person)::uuid end from meal_wish w
            where \(condition) and not w.is_dormant and (w.school_id <> \(school) or w.side = 'family' and w.said_by <> \(person))
            order by person_id, meal, is_standing
            on conflict (person_id, meal, side, is_standing, from_on, school_id, said_by) do update set is_wanted = excluded.is_wanted,
                said_at = excluded.said_at, was_free = excluded.was_free, free_counts_from = excluded.free_counts_from,
                replaced_by = excluded.replaced_by, says_he_comes = excluded.says_he_comes
            """,
        ])
    }
}
