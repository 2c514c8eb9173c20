import Foundation
import HTTPTypes
import Hummingbird
import Postgres
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Service
@testable import Web

/// The same edges from the education officer and from a caterer's manager and accountant, and from a school that deals with them.
///
/// These walks have a school of their own, because a municipality takes over its register of certificates and a caterer its money.
extension EdgeTests {
    @Test("edges of a caterer at Identity", .database(IdentityService.migrations)) func townAtIdentity() async throws {
        try await walkTown(IdentityService.self) { school, database in
            school.things = try await World.OfIdentity.settle(school.world, in: database).things
            try await school.joinTown(in: database, isIdentity: true)
            try await school.staffCaterer(in: database)
        }
    }
    @Test("edges of a town and a caterer at Ledger", .database(LedgerService.migrations)) func townAtLedger() async throws {
        try await walkTown(LedgerService.self) { school, database in
            school.things = try await World.OfLedger.settle(school.world, in: database)
            try await school.joinTown(in: database)
            try await school.bankAtCaterer(in: database)
        }
    }
    @Test("edges of a town and a caterer at Canteen", .database(CanteenService.migrations)) func townAtCanteen() async throws {
        try await walkTown(CanteenService.self) { school, database in
            school.things = try await World.OfCanteen.settle(school.world, in: database)
            try await school.cook(in: database)
            try await school.joinTown(in: database)
            try await school.caterForTown(in: database)
        }
    }
    @Test("edges of a town at Access", .database(AccessService.migrations)) func townAtAccess() async throws {
        try await walkTown(AccessService.self) { school, database in
            school.things = try await World.OfAccess.settle(school.world, in: database)
            try await school.joinTown(in: database)
        }
    }
    @Test("edges of a town at Journal", .database(JournalService.migrations)) func townAtJournal() async throws {
        try await walkTown(JournalService.self) { school, database in
            school.things = try await World.OfJournal.settle(school.world, in: database)
            try await school.teach(in: database)
            try await school.joinTown(in: database)
            try await school.offerYear(in: database)
        }
    }

    /// Opens the pages of the officer and the caterer's office, which add up what the edges have left at a school.
    func openTownPages(of school: EdgeSchool, _ book: RouteBook, _ client: TestClient, isIdentity: Bool) async throws {
        var joined: EdgeSchool = school
        try await joined.joinTown(in: TestDatabase.current.database, isIdentity: isIdentity)
        var walk: EdgeWalk = try EdgeWalk(book, client, joined, only: EdgeSchool.townRoutes(of: book))
        try await walk.findPages()
    }

    private func walkTown<S: SchoolService>(_ service: S.Type, _ fill: (inout EdgeSchool, Database) async throws -> Void) async throws {
        _ = Self.reportsTraps
        let database: Database = TestDatabase.current.database
        var settled: EdgeSchool = EdgeSchool()
        try await settled.settle(in: database)
        try await fill(&settled, database)
        let school: EdgeSchool = settled
        let parts = try await S.parts(database: database)
        try await Application(router: try S.router(parts)).test(.router) { client in
            let book: RouteBook = S.routes(parts)
            var walk: EdgeWalk = try EdgeWalk(book, client, school, only: EdgeSchool.townRoutes(of: book))
            try await walk.findPages()
            try await walk.walk { $0 != .get && !Self.ends($1) && !$1.contains("{school}") }
            try await walk.findPages()
            try await walk.walk { method, _ in method == .get }
            // The school's forms come later, because an edge may take the contract's link to the caterer away.
            try await walk.walk { $0 != .get && !Self.ends($1) && $1.contains("{school}") }
            try await walk.openPages()
            try await walk.walk { $0 != .get && Self.ends($1) }
            print("\(S.name) in a town: \(walk.sent) requests to \(walk.count) routes")
            expect(walk.count > 0, "\(S.name) has no routes of a town")
            expectEqual(walk.unread, [], "these routes have read no request")
        }
    }
}
