import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Web

/// CT-10: the same walk where each school has a municipality and a caterer of its own. The officer, the caterer's office and the school
/// send the other town's identifiers, and neither read nor change anything of it.
extension NeighbourTests {
    @Test("CT-10: another caterer at Identity", .database(IdentityService.migrations)) func townAtIdentity() async throws {
        let reaches: [String: String] = [
            "POST /identity/caterers/{caterer}/staff/{person}/roles": "person",
            "POST /identity/caterers/{caterer}/roles/{role}/end": "role",
            "POST /identity/caterers/{caterer}/role-offers/{offer}/end": "offer",
        ]
        try await walkTown(IdentityService.self, apart: Self.apartAtIdentity, reaches: reaches) { school, database in
            school.things = try await World.OfIdentity.settle(school.world, in: database).things
            try await school.joinTown(in: database, isIdentity: true)
            try await school.staffCaterer(in: database)
        }
    }
    @Test("CT-10: another town and caterer at Ledger", .database(LedgerService.migrations)) func townAtLedger() async throws {
        let reaches: [String: String] = [
            "POST /ledger/caterers/{caterer}/bank-payments/{number}/assignment": "account",
            "POST /ledger/caterers/{caterer}/bank-payments/{number}/handover": "recipient",
            "GET /ledger/caterers/{caterer}/act": "contract-id", "POST /ledger/schools/{school}/supplier/caterers": "caterer-id",
        ]
        try await walkTown(LedgerService.self, apart: Self.apartAtLedger, reaches: reaches) { school, database in
            school.things = try await World.OfLedger.settle(school.world, in: database)
            try await school.joinTown(in: database)
            try await school.bankAtCaterer(in: database)
        }
    }
    @Test("CT-10: another town and caterer at Canteen", .database(CanteenService.migrations)) func townAtCanteen() async throws {
        let reaches: [String: String] = [
            "POST /canteen/municipalities/{municipality}/categories/{category}/rates": "category",
            "POST /canteen/caterers/{caterer}/products/{product}/end": "product",
            "GET /canteen/caterers/{caterer}/cycle-lists/{list}": "list",
            "POST /canteen/schools/{school}/town-categories": "town-category", "POST /canteen/schools/{school}/caterer-prices": "from",
        ]
        try await walkTown(CanteenService.self, reaches: reaches) { school, database in
            school.things = try await World.OfCanteen.settle(school.world, in: database)
            try await school.joinTown(in: database)
            try await school.caterForTown(in: database)
        }
    }
    @Test("CT-10: another town at Journal", .database(JournalService.migrations)) func townAtJournal() async throws {
        let reaches: [String: String] = ["POST /journal/municipalities/{municipality}/terms": "municipality"]
        try await walkTown(JournalService.self, apart: Self.apartAtJournal, reaches: reaches) { school, database in
            school.things = try await World.OfJournal.settle(school.world, in: database)
            try await school.teach(in: database)
            try await school.joinTown(in: database)
            try await school.offerYear(in: database)
        }
    }

    /// The digest of a declined price list has the form of an identifier, and names no record.
    private static let digests: [String: Set<String>] = ["/canteen/schools/{school}/caterer-prices/refusal": ["version"]]

    /// - Parameter reaches: routes that the walk must come to, each with an identifier that it must replace there.
    private func walkTown<S: SchoolService>(
        _ service: S.Type, apart: [String] = [], reaches: [String: String], _ fill: (inout EdgeSchool, Database) async throws -> Void
    ) async throws {
        let database: Database = TestDatabase.current.database
        let schools: NeighbourSchools = try await NeighbourSchools(in: database, apart: apart, fill)
        let parts = try await S.parts(database: database)
        let kept: KeptRows = try await KeptRows(database)
        let book: RouteBook = S.routes(parts)
        let routes: [RouteBook.Route] = EdgeSchool.townRoutes(of: book)
        try await Application(router: try S.router(parts)).test(.router) { client in
            var finder: EdgeWalk = try EdgeWalk(book, client, schools.own, only: routes)
            var walk: NeighbourWalk = NeighbourWalk(client, schools, kept)
            try await walk.watch(schools.foreign)
            try await finder.findPages()
            // A payment is decided only once, so its forms are crossed while it still waits.
            for request in schools.own.special where request.route.contains("/bank-payments/") {
                try await walk.cross(request, but: [], takesEnded: false)
            }
            for request in schools.other.special where request.route.contains("/bank-payments/") { try await walk.claim(request) }
            for route in routes {
                guard let request = try await finder.find(route.method, route.path) else { continue }
                try await walk.cross(request, but: Self.digests[route.path] ?? [], takesEnded: false)
            }
            try await walk.expectUnchanged("something that was refused is sent")
            expectEqual(finder.unread, [], "these routes have read no request")
            for (route, name) in reaches { expectEqual(walk.replaced[route]?.contains(name), true, "\(name) is not replaced at \(route)") }
            print("\(S.name) in a town: \(walk.sent) requests to \(routes.count) routes")
        }
    }
}
