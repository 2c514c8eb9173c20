import Events
import Foundation
import Kernel
import Postgres

/// A day's goods and prices as a till was given them, to sell by when the network is gone.
///
/// It is stored under an id derived from its contents, so that a sale is settled at the price that the till showed,
/// even if prices have changed since.
struct PriceList: Sendable, Equatable {
    struct Item: Codable, Sendable, Equatable {
        let item: UUID
        /// The name shown at the till, with the ration if there is one: «Обед, 1-4 классы».
        let name: String
        /// The name recorded in the sale and in Ledger: «Обед».
        let title: String
        /// A product's group, or a meal's kind.
        let group: String
        let price: Money
        /// The kind of meal; nil for buffet goods.
        let meal: MealKind?
        /// The dishes of a meal.
        let parts: [String]

        /// A meal's ration; empty if the menu is for everybody.
        var ration: String { String(name.dropFirst(title.count + 2)) }
    }

    let school: UUID
    let day: Day
    let items: [Item]

    var id: UUID {
        let words = items.map {
            [$0.item.text, $0.name, $0.title, $0.group, "\($0.price.kopecks)", $0.parts.joined(separator: "\u{1}")].joined(
                separator: "\u{2}")
        }
        return .derived(from: school, "prices \(day) \(words.joined(separator: "\u{3}"))")
    }

    init(school: UUID, day: Day, items: [Item]) {
        (self.school, self.day, self.items) = (school, day, items)
    }

    /// Builds a day's price list: its meals, then the buffet's goods.
    init(school: UUID, day: Day, served: [MenuOfDay.Served], products: [Product]) {
        let meals = served.map { one in
            let title = SellGoods.russianTitle(one.meal.kind)
            return Item(
                item: one.id, name: one.meal.ration.isEmpty ? title : "\(title), \(one.meal.ration)", title: title,
                group: one.meal.kind.rawValue, price: one.meal.price, meal: one.meal.kind, parts: one.meal.dishes.map(\.name))
        }
        let goods = products.map {
            Item(item: $0.id, name: $0.name, title: $0.name, group: $0.group, price: $0.price, meal: nil, parts: [])
        }
        self.init(school: school, day: day, items: meals + goods)
    }

    static func keep(_ lists: [PriceList], in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            insert into price_list (id, school_id, day, items, made_at)
            select *, \(now)::timestamptz from rows from (
                unnest(\(lists.map(\.id))::uuid[]), unnest(\(lists.map(\.school))::uuid[]), unnest(\(lists.map(\.day))::date[]),
                jsonb_array_elements(\(JSON(lists.map(\.items)))::jsonb)) as list (id, school_id, day, items)
            on conflict (id) do nothing
            """)
    }

    /// Returns a school's stored price list, and when it was first given to a till.
    static func kept(_ id: UUID, of school: UUID, in transaction: borrowing Transaction) throws -> (list: PriceList, since: Date)? {
        try transaction.first(
            "select day, items, made_at from price_list where id = \(id) and school_id = \(school)", as: Day.self, JSON<[Item]>.self,
            Date.self
        ).map { day, items, madeAt in (PriceList(school: school, day: day, items: items.value), madeAt) }
    }

    /// Returns a basket priced by this list.
    ///
    /// - Throws: `Basket.Refused`.
    func priced(_ basket: Basket) throws -> Basket.Priced {
        guard !basket.lines.isEmpty else { throw Basket.Refused.empty }
        let known = Dictionary(items.map { ($0.item, $0) }, uniquingKeysWith: { first, _ in first })
        var sold: [SoldItem] = []
        var meal: MealKind?
        var portions: [SoldPortions] = []
        for line in basket.lines {
            guard (1...Basket.mostOfOne).contains(line.quantity) else { throw Basket.Refused.quantity(line.item) }
            guard let item = known[line.item] else { throw Basket.Refused.unknownItem(line.item) }
            meal = meal ?? item.meal
            if let kind = item.meal {
                portions.append(SoldPortions(meal: kind.rawValue, ration: item.ration, price: item.price, quantity: line.quantity))
            }
            sold.append(
                SoldItem(
                    name: item.title, quantity: line.quantity, price: item.price, parts: item.parts.map { SoldPart(name: $0, quantity: 1) })
            )
        }
        return Basket.Priced(
            items: sold, amount: sold.reduce(.zero) { $0 + $1.price * $1.quantity }, meal: meal, goods: [], portions: portions)
    }
}
