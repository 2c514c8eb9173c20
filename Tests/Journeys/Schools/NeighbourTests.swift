import Foundation
import HTTPTypes
import Hummingbird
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
@testable import Web

/// BY-10: the walk of strangers with a second school. Whoever may use a route sends it what its page offers, with each identifier of path,
/// query and body replaced by the other school's and by one that has ended: nothing of that school is read or changed. Then the staff
/// work at both schools, and at last leave for the other one, and each time send everything again.
@Suite struct NeighbourTests {
    /// The statements that give the other school numbers of its own.
    static let apartAtIdentity: [String] = [
        "update school set code = code || 'n', name = name || ' рядом'",
        "update pupil set account_number = '9' || substr(account_number, 2), pupil_code = pupil_code || '9'",
    ]
    static let apartAtJournal: [String] = ["update calendar_link set secret_hash = sha256('theirs')"]
    static let apartAtLedger: [String] = ["update meals_account set number = '9' || substr(number, 2), pupil_code = pupil_code || '9'"]

    @Test("BY-10: another school at Identity", .database(IdentityService.migrations)) func identity() async throws {
        let apart: [String] = Self.apartAtIdentity
        try await walk(IdentityService.self, apart: apart, reaches: ["POST /identity/schools/{school}/pupils/new": "class"]) {
            school, database in
            school.things = try await World.OfIdentity.settle(school.world, in: database).things
            try await school.employ(in: database)
            try await database.execute(
                """
                insert into former_name (person_id, changed_at, surname, given_name, search_name, school_ids)
                values (\(school.world.child), now(), 'Тайнова', 'Секретина', 'тайнова секретина', \([school.world.school]))
                """)
            // The walk types other schools' identifiers into names, and the search would rightly find them as former ones.
            try await database.execute("alter table person disable trigger person_changes_name")
        }
    }
    @Test("BY-10: another school at Ledger", .database(LedgerService.migrations)) func ledger() async throws {
        let apart: [String] = Self.apartAtLedger
        try await walk(LedgerService.self, apart: apart, reaches: ["POST /ledger/schools/{school}/services": "id"]) { school, database in
            school.things = try await World.OfLedger.settle(school.world, in: database)
        }
    }
    @Test("BY-10: another school at Canteen", .database(CanteenService.migrations)) func canteen() async throws {
        try await walk(CanteenService.self, reaches: ["POST /canteen/children/{child}/diet": "id"]) { school, database in
            school.things = try await World.OfCanteen.settle(school.world, in: database)
            try await school.cook(in: database)
        }
    }
    @Test("BY-10: another school at Access", .database(AccessService.migrations)) func access() async throws {
        let apart = [
            "update device set name = 'next-door'", "update card set number = '0091', value = 91, low16 = 91",
            "update spare_card set number = '0092', value = 92, low16 = 92", "update visitor set number = '900001'",
            "insert into raw_reading (device_name, received_at, body, outcome) values ('next-door', now(), '', 'Соседина')",
        ]
        try await walk(AccessService.self, apart: apart, reaches: ["GET /access/schools/{school}/wardrobe": "who"]) { school, database in
            school.things = try await World.OfAccess.settle(school.world, in: database)
        }
    }
    @Test("BY-10: another school at Journal", .database(JournalService.migrations)) func journal() async throws {
        let reaches = [
            "POST /journal/schools/{school}/substitutions": "id", "POST /journal/schools/{school}/groups": "id",
            "POST /journal/schools/{school}/course-offers": "teacher",
        ]
        try await walk(JournalService.self, apart: Self.apartAtJournal, reaches: reaches) {
            school, database in
            school.things = try await World.OfJournal.settle(school.world, in: database)
            try await school.teach(in: database)
        }
    }
    @Test("BY-10: another school at Notifier", .database(NotifierService.migrations)) func notifier() async throws {
        let apart = ["update push_device set address = 'https://push.invalid/9'"]
        try await walk(NotifierService.self, apart: apart, reaches: ["POST /notifier/messages": "to"]) { school, database in
            school.things = try await World.OfNotifier.settle(school.world, in: database)
        }
    }

