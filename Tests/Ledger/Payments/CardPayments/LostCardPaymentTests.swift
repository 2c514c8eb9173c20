import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Card payments that the database has lost", .database(LedgerService.migrations)) struct LostCardPaymentTests {
    let shop: ShopOfTests = ShopOfTests()
    var school: SchoolOfTests { shop.school }

    /// Opens the school, and records the loss of its last hour.
    private func open() async throws {
        try await shop.open()
        try await school.database.transaction { [school] in
            try LostWrites.record(DateInterval(start: school.now - 3600, end: school.now), in: $0, school.outbox)
        }
    }

    private func share(_ child: UUID, _ roubles: Int64) -> CardShare {
        CardShare(accountID: Account.id(of: child), amount: .roubles(roubles), fee: .roubles(1))
    }

    /// A payment that the acquirer has and we do not.
    @discardableResult
    private func lose(_ shares: [CardShare], minutesAgo: Double = 30) async throws -> UUID {
        let total: Money = shares.map { $0.amount + $0.fee }.total
        let order: CardOrder = CardOrder(id: .v7(), total: total, description: "", returnAddress: "", receipt: nil, shares: shares)
        await shop.acquirer.setClock(school.now - minutesAgo * 60)
        _ = try await shop.acquirer.create(order)
        await shop.acquirer.payer(order.id, says: true)
        return order.id
    }

    private func setEgorsAccount(isOpen: Bool) async throws {
        try await school.database.execute("update meals_account set is_open = \(isOpen) where person_id = \(school.egor)")
    }

    @Test("AC-02: a payment for two children tells the acquirer each account's share, the payer's first child first") func told()
        async throws
    {
        try await shop.open()
        let order: UUID = try await shop.pay(100, egor: 50)
        let told: AcquirerPayment = try await shop.acquirer.payment("p-\(order.text)")
        expectEqual(told.shares.map(\.accountID), [Account.id(of: school.masha), Account.id(of: school.egor)])
        expectEqual(told.shares.map(\.amount), [.roubles(100), .roubles(50)])
    }

    @Test("The largest payment's shares fit ЮKassa's metadata, and shares that do not add up are not believed") func metadata() throws {
        let shares: [CardShare] = (1...CardRules.mostChildren).map { _ in
            CardShare(accountID: .v7(), amount: CardRules.most, fee: CardRules.most)
        }
        let fields: [String: String] = YooKassa.Metadata.fields(order: .v7(), shares)
        expect(fields.allSatisfy { $0.key.count <= 32 && $0.value.count <= 512 })
        func read(_ metadata: [String: String], paid: String) throws -> [CardShare] {
            let amount: [String: String] = ["value": paid, "currency": "RUB"]
            let payment: [String: Any] = ["id": "1", "status": "succeeded", "amount": amount, "metadata": metadata]
            return try JSONDecoder().decode(YooKassa.Payment.self, from: JSONSerialization.data(withJSONObject: payment)).told.shares
        }
        expectEqual(try read(fields, paid: "180000.00"), shares)
        expectEqual(try read(fields, paid: "179999.99"), [])
        let id: String = UUID.v7().text
        for text in ["", "\(id):100", "\(id):0:100", "\(id):200:-100", "\(id):50:0,\(id):50:0", "\(id):99999999999999999999:0"] {
            expectEqual(try read(["shares": text], paid: "1.00"), [], "\(text)")
        }
    }

    @Test("AC-02: the share of a closed account waits until the accountant names another, and a closed difference stays closed")
    func closedAccount() async throws {
        try await open()
        try await lose([share(school.masha, 100), share(school.egor, 50)], minutesAgo: 40)
        try await lose([share(school.egor, 7)])
        try await setEgorsAccount(isOpen: false)
        try await expectEqual(shop.compare(afterDays: 1), 2)
        let waiting: [CardDifference] = try await shop.differences()
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            let page: String = try await cabinet.accountant().get(CardDifferencesPage.address(school.school)).body
            expect(page.contains("и комиссия"))
        }
        try await setEgorsAccount(isOpen: false)
        await #expect(throws: DecideDifference.Refused.noAccount) { try await shop.decide(.credit, waiting[0]) }
        try await shop.decide(.credit, waiting[0], account: "0270000001")
        try await shop.decide(.close, waiting[1])
        try await setEgorsAccount(isOpen: true)
        try await expectEqual(shop.compare(afterDays: 2), 0)
        try await expectEqual(shop.balances(), [150, 0])
    }

    @Test(
        "AC-02: comparisons side by side credit only what the lost period took and nobody refunded, and no kopeck twice",
        arguments: Seeds.of(1...4, atLeast: 1))
    func storm(seed: Int) async throws {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        try await open()
        var automatic: [UUID: Int64] = [:]
        var all: [UUID: Int64] = [:]
        var waiting: Int = 0
        for _ in 1...12 {
            let children: [UUID] = Array([school.masha, school.egor].shuffled(using: &dice).prefix(Int.random(in: 1...2, using: &dice)))
            let sums: [Int64] = children.map { _ in Int64.random(in: 10...500, using: &dice) }
            let isInPeriod: Bool = dice.chance(70)
            let isRefunded: Bool = dice.chance(20)
            let shares: [CardShare] = zip(children, sums).map { share($0, $1) }
            let order: UUID = try await lose(shares, minutesAgo: isInPeriod ? 30 : 90)
            if isRefunded { await shop.acquirer.refundInCabinet(shares.map { $0.amount + $0.fee }.total, of: order) }
            if !isRefunded, !isInPeriod { waiting += 1 }
            for (child, sum) in zip(children, sums) where !isRefunded {
                all[child, default: 0] += sum
                if isInPeriod { automatic[child, default: 0] += sum }
            }
        }
        try await compareSideBySide(deciding: [])
        try await expectEqual(shop.balances(), [school.masha, school.egor].map { automatic[$0] ?? 0 })
        let differences: [CardDifference] = try await shop.differences()
        expectEqual(differences.count, waiting)

        // An earlier loss becomes known, so the accountant and the comparisons reach for the same payments.
        try await school.database.transaction { [school] in
            try LostWrites.record(DateInterval(start: school.now - 7200, end: school.now - 3600), in: $0, school.outbox)
        }
        try await compareSideBySide(deciding: differences.shuffled(using: &dice))
        try await expectEqual(shop.compare(afterDays: 2), 0)
        try await expectEqual(shop.balances(), [school.masha, school.egor].map { all[$0] ?? 0 })
        try await expectEqual(shop.kinds(), [])
    }

    @Test("AC-02: a lost payment with a refund waits for the accountant") func refunded() async throws {
        try await open()
        let order: UUID = try await lose([share(school.masha, 100), share(school.egor, 50)])
        await shop.acquirer.refundInCabinet(.roubles(20), of: order)
        try await shop.compare(afterDays: 1)
        try await expectEqual(shop.differences().map(\.shares.count), [2])
        try await expectEqual(shop.balances(), [0, 0])
    }

    private func compareSideBySide(deciding differences: [CardDifference]) async throws {
        let settle: SettleCardPayment = shop.settle
        let comparison: ShopComparison = ShopComparison(
            shop: try #require(settle.shops.installation), settle: settle, since: school.now - 86_400, now: school.now + 3600)
        try await withThrowingDiscardingTaskGroup { [shop] group in
            for _ in 1...3 { group.addTask { _ = try await comparison.run() } }
            for difference in differences {
                group.addTask {
                    do {
                        try await shop.decide(.credit, difference)
                    } catch DecideDifference.Refused.noDifference {
                        // A comparison has credited it first.
                    }
                }
            }
        }
    }
}
