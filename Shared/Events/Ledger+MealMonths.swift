public import Foundation
public import Kernel

/// What one payer was booked for the meals of one day, less what was given back.
public struct MealMonthSum: Codable, Sendable, Equatable {
    /// The day of the meals; before the month where it corrects a closed one.
    public let day: Day
    /// The category whose budget paid; nil for what the children's own accounts paid.
    public let categoryID: UUID?
    public let amount: Money

    public init(day: Day, categoryID: UUID? = nil, amount: Money) {
        self.day = day
        self.categoryID = categoryID
        self.amount = amount
    }
}

/// A child's account in a month that is over (SM-6).
public struct MealMonthAccount: Codable, Sendable, Equatable {
    public let personID: UUID
    public let paidIn: Money
    /// The balance at the end of the month.
    public let balance: Money
    /// The balance at the beginning of the month; nil from a Ledger before 0.5.0, like `transferred`.
    public let opening: Money?
    /// What came from brothers and sisters, less what went to them or was paid out.
    public let transferred: Money?

    public init(personID: UUID, paidIn: Money, balance: Money, opening: Money? = nil, transferred: Money? = nil) {
        self.personID = personID
        self.paidIn = paidIn
        self.balance = balance
        self.opening = opening
        self.transferred = transferred
    }
}

/// A child's day that an order or a period at home contradicts, for which the accountant has decided who pays.
public struct DecidedMealDay: Codable, Sendable, Equatable {
    public let personID: UUID
    public let day: Day
    /// The grade by whose categories the budget pays for the day; nil if the budget pays nothing.
    public let grade: Int?

    public init(personID: UUID, day: Day, grade: Int?) {
        self.personID = personID
        self.day = day
        self.grade = grade
    }
}

/// What the books hold for the meals of a school in an accounting month, and whether the month is closed (SM-12).
public struct MealMonthChanged: VersionedEvent {
    public static let name = "ledger.meal-month.changed.v1"

    /// Identifies the pair of school and month.
    public let monthID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    /// The first day of the month.
    public let month: Day
    public let sums: [MealMonthSum]
    /// The children's accounts at the month's end; empty while the month lasts.
    public let accounts: [MealMonthAccount]
    /// The moment up to which the sums were counted.
    public let until: Date
    /// Nil while the month is open. A closed month never changes.
    public let closedAt: Date?
    public let closedBy: UUID?
    public let ended: Bool
    /// The month's days whose decisions still hold; nil if there are none, in a closed month, and from an older Ledger.
    public let decidedDays: [DecidedMealDay]?

    public init(
        monthID: UUID, version: Int64, schoolID: UUID, month: Day, sums: [MealMonthSum], accounts: [MealMonthAccount] = [], until: Date,
        closedAt: Date? = nil, closedBy: UUID? = nil, ended: Bool = false, decidedDays: [DecidedMealDay]? = nil
    ) {
        self.monthID = monthID
        self.version = version
        self.schoolID = schoolID
        self.month = month
        self.sums = sums
        self.accounts = accounts
        self.until = until
        self.closedAt = closedAt
        self.closedBy = closedBy
        self.ended = ended
        self.decidedDays = decidedDays
    }

    public var aggregate: UUID { monthID }

    public static var example: MealMonthChanged {
        MealMonthChanged(
            monthID: Example.book, version: 3, schoolID: Example.school, month: Example.day - 19,
            sums: [MealMonthSum(day: Example.day, categoryID: Example.subsidy, amount: Money(kopecks: 7_109))],
            accounts: [
                MealMonthAccount(
                    personID: Example.child, paidIn: Money(kopecks: 150_000), balance: Money(kopecks: 45_000),
                    opening: Money(kopecks: 20_000), transferred: Money(kopecks: -10_000))
            ],
            until: Example.moment, closedAt: Example.moment, closedBy: Example.accountant, ended: false,
            decidedDays: [DecidedMealDay(personID: Example.child, day: Example.day, grade: 4)])
    }
}