    /// Where any school's identifier is meant: by route, the names.
    private static let open: [String: Set<String>] = [
        // A family asks to move to another school.
        "/identity/children/{child}/transfer": ["school", "class"],
        // A director may admit any caterer, also one that serves another school.
        "/identity/schools/{school}/admissions": ["caterer"], "/identity/schools/{school}/caterer-change": ["caterer"],
        // A sale is kept under the identifier that its till has made.
        "/canteen/till/sales": ["sale"], "/canteen/till/scans": ["sale"], "/canteen/till/cash-sales": ["sale"],
        // What is published for everybody.
        "/identity/consent-texts/{text}": ["text"], "/identity/profile/consents/{text}": ["text"],
        "/notifier/news": ["from", "before"], "/notifier/news/{news}": ["news"], "/notifier/events": ["from"],
        "/notifier/events/{event}": ["event"], "/notifier/events/{event}/calendar.ics": ["event"],
    ]

    /// Where a class of one's own school is taken that has ended: its periods can be opened again, and its ration feeds nobody.
    private static let ofEndedClasses: Set = ["/journal/schools/{school}/openings", "/canteen/classes/{class}/rations"]

    /// - Parameter reaches: routes that the walk must come to, each with an identifier that it must replace there.
    private func walk<S: SchoolService>(
        _ service: S.Type, apart: [String] = [], reaches: [String: String], _ fill: (inout EdgeSchool, Database) async throws -> Void
    ) async throws {
        let database = TestDatabase.current.database
        let isIdentity = S.name == IdentityService.name
        let schools = try await NeighbourSchools(in: database, apart: apart, fill)
        if isIdentity { try await schools.endAtIdentity(in: database) }
        let parts = try await S.parts(database: database)
        let kept = try await KeptRows(database)
        let book = S.routes(parts)
        let routes = book.routes.filter { route in
            if case .live = route.act { return false }
            return switch route.door {
            case .permitted, .device: true
            case .open, .kiosk, .key: false
            }
        }
        let last = routes.filter { EdgeTests.ends($0.path) }
        let lasting = routes.filter { !EdgeTests.ends($0.path) }
        try await Application(router: try S.router(parts)).test(.router) { client in
            var finder = try EdgeWalk(book, client, schools.own)
            var walk = NeighbourWalk(client, schools, kept)
            // What is made has pages and forms of its own.
            try await finder.findPages()
            for route in lasting where route.method != .get { _ = try await finder.find(route.method, route.path) }
            try await finder.findPages()
            var ofStaff: [EdgeRequest] = []
            try await walk.watch(schools.foreign)
            for route in lasting + last {
                guard let request = try await finder.find(route.method, route.path) else { continue }
                if route.method != .get, Self.open[route.path] != nil { try await walk.forgive() }
                try await walk.cross(request, but: Self.open[route.path] ?? [], takesEnded: Self.ofEndedClasses.contains(route.path))
                if request.reader == "staff" { ofStaff.append(request) }
            }
            try await walk.expectUnchanged("something that was refused is sent")
            for (route, name) in reaches { expectEqual(walk.replaced[route]?.contains(name), true, "\(name) is not replaced at \(route)") }

            try await schools.employStaff(at: [schools.own, schools.other], version: 999, in: database, isIdentity: isIdentity)
            var shared = SharedStaffWalk(client, schools, kept, book)
            try await shared.walk(ofStaff)
            expect(shared.headed > 10, "\(S.name) has \(shared.headed) pages that name their school")

            try await schools.employStaff(at: [schools.other], version: 1000, in: database, isIdentity: isIdentity)
            try await walk.watch(schools.domestic)
            for request in ofStaff { try await walk.repeatAfterLeaving(request) }
            print(
                "\(S.name): \(walk.sent) requests, \(walk.replaced.values.map(\.count).reduce(0, +)) identifiers at \(walk.replaced.count) routes"
            )
        }
    }
}
