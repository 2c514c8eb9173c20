import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("The accountant's list of what a restore took away", .database(LedgerService.migrations)) struct LostPaymentsPageTests {
    let school: SchoolOfTests = SchoolOfTests()

    private func list(_ id: UUID, method: String, atAcquirer: String? = nil, at owner: UUID? = nil) async throws {
        try await school.database.execute(
            """
            insert into lost_payment (id, school_id, account_id, account_number, kind, method, amount, what, acquirer_id, made_at)
            values (\(id), \(owner ?? school.school), \(Account.id(of: school.masha)), '0270000001', 'topUp', \(method), 5000, '',
                \(atAcquirer), \(school.now))
            """)
    }

    private func openLines() async throws -> Set<UUID> {
        Set(try await school.database.rows("select id from lost_payment where checked_at is null", as: UUID.self))
    }

    @Test("She finds it on her first page and ticks off only her school's lines; card payments and what has come back need no entry")
    func ticking() async throws {
        try await school.open()
        let cash: UUID = .v7()
        let foreign: UUID = .v7()
        _ = try await school.topUp(school.masha, 50)
        let back: [UUID] = try await school.database.rows("select id from transfer", as: UUID.self)
        try await list(cash, method: "cashDesk")
        try await list(foreign, method: "cashDesk", at: .v7())
        try await list(.v7(), method: "bankCard", atAcquirer: "p-1")
        try await list(try #require(back.first), method: "terminal")
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            let accountant = try await cabinet.accountant()
            let stranger = try await cabinet.reader(cabinet.otherAccountant, sections: ["desk"])
            let page: String = LostPaymentsPage.address(school.school)
            try await expect(accountant.get("/ledger/desk").body.contains(page))
            let shown: String = try await accountant.get(page).body
            expectEqual(shown.components(separatedBy: "Вносить не нужно").count - 1, 2)
            expect(shown.contains(cash.text) && !shown.contains(foreign.text))
            try await expectEqual(stranger.get(page).status, .notFound)
            try await expectEqual(stranger.post(page, ["line": cash.text]).status, .notFound)

            _ = try await accountant.post(page, [:])
            try await expectEqual(openLines(), [cash, foreign])
            for line in [cash, foreign] { _ = try await accountant.post(page, ["line": line.text]) }
            try await expectEqual(openLines(), [foreign])
            try await expect(!accountant.get("/ledger/desk").body.contains(page))

            try await expect(accountant.get(page).body.contains("name=\"undo\" value=\"\(cash.text)\""))
            _ = try await accountant.post(page, ["undo": cash.text])
            try await expectEqual(openLines(), [cash, foreign])
        }
    }

    @Test(
        "A lost payout is booked once from its line, with its request or without it, even into debt",
        arguments: [(500, true), (500, false), (100, false)], [CashOutWay.cashDesk, .bank])
    func payout(backup: (roubles: Int64, keepsRequest: Bool), way: CashOutWay) async throws {
        try await school.open()
        _ = try await school.topUp(school.masha, backup.roubles)
        let line: UUID = .v7()
        let foreign: UUID = .v7()
        if backup.keepsRequest {
            let request: AskCashOut = AskCashOut(
                id: line, child: school.masha, amount: .roubles(400), way: way, details: "р/с", by: school.mother)
            try await school.database.transaction { [school] in try request.run(in: $0, school.outbox, at: school.now) }
        }
        try await list(line, method: "cashDesk")
        try await list(foreign, method: "cashDesk", at: .v7())
        try await school.database.execute(
            "update lost_payment set kind = 'payout', amount = -40000, receipt = '17', method = nullif(\(way.rawValue), 'bank')")
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            let accountant = try await cabinet.accountant()
            let page: String = LostPaymentsPage.address(school.school)
            let shown: String = try await accountant.get(page).body
            for words in ["Провести выплату", "ордер № 17", "не выдавайте их снова"] { expect(shown.contains(words)) }
            for form in [["payout": line.text], ["undo": line.text], ["payout": line.text], ["payout": foreign.text]] {
                try await expectEqual(accountant.post(page, form).status, .seeOther)
            }
        }
        try await expectEqual(openLines(), [foreign])
        try await expectEqual(school.account(school.masha)?.balance.kopecks, (backup.roubles - 400) * 100)
        let held: [Money] = try await school.database.rows("select held from meals_account where held <> 0", as: Money.self)
        expect(held.isEmpty)
        try await expectEqual(school.database.rows("select way from cash_out where state = 'paid'", as: String.self), [way.rawValue])
    }

    @Test("A line whose account was lost too leads to the account of the school's pupil with its roster number")
    func lostAccount() async throws {
        try await school.open()
        try await list(.v7(), method: "cashDesk")
        try await school.database.execute("update lost_payment set account_id = id, roster_number = 'К-917', class_name = '5А'")
        let number: String = try #require(try await school.account(school.egor)).number
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            let accountant = try await cabinet.accountant()
            let page: String = LostPaymentsPage.address(school.school)
            try await school.database.execute(
                "update directory_pupil set roster_number = 'К-917', school_id = \(UUID.v7()) where id = \(school.masha)")
            let before: String = try await accountant.get(page).body
            for words in ["Счёт тоже пропал", "К-917", "5А", "снова зачислить"] { expect(before.contains(words)) }
            expect(!before.contains("code="))

            try await school.database.execute("update directory_pupil set roster_number = 'К-917' where id = \(school.egor)")
            try await expect(accountant.get(page).body.contains("code=\(number)"))
        }
    }
}
