public import Foundation
public import Kernel

/// Whose money pays for a category's meals.
public enum MealBudget: String, DescribedEnum {
    case federal, regional, municipal
}

/// How a pupil qualifies for a meal category, and what the category gives (SM-3, SM-9).
public enum MealCategoryKind: String, DescribedEnum {
    /// Every pupil of its grades.
    case grade
    /// Pupils who have submitted a supporting document.
    case document
    /// Home-taught pupils with a supporting document: no meal is paid for, and the family is compensated.
    case home
}

/// How three budgets finance a rate together, in hundredths of a percent that add up to `whole`. It divides only reports.
public struct BudgetPercentages: Codable, Sendable, Hashable {
    public static let whole: Int = 10_000

    public let federal: Int
    public let regional: Int
    public let municipal: Int

    public init(federal: Int, regional: Int, municipal: Int) {
        self.federal = federal
        self.regional = regional
        self.municipal = municipal
    }

    /// The percentages in the order of `MealBudget.allCases`.
    public var all: [Int] { [federal, regional, municipal] }
}

/// For which grades and meals a rate pays, and from which budget.
public struct MealTerms: Codable, Sendable, Equatable {
    public var gradeFrom: Int
    /// The highest grade, inclusive.
    public var gradeTo: Int
    /// breakfast, secondBreakfast, lunch, snack, dinner, secondDinner.
    public var meals: [String]
    /// The one budget that pays the caterer.
    public var budget: MealBudget
    /// None if the paying budget finances the rate alone.
    public var percentages: BudgetPercentages?

    public init(grades: ClosedRange<Int>, meals: [String], budget: MealBudget, percentages: BudgetPercentages? = nil) {
        gradeFrom = grades.lowerBound
        gradeTo = grades.upperBound
        self.meals = meals
        self.budget = budget
        self.percentages = percentages
    }

    public var grades: ClosedRange<Int> {
        get { gradeFrom...max(gradeFrom, gradeTo) }
        set { (gradeFrom, gradeTo) = (newValue.lowerBound, newValue.upperBound) }
    }
}

/// What a category pays at most on each day, and on which terms, from one day until its next rate.
public struct MealRate: Codable, Sendable, Equatable {
    public let from: Day
    public var amount: Money
    /// None if the category's own grades, meals and budget hold.
    public var terms: MealTerms?

    public init(from: Day, amount: Money, terms: MealTerms? = nil) {
        self.from = from
        self.amount = amount
        self.terms = terms
    }
}

extension [MealRate] {
    /// The rate of a day; nil before the first one.
    public func rate(on day: Day) -> MealRate? { filter { $0.from <= day }.max { $0.from < $1.from } }

    /// Returns what a category with these rates offers a pupil of a grade on a day; nil if that day's rate is not for him.
    public func category(_ id: UUID, isByGrade: Bool, inGrade grade: Int, on day: Day) -> BudgetDay.Category? {
        guard let rate = rate(on: day), let terms = rate.terms, terms.grades.contains(grade) else { return nil }
        return BudgetDay.Category(id: id, meals: terms.meals, rate: rate.amount, isByGrade: isByGrade, budget: terms.budget)
    }

    /// Sets the daily sum from a day on, with that day's terms. Following rates that changed only the terms get the sum too.
    public mutating func setAmount(_ amount: Money, from day: Day) {
        let former: MealRate? = rate(on: day)
        var later: [MealRate] = filter { $0.from > day }.sorted { $0.from < $1.from }
        let begun: MealRate = MealRate(from: day, amount: amount, terms: (former ?? later.first)?.terms)
        var terms: MealTerms? = begun.terms
        for place in later.indices {
            guard later[place].amount == former?.amount, later[place].terms != terms else { break }
            later[place].amount = amount
            terms = later[place].terms
        }
        self = filter { $0.from < day } + [begun] + later
    }
}

/// A school's category of free or subsidised meals (SM-2).
public struct MealCategoryChanged: VersionedEvent {
    public static let name = "canteen.meal-category.changed.v1"

