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
    private struct Closing {
        let school: UUID
        let month: Day
        let categories: [MonthWording.Category]?
        let isOneAct: Bool
    }

    private let current: [MonthWording.Category]
    private let closed: [Day: [MonthWording.Category]]
    /// All closed months, each with whether it was signed as one act for all contracts.
    let closedMonths: [(Day, Bool)]

    init(of school: UUID, in tx: borrowing Transaction) throws {
        self = try Self.all(of: [school], in: tx)[school] ?? CategoryBudgets(current: [], kept: [])
    }

    private init(current: [MonthWording.Category], kept: [Closing]) {
        self.current = current
        closed = kept.reduce(into: [:]) { $0[$1.month] = $1.categories }
        closedMonths = kept.map { ($0.month, $0.isOneAct) }
    }

    /// Reads the budgets of any number of schools in two statements.
    static func all(of schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: CategoryBudgets] {
        let categories: [(UUID, MonthWording.Category)] = try tx.records(
            "select school_id, id, title, budget from meal_category where school_id = any(\(schools))"
        ) { row in
            let budget: MealBudget = try MealBudget(rawValue: row["budget"]) ?? .municipal
            return try (row["school_id", as: UUID.self], MonthWording.Category(id: row["id"], title: row["title"], budget: budget))
        }
        let closings: [Closing] = try tx.records(
            """
            select school_id, month, wording, wording -> 'holders' is null as is_one_act from closed_month
            where school_id = any(\(schools)) order by month
            """
        ) { row in
            try Closing(
                school: row["school_id"], month: row["month"], categories: row["wording", as: JSON<MonthWording>?.self]?.value.categories,
                isOneAct: row["is_one_act"])
        }
        let current: [UUID: [MonthWording.Category]] = categories.reduce(into: [:]) { $0[$1.0, default: []].append($1.1) }
        let kept: [UUID: [Closing]] = Dictionary(grouping: closings, by: \.school)
        return schools.reduce(into: [:]) { $0[$1] = CategoryBudgets(current: current[$1] ?? [], kept: kept[$1] ?? []) }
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
