import Events
import Foundation
import Messaging
import Postgres

extension NotifierHearings {
    /// Keeps what a category of free meals pays, without its title.
    static func remember(category heard: Received<MealCategoryChanged>, in tx: borrowing Transaction) throws {
        let category: MealCategoryChanged = heard.event
        try tx.execute(
            """
            insert into meal_category as known (id, school_id, kind, grade_from, grade_to, meals, rates, valid_until, ended, version)
            values (\(category.categoryID), \(category.schoolID), \(category.kind.rawValue), \(Int32(clamping: category.gradeFrom)),
                \(Int32(clamping: category.gradeTo)), \(category.meals), \(JSON(category.rates)), \(category.validUntil),
                \(category.ended), \(heard.version))
            on conflict (id) do update set school_id = excluded.school_id, kind = excluded.kind, grade_from = excluded.grade_from,
                grade_to = excluded.grade_to, meals = excluded.meals, rates = excluded.rates, valid_until = excluded.valid_until,
                ended = excluded.ended, version = excluded.version
            where excluded.version \(VersionRule(for: [heard]).comparison) known.version
            """)
    }

    /// Keeps the days on which a child has a category, and wakes his pages. A deleted right is stored without its child.
    static func remember(entitlement heard: Received<MealEntitlementChanged>, in tx: borrowing Transaction) throws {
        let right: MealEntitlementChanged = heard.event
        let child: UUID? = right.ended ? nil : right.personID
        try tx.execute(
            """
            insert into meal_entitlement as known (id, category_id, child_id, valid_from, valid_until, version)
            values (\(right.entitlementID), \(right.categoryID), \(child), \(right.validFrom), \(right.validUntil), \(heard.version))
            on conflict (id) do update set category_id = excluded.category_id, child_id = excluded.child_id,
                valid_from = excluded.valid_from, valid_until = excluded.valid_until, version = excluded.version
            where excluded.version > known.version
            """)
        if right.ended, let lastDay = right.validUntil {
            let warning: UUID = WhenSomethingHappens.warning(ofDocument: right.entitlementID, until: lastDay)
            try tx.execute("update notice set ended = true where id = \(warning)")
        }
        LiveFeed.touch([right.personID], in: tx)
    }
}
