public import Foundation
public import Kernel

/// How the budget's part of a child's day has changed. It names no category, so the whole family may read it.
public enum RecountCause: String, DescribedEnum {
    /// The budget pays for a day for which it had paid nothing.
    case granted
    /// The budget pays nothing for a day for which it had paid.
    case withdrawn
    /// The budget pays more than it had.
    case raised
    /// The budget pays less than it had.
    case lowered
    /// The budget pays the same, by another category or from another budget.
    case reassigned
}

/// A correcting entry about one sale. The supplier keeps what he was paid.
public struct MealCorrection: Codable, Sendable, Equatable {
    public let correctionID: UUID
    public let chargeID: UUID
    public let saleID: UUID
    /// The day of the meal.
    public let day: Day
    /// The first day of the accounting month in which it stands.
    public let month: Day
    public let cause: RecountCause
    /// What came back to the child's account; below zero what was charged to it.
    public let family: Money
    /// What came back to subsidies; below zero what was taken from them.
    public let subsidies: Money
    /// What categories pay in addition.
    public let claimed: [BudgetPart]
    /// What categories get back.
    public let returned: [BudgetPart]

    public init(
        correctionID: UUID, chargeID: UUID, saleID: UUID, day: Day, month: Day, cause: RecountCause, family: Money,
        subsidies: Money, claimed: [BudgetPart], returned: [BudgetPart]
    ) {
        self.correctionID = correctionID
        self.chargeID = chargeID
        self.saleID = saleID
        self.day = day
        self.month = month
        self.cause = cause
        self.family = family
        self.subsidies = subsidies
        self.claimed = claimed
        self.returned = returned
    }
}

/// The accountant has recounted who pays a child's meals, after a document or a rate was changed for past days.
public struct MealsRecounted: Event {
    public static let name = "ledger.meals.recounted.v1"

    public let recountID: UUID
    public let personID: UUID
    /// The school that served the meals.
    public let schoolID: UUID
    public let corrections: [MealCorrection]
    public let by: UUID
    public let at: Date
    public let account: AccountState

    public init(
        recountID: UUID, personID: UUID, schoolID: UUID, corrections: [MealCorrection], by: UUID, at: Date,
        account: AccountState
    ) {
        self.recountID = recountID
        self.personID = personID
        self.schoolID = schoolID
        self.corrections = corrections
        self.by = by
        self.at = at
        self.account = account
    }

    public var aggregate: UUID { account.accountID }

    public static var example: MealsRecounted {
        let correction = MealCorrection(
            correctionID: Example.topUp, chargeID: Example.charge, saleID: Example.sale, day: Example.day,
            month: Example.month, cause: .raised, family: Money(kopecks: 6_200), subsidies: .zero,
            claimed: [BudgetPart(categoryID: Example.mealEntitlement, meal: "lunch", amount: Money(kopecks: 8_200))],
            returned: [.example])
        return MealsRecounted(
            recountID: Example.topUp, personID: Example.child, schoolID: Example.school, corrections: [correction],
            by: Example.teacher, at: Example.moment, account: .example)
    }
}

/// Two members of staff have agreed that a meal which was refunded as not eaten is charged again. Canteen sells it anew.
public struct MealRechargeConfirmed: VersionedEvent {
    public static let name = "ledger.meal-recharge.confirmed.v1"

    /// The id of the new sale. It derives from the refunded charge, so a meal is sold anew once.
    public let saleID: UUID
    /// Always 1: a confirmation never changes.
    public let version: Int64
    public let refundedSaleID: UUID
    public let personID: UUID
    /// What the refund gave back.
    public let amount: Money
    /// The meals among it; the rest of the amount is the buffet's.
    public let portions: [SoldPortions]
    /// Who confirmed it.
    public let by: UUID
    public let ended: Bool

    public init(
        saleID: UUID, version: Int64 = 1, refundedSaleID: UUID, personID: UUID, amount: Money, portions: [SoldPortions], by: UUID,
        ended: Bool = false
    ) {
        self.saleID = saleID
        self.version = version
        self.refundedSaleID = refundedSaleID
        self.personID = personID
        self.amount = amount
        self.portions = portions
        self.by = by
        self.ended = ended
    }

    public var aggregate: UUID { saleID }

    public static var example: MealRechargeConfirmed {
        MealRechargeConfirmed(
            saleID: Example.refund, refundedSaleID: Example.sale, personID: Example.child, amount: Money(kopecks: 10_450),
            portions: [.example], by: Example.accountant)
    }
}

/// What a refund gives back of one line of its charge.
public struct RefundedLine: Codable, Sendable, Equatable {
    /// The index among the charge's portions; the index after the last stands for the buffet's goods.
    public let line: Int
    public let amount: Money

    public init(line: Int, amount: Money) {
        self.line = line
        self.amount = amount
    }
}
