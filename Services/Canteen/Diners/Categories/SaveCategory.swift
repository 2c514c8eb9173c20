import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a category with its rates and publishes it; charges already made are not recalculated.
///
/// The caller must take `MealCategory.lock` before reading the category that it changes.
struct SaveCategory {
    enum Refused: Error, Equatable {
        /// Another category has this title; titles are unique because imports and rations refer to them.
        case titleTaken
        case noRate
        case endsBeforeItBegins
        /// The category cannot be deleted: it has paid for a meal, or a child has it.
        case isInUse
    }

    let category: MealCategory
    /// Whether it begins to follow a municipality's category. Then it is published even with the same terms, as its title is now theirs.
    var isBeingLinked: Bool = false

    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws {
        let all = try MealCategory.all(of: category.schoolID, in: transaction)
        var category = try Self.checked(category, among: all)
        let before = all.first { $0.id == category.id }
        if category.isDeleted, try Self.isInUse(category, in: transaction) { throw Refused.isInUse }
        guard before != category || isBeingLinked else { return }
        let id = category.id
        category.standing = category.terms(on: try Directory.zone(of: category.schoolID, in: transaction).day(of: Date()))
        let terms: MealTerms = category.standing
        let isVaried: Bool = category.rates.contains { $0.terms?.grades != terms.grades || $0.terms?.meals != terms.meals }
        category.version =
            try transaction.first(
                """
                insert into meal_category as known
                    (id, school_id, title, kind, grade_from, grade_to, meals, budget, valid_until, ended, is_varied)
                values (\(id), \(category.schoolID), \(category.title), \(category.kind.rawValue), \(terms.gradeFrom),
                    \(terms.gradeTo), \(terms.meals), \(terms.budget.rawValue), \(category.validUntil), \(category.isDeleted), \(isVaried))
                on conflict (id) do update set title = excluded.title, grade_from = excluded.grade_from, grade_to = excluded.grade_to,
                    meals = excluded.meals, budget = excluded.budget, valid_until = excluded.valid_until, ended = excluded.ended,
                    is_varied = excluded.is_varied, version = known.version + 1
                returning version
                """, as: Int64.self) ?? 1
        try transaction.execute("delete from meal_rate where category_id = \(id)")
        try transaction.execute(
            """
            insert into meal_rate (category_id, from_on, amount_kopecks, terms)
            select \(id), * from jsonb_to_recordset(\(JSON(category.rates))) rate ("from" date, amount bigint, terms jsonb)
            """)
        if let before, before.title != category.title {
            try Self.copyRations(from: before.title, to: category.title, at: category.schoolID, in: transaction)
        }
        for event in try MealCategory.events(of: [category], in: transaction) { try outbox.publish(event, in: transaction) }
        try StaleOrders.note(school: category.schoolID, in: transaction)
    }

    /// Gives a new title the rations that the kitchen chose under the old one, unless a subsidy of that title has its own.
    static func copyRations(from old: String, to new: String, at school: UUID, in transaction: borrowing Transaction) throws {
        let named: SQL = "school_id = \(school) and title = \(new)"
        let hasOwn: Bool? = try transaction.first(
            """
            select exists (select from known_subsidy where \(named) and not ended)
                and (exists (select from subsidy_ration where \(named)) or exists (select from former_subsidy_ration where \(named)))
            """, as: Bool.self)
        guard hasOwn != true else { return }
        try transaction.pipeline([
            "delete from subsidy_ration where \(named)",
            "delete from former_subsidy_ration where \(named)",
            """
            insert into subsidy_ration (school_id, title, ration, set_by, set_at)
            select school_id, \(new), ration, set_by, set_at from subsidy_ration where school_id = \(school) and title = \(old)
            on conflict do nothing
            """,
            """
            insert into former_subsidy_ration (school_id, title, until_on, is_one_day, ration)
            select school_id, \(new), until_on, is_one_day, ration from former_subsidy_ration
            where school_id = \(school) and title = \(old)
            on conflict do nothing
            """,
        ])
    }

    /// Returns a category with its rates in order, if it may stand among its owner's other categories.
    static func checked(_ category: MealCategory, among all: [MealCategory]) throws -> MealCategory {
        var category = category
        category.rates = category.rates.sorted { $0.from < $1.from }
            .map { MealRate(from: $0.from, amount: $0.amount, terms: $0.terms ?? category.standing) }
        guard let first = category.rates.first else { throw Refused.noRate }
        guard category.validUntil.map({ $0 >= first.from }) != false else { throw Refused.endsBeforeItBegins }
        guard !all.contains(where: { $0.id != category.id && $0.title.foldedLine == category.title.foldedLine }) else {
            throw Refused.titleTaken
        }
        return category
    }

    /// Whether the category has documents or has paid for a meal; then it can be given a last day, but not deleted.
    static func isInUse(_ category: MealCategory, in transaction: borrowing Transaction) throws -> Bool {
        try transaction.first(
            """
            select exists (select from meal_entitlement where category_id = \(category.id) and not ended)
                or exists (select from budget_part where school_id = \(category.schoolID) and category_id = \(category.id))
            """, as: Bool.self) ?? true
    }
}
