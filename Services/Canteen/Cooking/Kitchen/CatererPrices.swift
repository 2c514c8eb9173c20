import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The price list of a caterer whom a school admits today, and whether the school has decided about it (CT-7).
struct CatererPrices: Sendable {
    struct Link: Encodable, Sendable {
        let text: String
        let address: String
    }

    let school: UUID
    let caterer: SchoolRecord
    let products: [Product]
    /// The folded names of the products that the caterer has taken off sale.
    let withdrawn: Set<String>
    /// The digest of the list that the school last took over or declined.
    private let decided: UUID?

    /// Returns the lists of the caterers that a school admits today, by name. It runs no statement for a school that admits none.
    static func all(for school: SchoolRecord, at now: Date, in tx: borrowing Transaction) throws -> [CatererPrices] {
        let today: Day = school.zone.day(of: now)
        let admitted: [UUID] = school.admissions.filter { $0.holds(on: today) }.map(\.catererID)
        guard !admitted.isEmpty else { return [] }
        let decisions: [(UUID, UUID)] = try tx.rows(
            "select caterer_id, digest from price_decision where school_id = \(school.id)", as: UUID.self, UUID.self)
        var lists: [CatererPrices] = []
        for caterer in try Directory.schools(admitted, in: tx) {
            let decided: UUID? = decisions.first { $0.0 == caterer.id }?.1
            let all: [Product] = try tx.records(
                "select id, name, product_group, price_kopecks, allergens, ended from product where school_id = \(caterer.id)",
                as: Product.self)
            let listed: [Product] = all.filter { !$0.isEnded }
            let withdrawn: Set<String> = Set(all.map(\.name.foldedLine)).subtracting(listed.map(\.name.foldedLine))
            lists.append(CatererPrices(school: school.id, caterer: caterer, products: listed, withdrawn: withdrawn, decided: decided))
        }
        return lists
    }

    static func address(at school: UUID, saved: Int? = nil) -> String {
        Routes.address("/canteen/schools/{school}/caterer-prices", school, query: ["saved": saved])
    }

    /// Changes whenever anything in the list does.
    var digest: UUID {
        let lines: [String] = products.map { "\($0.name)\t\($0.group)\t\($0.price.kopecks)\t\($0.allergens)" }
        return UUID.derived(from: caterer.id, lines.sorted().joined(separator: "\n"))
    }

    /// Whether the list differs from what the school sells, and the school has not decided about this version of it.
    func waits(beside own: [Product]) -> Bool {
        guard decided != digest else { return false }
        let onSale: [String: Product] = Dictionary(own.filter { !$0.isEnded }.map { ($0.name.foldedLine, $0) }) { first, _ in first }
        guard withdrawn.isDisjoint(with: onSale.keys) else { return true }
        return products.contains { listed in
            guard let sold: Product = onSale[listed.name.foldedLine] else { return true }
            return sold.price != listed.price || !["", sold.group].contains(listed.group)
                || !["", sold.allergens].contains(listed.allergens)
        }
    }

    func link(_ visit: Visit) -> Link {
        Link(text: visit.tr("%@ has a new price list. See what would change.", caterer.name), address: Self.address(at: school))
    }

    /// Records that the school has taken over or declined the list with this digest.
    func noteDecision(about digest: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into price_decision (school_id, caterer_id, digest) values (\(school), \(caterer.id), \(digest))
            on conflict (school_id, caterer_id) do update set digest = excluded.digest
            """)
    }
}
