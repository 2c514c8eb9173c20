import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("The comparison with the acquirer", .database(LedgerService.migrations)) struct CardComparisonTests {
    let shop = ShopOfTests()
    var school: SchoolOfTests { shop.school }

    /// A payment that the acquirer has and we do not, as after a restore.
    @discardableResult
    private func lostPayment(_ description: String) async throws -> UUID {
        let order = CardOrder(id: .v7(), total: .roubles(70), description: description, returnAddress: "", receipt: nil)
        _ = try await shop.acquirer.create(order)
        await shop.acquirer.payer(order.id, says: true)
        return order.id
    }

    @Test("AC-02: books that agree leave nothing to do, over several pages of the lists, and a night is compared once")
    func agreeing() async throws {
        try await shop.open(CardTerms(receipts: true, taxSystem: 1))
        for _ in 1...7 {
            let refund: UUID = try await shop.askRefund(10, of: try await shop.pay(100))
            try await shop.settle.refunds.run(refund, at: school.now)
        }
        try await expectEqual(shop.compare(afterDays: 1), 0)
        try await lostPayment("")
        try await expectEqual(shop.compare(afterDays: 1.1), 0)
        try await expectEqual(shop.compare(afterDays: 2), 1)
        try await expectEqual(shop.balances(), [630, 0])
    }

    @Test("AC-02: a payment that is on no account is credited by one press, once, less what has been refunded")
    func notCredited() async throws {
        try await shop.open()
        let order: UUID = try await lostPayment("Пополнение лицевого счёта 0270000002")
        await shop.acquirer.refundInCabinet(.roubles(20), of: order)
        try await shop.compare(afterDays: 1)
        let difference: CardDifference = try #require(try await shop.differences().first)
        expect(difference.kind == .notCredited && difference.accountID == Account.id(of: school.egor))
        await #expect(throws: DecideDifference.Refused.noAccount) {
            try await shop.decide(.credit, difference, account: "1")
        }
        await #expect(throws: DecideDifference.Refused.noDifference) { try await shop.decide(.takeOff, difference) }
        for _ in 1...2 { try await shop.decide(.credit, difference, account: "027 000 0002") }
        try await shop.compare(afterDays: 2)
        try await expectEqual(shop.balances(), [0, 50])
        try await expectEqual(shop.kinds(), [.cabinetRefund])
    }

    @Test("AC-02: money that the acquirer never had, or had in a test shop, is taken off", arguments: [false, true])
    func notPaid(isTest: Bool) async throws {
        try await shop.open()
        await shop.acquirer.be(AcquirerShop(number: "100500", isTest: isTest))
        try await shop.pay(100, egor: 50)
        let shops = CardShops(only: isTest ? shop.acquirer : BadAcquirer(seed: 2, losses: 0), isTrial: false)
        try await shop.compare(afterDays: 1, shops)
        try await expectEqual(shop.kinds(), [isTest ? .testPayment : .notPaid])
        let difference: CardDifference = try #require(try await shop.differences().first)
        for _ in 1...2 { try await shop.decide(.takeOff, difference) }
        try await expectEqual(shop.balances(), [0, 0])
        try await expectEqual(shop.compare(afterDays: 2, shops), 0)
    }

    @Test("AC-02: a cancelled receipt waits at once, a pending one after three days")
    func receipts() async throws {
        try await shop.open(CardTerms(receipts: true, taxSystem: 1))
        await shop.acquirer.receipts(end: .pending)
        let payment: UUID = try await shop.pay(100)
        await shop.acquirer.receipts(end: .canceled)
        try await shop.settle.refunds.run(try await shop.askRefund(10, of: payment), at: school.now)
        try await shop.compare(afterDays: 1)
        try await expectEqual(shop.kinds(), [.refundReceipt])
        try await shop.compare(afterDays: 4)
        expectEqual(Set(try await shop.kinds()), [.refundReceipt, .paymentReceipt])
    }

    @Test("A shop that cannot be asked is named, keeps no other waiting, and is tried again")
    func poisonedShop() async throws {
        try await shop.open()
        try await school.database.transaction { [school] in
            try $0.save(StoredShop(number: "1", sealedSecret: Data([1]), changedAt: school.now))
        }
        try await lostPayment("")
        for days in [1, 1.01] {
            let failed = await #expect(throws: ItemsFailed.self) { try await shop.compare(afterDays: days) }
            expect(failed?.errors.count == 1 && failed?.errors["shop 1"] != nil)
        }
        try await expectEqual(shop.kinds(), [.notCredited])
    }

    @Test("AC-02: a shop of several schools shows each only the payments of its own accounts")
    func ownOnly() async throws {
        try await shop.open()
        let other: UUID = .v7()
        try await school.database.transaction { [school] in
            try $0.openBooks(of: other, version: 1, zone: .moscow, at: school.now)
        }
        try await lostPayment("Пополнение лицевого счёта 0270000001")
        try await lostPayment("Аренда зала")
        try await shop.compare(afterDays: 1)
        try await expectEqual(shop.kinds(), [.notCredited])
        let ofOther: Int = try await school.database.read { try $0.countOfCardDifferences(at: other) }
        expectEqual(ofOther, 0)
    }

    @Test("AC-02: the accountant asks for a comparison, finds the difference on her first page, and ends it")
    func pages() async throws {
        let emulator = try await Emulator()
        try await Cabinet.story(school, settings: emulator.settings) { cabinet in
            try await cabinet.introduceSchool()
            let accountant = try await cabinet.accountant()
            let page = "/ledger/schools/\(school.school.text)/card-differences"
            try await expect(accountant.get("/ledger/desk/cards").body.contains(page))
            try await shop.compare(afterDays: 0)
            try await lostPayment("")
            try await expectEqual(accountant.post(page + "/comparison", [:]).status, .seeOther)
            try await expect(accountant.get(page).body.contains("Идёт сверка"))
            try await expectEqual(shop.compare(afterDays: 0), 1)
            try await expect(accountant.get("/ledger/desk").body.contains("Расхождения с ЮKassa"))
            let shown: String = try await accountant.get(page).body
            #expect(shown.contains("Оплачено, но не зачислено") && !shown.contains("Идёт сверка"))
            let id: UUID = try #require(try await shop.differences().first).id(at: school.school)
            var form: [String: String] = ["difference": id.text, "decision": "credit", "account": "7"]
            try await expect(accountant.post(page, form).body.contains("В школе нет счёта"))
            form["account"] = "0270000001"
            let stranger = try await cabinet.reader(cabinet.otherAccountant, sections: ["desk"])
            try await expectEqual(stranger.post(page, form).status, .notFound)
            try await expectEqual(accountant.post(page, form).status, .seeOther)
            try await expectEqual(shop.balances(), [70, 0])
            try await expect(accountant.get(page).body.contains("Неразобранных расхождений нет"))
        }
    }
}
