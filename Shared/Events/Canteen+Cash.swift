public import Foundation
public import Kernel

/// A sale that was paid in cash at a till. It names no buyer and touches no account; Ledger books it and never refuses.
///
/// Only `version` and `ended` ever change, and a sale that was undone stays undone.
public struct CashSaleChanged: VersionedEvent {
    public static let name = "canteen.cash-sale.changed.v1"

    public let saleID: UUID
    /// 1 when it is sold, 2 when it is undone.
    public let version: Int64
    /// The school that served it, whose supplier has the cash.
    public let schoolID: UUID
    /// The school's day of the sale; the till's day for one made without the network.
    public let day: Day
    /// The price of the goods, which is above zero; not what was handed over before the change.
    public let amount: Money
    /// What was bought, in Russian, as in `Charge`.
    public let what: String
    /// The meals among what was sold; the rest of the amount is the buffet's.
    public let portions: [SoldPortions]?
    public let soldAt: Date
    /// True when the sale was undone and the cash given back.
    public let ended: Bool

    public init(
        saleID: UUID, schoolID: UUID, day: Day, amount: Money, what: String, portions: [SoldPortions]? = nil,
        soldAt: Date, isUndone: Bool = false
    ) {
        self.saleID = saleID
        version = isUndone ? 2 : 1
        self.schoolID = schoolID
        self.day = day
        self.amount = amount
        self.what = what
        self.portions = portions
        self.soldAt = soldAt
        ended = isUndone
    }

    public var aggregate: UUID { saleID }

    public static var example: CashSaleChanged {
        CashSaleChanged(
            saleID: Example.sale, schoolID: Example.school, day: Example.day, amount: Money(kopecks: 10_450),
            what: "Обед № 2", portions: [.example], soldAt: Example.moment)
    }
}
