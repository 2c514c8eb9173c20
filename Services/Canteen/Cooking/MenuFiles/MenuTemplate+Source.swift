import Foundation
import Lists
import Postgres
import Tables
import Web

/// Reading the template from another school.
extension MenuTemplate {
    /// Reads the products that a school has on sale, and its cyclic menu.
    @Sendable static func read(from school: UUID, at _: Date, in tx: borrowing Transaction) throws -> MenuTemplate {
        let products: [ImportProducts.Listed] = try Product.all(of: school, in: tx).map {
            ImportProducts.Listed(name: $0.name, group: $0.group, price: $0.price, allergens: $0.allergens)
        }
        return MenuTemplate(products: products, cycle: try CyclicMenu.of(school, in: tx))
    }

    static let endpoint: CopyEndpoint<MenuTemplate> = CopyEndpoint(
        "/canteen/schools/{school}/menu-copy",
        CopyWords(
            section: "tills", title: Sentence("Copy products and the cyclic menu"),
            hint: Sentence("Products go on sale at once. Families see no menu until the kitchen publishes its days."),
            done: Sentence("Copied. On the week's page the kitchen presses «Fill from the cyclic menu», and publishes the days.")),
        address: { Routes.address("/canteen/schools/{school}/menu-copy", $0, query: ["saved": $1]) }, read: read)
}
