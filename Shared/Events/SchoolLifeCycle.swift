public import Foundation
public import Kernel

/// A name that a school had until a moment.
public struct FormerSchoolName: Codable, Sendable, Hashable {
    public let name: String
    public let until: Date

    public init(name: String, until: Date) {
        self.name = name
        self.until = until
    }
}

/// The operator looks at what a school would leave unfinished if it closed. `SchoolBalancesReported` is Ledger's answer.
public struct SchoolClosingPreviewed: Event {
    public static let name: String = "identity.school.closing-previewed.v1"

    public let previewID: UUID
    public let schoolID: UUID

    public init(previewID: UUID, schoolID: UUID) {
        self.previewID = previewID
        self.schoolID = schoolID
    }

    public var aggregate: UUID { previewID }

    public static var example: SchoolClosingPreviewed { SchoolClosingPreviewed(previewID: Example.book, schoolID: Example.school) }
}

/// The money that a school's accounts hold and owe, those of leavers and staff included.
public struct SchoolBalancesReported: Event {
    public static let name: String = "ledger.school.balances-reported.v1"

    /// The preview that this answers.
    public let previewID: UUID
    /// How many accounts have a positive balance.
    public let creditorCount: Int
    /// The sum of the positive balances.
    public let credit: Money
    /// How many accounts have a negative balance.
    public let debtorCount: Int
    /// The sum of the negative balances, as a positive amount.
    public let debt: Money
    /// How many requests for a refund wait for a decision.
    public let refundCount: Int

    public init(previewID: UUID, creditorCount: Int, credit: Money, debtorCount: Int, debt: Money, refundCount: Int) {
        self.previewID = previewID
        self.creditorCount = creditorCount
        self.credit = credit
        self.debtorCount = debtorCount
        self.debt = debt
        self.refundCount = refundCount
    }

    public var aggregate: UUID { previewID }

    public static var example: SchoolBalancesReported {
        SchoolBalancesReported(
            previewID: Example.book, creditorCount: 150, credit: Money(kopecks: 2_340_000), debtorCount: 3, debt: Money(kopecks: 41_000),
            refundCount: 1)
    }
}
