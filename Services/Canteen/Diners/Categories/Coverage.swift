import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Which categories pay for a child's meals on a day at a school (SM-3).
struct Coverage: Sendable, Equatable {
    struct Category: Sendable, Equatable {
        let id: UUID
        let meals: [MealKind]
        let rate: Money
        var isByGrade = false
        var budget: MealBudget?
        /// How much the category has paid for the child that day, by Ledger's latest events.
        let paid: Money

        /// Whether it pays before the others: one by grade does, until it has paid something that day.
        var isFirst: Bool { isByGrade && paid <= .zero }
    }

    /// What a till needs of a category to estimate the price; the estimate is only shown and decides nothing.
    ///
    /// The title is left out, so that people in the queue do not see it.
    struct Offer: Encodable, Sendable, Equatable {
        let meals: [String]
        /// The kopecks left of the day's rate.
        let left: Int64
        /// Whether it pays before the others.
        let first: Bool
    }

    let school: UUID
    let grade: Int
    /// The child's categories, in the order that decides between two that can pay the same amount.
    ///
    /// Those by grade come first, then those with fewer meals, so that the other one remains for the next meal.
    var categories: [Category]

    var offers: [Offer] {
        categories.map { Offer(meals: $0.meals.map(\.rawValue), left: max(.zero, $0.rate - $0.paid).kopecks, first: $0.isFirst) }
    }

    /// Returns what a charge asks the budget to pay: one portion of each covered meal, in the order of the day.
    ///
    /// - Parameter seconds: the meals sold only as second portions, which the budget does not cover.
    func benefit(for portions: [SoldPortions], but seconds: Set<MealKind> = []) -> MealBenefit? {
        let covered = MealKind.allCases.filter { !seconds.contains($0) }.compactMap { meal -> CoveredPortion? in
            let covers = categories.filter { $0.meals.contains(meal) }
                .map { MealCover(categoryID: $0.id, rate: $0.rate, isByGrade: $0.isByGrade ? true : nil, budget: $0.budget) }
            guard !covers.isEmpty, let price = portions.filter({ $0.meal == meal.rawValue }).map(\.price).max() else { return nil }
            return CoveredPortion(meal: meal.rawValue, price: price, covers: covers)
        }
        return covered.isEmpty ? nil : MealBenefit(schoolID: school, grade: grade, portions: covered)
    }

    /// Returns, in one query, the coverage of each of these children who has a category that pays for meals.
    static func of(_ children: [UUID], at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [UUID: Coverage] {
        try read(rows(of: children, at: school, on: day), at: school, in: transaction)
    }

    /// Returns what a child keeps at a school on the day on which he moved or left; nil on any other day.
    ///
    /// He may have eaten there before the order was entered.
    static func ofLeaver(
        _ child: UUID, at school: UUID, on day: Day, in transaction: borrowing Transaction
    ) throws -> Coverage? {
        let stays: [ClassStay] = try Directory.stays(ofPupils: [child], in: transaction)
        guard !stays.contains(where: { $0.schoolID == school && $0.includes(day) }) else { return nil }
        let endedWithStay: SQL = """
            e.until_on = \(day - 1) and coalesce(c.valid_until >= \(day), true)
                and not exists (select from meal_entitlement where id = e.entitlement_id and valid_until < \(day))
            """
        return try read(rows(of: [child], at: school, on: day, among: "entitled", held: endedWithStay), at: school, in: transaction)[child]
    }

    /// Returns the query with a row for each category of each child, in their order.
    ///
    /// - Parameter held: the condition on a row `e` of `entitled` and its category `c`.
    static func rows(of children: [UUID], at school: UUID, on day: Day, among entitled: SQL? = nil, held: SQL = "true") -> SQL {
        """
        select e.person_id, e.grade, c.id, rate.meals, e.kind = 'grade' as is_by_grade, rate.amount_kopecks as rate, rate.budget,
            (select coalesce(sum(p.amount_kopecks), 0)::bigint from budget_part p
                where p.person_id = e.person_id and p.day = \(day) and p.category_id = c.id) as paid
        from \(entitled ?? EntitledAtMeals.rows(of: children, on: day)) e
        join meal_category c on c.id = e.category_id
        cross join lateral \(EntitledAtMeals.rate(of: "c.id", on: "\(day)")) rate
        where e.person_id = any(\(children)) and e.school_id = \(school) and e.kind <> 'home' and \(held)
            and e.grade between rate.grade_from and rate.grade_to
        order by e.kind <> 'grade', cardinality(rate.meals), c.id
        """
    }

    func joined(with later: Coverage) -> Coverage { Coverage(school: school, grade: grade, categories: categories + later.categories) }

    private static func read(_ query: SQL, at school: UUID, in transaction: borrowing Transaction) throws -> [UUID: Coverage] {
        let found: [(UUID, Coverage)] = try transaction.records(query) { row in
            try (row["person_id", as: UUID.self], Coverage(row: row, at: school))
        }
        return Dictionary(found) { $0.joined(with: $1) }
    }

    static func of(_ child: UUID, at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Coverage? {
        try of([child], at: school, on: day, in: transaction)[child]
    }
}

extension Coverage {
    /// Reads the one category in a row of `rows(of:at:on:)`.
    init(row: DatabaseRow, at school: UUID) throws {
        let category: Category = try Category(
            id: row["id"], meals: row["meals", as: [String].self].compactMap(MealKind.init), rate: row["rate"],
            isByGrade: row["is_by_grade"], budget: MealBudget(rawValue: row["budget"]), paid: row["paid"])
        try self.init(school: school, grade: row["grade"], categories: [category])
    }
}

/// The portions and the budget's benefit that a sale's charge sends to Ledger.
///
/// They are stored with the sale, so a charge that is sent again is identical.
struct SoldMeals: Sendable, Equatable {
    /// The portions of meals sold; nil for a sale of buffet goods only.
    var portions: [SoldPortions]?
    var benefit: MealBenefit?

    var storedPortions: JSON<[SoldPortions]>? { portions.map { JSON($0) } }
    var storedBenefit: JSON<MealBenefit>? { benefit.map { JSON($0) } }

    static func of(_ sale: UUID, in transaction: borrowing Transaction) throws -> SoldMeals {
        let stored = try transaction.first(
            "select portions, benefit from sale where id = \(sale)", as: JSON<[SoldPortions]>?.self, JSON<MealBenefit>?.self)
        return SoldMeals(portions: stored?.0?.value, benefit: stored?.1?.value)
    }
}
