import HTTPTypes
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Web

@Suite struct GraveActTests {
    @Test("every ZIP of a whole school asks again who takes it", .database(LedgerService.migrations)) func exports() async throws {
        func check<S: SchoolService>(_ service: S.Type) async throws {
            let routes = S.routes(try await S.parts(database: TestDatabase.current.database)).routes
            let exports = routes.filter { $0.path.contains("{school}") && $0.path.hasSuffix(".zip") }
            expect(!exports.isEmpty && exports.filter { !$0.asksAgain }.map(\.path) == [])
            let forms = routes.filter { $0.asksAgain && $0.method == .post }.map(\.path)
            expectEqual(forms.filter { GraveAct.title(at: $0) == nil }, [], "the button after the proof names the act")
        }
        try await check(IdentityService.self)
        try await check(LedgerService.self)
        try await check(CanteenService.self)
        try await check(AccessService.self)
        try await check(JournalService.self)
    }
}