    public let categoryID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let title: String
    /// The school's municipality, if it has itself entered a category of this title; none for a title in the school's own words.
    public let titledBy: UUID?
    public let kind: MealCategoryKind
    /// The grades, meals and budget here are those of the day of the last change. They hold for each rate without terms of its own.
    public let gradeFrom: Int
    /// The highest grade, inclusive.
    public let gradeTo: Int
    /// breakfast, secondBreakfast, lunch, snack, dinner, secondDinner.
    public let meals: [String]
    public let budget: MealBudget
    /// The daily rates, oldest first; the category is valid from the day of the first.
    public let rates: [MealRate]
    /// The last day; none while no end is set.
    public let validUntil: Day?
    /// True when it was deleted.
    public let ended: Bool

    public init(
        categoryID: UUID, version: Int64, schoolID: UUID, title: String, kind: MealCategoryKind, gradeFrom: Int, gradeTo: Int,
        meals: [String],
        budget: MealBudget, rates: [MealRate], validUntil: Day? = nil, ended: Bool = false, titledBy: UUID? = nil
    ) {
        self.categoryID = categoryID
        self.version = version
        self.schoolID = schoolID
        self.title = title
        self.titledBy = titledBy
        self.kind = kind
        self.gradeFrom = gradeFrom
        self.gradeTo = gradeTo
        self.meals = meals
        self.budget = budget
        self.rates = rates
        self.validUntil = validUntil
        self.ended = ended
    }

    public var aggregate: UUID { categoryID }

    public static var example: MealCategoryChanged {
        let percentages: BudgetPercentages = BudgetPercentages(federal: 0, regional: 9_550, municipal: 450)
        let terms: MealTerms = MealTerms(grades: 5...11, meals: ["lunch"], budget: .regional, percentages: percentages)
        return MealCategoryChanged(
            categoryID: Example.mealCategory, version: 2, schoolID: Example.school, title: "Малоимущие семьи", kind: .document,
            gradeFrom: 5, gradeTo: 11, meals: ["lunch"], budget: .regional,
            rates: [MealRate(from: Example.day, amount: Money(kopecks: 8_200), terms: terms)],
            validUntil: Example.lastDay, ended: false, titledBy: Example.municipality)
    }
}

/// A child has a category by a document. The document's kind and number stay in Canteen.
public struct MealEntitlementChanged: VersionedEvent {
    public static let name = "canteen.meal-entitlement.changed.v1"

    public let entitlementID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let categoryID: UUID
    public let personID: UUID
    public let schoolID: UUID
    public let validFrom: Day
    /// The last day; none for a document without a term.
    public let validUntil: Day?
    /// True when it holds on no day at all.
    public let ended: Bool
    /// Who made this change, for the school's log; nil when the state is only published again.
    public let edit: EntitlementEdit?

    public init(
        entitlementID: UUID, version: Int64, categoryID: UUID, personID: UUID, schoolID: UUID, validFrom: Day, validUntil: Day? = nil,
        ended: Bool = false, edit: EntitlementEdit? = nil
    ) {
        self.entitlementID = entitlementID
        self.version = version
        self.categoryID = categoryID
        self.personID = personID
        self.schoolID = schoolID
        self.validFrom = validFrom
        self.validUntil = validUntil
        self.ended = ended
        self.edit = edit
    }

    public var aggregate: UUID { entitlementID }

    public static var example: MealEntitlementChanged {
        MealEntitlementChanged(
            entitlementID: Example.mealEntitlement, version: 1, categoryID: Example.mealCategory, personID: Example.child,
            schoolID: Example.school, validFrom: Example.day, validUntil: Example.lastDay, ended: false,
            edit: EntitlementEdit(editID: Example.mealEntitlement, by: Example.teacher, at: Example.moment, takesAway: false))
    }
}

/// Who made a version of a child's document, and when.
public struct EntitlementEdit: Codable, Sendable, Equatable {
    public let editID: UUID
    /// The person who made the edit; nil when the system itself did.
    public let by: UUID?
    public let at: Date
    /// Whether the edit deleted the document or ended it before its term.
    public let takesAway: Bool

    public init(editID: UUID, by: UUID?, at: Date, takesAway: Bool) {
        self.editID = editID
        self.by = by
        self.at = at
        self.takesAway = takesAway
    }
}

/// A child's document ends soon and no other follows it; published once for each last day.
public struct MealEntitlementEnding: Event {
    public static let name = "canteen.meal-entitlement.ending.v1"

