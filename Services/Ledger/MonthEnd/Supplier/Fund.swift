import Events
import Foundation
import Kernel
import Postgres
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

/// Which budget pays for each of a school's categories. A closed month keeps those of its closing, as its report does.
struct CategoryBudgets: Sendable {
    private let current: [MonthWording.Category]
    private let closed: [Day: [MonthWording.Category]]
    /// All closed months, each with whether it was signed as one act for all contracts.
    let closedMonths: [(Day, Bool)]

    init(of school: UUID, in tx: borrowing Transaction) throws {
        current = try MonthWording(of: school, in: tx).categories
        let kept: [(Day, JSON<MonthWording>?, Bool)] = try tx.rows(
            "select month, wording, wording -> 'holders' is null from closed_month where school_id = \(school) order by month",
            as: Day.self, JSON<MonthWording>?.self, Bool.self)
        closed = kept.reduce(into: [:]) { $0[$1.0] = $1.1?.value.categories }
        closedMonths = kept.map { ($0.0, $0.2) }
    }

    /// Returns a category's budget in an accounting month; nil for a category that is not known.
    func budget(of category: UUID, in month: Month) -> MealBudget? {
        (closed[month.first] ?? current).first { $0.id == category }?.budget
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
