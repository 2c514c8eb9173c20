import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Notifier's export inventory", .database(NotifierService.migrations)) struct ExportInventoryTests {
    @Test("EX-3: every table is exported, or left out with a reason") func complete() async throws {
        try await expectEqual(NotifierService.exportInventory.differences(from: TestDatabase.current.database), [])
    }
}
