import Directory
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

@Suite("Every table that names who asked, gave or ordered says whether its rows lapse with his rights") struct GiverTests {
    @Test(.database(IdentityService.migrations)) func identity() async throws { try await compare(IdentityService.givers) }
    @Test(.database(LedgerService.migrations)) func ledger() async throws { try await compare(LedgerService.givers) }
    @Test(.database(CanteenService.migrations)) func canteen() async throws { try await compare(CanteenService.givers) }
    @Test(.database(AccessService.migrations)) func access() async throws { try await compare(AccessService.givers) }
    @Test(.database(JournalService.migrations)) func journal() async throws { try await compare(JournalService.givers) }
    @Test(.database(NotifierService.migrations)) func notifier() async throws { try await compare(NotifierService.givers) }

    private func compare(_ book: GiverBook) async throws {
        // The tables of the shared modules hold copies, uploads and previews, none of which orders anything.
        let named = try await TestDatabase.current.database.rows(
            """
            select distinct table_name::text from information_schema.columns join information_schema.tables using (table_schema, table_name)
            where table_schema = current_schema() and table_type = 'BASE TABLE' and data_type = 'uuid'
                and column_name ~ '(_by|^by_id|^by_person_id|guardian_id|payer_id|giver_id|parent_id)$' and column_name <> 'claimed_by'
                and table_name !~ '^(directory_|attached_file$|brought_list$)'
            """, as: String.self)
        let declared = book.tables.map(\.name)
        expectEqual(Set(named).subtracting(declared), [], "say in the service's `givers` whether these rows lapse, or why they stand")
        expectEqual(declared.filter { !named.contains($0) }, [], "these tables name nobody")
        expectEqual(declared.count, Set(declared).count, "a table is declared twice")
    }
}
