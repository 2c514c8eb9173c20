public import Foundation
public import Kernel

/// A sale that was paid in cash at a till. It touches no account; Ledger books it and never refuses.
///
/// Only `version` and `ended` ever change, and a sale that was undone stays undone.
public struct CashSaleChanged: VersionedEvent {
    public static let name = "canteen.cash-sale.changed.v1"

    public let saleID: UUID
    /// 1 when it is sold, 2 when it is undone.
    public let version: Int64
    /// The school that served it, whose supplier has the cash.
    public let schoolID: UUID
    /// Nil for a buyer without a card, and from an older Canteen.
    public let personID: UUID?
    /// The school's day of the sale; the till's day for one made without the network.
    public let day: Day
    /// The price of the goods, which is above zero; not what was handed over before the change.
    public let amount: Money
    /// What was bought, in Russian, as in `Charge`.
    public let what: String
    /// The meals among what was sold; the rest of the amount is the buffet's.
    public let portions: [SoldPortions]?
    public let soldAt: Date
    /// The cashier; nil from an older Canteen.
    public let by: UUID?
    /// True when the sale was undone and the cash given back.
    public let ended: Bool

    public init(
        saleID: UUID, schoolID: UUID, personID: UUID? = nil, day: Day, amount: Money, what: String, portions: [SoldPortions]? = nil,
        soldAt: Date, by: UUID? = nil, isUndone: Bool = false
    ) {
        self.saleID = saleID
        version = isUndone ? 2 : 1
        self.schoolID = schoolID
        self.personID = personID
        self.day = day
        self.amount = amount
        self.what = what
        self.portions = portions
        self.soldAt = soldAt
        self.by = by
        ended = isUndone
    }

    public var aggregate: UUID { saleID }

    public static var example: CashSaleChanged {
        CashSaleChanged(
            saleID: Example.sale, schoolID: Example.school, personID: Example.child, day: Example.day, amount: Money(kopecks: 10_450),
            what: "Обед № 2", portions: [.example], soldAt: Example.moment, by: Example.cashier)
    }
}

/// Cash that a child hands over at a till for the family's share of a sale of which the budget pays the rest.
///
/// Ledger puts it on his account, from which the sale's own charge takes it. The supplier keeps the cash.
/// Only `version` and `ended` ever change.
public struct CashShareChanged: VersionedEvent {
    /// What the cash pays of one line of the sale.
    public struct Part: Codable, Sendable, Equatable {
        /// None for the buffet's goods.
        public let portions: SoldPortions?
        public let amount: Money

        public init(portions: SoldPortions?, amount: Money) {
            self.portions = portions
            self.amount = amount
        }
    }

    public static let name = "canteen.cash-share.changed.v1"

    public let saleID: UUID
    /// 1 when the cash is taken, 2 when it is given back.
    public let version: Int64
    public let personID: UUID
    /// The school that served the sale.
    public let schoolID: UUID
    public let day: Day
    public let parts: [Part]
    /// The cashier.
    public let by: UUID
    /// True when the sale was undone and the cash given back.
    public let ended: Bool

    public init(saleID: UUID, personID: UUID, schoolID: UUID, day: Day, parts: [Part], by: UUID, isUndone: Bool = false) {
        self.saleID = saleID
        version = isUndone ? 2 : 1
        self.personID = personID
        self.schoolID = schoolID
        self.day = day
        self.parts = parts
        self.by = by
        ended = isUndone
    }

    public var aggregate: UUID { saleID }

    public static var example: CashShareChanged {
        CashShareChanged(
            saleID: Example.sale, personID: Example.child, schoolID: Example.school, day: Example.day,
            parts: [Part(portions: .example, amount: Money(kopecks: 500))], by: Example.cashier)
    }
}
