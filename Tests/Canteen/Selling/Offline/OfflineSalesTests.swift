import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// What tills sell without the network and bring in later (BY-01).
@Suite("Sales without the network", .database(CanteenService.migrations)) struct OfflineSalesTests {
    let canteen = CanteenOfTests()

    /// What a till keeps of a sale until it is sent.
    private struct Sold: Sendable {
        let id: UUID
        let till: Till
        let sequence: Int64
        let child: UUID
        let lines: [Basket.Line]
        let prices: UUID
        let at: Date
    }

    @discardableResult
    private func settle(_ sold: Sold, at now: Date) async throws -> SettleSale.Settled {
        let sale = SellGoods(
            saleID: sold.id, school: canteen.school, till: sold.till, buyer: .person(sold.child), basket: Basket(lines: sold.lines),
            kind: .personal, soldAt: sold.at, localSequence: sold.sequence, soldBy: canteen.cashier)
        return try await canteen.database.transaction { [outbox = canteen.outbox] in
            try SettleSale(sale: sale, prices: sold.prices).run(now: now, in: $0, outbox: outbox)
        }
    }

    /// The day's price list, as a till was given it.
    private func prices() async throws -> PriceList {
        try await canteen.database.transaction { [canteen] tx in
            let list = PriceList(
                school: canteen.school, day: canteen.today,
                served: try MenuOfDay.served(school: canteen.school, day: canteen.today, in: tx),
                products: try Product.all(of: canteen.school, in: tx))
            try PriceList.keep([list], in: tx, at: canteen.now)
            return list
        }
    }

    private func register(_ count: Int) async throws -> [Till] {
        try await canteen.database.transaction { [canteen] tx in
            for number in 1...count {
                _ = try RegisterTill(school: canteen.school, name: "Касса \(number)").run(in: tx, outbox: canteen.outbox)
            }
            return try Till.all(of: canteen.school, in: tx)
        }
    }

    @Test(
        "BY-01: what several tills sold on Friday and send on Monday, twice and in any order, is Friday's, at Friday's price, each sale once",
        arguments: Seeds.of(UInt64(1)...6))
    func replayed(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await canteen.open()
        try await canteen.serve()
        let tills = try await register(3)
        let list = try await prices()
        var sold: [Sold] = []
        for number in 1...30 {
            let items = dice.some(of: list.items, percent: 40)
            let lines = (items.isEmpty ? [list.items[0]] : items).map { Basket.Line(item: $0.item, quantity: 1 + dice.below(3)) }
            sold.append(
                Sold(
                    id: dice.uuid(), till: tills[dice.below(3)], sequence: Int64(number),
                    child: dice.chance(50) ? canteen.masha : canteen.timur,
                    lines: lines, prices: list.id, at: canteen.now + Double(dice.below(18_000))))
        }
        // Meanwhile everything became dearer, and a product left.
        try await canteen.database.transaction { [canteen] tx in
            _ = try Product.put("Чай", group: "Напитки", price: Money(kopecks: 9_900), school: canteen.school, in: tx)
            try Product.end(canteen.bun, school: canteen.school, in: tx)
            try tx.execute("update dish set price_kopecks = price_kopecks * 2")
        }
        let monday = canteen.now + 3 * 86_400
        // Nobody has a kopeck: what was eaten is paid all the same.
        let ledger = LedgerOfTests(canteen, [:])
        for one in (sold + sold + dice.some(of: sold)).shuffled(using: &dice) {
            try await expect(settle(one, at: monday).isKept, "seed \(seed)")
            if dice.chance(20) { try await ledger.answer(dice.some(of: ledger.asked())) }
        }
        try await ledger.answer(ledger.asked())
        for one in dice.some(of: sold) { try await expectEqual(settle(one, at: monday).sale.state, .completed, "seed \(seed)") }
        let price = Dictionary(uniqueKeysWithValues: list.items.map { ($0.item, $0.price) })
        let sums = sold.map { one in one.lines.reduce(Money.zero) { $0 + (price[$1.item] ?? .zero) * $1.quantity } }
        for (one, sum) in zip(sold, sums) {
            let sale = try #require(try await canteen.sale(one.id))
            expect(sale.state == .completed && sale.amount == sum && sale.day == canteen.today && sale.soldAt == one.at, "seed \(seed)")
            try await expectEqual(canteen.said(one.id), ["ledger.charge.v1", "canteen.sale.completed.v1"], "seed \(seed)")
        }
        expect(ledger.posted.count == sold.count && ledger.posted.values.map(\.amount).total == sums.total, "seed \(seed)")
        #expect(ledger.posted.values.allSatisfy { $0.offlineDay == canteen.today && $0.expiresAt == nil }, "seed \(seed)")
    }

    @Test("BY-01: a sale that was tried as the network went is paid by a second attempt, once the first has ended")
    func tried() async throws {
        try await canteen.open()
        let tills = try await register(1)
        let list = try await prices()
        let id = UUID.v7()
        try await canteen.sell(id)
        let sold = Sold(
            id: id, till: tills[0], sequence: 1, child: canteen.masha, lines: [.init(item: canteen.tea, quantity: 1)], prices: list.id,
            at: canteen.now)
        try await expect(!settle(sold, at: canteen.now).isKept)
        try await canteen.giveUp(id)
        try await expect(!settle(sold, at: canteen.now).isKept)
        try await canteen.withdraw(id)
        for _ in 1...3 { try await expect(settle(sold, at: canteen.now).isKept) }
        let ledger = LedgerOfTests(canteen, [:])
        let asked = try await ledger.asked()
        expectEqual(asked.map(\.attempt), [1, 2])
        try await ledger.answer(asked.filter { $0.attempt == 2 })
        try await expectEqual(canteen.sale(id)?.state, .completed)
        // With other goods it is another sale.
        let other = Sold(
            id: id, till: tills[0], sequence: 1, child: canteen.masha, lines: [.init(item: canteen.bun, quantity: 1)], prices: list.id,
            at: canteen.now)
        await #expect(throws: SellGoods.Refused.differs) { try await settle(other, at: canteen.now) }
    }

    @Test("What was eaten is never given up, however long Ledger is away; a time that cannot be is brought within what can")
    func patient() async throws {
        try await canteen.open()
        let tills = try await register(1)
        let list = try await prices()
        var ids: [UUID] = []
        for offset in [-400.0 * 86_400, 86_400.0 * 30] {
            let sold = Sold(
                id: .v7(), till: tills[0], sequence: 1, child: canteen.masha, lines: [.init(item: canteen.tea, quantity: 1)],
                prices: list.id,
                at: canteen.now + offset)
            ids.append(sold.id)
            try await expectEqual(settle(sold, at: canteen.now + 3_600).sale.day, canteen.today)
        }
        try await canteen.database.execute("update attempt set asked_at = now() - interval '1 hour'")
        let loop = GivingUpForgotten(context: JobContext(canteen.database, canteen.outbox))
        try await expectEqual(loop.giveUp(), 0)
        for id in ids { try await expectEqual(canteen.attempt(id), "asked") }
    }

    @Test("BY-01, BY-05, BY-07: a till is given who may buy what; what it brings by prices of its own is told apart, and the rest is taken")
    func pages() async throws {
        try await canteen.serve()
        try await Counter.story(canteen) { counter in
            let canteen = counter.canteen
            let allowance = Received(
                AllowanceChanged(
                    allowanceID: .v7(), version: 1, personID: canteen.masha, day: canteen.today, amount: Money(kopecks: 8_000),
                    state: .granted))
            try await canteen.database.transaction { [account = canteen.account(version: 3, balance: 12_000, limit: 10_000)] tx in
                try WhenLedgerAnswers.remember([(account, 1)], in: tx)
                try KnownAllowance.remember(allowance, in: tx)
                try tx.execute(
                    """
                    insert into diet (id, person_id, kind, what, said_by, said_at)
                    values (\(UUID.v7()), \(canteen.masha), 'allergy', 'орехи', \(canteen.mother), \(canteen.now))
                    """)
            }
            struct Supply: Decodable {
                struct OnDay: Decodable { let prices: UUID }
                let days: [OnDay]
            }
            let cashier = try await counter.reader(canteen.cashier, sections: ["till"])
            let till = try await counter.till()
            let supply = try await cashier.get("/canteen/till/supply", accept: "application/json")
            for words in [CanteenOfTests.mashasCard, "аллергия: орехи", #""free":12000"#, #""limitLeft":10000"#, #""aside":8000"#, "Борщ"] {
                #expect(supply.body.contains(words), "\(words)")
            }
            try await expect(till.get("/canteen/tills/self/supply").body.contains(CanteenOfTests.mashasCard))
            let prices = try #require(try JSONDecoder().decode(Supply.self, from: Data(supply.body.utf8)).days.first?.prices)
            let ids = [UUID.v7(), .v7(), .v7()]
            func sales(_ prices: [UUID]) -> String {
                let sales = zip(ids, prices).map { id, prices in
                    """
                    {"saleID":"\(id.text)","sequence":1,"person":"\(canteen.masha.text)","prices":"\(prices.text)",\
                    "items":[{"item":"\(canteen.tea.text)","quantity":1}],"soldAt":"2026-11-20T09:50:00.123Z"}
                    """
                }
                return #"{"sales":[\#(sales.joined(separator: ","))]}"#
            }
            let said = try await cashier.postJSON("/canteen/till/offline-sales", sales([prices, .v7()]))
            expect(said.status == .ok && said.body.contains(#""isKept":true"#) && said.body.contains(#""wrong":""#))
            try await expect(till.postJSON("/canteen/tills/self/offline-sales", sales([prices])).body.contains(#""isKept":true"#))
            try await expectEqual(canteen.said(ids[0]), ["ledger.charge.v1"])
            try await expect(canteen.sale(ids[1]) == nil)
            let shift = try await cashier.get("/canteen/till/shift")
            PagesTests.isWhole(shift)
            #expect(shift.body.contains("без сети: 1"))
            try await expect(cashier.get("/canteen/till-worker.js").body.contains("addEventListener"))
            try await expectEqual(counter.mother().get("/canteen/till/supply").status, .notFound)
            let cook = try await counter.reader(canteen.cook, sections: ["menu"])
            try await expectEqual(cook.post("/canteen/kitchen/lending", ["lend": "много"]).status, .unprocessableContent)
            try await expectEqual(cook.post("/canteen/kitchen/lending", ["lend": "150"]).status, .seeOther)
            try await expect(cashier.get("/canteen/till/supply", accept: "application/json").body.contains(#""lend":15000"#))
        }
    }
}
