import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The names on a month's documents, stored at its closing because they could change later.
struct MonthWording: Codable, Sendable, Equatable {
    struct Category: Codable, Sendable, Equatable {
        let id: UUID
        let title: String
        /// The budget of the category's last change. Reports take each part's own budget.
        let budget: MealBudget
    }

    let school: String
    let signers: MealSigners
    let categories: [Category]
    /// Whether the act has a column for each budget; nil for a month that was closed, and signed, with one for all.
    let isActBySource: Bool?
    /// Who held the parents' money; nil for a month that was signed as one act, with no holder and no quantities in its recounts.
    var holders: [HolderSetting]?
}

extension MonthWording {
    /// Reads the school's current name, signers and categories.
    init(of school: UUID, in transaction: borrowing Transaction) throws {
        self.school = try Directory.school(school, in: transaction)?.name ?? ""
        signers = try transaction.signers(of: school)
        isActBySource = true
        let all: SQL = "select id, title, budget from meal_category where school_id = \(school) order by id"
        categories = try transaction.records(all) { row in
            try Category(id: row["id"], title: row["title"], budget: MealBudget(stored: row["budget"]))
        }
    }
}

/// A month to which nothing is added any more (SM-12).
struct ClosedMealMonth: Sendable, Equatable {
    let closedAt: Date
    /// The day of closing in the school's time zone.
    let closedOn: Day
    let wording: MonthWording

    var signers: MealSigners { wording.signers }
}

extension Transaction {
    /// Returns a month's closing; nil while it is open.
    ///
    /// A month before the school's first meal was closed with the first one that had any.
    func closedMealMonth(_ month: Month, of school: UUID) throws -> ClosedMealMonth? {
        guard
            let (closedAt, kept) = try first(
                "select closed_at, wording from closed_month where school_id = \(school) and month >= \(month.first) order by month limit 1",
                as: Date.self, JSON<MonthWording>?.self)
        else { return nil }
        return try ClosedMealMonth(
            closedAt: closedAt, closedOn: Directory.zone(of: school, in: self).day(of: closedAt),
            wording: kept?.value ?? MonthWording(of: school, in: self))
    }
}
