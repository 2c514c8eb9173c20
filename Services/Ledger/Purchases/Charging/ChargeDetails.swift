import Events
import Foundation
import Kernel
import Postgres

/// The meal details of a charge command, in the JSON that the SQL function `decide_charges` reads.
struct ChargeDetails: Codable, Sendable {
    let mealDay: Day?
    let portions: [SoldPortions]?
    let benefit: MealBenefit?
    /// The account from which the benefit is paid.
    let budgetAccountID: UUID?
    /// The school that served it, whose supplier is paid; nil for the child's present one.
    let servedBy: UUID?

    init(_ charge: Charge) {
        (mealDay, portions, benefit) = (charge.mealDay, charge.portions, charge.benefit)
        budgetAccountID = charge.benefit.map { OrganisationAccount.municipality.id(of: $0.schoolID) }
        servedBy = charge.schoolID ?? charge.benefit?.schoolID
    }
}

extension Charge {
    var storedPortions: JSON<[SoldPortions]>? { portions.map { JSON($0) } }

    /// Whether the charge's benefit is valid: its portions fit within the amount, and each meal is named once.
    var hasPossibleBenefit: Bool {
        guard let portions = benefit?.portions else { return true }
        let sums = portions.map(\.price) + portions.flatMap(\.covers).map(\.rate)
        return portions.count <= 100 && sums.allSatisfy { $0 >= .zero && $0 <= .mostWritten } && portions.map(\.price).total <= amount
            && Set(portions.map(\.meal)).count == portions.count
    }
}

/// The SQL type `budget_share` as JSON.
struct BudgetShare: Codable, Sendable {
    private enum CodingKeys: String, CodingKey {
        case categoryID = "category_id"
        case meal, amount
    }

    let categoryID: UUID
    let meal: String
    let amount: Money

    var part: BudgetPart { BudgetPart(categoryID: categoryID, meal: meal, amount: amount) }
}

/// How a charge or its reversal or refund is booked, besides its amount.
struct Booking: Equatable {
    /// The first day of the accounting month.
    var month: Day?
    /// The budget's parts by category and meal; nil where it has none.
    var budget: [BudgetPart]?
    /// The part paid by subsidies; nil where they paid nothing.
    var subsidised: Money?
}

extension Transaction {
    /// Opens the budget's account at the schools of these charges that have none yet.
    func openBudgets(for charges: [Charge], at now: Date) throws {
        let schools = Set(charges.compactMap(\.benefit?.schoolID)).sorted()
        guard !schools.isEmpty else { return }
        let known = try rows(
            "select school_id from account where id = any(\(schools.map(OrganisationAccount.municipality.id)))", as: UUID.self)
        for school in schools where !known.contains(school) { _ = try open(.municipality, of: school, at: now) }
    }

    /// How the reversals of these charges are booked. A charge that was refunded in full has none.
    func reversals(of charges: [UUID]) throws -> [UUID: Booking] {
        guard !charges.isEmpty else { return [:] }
        let found = try rows(
            """
            select t.reverses, t.month,
                (select jsonb_agg(row(p.category_id, p.meal, -p.amount)::budget_share order by p.meal)
                    from budget_part p where p.movement_id = t.id)
            from transfer t where t.reverses = any(\(charges))
            """, as: UUID.self, Day?.self, JSON<[BudgetShare]>?.self)
        return Dictionary(found.map { ($0, Booking(month: $1, budget: $2?.value.map(\.part))) }, uniquingKeysWith: { $1 })
    }
}
