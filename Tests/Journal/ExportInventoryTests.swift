import Postgres
import Service
import Support
import Testing

@testable import Journal

@Suite("Journal's export inventory", .database(JournalService.migrations)) struct ExportInventoryTests {
    @Test("EX-3: every table is exported, or left out with a reason") func complete() async throws {
        try await expectEqual(JournalService.exportInventory.differences(from: TestDatabase.current.database), [])
    }
}
