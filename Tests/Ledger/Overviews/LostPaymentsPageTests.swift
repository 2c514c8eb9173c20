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
        }
    }
}
