import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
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

/// Opens every page as the people of a school that keeps its marks elsewhere. The walk reads the route books, so it finds new pages.
@Suite("No page of a school without a gradebook mentions marks") struct WithoutMarksTests {
    @Test("BS-2: Identity", .database(IdentityService.migrations)) func identity() async throws {
        try await walk(IdentityService.self) { world, database in
            let things: StrangerTests.Things = try await World.OfIdentity.settle(world, in: database).things
            try await database.execute("update school set modules = \(Self.modules) where id = \(world.school)")
            return things
        }
    }
    @Test("BS-2: Ledger", .database(LedgerService.migrations)) func ledger() async throws {
        try await walk(LedgerService.self) { try await World.OfLedger.settle($0, in: $1) }
    }
    @Test("BS-2: Canteen", .database(CanteenService.migrations)) func canteen() async throws {
        try await walk(CanteenService.self) { try await World.OfCanteen.settle($0, in: $1) }
    }
    @Test("BS-2: Access", .database(AccessService.migrations)) func access() async throws {
        try await walk(AccessService.self) { try await World.OfAccess.settle($0, in: $1) }
    }
    @Test("BS-2: Journal", .database(JournalService.migrations)) func journal() async throws {
        try await walk(JournalService.self) { try await World.OfJournal.settle($0, in: $1) }
    }
    @Test("BS-2: Notifier", .database(NotifierService.migrations)) func notifier() async throws {
        try await walk(NotifierService.self) { try await World.OfNotifier.settle($0, in: $1) }
    }

    private struct Reader: Sendable {
        let name: String
        let token: String
        /// Nil for the mother and the pupil.
        let role: Role?
    }

    private static let modules: [String] = SchoolModule.all.map(\.key) + [SchoolRecord.withoutGradebook]
    private static let words: [String] = [
        "оценк", "оценок", "успеваемост", "средний балл", "домашнее задани", "домашние задани", "домашних задани", "домашнего задани",
        "журналы", "журналов", "журналах",
    ]
    /// The parts of the routes that may name marks, each with the reason.
    private static let exempt: [String: String] = [
        "/modules": "the school chooses its gradebook there", "/export": "the school's export stays whole",
        "/kept": "the personal-data file stays whole", "/data": "the personal-data file stays whole",
        "/privacy": "the policy names all that the school may hold", "/consent": "a consent's text is the school's own",
        "/help": "the guides describe every kind of school", "/parts": "the gallery of components is about no school",
        "/programmes": "families rate programmes", "contracts": "families rate programmes",
    ]
    /// How many roles open one route. A role's own pages have few other readers, so every role is among them somewhere.
    private static let rolesPerRoute: Int = 3

    private func walk<S: SchoolService>(
        _ service: S.Type, _ fill: @Sendable (World, Database) async throws -> StrangerTests.Things
    ) async throws {
        let database: Database = TestDatabase.current.database
        let world: World = World()
        try await world.settle(in: database)
        let things: StrangerTests.Things = try await fill(world, database)
        let readers: [Reader] = try await switchOff(world, database)
        let parts = try await S.parts(database: database)
        let routes: [RouteBook.Route] = S.routes(parts).routes.filter { route in
            guard route.method == .get, route.file == nil, case .answer = route.act else { return false }
            return !Self.exempt.keys.contains { route.path.contains($0) }
        }
        let today: String = SchoolZone.moscow.day(of: Date()).iso
        try await Application(router: try S.router(parts)).test(.router) { client in
            var opened: Int = 0
            for route in routes {
                guard case .permitted(let permission, _) = route.door else { continue }
                let known: [String: UUID] = things(route.path)
                    .merging(["child": world.child, "class": world.ownClass, "school": world.school]) { $1 }
                let address: String = PathParameters.filled(route.path, day: today) { known[$0] }
                let staff: [Reader] = readers.filter { $0.role.map { permission.everyone || permission.roles[$0] != nil } ?? false }
                for reader in readers.filter({ $0.role == nil }) + staff.prefix(Self.rolesPerRoute) {
                    let page = try await RemarkSecrecyTests.read(client, address, reader.token, "text/html")
                    // The page that says where the marks are has to name them.
                    guard page.status == .ok, !page.text.contains("id=\"outside-marks\"") else { continue }
                    opened += 1
                    expectEqual(Self.mentions(in: page.text), [], "\(reader.name) at \(route.path)")
                }
            }
            expect(opened > 10, "the readers are let in")
        }
    }

    /// Switches the school's gradebook off, gives each role to somebody, and returns all who read.
    private func switchOff(_ world: World, _ database: Database) async throws -> [Reader] {
        let first: [Role] = [.classTeacher, .subjectTeacher, .director]
        let staff: [(role: Role, person: UUID)] = (first + Role.ofSchools.filter { !first.contains($0) }).map { ($0, UUID.v7()) }
        let changed: SchoolChanged = SchoolChanged(
            schoolID: world.school, version: 1000, name: "Школа", timeZone: "Europe/Moscow", modules: Self.modules, contacts: [],
            outsideGradebook: OutsideGradebook(name: "Моя школа", address: "https://myschool.example/"))
        let rights: [Told<RightsChanged>] = staff.map { role, person in
            let held: RoleHeld = RoleHeld(schoolID: world.school, role: role, classID: role == .classTeacher ? world.ownClass : nil)
            return Told(RightsChanged(personID: person, version: 1, roles: [held], children: []))
        }
        try await database.transaction { tx in
            try Directory.apply([Told(changed)], in: tx)
            try Directory.apply(rights, in: tx)
        }
        var readers: [Reader] = [
            Reader(name: "the mother", token: try await world.token(world.mother, kids: [world.child], sections: []), role: nil),
            Reader(name: "the pupil", token: try await world.token(world.child, isPupil: true, sections: []), role: nil),
        ]
        for (role, person) in staff {
            let sections: [String] = RoleSections.ofSchools.filter { $0.permission.roles[role] != nil }.map(\.section)
            readers.append(Reader(name: role.rawValue, token: try await world.token(person, sections: sections), role: role))
        }
        return readers
    }

    /// Returns the texts of a page's main part, or of a whole fragment, that name marks, homework or gradebooks.
    private static func mentions(in html: String) -> [String] {
        let main: String = html.components(separatedBy: "<main").last?.components(separatedBy: "</main>").first ?? html
        let texts: [String] = main.split(separator: "<").map { String($0.drop { $0 != ">" }.dropFirst()).lowercased() }
        return texts.filter { text in words.contains { text.range(of: $0, options: .literal) != nil } }
    }
}
