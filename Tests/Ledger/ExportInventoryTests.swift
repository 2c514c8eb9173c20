import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Ledger's export inventory", .database(LedgerService.migrations)) struct ExportInventoryTests {
    @Test("EX-3: every table is exported, or left out with a reason") func complete() async throws {
        try await expectEqual(LedgerService.exportInventory.differences(from: TestDatabase.current.database), [])
    }
}
