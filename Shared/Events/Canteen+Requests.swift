public import Foundation
public import Kernel

/// A meal that a child would have eaten on a day.
public struct CancelledMeal: Codable, Sendable, Equatable {
    public let day: Day
    /// breakfast, secondBreakfast, lunch or snack.
    public let meal: String
    /// What the family would have paid, without the budget's part; zero where a subsidy pays an unknown part.
    public let price: Money

    public init(day: Day, meal: String, price: Money) {
        self.day = day
        self.meal = meal
        self.price = price
    }
}

/// A cashier took a sale back, and the money is on the account again.
public struct SaleUndone: Event {
    public static let name = "canteen.sale.undone.v1"

    public let saleID: UUID
    public let personID: UUID
    public let schoolID: UUID
    public let amount: Money
    public let items: [SoldItem]
    public let reason: String
    public let tillName: String
    public let at: Date
    /// The day of the sale.
    public let day: Day
    /// The part of the amount that meal categories had paid.
    public let fromBudget: Money?
    /// The part of the amount that the child's subsidies had paid.
    public let fromSubsidies: Money?

    public init(
        saleID: UUID, personID: UUID, schoolID: UUID, amount: Money, items: [SoldItem], reason: String, tillName: String, at: Date,
        day: Day,
        fromBudget: Money? = nil, fromSubsidies: Money? = nil
    ) {
        self.saleID = saleID
        self.personID = personID
        self.schoolID = schoolID
        self.amount = amount
        self.items = items
        self.reason = reason
        self.tillName = tillName
        self.at = at
        self.day = day
        self.fromBudget = fromBudget
        self.fromSubsidies = fromSubsidies
    }

    public var aggregate: UUID { saleID }

    public static var example: SaleUndone {
        SaleUndone(
            saleID: Example.sale, personID: Example.child, schoolID: Example.school, amount: Money(kopecks: 10_450),
            items: [
                SoldItem(
                    name: "Обед № 2", quantity: 1, price: Money(kopecks: 10_450),
                    parts: [SoldPart(name: "Борщ с капустой и картофелем", quantity: 1)])
            ], reason: "не тот товар",
            tillName: "Касса 1", at: Example.moment, day: Example.day,
            fromBudget: Money(kopecks: 2_000), fromSubsidies: Money(kopecks: 1_000))
    }
}

/// What a parent's note of absence did to the child's meals (BY-06).
public struct MealsCancelled: VersionedEvent {
    public static let name = "canteen.meals.cancelled.v1"

    public let noteID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    /// When the parent sent the note; `day` is that date at the school.
    public let at: Date
    public let day: Day
    /// The meals cancelled in time, which are neither cooked nor paid for.
    ///
    /// A meal stays here when the note was withdrawn after ordering for its day had closed.
    public let saved: [CancelledMeal]
    /// The meals cancelled too late: the kitchen had already cooked them.
    public let late: [CancelledMeal]
    /// True when the note changes no meal any more.
    public let ended: Bool

    public init(
        noteID: UUID, version: Int64, personID: UUID, schoolID: UUID, at: Date, day: Day, saved: [CancelledMeal], late: [CancelledMeal],
        ended: Bool = false
    ) {
        self.noteID = noteID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.at = at
        self.day = day
        self.saved = saved
        self.late = late
        self.ended = ended
    }

    public var aggregate: UUID { noteID }

    public static var example: MealsCancelled {
        MealsCancelled(
            noteID: Example.absenceNote, version: 2, personID: Example.child, schoolID: Example.school, at: Example.moment,
            day: Example.day,
            saved: [CancelledMeal(day: Example.day + 1, meal: "lunch", price: Money(kopecks: 9_500))],
            late: [CancelledMeal(day: Example.day, meal: "lunch", price: Money(kopecks: 10_450))], ended: false)
    }
}

/// A pupil has ordered or cancelled a meal of his own, so that it is no longer as it was.
public struct PupilChangedMeal: Event {
    public static let name = "canteen.meal.changed-by-pupil.v1"

    public let personID: UUID
    public let schoolID: UUID
    /// breakfast, secondBreakfast, lunch or snack.
    public let meal: String
    /// The day of the meal.
    public let day: Day
    /// Whether the change holds for every day from `day` on.
    public let isStanding: Bool
    /// Whether the meal is ordered now.
    public let isWanted: Bool
    public let at: Date

    public init(personID: UUID, schoolID: UUID, meal: String, day: Day, isStanding: Bool, isWanted: Bool, at: Date) {
        self.personID = personID
        self.schoolID = schoolID
        self.meal = meal
        self.day = day
        self.isStanding = isStanding
        self.isWanted = isWanted
        self.at = at
    }

    public var aggregate: UUID { personID }

    public static var example: PupilChangedMeal {
        PupilChangedMeal(
            personID: Example.child, schoolID: Example.school, meal: "lunch", day: Example.day + 1, isStanding: true,
            isWanted: false, at: Example.moment)
    }
}
