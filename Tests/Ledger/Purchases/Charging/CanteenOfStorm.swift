import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import Support
import Testing

@testable import Canteen

/// Two copies of Canteen beside Ledger's, and tills that were given their prices before the network went.
struct CanteenOfStorm: Sendable {
    /// What a till keeps of a sale until it is taken from it.
    struct Sold: Encodable, Sendable {
        let saleID: UUID
        let sequence: Int64
        let person: UUID
        let items: [Basket.Line]
        let prices: UUID
        let soldAt: Date
    }

    /// What became of a sale, in Canteen as in Ledger.
    struct Kept: Hashable, Sendable {
        let sale: UUID
        let child: UUID
        let till: UUID?
        let day: Day
        let amount: Money
    }

    /// So many days ago the tills were given their first prices.
    static let days = 3

    let site: StormSite
    /// Canteen's own schema, as an administrator sees it.
    let database: Database
    let tills: [Till.Key]
    /// A list of prices for each day, the newest first; everything grows dearer from day to day.
    let lists: [PriceList]

    init(_ site: StormSite, tills count: Int, at now: Date) async throws {
        self.site = site
        try await site.migrate(2)
        let database = Database(
            DatabaseConfiguration(conninfo: site.conninfo, poolSize: 3, schema: "canteen"), logger: Logger(label: "storm"))
        self.database = database
        let parts = try await CanteenService.parts(database: database, settings: ["rabbitmq.url": site.amqp])
        var topology = Topology.shared
        for hearing in CanteenService.hearings(parts) + [.peers(of: "canteen", republications: [])] {
            topology = try topology.merging(hearing.topology)
        }
        let channel = BrokerChannel(site.broker)
        try await channel.declare(topology)
        await channel.close()
        let school = site.school
        let opened = site.opened
        let pupils = site.pupils
        let today = SchoolZone.moscow.day(of: now)
        let lists = (0...Self.days).map { Self.prices(on: today - $0, lessBy: Int64($0) * 100, at: school) }
        self.lists = lists
        tills = try await database.transaction { tx in
            try Directory.apply([Told(opened)], in: tx)
            try Directory.apply(pupils.map { Told($0) }, in: tx)
            try PriceList.keep(lists, in: tx, at: now - Double(Self.days) * 86_400)
            return try (1...count).map {
                try RegisterTill(school: school, name: "Касса \($0)").run(in: tx, outbox: Outbox(service: "canteen"))
            }
        }
    }

    private static func prices(on day: Day, lessBy less: Int64, at school: UUID) -> PriceList {
        func item(_ name: String, _ group: String, _ kopecks: Int64, _ meal: MealKind? = nil, _ parts: [String] = []) -> PriceList.Item {
            PriceList.Item(
                item: .derived(from: school, name), name: name, title: name, group: group, price: Money(kopecks: kopecks - less),
                meal: meal,
                parts: parts)
        }
        return PriceList(
            school: school, day: day,
            items: [
                item("Обед", "lunch", 12_800, .lunch, ["Борщ", "Плов", "Компот"]), item("Чай", "Напитки", 1_500),
                item("Булочка", "Выпечка", 3_250),
            ])
    }

    /// What a till sells in the days without a network, and what has to be kept of it.
    func sell(_ count: Int, at till: Till.Key, before now: Date, _ dice: inout SeededGenerator) -> [(sold: Sold, kept: Kept)] {
        (1...count).map { number in
            let moment = now - Double(dice.below((Self.days - 1) * 86_400))
            let day = SchoolZone.moscow.day(of: moment)
            let list = lists.first { $0.day == day } ?? lists[0]
            let some = dice.some(of: list.items)
            let lines = (some.isEmpty ? [list.items[0]] : some).map { Basket.Line(item: $0.item, quantity: 1 + dice.below(2)) }
            let price = Dictionary(uniqueKeysWithValues: list.items.map { ($0.item, $0.price) })
            let sold = Sold(
                saleID: dice.uuid(), sequence: Int64(number), person: site.children[dice.below(site.children.count)], items: lines,
                prices: list.id, soldAt: moment)
            let amount = lines.map { (price[$0.item] ?? .zero) * $0.quantity }.total
            return (sold, Kept(sale: sold.saleID, child: sold.person, till: till.tillID, day: day, amount: amount))
        }
    }

    /// Tells Canteen what a till remembers.
    ///
    /// - Returns: what the till may forget.
    func settle(_ sales: [Sold], by till: Till.Key) async throws -> Set<UUID> {
        struct Request: Encodable { let sales: [Sold] }
        struct Answer: Decodable {
            struct Settled: Decodable {
                let saleID: UUID
                let isKept: Bool
            }
            let sales: [Settled]
        }
        let body = try EventCoding.encoder.encode(Request(sales: sales))
        let answer = try await site.tell("/canteen/tills/self/offline-sales", body, key: till.key)
        try #require(answer.status == 200, "\(String(decoding: answer.body, as: UTF8.self))")
        return Set(try EventCoding.decoder.decode(Answer.self, from: answer.body).sales.filter(\.isKept).map(\.saleID))
    }

    /// Every sale as Canteen has it.
    func kept() async throws -> [Kept] {
        try await ask(database) {
            try $0.records(
                "select id as sale_id, person_id, till_id, day, amount_kopecks as amount from sale where state = 'completed'", as: Kept.self
            )
        }
    }

    /// Every charge as Ledger has it.
    func charged() async throws -> [Kept] {
        try await ask(site.ledger) {
            try $0.records(
                "select sale_id, person_id, device_id as till_id, business_on as day, amount from charge where state = 'posted'",
                as: Kept.self)
        }
    }

    func count(_ sql: SQL, in database: Database? = nil) async throws -> Int {
        try await ask(database ?? self.database) { try $0.first(sql, as: Int.self) ?? 0 }
    }

    /// Asks again while the database is away.
    func ask<T: Sendable>(_ database: Database, _ question: @escaping @Sendable (borrowing Transaction) throws -> T) async throws -> T {
        try await persistently(within: StormSite.patience) { try await database.read { try question($0) } }
    }
}

extension CanteenOfStorm.Kept: Postgres.Record {
    init(row: DatabaseRow) throws {
        try self.init(sale: row["sale_id"], child: row["person_id"], till: row["till_id"], day: row["day"], amount: row["amount"])
    }
}
