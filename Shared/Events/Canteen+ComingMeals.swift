public import Foundation
public import Kernel

/// What is ordered for a child on each school day from one day on, until the next such period begins.
public struct OrderedMeals: Codable, Sendable, Equatable {
    public let from: Day
    /// In the order of the day; empty where nothing is ordered.
    public let meals: [String]
    /// What they cost the family on one day, without the parts that the budget and subsidies are expected to pay.
    public let share: Money
    /// Whether he does not eat at school at all, because he is absent or the kitchen is closed.
    public let isAway: Bool

    public init(from: Day, meals: [String], share: Money, isAway: Bool = false) {
        self.from = from
        self.meals = meals
        self.share = share
        self.isAway = isAway
    }
}

extension [OrderedMeals] {
    /// Returns the period that includes a day; nil before the first one.
    public func holding(on day: Day) -> OrderedMeals? { last { $0.from <= day } }
}

/// A child's coming ordered meals. The last period has no end, so the passing of a day alone needs no new message.
public struct ComingMealsChanged: VersionedEvent {
    public static let name: String = "canteen.coming-meals.changed.v1"

    public let personID: UUID
    /// Grows with every change of the periods; only a higher one applies.
    public let version: Int64
    /// The earliest first. The school's calendar says which of their days are school days.
    public let periods: [OrderedMeals]
    public let ended: Bool

    public init(personID: UUID, version: Int64, periods: [OrderedMeals], ended: Bool = false) {
        self.personID = personID
        self.version = version
        self.periods = periods
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: ComingMealsChanged {
        ComingMealsChanged(
            personID: Example.child, version: 3,
            periods: [OrderedMeals(from: Example.day, meals: ["breakfast", "lunch"], share: Money(kopecks: 16_000))])
    }
}
