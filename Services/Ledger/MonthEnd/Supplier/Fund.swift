import Events
import Foundation
import Kernel
import Web

/// A source of the supplier's money. Each has its own debt, and is paid by its own order.
enum Fund: String, CaseIterable, Sendable {
    case federal, regional, municipal
    /// Personal accounts: the money of parents and staff, and subsidies.
    case accounts
    /// The money of parents and staff for the days on which a payment agent held it. The agent pays it, not the school.
    case agent
}

extension Shares {
    /// A source's part.
    func part(of fund: Fund) -> Money {
        switch fund {
        case .federal: federal
        case .regional: regional
        case .municipal: municipal
        case .accounts: amount - budget - cash - withSupplier - withAgent
        case .agent: withAgent
        }
    }

    /// Returns the shares of meals on a day when this kind of holder had the money of parents and staff.
    func held(by kind: MoneyHolder.Kind) -> Shares {
        var shares: Shares = self
        shares.withSupplier = kind == .supplier ? parents + staff : .zero
        shares.withAgent = kind == .agent ? parents + staff : .zero
        return shares
    }

    /// Names a part of `budget` as federal or regional; what is not named stays municipal.
    mutating func attribute(_ part: Money, to source: MealBudget?) {
        if source == .federal { federal += part }
        if source == .regional { regional += part }
    }
}

extension Visit {
    func words(_ fund: Fund) -> String {
        switch fund {
        case .federal: tr("Federal budget")
        case .regional: tr("Regional budget")
        case .municipal: tr("Municipal budget")
        case .accounts: tr("Personal accounts")
        case .agent: tr("Payment agent")
        }
    }
}
