import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Something sold to a child, from the till's request to its end.
struct Sale: Sendable, Equatable {
    enum State: String, Sendable {
        /// Ledger has not answered yet.
        case pending
        case completed
        case refused
        /// The cashier took it back.
        case undone
    }

    let id: UUID
    let schoolID: UUID
    let tillID: UUID?
    let tillName: String
    let personID: UUID
    let kind: PurchaseKind
    let meal: String?
    let amount: Money
    let items: [SoldItem]
    let soldAt: Date
    let day: Day
    let state: State
    let reason: DeclineReason?
    let available: Money?
    let limitLeft: Money?
    /// What of it the parents had banned, where that was the reason (BY-05).
    let banned: [BannedGood]
    /// Why the cashier took it back.
    var undoneBecause: String?
    /// What categories paid of it, and what subsidies did.
    var fromBudget = Money.zero
    var fromSubsidies = Money.zero

    /// Whether it is a class's meal that a tutor confirmed. He may do so hours or days later, so `soldAt` is not when the child ate.
    var isConfirmedMeal: Bool { kind == .collective && tillID == nil }

    /// The columns that a sale is read from.
    static let list: SQL = """
        id, school_id, till_id, till_name, person_id, kind, meal, amount_kopecks, items, sold_at, day, state, reason,
        available_kopecks, limit_left_kopecks, banned, undone_because, budget_kopecks, subsidy_kopecks
        """
    /// Reads sales with the budget's and the subsidies' parts as recounts have left them.
    static let columns: SQL = """
        select id, school_id, till_id, till_name, person_id, kind, meal, amount_kopecks, items, sold_at, day, state, reason,
            available_kopecks, limit_left_kopecks, banned, undone_because, \(corrected("budget_kopecks")) as budget_kopecks,
            \(corrected("subsidy_kopecks")) as subsidy_kopecks
        from sale
        """

    /// The condition that a member of staff bought the sale `s`, even one who has left since.
    static let isOfStaff: SQL =
        "((select true from \(Directory.adults) adult where adult.person_id = s.person_id) is not null)"

    /// A column of the sale in scope, with what its corrections have added.
    static func corrected(_ column: SQL) -> SQL {
        "(\(column) + (select coalesce(sum(k.\(column)), 0)::bigint from known_correction k where k.sale_id = id))"
    }

    static func found(_ sql: SQL, in transaction: borrowing Transaction) throws -> [Sale] {
        try transaction.records(sql, as: Sale.self)
    }

    /// The sale as it stands now, read by itself in one round trip.
    static func sale(_ id: UUID, _ database: Database) async throws -> Sale? {
        try await database.records("\(columns) where id = \(id)", as: Sale.self).first
    }

    static func sale(_ id: UUID, in transaction: borrowing Transaction) throws -> Sale? {
        try found("\(columns) where id = \(id)", in: transaction).first
    }

    static func locked(_ id: UUID, in transaction: borrowing Transaction) throws -> Sale? {
        try found("\(columns) where id = \(id) for update", in: transaction).first
    }
}

extension Sale: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], schoolID: row["school_id"], tillID: row["till_id"], tillName: row["till_name"], personID: row["person_id"],
            kind: PurchaseKind(rawValue: row["kind"]) ?? .personal, meal: row["meal"], amount: row["amount_kopecks"],
            items: row["items", as: JSON<[SoldItem]>.self].value, soldAt: row["sold_at"], day: row["day"],
            state: State(rawValue: row["state"]) ?? .pending,
            reason: row["reason", as: String?.self].flatMap(DeclineReason.init(rawValue:)), available: row["available_kopecks"],
            limitLeft: row["limit_left_kopecks"], banned: row["banned", as: JSON<[BannedGood]>?.self]?.value ?? [],
            undoneBecause: row["undone_because"], fromBudget: row["budget_kopecks"], fromSubsidies: row["subsidy_kopecks"])
    }
}

/// The charge of a sale's numbered attempt: whoever computes it gets the same, so a repeat is recognised everywhere.
enum Attempt {
    static func chargeID(of sale: UUID, number: Int) -> UUID { .derived(from: sale, "attempt \(number)") }
}
