import Foundation
import HTTPTypes
import Hummingbird
import Logging
import Postgres
import Support
import Testing
import Web

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier
@testable import Service

/// Every parameter and field of every route, and every value of every message, at the ends of its range and beyond: no 500 and no trap,
/// neither then nor on the pages afterwards.
///
/// A run sends a seeded sample, about a seventh of the edges, in half a minute of processor time. ``EdgeValues`` says how to send all.
@Suite struct EdgeTests {
    @Test("edges at Identity", .database(IdentityService.migrations)) func identity() async throws {
        try await walk(IdentityService.self) { school, database in
            school.things = try await World.OfIdentity.settle(school.world, in: database).things
            try await school.employ(in: database)
        }
    }
    @Test("edges at Ledger", .database(LedgerService.migrations)) func ledger() async throws {
        try await walk(LedgerService.self) { school, database in
            school.things = try await World.OfLedger.settle(school.world, in: database)
            try await school.admitPartner(in: database)
        }
    }
    @Test("edges at Canteen", .database(CanteenService.migrations)) func canteen() async throws {
        try await walk(CanteenService.self) { school, database in
            school.things = try await World.OfCanteen.settle(school.world, in: database)
            try await school.cook(in: database)
        }
    }
    @Test("edges at Access", .database(AccessService.migrations)) func access() async throws {
        try await walk(AccessService.self) { school, database in
            school.things = try await World.OfAccess.settle(school.world, in: database)
        }
    }
    @Test("edges at Journal", .database(JournalService.migrations)) func journal() async throws {
        try await walk(JournalService.self) { school, database in
            school.things = try await World.OfJournal.settle(school.world, in: database)
            try await school.teach(in: database)
        }
    }
    @Test("edges at Notifier", .database(NotifierService.migrations)) func notifier() async throws {
        try await walk(NotifierService.self) { school, database in
            school.things = try await World.OfNotifier.settle(school.world, in: database)
        }
    }

    /// Once for the process: a trap then names what was being sent.
    static let reportsTraps: Void = TrapReport.install(Logger(label: "edges"))

    /// Routes after which there is less to send edges to, by the last step of their address.
    static func ends(_ path: String) -> Bool {
        let last = path.components(separatedBy: "/").last ?? ""
        return [
            "end", "withdrawal", "revocation", "deletion", "removal", "cancellation", "leaving", "sign-out", "exit", "transfer", "merging",
        ]
        .contains { last.hasPrefix($0) }
    }

    private func walk<S: SchoolService>(_ service: S.Type, _ fill: (inout EdgeSchool, Database) async throws -> Void) async throws {
        _ = Self.reportsTraps
        let database = TestDatabase.current.database
        var settled = EdgeSchool()
        try await settled.settle(in: database)
        try await fill(&settled, database)
        let school = settled
        let parts = try await S.parts(database: database)
        try await Application(router: try S.router(parts)).test(.router) { client in
            var walk = try EdgeWalk(S.routes(parts), client, school)
            try await walk.findPages()
            try await walk.walk { $0 != .get && !Self.ends($1) }
            // What was made has pages and forms of its own.
            try await walk.findPages()
            try await walk.walk { method, _ in method == .get }
            let heard = try await EdgeMessages(school: school, database: database, outbox: parts.outbox).send(
                to: S.hearings(parts), &walk.edges)
            try await walk.openPages()
            try await walk.walk { $0 != .get && Self.ends($1) }
            try await openTownPages(of: school, S.routes(parts), client, isIdentity: S.name == IdentityService.name)
            let unreached = walk.unreached
            print("\(S.name): \(walk.sent) requests, \(heard) messages taken, \(unreached.count) of \(walk.count) routes not reached")
            if ProcessInfo.processInfo.environment["ZVONOK_EDGES"] != nil { print(unreached.joined(separator: "\n")) }
            #expect(unreached.count * 3 < walk.count, "the walk is let in at too few routes to prove anything: \(unreached)")
        }
    }
}
