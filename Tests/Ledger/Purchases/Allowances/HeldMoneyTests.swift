import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Money that is held", .database(LedgerService.migrations)) struct HeldMoneyTests {
    let school = SchoolOfTests()

    /// 150 roubles, of which the family has asked for 100 back.
    private func askForMoney() async throws {
        try await school.topUp(school.masha, 150)
        let ask = AskCashOut(id: .v7(), child: school.masha, amount: .roubles(100), way: .cashDesk, details: "", by: school.mother)
        try await school.database.transaction { [school] in try ask.run(in: $0, school.outbox, at: school.now) }
    }

    @Test("BY-04: every page says what can be spent of a balance, and what the rest is held for")
    func pages() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            try await askForMoney()
            let words = "Можно потратить 50\u{a0}₽; 100\u{a0}₽ удержано по заявлению о возврате денег."
            let child = "/ledger/children/\(school.masha.text)"
            let mother = try await cabinet.mother()
            for path in ["/ledger/money", child + "/statement", child + "/cash-outs", child + "/transfers", child + "/top-up"] {
                let page = try await mother.get(path)
                #expect(page.body.contains("150<small>,00") && page.body.contains(words), "\(path)")
                #expect(!page.body.contains("отложено на обед"), "\(path)")
            }
            try await expect(cabinet.accountant().get("/ledger/desk?code=0270000001").body.contains(words))
            try await expect(mother.get(child + "/balance.json").body.contains(#""free":5000"#))
        }
    }

    @Test("BY-01: a lunch that is kept for a day without a connection can be spent all the same, and is named")
    func allowance() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            try await askForMoney()
            let grant = GrantAllowances(schoolID: school.school, day: school.today, amount: .roubles(40))
            try await expectEqual(school.database.transaction { try grant.run(in: $0, school.outbox) }, 1)
            let account = try #require(try await school.account(school.masha))
            expect(account.free == .roubles(50) && account.available == .roubles(10))
            let page = try await cabinet.mother().get("/ledger/money")
            #expect(page.body.contains("40\u{a0}₽ из них отложено на обед, если в столовой пропадёт связь"))
        }
    }

    @Test("BY-04: whoever hears of the account hears what of it cannot be spent, from the request to its end")
    func events() async throws {
        try await school.open()
        try await askForMoney()
        try await expectEqual(school.account(school.masha)?.state.free, .roubles(50))
        let bought = try await school.decide([school.charge(school.masha, 10), school.charge(school.masha, 45)])
        expectEqual(bought.map { $0?.account?.free }, [.roubles(40), .roubles(40)])
        expectEqual(bought.map { $0?.state }, [.posted, .declined])
        let account = Account.id(of: school.masha)
        let request = try #require(try await school.database.read { try $0.cashOuts(.account(account)).first })
        let end = EndCashOut(id: request.id, end: .paid(paper: "РКО-1"), by: school.accountant, school: school.school)
        try await school.database.transaction { [school] in try end.run(in: $0, school.outbox, at: school.now) }
        let after = try #require(try await school.account(school.masha))
        expect(after.state.held == .zero && after.state.free == after.balance && after.balance == .roubles(40))
        try await expectEqual(school.said().suffix(2), [MoneyMoved.name, AccountChanged.name])
        try await expect(school.firstDifference() == nil)
    }

    @Test("AC-05: a purchase has the time at which it was made, however late the books hear of it")
    func timeOfPurchase() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            try await school.topUp(school.masha, 500)
            let lunch = Charge(
                chargeID: .v7(), saleID: .v7(), attempt: 1, personID: school.masha, amount: .roubles(128), kind: .collective, what: "Обед",
                tillID: school.till, soldAt: school.now - 2 * 3600)
            try await school.decide([lunch])
            let path = "/ledger/children/\(school.masha.text)"
            let statement = try await cabinet.mother().get(path + "/statement")
            #expect(statement.body.contains("10:47"))
            try await expect(cabinet.mother().get(path + "/charges/\(lunch.chargeID.text)/refund").body.contains("10:47"))
        }
    }
}
