import Foundation
import Kernel
import Postgres
import Tables

/// The buffet's price list: `name,price,group,allergens`. What it does not name stays on sale.
struct ImportProducts: Sendable {
    let table: NamedRows
    let school: UUID

    init(_ table: NamedRows, school: UUID) {
        self.table = table
        self.school = school
    }

    /// - Returns: how many products are new or changed, and the lines that are none.
    func run(in transaction: borrowing Transaction) throws -> (changed: Int, bad: [ImportMenu.BadLine]) {
        var changed = 0
        var bad = table.damage.map { ImportMenu.BadLine(line: $0.line, why: $0.why) }
        for row in table.rows {
            guard let price = Money(row["price"]), price > .zero, !row["name"].isEmpty else {
                bad.append(.init(line: row.line, why: Sentence("A product has a name and a price above zero, not «%@».", row["price"])))
                continue
            }
            guard row["name"].count <= 200 else {
                bad.append(.init(line: row.line, why: Sentence("A product is named in up to 200 letters.")))
                continue
            }
            guard row["allergens"].count <= Product.longestAllergens else {
                bad.append(.init(line: row.line, why: Sentence("Allergens are named in up to 120 letters.")))
                continue
            }
            let isChanged = try Product.put(
                row["name"], group: row["group"], price: price, allergens: row["allergens"], school: school, in: transaction)
            if isChanged { changed += 1 }
        }
        return (changed, bad)
    }
}
