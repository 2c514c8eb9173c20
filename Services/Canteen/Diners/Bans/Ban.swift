import Events
import Foundation
import Kernel
import Postgres

/// What parents do not want to be sold to their child: a product of the buffet, or a whole group of it (BY-05).
///
/// It goes by the name, for that is what makes a product within a school (``Product/put(_:group:price:school:in:)``): so it holds
/// for one that is taken off sale and comes back, and at another school's buffet too. Meals of the menu are no goods of the
/// buffet and cannot be banned.
struct Ban: Sendable, Equatable {
    let scope: BanScope
    let name: String

    /// The one row of this ban of a child's.
    func id(of child: UUID) -> UUID { .derived(from: child, "ban \(scope.rawValue) \(FoodName.key(name))") }
}

/// All that a child's parents have banned, to be held against a basket.
struct Bans: Sendable, Equatable {
    private let products: Set<String>
    private let groups: Set<String>

    static let none = Bans([])

    init(_ bans: [Ban]) {
        products = Set(bans.filter { $0.scope == .product }.map { FoodName.key($0.name) })
        groups = Set(bans.filter { $0.scope == .group }.map { FoodName.key($0.name) })
    }

    /// Whether a product is banned; by itself, or with its group. A product without a group is banned by itself alone.
    func ban(on product: Product) -> BannedGood? {
        if products.contains(FoodName.key(product.name)) { return BannedGood(item: product.id, name: product.name) }
        guard takeIn(group: product.group) else { return nil }
        return BannedGood(item: product.id, name: product.name, group: product.group)
    }

    /// Whether everything in a group is banned.
    func takeIn(group: String) -> Bool {
        let key = FoodName.key(group)
        return !key.isEmpty && groups.contains(key)
    }
}

extension Bans {
    /// What holds for a sale, until the transaction ends: the child's row is locked, so a change that comes now waits for the sale,
    /// and a change that was answered before is seen.
    ///
    /// What a till brings late is held against the bans of the moment in which it comes, whatever time it says.
    static func holding(for child: UUID, in transaction: borrowing Transaction) throws -> Bans {
        try transaction.executeLater("select from child_bans where person_id = \(child) for share")
        // A statement of its own, begun after the row was locked: it sees what whoever held the row has changed.
        return try of(child, in: transaction)
    }

    /// What stands for each of these children who has any.
    static func of(_ children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: Bans] {
        let rows = try transaction.rows(
            "select person_id, scope, name from ban where person_id = any(\(children))", as: UUID.self, String.self, String.self)
        return Dictionary(grouping: rows) { person, _, _ in person }.mapValues { bans in
            Bans(bans.compactMap { _, scope, name in BanScope(rawValue: scope).map { Ban(scope: $0, name: name) } })
        }
    }

    /// What stands at this moment, to be shown.
    static func of(_ child: UUID, in transaction: borrowing Transaction) throws -> Bans {
        Bans(try SetBan.of(child, in: transaction).map(\.ban))
    }
}

/// A ban as it is kept.
struct SetBan: Sendable, Equatable {
    let id: UUID
    let ban: Ban
    let by: UUID
    let at: Date

    /// Groups before products, by name.
    static func of(_ child: UUID, in transaction: borrowing Transaction) throws -> [SetBan] {
        try transaction.records(
            "select id, scope, name, set_by, set_at from ban where person_id = \(child) order by scope, name, id"
        ) { row in
            try BanScope(rawValue: row["scope"]).map {
                try SetBan(id: row["id"], ban: Ban(scope: $0, name: row["name"]), by: row["set_by"], at: row["set_at"])
            }
        }.compactMap(\.self)
    }
}
