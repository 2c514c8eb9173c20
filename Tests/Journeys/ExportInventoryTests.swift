import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier

/// A school that leaves is told of everything that it does not get.
@Suite("EX-3: every table is exported, or left out with a reason that the export page shows")
struct ExportInventoryTests {
    private func names(in inventory: ExportInventory) -> [String] {
        let lists: [String] = Array(inventory.exported.values) + Array(inventory.omitted.values)
        return lists.flatMap { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
    }

    private func check(_ inventory: ExportInventory) async throws {
        let tables: [String] = try await TestDatabase.current.database.rows(
            "select tablename::text from pg_tables where schemaname = current_schema()", as: String.self)
        let own: [String] = names(in: inventory)
        let all: [String] = own + names(in: .shared)
        for table in tables {
            let times: Int = all.count { $0.hasSuffix("*") ? table.hasPrefix($0.dropLast()) : $0 == table }
            #expect(times == 1, "\(table) must stand once in Journal's ExportInventory: export it, or give the reason")
        }
        #expect(Set(own).subtracting(tables) == [], "these are no tables")
        #expect(Set(inventory.omitted.keys).isSubset(of: ExportInventory.omissions), "the page does not read this list")
    }

    @Test(.database(IdentityService.migrations)) func identity() async throws { try await check(.identity) }
    @Test(.database(JournalService.migrations)) func journal() async throws { try await check(.journal) }
    @Test(.database(CanteenService.migrations)) func canteen() async throws { try await check(.canteen) }
    @Test(.database(AccessService.migrations)) func access() async throws { try await check(.access) }
    @Test(.database(LedgerService.migrations)) func ledger() async throws { try await check(.ledger) }
    @Test(.database(NotifierService.migrations)) func notifier() async throws { try await check(.notifier) }
}
