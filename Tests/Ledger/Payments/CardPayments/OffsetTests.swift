import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Receipts that offset advances", .database(LedgerService.migrations)) struct OffsetTests {
    let shop = ShopOfTests()
    var school: SchoolOfTests { shop.school }
    private let terms = CardTerms(receipts: true, taxSystem: 1, vat: 12)

    /// Noon of the second day of a month, counted from November 2026.
    private func second(ofMonth count: Int) -> Date {
        var month = Month(of: school.today)
        for _ in 0..<count { month = month.next }
        return SchoolZone.moscow.start(of: month.first + 1) + 12 * 3600
    }

    private func round(at now: Date) async throws {
        try await OffsetAdvances(context: JobContext(school.database, school.outbox, logger: shop.logger), shops: shop.settle.shops)
            .round(at: now)
    }

    private func eat(_ roubles: Int64, inMonth count: Int) async throws {
        try await school.decide([school.charge(school.masha, roubles)], at: count == 0 ? nil : second(ofMonth: count))
    }

    private func offsets() async -> [Int64] { await shop.acquirer.offsets.map { $0.amount.kopecks / 100 } }

    private func addresses() async throws -> Int? {
        try await school.database.rows(
            "select (select count(*) from card_advance) + (select count(receipt) from card_offset)", as: Int.self
        ).first
    }

    @Test("AC-02: a month's receipt offsets what was given, once; the last has the fee, and no address stays")
    func monthly() async throws {
        try await shop.open(CardTerms(fee: 200, receipts: true, taxSystem: 1, vat: 12))
        try await school.topUp(school.masha, 50)
        try await shop.pay(200, fee: 4)
        try await eat(120, inMonth: 0)
        try await round(at: school.now + 60)
        await expectEqual(offsets(), [])
        try await eat(100, inMonth: 1)
        for minutes in [0.0, 20] { try await round(at: second(ofMonth: 1) + minutes * 60) }
        await expectEqual(offsets(), [70])
        let receipt: CardReceipt? = await shop.acquirer.offsets.first?.receipt
        expect(receipt?.line == "Питание за 11.2026, лицевой счёт 0270000001" && receipt?.vat == 11)
        try await expectEqual(addresses(), 1)
        try await eat(30, inMonth: 1)
        try await round(at: second(ofMonth: 2))
        await expectEqual(offsets(), [70, 134])
        try await expectEqual(addresses(), 0)
    }

    @Test("AC-02: nothing is offset without a receipt of an advance, or for money that went back")
    func nothingGiven() async throws {
        try await shop.open(terms)
        let payment: UUID = try await shop.pay(100)
        try await shop.settle.refunds.run(try await shop.askRefund(100, of: payment), at: school.now)
        try await shop.set(CardTerms())
        try await shop.pay(100)
        try await eat(60, inMonth: 0)
        try await round(at: second(ofMonth: 1))
        await expectEqual(offsets(), [])
        try await expectEqual(addresses(), 0)
    }

    @Test("AC-02: a receipt whose answer was lost is not made again after its key has died")
    func lostAnswer() async throws {
        try await shop.open(terms)
        try await shop.pay(100)
        try await eat(100, inMonth: 0)
        await shop.acquirer.plan([.nothing, .answer])
        try await round(at: second(ofMonth: 1))
        try await expectEqual(addresses(), 1)
        await shop.acquirer.forgetKeys()
        try await round(at: second(ofMonth: 1) + 2 * 86_400)
        await expectEqual(offsets(), [100])
        try await expectEqual(addresses(), 0)
    }

    @Test("AC-02: a cancelled receipt waits for the accountant, who sends it again")
    func failed() async throws {
        try await shop.open(terms)
        try await shop.pay(100)
        try await eat(100, inMonth: 0)
        await shop.acquirer.receipts(end: .canceled)
        let now: Date = second(ofMonth: 1)
        try await round(at: now)
        try await expectEqual(shop.kinds(), [.offsetRefused])
        await shop.acquirer.receipts(end: .succeeded)
        try await shop.decide(.sendAgain, try #require(try await shop.differences().first), at: now)
        try await round(at: now)
        await expectEqual(offsets(), [100, 100])
        try await expectEqual(shop.kinds(), [])
        try await expectEqual(addresses(), 0)
    }

    @Test("AC-02: a payment that lasts for years is offset whole by no more than thirty receipts")
    func thirtyAtMost() async throws {
        try await shop.open(terms)
        try await shop.pay(330)
        for month in 0..<33 {
            try await eat(10, inMonth: month)
            try await round(at: second(ofMonth: month + 1))
        }
        let made: [Int64] = await offsets()
        let sum: Int64 = made.reduce(0, +)
        expect(made.count == 29 && sum == 330)
        try await expectEqual(shop.kinds(), [])
    }

    @Test(
        "AC-02: a trip is receipted only when it has begun, and the accountant takes its receipt back when it is cancelled",
        arguments: [(5, [580]), (25, [280])] as [(Int, [Int64])])
    func cancelledTrip(inDays days: Int, receipts: [Int64]) async throws {
        try await shop.open(terms)
        let payment: UUID = try await shop.pay(1000)
        try await school.trip(payment, costs: 300, inDays: days)
        try await eat(280, inMonth: 0)
        try await round(at: second(ofMonth: 1))
        try await school.trip(payment, costs: 0, inDays: days, version: 2, at: second(ofMonth: 1))
        try await round(at: second(ofMonth: 1) + 60)
        await expectEqual(offsets(), receipts)
        try await expectEqual(shop.differences().map(\.amount), days == 5 ? [.roubles(-300)] : [])
        try await shop.settle.refunds.run(try await shop.askRefund(720, of: payment), at: school.now)
        try await expectEqual(shop.balances(), [0, 0])
        try await round(at: second(ofMonth: 2))
        await expectEqual(offsets(), receipts)
        try await expectEqual(addresses(), 0)
    }

    @Test("AC-02: a spent payment's refund receipt waits for the accountant at once, and cannot be sent", arguments: [1, 5])
    func spentPayment(month: Int) async throws {
        try await shop.open(terms)
        let payment: UUID = try await shop.pay(300)
        try await school.trip(payment, costs: 300)
        try await round(at: second(ofMonth: month))
        try await school.trip(payment, costs: 100, version: 2, at: second(ofMonth: month))
        try await round(at: second(ofMonth: month) + 60)
        try await expectEqual(shop.differences().map(\.amount), [.roubles(-200)])
        let difference: CardDifference = try #require(try await shop.differences().first)
        await #expect(throws: DecideDifference.Refused.noDifference) { try await shop.decide(.sendAgain, difference) }
        try await eat(200, inMonth: month)
        try await round(at: second(ofMonth: month + 1))
        await expectEqual(offsets(), month == 1 ? [300, 200] : [300])
    }

    @Test("The oldest money pays first; what is taken back or paid out is not given, and a debt is paid by the next")
    func use() {
        let first: UUID = .v7()
        let second: UUID = .v7()
        let moves: [(UUID, AdvanceUse.Line.Kind, Int64)] = [
            (first, .other, 100), (.v7(), .meals, -60), (.v7(), .meals, 20), (.v7(), .other, -30),
            (.v7(), .service, -70), (second, .other, 50), (.v7(), .returned(second), -5),
        ]
        let lines: [AdvanceUse.Line] = moves.map {
            AdvanceUse.Line(id: $0.0, kind: $0.1, moved: .roubles($0.2), madeAt: school.now)
        }
        let use = AdvanceUse(opening: .roubles(10), lines: lines)
        let given: [[Money]] = [first, second].map { use.given(for: $0).map(\.amount) }
        expectEqual(given, [[.roubles(30), .roubles(40)], [.roubles(30)]])
        expect(use.left(of: first) == .zero && use.left(of: second) == .roubles(15))
    }
}
