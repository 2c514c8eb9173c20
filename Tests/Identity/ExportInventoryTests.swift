import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("Identity's export inventory", .database(IdentityService.migrations)) struct ExportInventoryTests {
    @Test("EX-3: every table is exported, or left out with a reason") func complete() async throws {
        try await expectEqual(IdentityService.exportInventory.differences(from: TestDatabase.current.database), [])
    }
}
