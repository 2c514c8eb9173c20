import Events
import Foundation
import Messaging
import Postgres

/// Canteen's categories of free meals and who has them, for the pages and for recounts. A charge names its rates itself.
enum KnownCategories {
    static func remember(_ heard: Received<MealCategoryChanged>, in transaction: borrowing Transaction) throws {
        let one = heard.event
        try transaction.execute(
            """
            insert into meal_category as known
                (id, school_id, version, title, kind, grade_from, grade_to, meals, budget, rates, valid_until, ended)
            values (\(one.categoryID), \(one.schoolID), \(heard.version), \(one.title), \(one.kind.rawValue),
                \(Int32(clamping: one.gradeFrom)), \(Int32(clamping: one.gradeTo)), \(one.meals), \(one.budget.rawValue),
                \(JSON(one.rates)), \(one.validUntil), \(one.ended))
            on conflict (id) do update set school_id = excluded.school_id, version = excluded.version, title = excluded.title,
                kind = excluded.kind, grade_from = excluded.grade_from, grade_to = excluded.grade_to, meals = excluded.meals,
                budget = excluded.budget, rates = excluded.rates, valid_until = excluded.valid_until, ended = excluded.ended
            where excluded.version \(VersionRule(for: [heard]).comparison) known.version
            """)
        // A title stays the municipality's whatever the version, because a closed month may keep it after a renaming.
        guard let town = one.titledBy else { return }
        try transaction.execute(
            "insert into town_category_title (municipality_id, title) values (\(town), \(one.title)) on conflict do nothing")
    }

    /// Stores a child's entitlement to a category. A deleted one is stored without its child.
    static func remember(_ heard: Received<MealEntitlementChanged>, in transaction: borrowing Transaction) throws {
        let one = heard.event
        try transaction.execute(
            """
            insert into meal_entitlement as known (id, category_id, school_id, person_id, valid_from, valid_until, ended, version)
            values (\(one.entitlementID), \(one.categoryID), \(one.schoolID), \(one.ended ? nil : one.personID as UUID?),
                \(one.validFrom), \(one.validUntil), \(one.ended), \(heard.version))
            on conflict (id) do update set category_id = excluded.category_id, school_id = excluded.school_id,
                person_id = excluded.person_id, valid_from = excluded.valid_from, valid_until = excluded.valid_until,
                ended = excluded.ended, version = excluded.version
            where excluded.version > known.version
            """)
    }
}
