import Directory
import Foundation
import Postgres

/// Notes whose coming meals may have changed, for `PublishComingMeals`.
enum StaleOrders {
    /// Wakes the job in this process.
    static let noted: CommitSignal = CommitSignal()

    /// Notes pupils whose orders, absences, rights or places have changed. Their meals are published right after the commit.
    static func note(pupils: [UUID], in tx: borrowing Transaction) throws {
        try tx.executeLater(noting("p.person_id = any(\(pupils))"))
        tx.afterCommit(noted)
    }

    /// Notes a school whose prices, rations, rates or days have changed. It waits for the job's next round, so a week's menus count once.
    static func note(school: UUID, in tx: borrowing Transaction) throws {
        try tx.executeLater("insert into stale_order (school_id) values (\(school))")
    }

    /// Notes the pupils of one school that is due, and the school itself again for three to nine hours later.
    ///
    /// That repeat brings further days into view, and finds the changes that nobody notes, such as a change of year.
    static func spreadOneSchool(in tx: borrowing Transaction) throws {
        let due: [UUID] = try tx.rows(
            """
            delete from stale_order where person_id is null and school_id = (
                select school_id from stale_order where person_id is null and due_at <= now() order by due_at limit 1)
            returning school_id
            """, as: UUID.self)
        guard let school = due.first else { return }
        try tx.pipeline([
            noting("p.school_id = \(school)"),
            "insert into stale_order (school_id, due_at) values (\(school), now() + (3 + 6 * random()) * interval '1 hour')",
        ])
        tx.afterCommit(noted)
    }

    /// A pupil for whom nothing was ever ordered is left out.
    private static func noting(_ pupils: SQL) -> SQL {
        """
        insert into stale_order (school_id, person_id)
        select p.school_id, p.person_id from \(Directory.pupilsWithZones) p
        where \(pupils) and (exists (select from meal_wish w where w.person_id = p.person_id offset 0)
            or exists (select from coming_meals c where c.person_id = p.person_id offset 0))
        """
    }
}
