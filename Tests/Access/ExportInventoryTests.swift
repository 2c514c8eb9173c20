import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Access's export inventory", .database(AccessService.migrations)) struct ExportInventoryTests {
    @Test("EX-3: every table is exported, or left out with a reason") func complete() async throws {
        try await expectEqual(AccessService.exportInventory.differences(from: TestDatabase.current.database), [])
    }

    @Test("a table that is missing, listed twice or unknown is named") func differences() async throws {
        let wrong = ExportInventory(exported: ["cards.csv": "card passage bell"], omitted: [.working: "card"])
        let named = try await wrong.differences(from: TestDatabase.current.database).map { String($0.prefix { $0 != " " }) }
        expectEqual(Set(named).intersection(["card", "passage", "bell", "visit", "outbox"]), ["card", "bell", "visit"])
    }
}
