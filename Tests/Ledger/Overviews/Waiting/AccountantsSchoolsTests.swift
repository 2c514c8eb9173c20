import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

private struct ShownSchools: Decodable {
    struct Row: Decodable {
        let name: String
        let month: String
        let obstacles: [String]
        let familiesDebt: Int64
        let supplierDebt: Int64
        let bank: [String]
    }

    let rows: [Row]
}

@Suite("The table of an accountant's schools", .database(LedgerService.migrations)) struct AccountantsSchoolsTests {
    let school: SchoolOfTests = SchoolOfTests()

    private func rows(_ reader: Browser, query: String = "") async throws -> [ShownSchools.Row] {
        let seen: Browser.Seen = try await reader.get("/ledger/desk/schools" + query, accept: "application/json")
        return try JSONDecoder().decode(ShownSchools.self, from: Data(seen.body.utf8)).rows
    }

    @Test("Each of her schools has its own month, obstacles, debts and bank, and no other school is shown") func table() async throws {
        try await Cabinet.story(school) { cabinet in
            let (lyceum, foreign, central): (UUID, UUID, UUID) = (.v7(), .v7(), .v7())
            try await school.topUp(school.masha, 100)
            try await school.decide([school.charge(school.masha, 60)])
            try await school.trip(.v7(), costs: 900)
            let others: [Told<SchoolChanged>] = [(lyceum, "Лицей"), (foreign, "Чужая")].map {
                Told(SchoolChanged(schoolID: $0.0, version: 1, name: $0.1, timeZone: "Europe/Moscow", modules: [], contacts: []))
            }
            let roles: [RoleHeld] = [
                RoleHeld(schoolID: school.school, role: .accountant), RoleHeld(schoolID: lyceum, role: .accountant),
                RoleHeld(schoolID: foreign, role: .director),
            ]
            try await school.database.transaction { tx in
                try Directory.apply(others, in: tx)
                try Directory.apply([Told(RightsChanged(personID: central, version: 1, roles: roles, children: [], ended: false))], in: tx)
            }
            let reader: Browser = try await cabinet.reader(central, sections: ["desk"])
            for query in ["", "?school=\(lyceum.text)"] {
                let shown: [ShownSchools.Row] = try await rows(reader, query: query)
                expectEqual(shown.map { "\($0.name) \($0.familiesDebt) \($0.supplierDebt)" }, ["Лицей 0 0", "Школа 90000 6000"])
                for row in shown {
                    expectEqual(row.month, Month(of: school.today).iso)
                    // The month is not over, and nobody signs.
                    expectEqual(row.obstacles.count, 2)
                    expectEqual(row.bank, ["Выписки не загружались."])
                }
            }
            try await expect(reader.get("/ledger/desk/schools").body.contains("/ledger/desk/debts?school=\(lyceum.text)"))
            try await expect(reader.get("/ledger/desk?school=\(school.school.text)").body.contains("Все мои школы"))
            try await expect(!cabinet.accountant().get("/ledger/desk").body.contains("Все мои школы"))
        }
    }
}
