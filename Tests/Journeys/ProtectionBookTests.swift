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

@Suite("Every table says whether it protects somebody") struct ProtectionBookTests {
    @Test("Identity's", .database(IdentityService.migrations))
    func identity() async throws { try await expectComplete(IdentityService.self) }

    @Test("Ledger's", .database(LedgerService.migrations))
    func ledger() async throws { try await expectComplete(LedgerService.self) }

    @Test("Canteen's", .database(CanteenService.migrations))
    func canteen() async throws { try await expectComplete(CanteenService.self) }

    @Test("Access's", .database(AccessService.migrations))
    func access() async throws { try await expectComplete(AccessService.self) }

    @Test("Journal's", .database(JournalService.migrations))
    func journal() async throws { try await expectComplete(JournalService.self) }

    @Test("Notifier's", .database(NotifierService.migrations))
    func notifier() async throws { try await expectComplete(NotifierService.self) }

    @Test("a table that is missing, on both sides or unknown is named", .database(IdentityService.migrations))
    func differences() async throws {
        let book: ProtectionBook = ProtectionBook(
            [Protection("ended", in: "login session bell") { _, _, _ in }], protectingNobody: "login class")
        let named: [String] = try await book.differences(from: TestDatabase.current.database).map { String($0.prefix { $0 != " " }) }
        expectEqual(Set(named).intersection(["login", "session", "bell", "class", "pin", "outbox"]), ["login", "bell", "pin"])
    }

    private func expectComplete(_ service: (some SchoolService).Type) async throws {
        try await expectEqual(service.protections.differences(from: TestDatabase.current.database), [])
    }
}
