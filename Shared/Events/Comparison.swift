public import Foundation
public import Kernel

/// Canteen asks how the charges of a period stand in Ledger, to compare them with its sales. `ChargesReported` is the answer.
public struct ChargesQueried: Event {
    public static let name = "canteen.charges.queried.v1"

    public let queryID: UUID
    public let from: Date
    /// The end of the period, exclusive.
    public let until: Date
    /// The charges that Canteen knows of in this period.
    public let chargeIDs: [UUID]

    public init(queryID: UUID, from: Date, until: Date, chargeIDs: [UUID]) {
        self.queryID = queryID
        self.from = from
        self.until = until
        self.chargeIDs = chargeIDs
    }

    public var aggregate: UUID { queryID }

    public static var example: ChargesQueried {
        ChargesQueried(queryID: Example.book, from: Example.moment, until: Example.later, chargeIDs: [Example.charge])
    }
}

/// The state of a charge in the ledger.
public enum ReportedChargeState: String, DescribedEnum {
    case posted
    case declined
    /// Given back, or closed before it was posted.
    case withdrawn
}

/// One charge as Ledger has it.
public struct ReportedCharge: Codable, Sendable, Equatable {
    public let chargeID: UUID
    public let saleID: UUID
    public let personID: UUID
    /// None for a child without an account.
    public let schoolID: UUID?
    public let state: ReportedChargeState
    /// The requested amount; zero for a charge that was closed before its request arrived.
    public let amount: Money
    public let what: String
    public let day: Day
    public let decidedAt: Date

    public init(
        chargeID: UUID, saleID: UUID, personID: UUID, schoolID: UUID?, state: ReportedChargeState, amount: Money, what: String, day: Day,
        decidedAt: Date
    ) {
        self.chargeID = chargeID
        self.saleID = saleID
        self.personID = personID
        self.schoolID = schoolID
        self.state = state
        self.amount = amount
        self.what = what
        self.day = day
        self.decidedAt = decidedAt
    }
}

/// The answer to `ChargesQueried`: those of the named charges that Ledger has, and every other one that it posted in the period.
public struct ChargesReported: Event {
    public static let name = "ledger.charges.reported.v1"

    public let queryID: UUID
    /// The start of the period covered; later than was asked when there are too many charges for one message.
    public let from: Date
    public let charges: [ReportedCharge]

    public init(queryID: UUID, from: Date, charges: [ReportedCharge]) {
        self.queryID = queryID
        self.from = from
        self.charges = charges
    }

    public var aggregate: UUID { queryID }

    public static var example: ChargesReported {
        ChargesReported(
            queryID: Example.book, from: Example.moment,
            charges: [
                ReportedCharge(
                    chargeID: Example.charge, saleID: Example.sale, personID: Example.child, schoolID: Example.school, state: .posted,
                    amount: Money(kopecks: 10_450), what: "Обед № 2", day: Example.day, decidedAt: Example.moment)
            ])
    }
}

/// Ledger's database went back to an earlier state: what it published in this period may be missing from its books.
public struct BooksRewound: Event {
    public static let name = "ledger.books.rewound.v1"

    public let rewindID: UUID
    public let from: Date
    public let until: Date

    public init(rewindID: UUID, from: Date, until: Date) {
        self.rewindID = rewindID
        self.from = from
        self.until = until
    }

    public var aggregate: UUID { rewindID }

    public static var example: BooksRewound { BooksRewound(rewindID: Example.book, from: Example.moment, until: Example.later) }
}

/// Canteen's database went back to an earlier state and may have lost sales.
///
/// Of the sales that it published in this period under an earlier epoch, only the named ones exist.
public struct SalesForgotten: Event {
    public static let name = "canteen.sales.forgotten.v1"

    public let comparisonID: UUID
    public let from: Date
    /// The end of the period, exclusive.
    public let until: Date
    /// The sales that Canteen still has, or Ledger still charges.
    public let keptSaleIDs: [UUID]

    public init(comparisonID: UUID, from: Date, until: Date, keptSaleIDs: [UUID]) {
        self.comparisonID = comparisonID
        self.from = from
        self.until = until
        self.keptSaleIDs = keptSaleIDs
    }

    public var aggregate: UUID { comparisonID }

    public static var example: SalesForgotten {
        SalesForgotten(comparisonID: Example.book, from: Example.moment, until: Example.later, keptSaleIDs: [Example.sale])
    }
}
