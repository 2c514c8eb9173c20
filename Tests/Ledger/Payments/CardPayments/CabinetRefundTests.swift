import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Refunds that we did not ask for", .database(LedgerService.migrations)) struct CabinetRefundTests {
    let shop = ShopOfTests()
    var school: SchoolOfTests { shop.school }

    @Test("AC-02: a refund in the cabinet leaves the account once, into debt, and family and accountant are told")
    func takenOnce() async throws {
        try await shop.open()
        let payment: UUID = try await shop.pay(2000)
        try await school.decide([school.charge(school.masha, 300)])
        await shop.acquirer.refundInCabinet(.roubles(2000), of: payment)
        for _ in 1...3 { try await shop.notify(payment) }
        try await shop.compare(afterDays: 1)
        try await expectEqual(shop.balances(), [-300, 0])
        let told: Int = try await school.said().count { $0 == MoneyMoved.name }
        expectEqual(told, 1)
        try await expectEqual(shop.kinds(), [.cabinetRefund])
        try await shop.decide(.close, try #require(try await shop.differences().first))
        try await shop.compare(afterDays: 2)
        try await expectEqual(shop.kinds(), [])
    }

    @Test("AC-02: the night finds one that was never notified, also of a closed account; the fee goes last")
    func foundAtNight() async throws {
        try await shop.open(CardTerms(fee: 200))
        let payment: UUID = try await shop.pay(100, fee: 2)
        let gone: PupilChanged = school.pupil(school.masha, number: 1, version: 2, ended: true)
        try await school.database.transaction { [school] in
            try WhenPupilAppears(pupil: gone, version: 2).react(in: $0, school.outbox, at: school.now)
        }
        for (day, roubles, left) in [(1.0, 40, 60), (2, 61, 0), (3, 1, 0)] as [(Double, Int64, Int64)] {
            await shop.acquirer.refundInCabinet(.roubles(roubles), of: payment)
            try await shop.compare(afterDays: day)
            try await expectEqual(shop.balances(), [left, 0])
        }
        try await expectEqual(shop.differences().count, 3)
    }

    @Test("AC-02: a refund of ours whose answer was lost is not taken for the cabinet's", arguments: [false, true])
    func oursUnderWay(isTwinned: Bool) async throws {
        try await shop.open()
        let payment: UUID = try await shop.pay(100)
        let ours: UUID = try await shop.askRefund(30, of: payment)
        await shop.acquirer.plan([.answer])
        try await expectEqual(shop.settle.refunds.run(ours, at: school.now)?.state, .asked)
        if isTwinned { await shop.acquirer.refundInCabinet(.roubles(30), of: payment) }
        try await shop.notify(payment)
        try await expectEqual(shop.balances(), [100, 0])
        // Nobody says it again: the reading has stayed due.
        try await AskAboutPayments(settle: shop.settle, logger: shop.logger).round(at: school.now + 60)
        try await expectEqual(shop.balances(), [isTwinned ? 40 : 70, 0])
        try await expectEqual(shop.kinds(), isTwinned ? [.cabinetRefund] : [])
    }

    @Test("AC-02: a refund of ours that the cabinet has overtaken is refused, and the cabinet's is taken whole")
    func overtaken() async throws {
        try await shop.open()
        let payment: UUID = try await shop.pay(100)
        _ = try await shop.askRefund(100, of: payment)
        await shop.acquirer.refundInCabinet(.roubles(50), of: payment)
        try await shop.notify(payment)
        try await shop.notify(payment, after: 60)
        try await expectEqual(shop.balances(), [50, 0])
        try await expectEqual(school.account(school.masha)?.held, .zero)
    }

    @Test(
        "AC-02: of a payment for two children, one child's whole part is his, and any other sum is divided",
        arguments: [(300, [100, 0]), (40, [90, 270]), (400, [0, 0])] as [(Int64, [Int64])])
    func twoChildren(roubles: Int64, left: [Int64]) async throws {
        try await shop.open()
        let payment: UUID = try await shop.pay(100, egor: 300)
        await shop.acquirer.refundInCabinet(.roubles(roubles), of: payment)
        for _ in 1...2 { try await shop.notify(payment) }
        try await expectEqual(shop.balances(), left)
    }

    @Test("A refund is divided without a kopeck lost, and takes no more of an account than the payment has left there")
    func dividing() {
        var dice = SeededGenerator(seed: 59)
        for _ in 1...500 {
            let left: [RefundShare] = (1...Int.random(in: 1...4, using: &dice)).map { _ in
                let amount = Money(kopecks: .random(in: 0...30, using: &dice))
                return RefundShare(amount: amount, total: amount + Money(kopecks: .random(in: 0...2, using: &dice)))
            }
            let whole: Money = left.map(\.total).total
            let sum = Money(kopecks: .random(in: 0...whole.kopecks, using: &dice))
            let shares: [RefundShare] = RefundShare.divide(sum, among: left)
            let divided: Money = shares.map(\.total).total
            expectEqual(divided, sum)
            for (share, most) in zip(shares, left) {
                expect(share.amount >= .zero && share.amount <= most.amount && share.fee <= most.fee)
            }
        }
    }

    @Test("AC-02: the school that was paid enters and undoes a chargeback once, also after the pupil has moved")
    func chargeback() async throws {
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            try await shop.set(CardTerms(fee: 200))
            let payment: UUID = try await shop.pay(100, fee: 2)
            try await school.decide([school.charge(school.masha, 30)])
            let other: UUID = .v7()
            let moved = PupilChanged(
                personID: school.masha, version: 2, schoolID: other, accountNumber: "0270000001",
                pupilCode: "I44F2EUE1", ended: false)
            try await school.database.transaction { [school] tx in
                try tx.openBooks(of: other, version: 1, zone: .moscow, at: school.now)
                try WhenPupilAppears(pupil: moved, version: 2).react(in: tx, school.outbox, at: school.now)
            }
            let accountant = try await cabinet.accountant()
            let page = "/ledger/schools/\(school.school.text)/card-payments/\(payment.text)"
            try await expect(accountant.get(page).body.contains("Списать оспоренную сумму"))
            var form: [String: String] = ["id": UUID.v7().text, "taken": "103", "notice": "№ 7 от 20.11.2026"]
            try await expect(accountant.post(page + "/chargebacks", form).body.contains("От платежа осталось"))
            form["taken"] = "102"
            let stranger = try await cabinet.reader(cabinet.otherAccountant, sections: ["desk"])
            try await expectEqual(stranger.post(page + "/chargebacks", form).status, .notFound)
            for _ in 1...2 { try await expectEqual(accountant.post(page + "/chargebacks", form).status, .seeOther) }
            try await expectEqual(shop.balances(), [-30, 0])
            let entered: String = try await accountant.get(page).body
            expect(entered.contains("Оспорено 102") && entered.contains("оспорен в банке") && entered.contains("Возвраты и оспаривания"))
            let undo = String(try #require(entered.firstMatch(of: /action="([^"]+reversal)"/)).1)
            try await expectEqual(accountant.post(undo, [:]).status, .unprocessableContent)
            try await expectEqual(stranger.post(undo, ["why": "Не та сумма"]).status, .notFound)
            for _ in 1...2 { try await expectEqual(accountant.post(undo, ["why": "Не та сумма"]).status, .seeOther) }
            try await expectEqual(shop.balances(), [70, 0])
            _ = try await accountant.post(page + "/chargebacks", ["id": UUID.v7().text, "taken": "12", "notice": "№ 7"])
            try await expectEqual(shop.balances(), [58, 0])
            let ofNewSchool: [Money] = try await school.database.rows(
                "select amount from entry where account_id = \(OrganisationAccount.acquiring.id(of: other))", as: Money.self)
            #expect(ofNewSchool.isEmpty)
            let statement: String = try await cabinet.mother().get("/ledger/children/\(school.masha.text)/statement").body
            #expect(statement.contains("Платёж оспорен в банке") && statement.contains("Оспоренный платёж восстановлен"))
        }
    }

    @Test("AC-02: a refused refund says why in the accountant's words")
    func refusalInWords() async throws {
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            let payment: UUID = try await shop.pay(100)
            await shop.acquirer.refunds(takeTime: true)
            let refund: UUID = try await shop.askRefund(30, of: payment)
            try await shop.settle.refunds.run(refund, at: school.now)
            await shop.acquirer.finishRefunds(well: false)
            try await shop.settle.refunds.run(refund, at: school.now)
            let address = "/ledger/schools/\(school.school.text)/card-payments/\(payment.text)"
            let page: String = try await cabinet.accountant().get(address).body
            #expect(page.contains("Сегодня магазин получил меньше") && !page.contains("insufficient_funds"))
        }
    }
}