    public let entitlementID: UUID
    public let personID: UUID
    public let schoolID: UUID
    /// The category's title.
    public let title: String
    public let lastDay: Day
    public let at: Date

    public init(entitlementID: UUID, personID: UUID, schoolID: UUID, title: String, lastDay: Day, at: Date) {
        self.entitlementID = entitlementID
        self.personID = personID
        self.schoolID = schoolID
        self.title = title
        self.lastDay = lastDay
        self.at = at
    }

    public var aggregate: UUID { entitlementID }

    public static var example: MealEntitlementEnding {
        MealEntitlementEnding(
            entitlementID: Example.mealEntitlement, personID: Example.child, schoolID: Example.school, title: "Малоимущие семьи",
            lastDay: Example.lastDay, at: Example.moment)
    }
}

/// A category that may pay for a meal, with its rate on the meal's day.
public struct MealCover: Codable, Sendable, Equatable {
    public let categoryID: UUID
    public let rate: Money
    /// True for a category by grade.
    public let isByGrade: Bool?
    /// The budget that pays on the meal's day; without it Ledger asks its copy of the category.
    public let budget: MealBudget?

    public init(categoryID: UUID, rate: Money, isByGrade: Bool? = nil, budget: MealBudget? = nil) {
        self.budget = budget
        self.categoryID = categoryID
        self.rate = rate
        self.isByGrade = isByGrade
    }
}

/// The first portion of a meal in a sale, with the child's categories that cover it.
public struct CoveredPortion: Codable, Sendable, Equatable {
    public let meal: String
    public let price: Money
    /// The categories that may pay: one by grade that has paid nothing that day, else the one that can pay most.
    public let covers: [MealCover]

    public init(meal: String, price: Money, covers: [MealCover]) {
        self.meal = meal
        self.price = price
        self.covers = covers
    }
}

/// The portions of a charge that the budget may pay for (SM-3, SM-5).
///
/// Ledger decides how much: it knows what each rate has paid that day.
public struct MealBenefit: Codable, Sendable, Equatable {
    /// The school that served the meal.
    public let schoolID: UUID
    /// The child's grade on the meal's day.
    public let grade: Int
    public let portions: [CoveredPortion]

    public init(schoolID: UUID, grade: Int, portions: [CoveredPortion]) {
        self.schoolID = schoolID
        self.grade = grade
        self.portions = portions
    }

    static var example: MealBenefit {
        let cover = MealCover(categoryID: Example.mealCategory, rate: Money(kopecks: 8_200), isByGrade: true, budget: .regional)
        return MealBenefit(
            schoolID: Example.school, grade: 7, portions: [CoveredPortion(meal: "lunch", price: Money(kopecks: 10_450), covers: [cover])])
    }
}

/// What a category paid for one meal of a charge, or got back.
public struct BudgetPart: Codable, Sendable, Equatable {
    public let categoryID: UUID
    public let meal: String
    /// Above zero in every message.
    public let amount: Money

    public init(categoryID: UUID, meal: String, amount: Money) {
        self.categoryID = categoryID
        self.meal = meal
        self.amount = amount
    }

    static var example: BudgetPart { BudgetPart(categoryID: Example.mealCategory, meal: "lunch", amount: Money(kopecks: 2_000)) }
}

extension [BudgetPart] {
    /// The sum of the parts.
    public var amount: Money { reduce(.zero) { $0 + $1.amount } }
}

/// The portions of one meal of the menu in a sale: what the supplier's act counts (SM-11).
public struct SoldPortions: Codable, Sendable, Equatable {
    public let meal: String
    public let ration: String
    /// The price of one portion.
    public let price: Money
    public let quantity: Int
    /// True if one of them is the child's first portion of a meal that a parent or the class teacher ordered, sold at a till.
    /// The daily limit leaves that portion out.
    public let isOrdered: Bool?

    public init(meal: String, ration: String, price: Money, quantity: Int, isOrdered: Bool? = nil) {
        self.meal = meal
        self.ration = ration
        self.price = price
        self.quantity = quantity
        self.isOrdered = isOrdered
    }

    static var example: SoldPortions {
        SoldPortions(meal: "lunch", ration: "5-11 классы", price: Money(kopecks: 10_450), quantity: 1, isOrdered: true)
    }
}
