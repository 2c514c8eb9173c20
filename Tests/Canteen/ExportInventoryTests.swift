import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("Canteen's export inventory", .database(CanteenService.migrations)) struct ExportInventoryTests {
    @Test("EX-3: every table is exported, or left out with a reason") func complete() async throws {
        try await expectEqual(CanteenService.exportInventory.differences(from: TestDatabase.current.database), [])
    }
}
