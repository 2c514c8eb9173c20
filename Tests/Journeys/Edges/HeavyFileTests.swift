import Foundation
import HTTPTypes
import Hummingbird
import NIOCore
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Web

/// No file takes a service over the memory that its unit allows.
///
/// `ZVONOK_FULL_FILES` names parts of addresses, with commas between them: those doors also get the longest list that they take,
/// and each service then has a process of its own, as in its unit.
@Suite struct HeavyFileTests {
    private static let aloneVariable = "ZVONOK_HEAVY_FILES_ALONE"
    private static let environment = ProcessInfo.processInfo.environment

    @Test("a small file that would unfold is refused for its size") func refused() async throws {
        for file in try await HeavyFiles.tables() {
            let refusal = await #expect(throws: FileRefused.self) { try await TableFile.read(file.content, name: file.name).name }
            expectEqual(refusal?.isTooLarge, true, "\(file.name)")
        }
    }

    /// Memory is a process's, so the test starts itself again, alone.
    @Test("every door that reads a file stays under the unit's MemoryMax") func doors() async throws {
        guard Self.environment[Self.aloneVariable] != nil else {
            let services = ["ledger", "canteen", "access", "journal", "identity"]
            var doors = 0
            for together in Self.environment["ZVONOK_FULL_FILES"] == nil ? [services.joined(separator: " ")] : services {
                // With the plain `malloc` that a service has.
                let said = try await ChildProcess.run(
                    "/proc/self/exe", ["--testing-library", "swift-testing", "--filter", "HeavyFileTests/doors"],
                    environment: [Self.aloneVariable: together, "GLIBC_TUNABLES": ""], within: .seconds(3600))
                let lines = said.split(separator: "\n").filter { $0.hasPrefix("/") }
                print(lines.joined(separator: "\n"))
                doors += lines.count
            }
            #expect(doors >= 20, "too few doors were tried")
            return
        }
        let files = try await (HeavyFiles.tables(), HeavyFiles.ofDoors())
        try await walk(LedgerService.self, files) { school, database in
            school.things = try await World.OfLedger.settle(school.world, in: database)
            try await school.admitPartner(in: database)
            school.offer("/ledger/caterers/{caterer}/statement-lists", toCaterers: "accountant")
        }
        try await walk(CanteenService.self, files) { school, database in
            school.things = try await World.OfCanteen.settle(school.world, in: database)
            school.offer("/canteen/caterers/{caterer}/price-lists", toCaterers: "manager")
            school.offer("/canteen/caterers/{caterer}/cycle-lists", toCaterers: "manager", fields: [.init(.field, "ration", "все")])
        }
        try await walk(AccessService.self, files) { $0.things = try await World.OfAccess.settle($0.world, in: $1) }
        try await walk(JournalService.self, files) { school, database in
            school.things = try await World.OfJournal.settle(school.world, in: database)
            try await school.teach(in: database)
            let quiz = UUID()
            let staff = school.staff
            let others = school.things
            _ = try await database.execute("insert into quiz (id, title, made_by, made_at) values (\(quiz), 'Тест', \(staff), now())")
            school.things = { others($0).merging(["quiz": quiz]) { $1 } }
        }
        try await walk(IdentityService.self, files) { school, database in
            school.things = try await World.OfIdentity.settle(school.world, in: database).things
            try await school.employ(in: database)
        }
    }

    private func walk<S: SchoolService>(
        _ service: S.Type, _ files: (tables: [HeavyFiles.File], ofDoors: [String: [HeavyFiles.File]]),
        _ fill: @Sendable (inout EdgeSchool, Database) async throws -> Void
    ) async throws {
        guard Self.environment[Self.aloneVariable]?.contains(S.name) == true else { return }
        try await TestDatabase.with(S.migrations) { lent in
            var school = EdgeSchool()
            try await school.settle(in: lent.database)
            try await fill(&school, lent.database)
            let parts = try await S.parts(database: lent.database)
            try await Application(router: try S.router(parts)).test(.router) { client in
                var walk = try EdgeWalk(S.routes(parts), client, school)
                try await walk.findPages()
                for (index, route) in S.routes(parts).routes.enumerated() {
                    guard let input = route.inputs?.definitions.first(where: { $0.accept?.contains(".csv") == true }) else { continue }
                    guard var request = try await walk.find(.post, route.path) else {
                        Issue.record("nobody is let in at \(route.path)")
                        continue
                    }
                    request.file = input.name
                    let browser = Browser(client, headers: school.head(of: request.reader))
                    // All doors share the readers, so each gets one of the tables in turn.
                    let own = files.ofDoors.filter { route.path.contains($0.key) }.flatMap(\.value)
                    for file in [files.tables[index % files.tables.count]] + own {
                        let status = try await bring(file, request, browser)
                        #expect([.unprocessableContent, .contentTooLarge].contains(status), "\(route.path), \(file.name)")
                    }
                    if route.most > Oversize.usual, route.path.contains("timetable") {
                        let values = "{\"a\":[" + String(repeating: "1,", count: 3_000_000) + "1]}"
                        try await expectEqual(browser.postJSON(request.address, values).status, .badRequest)
                    }
                    guard let full = Self.full(request, bytes: route.most) else { continue }
                    try await expect(bring(full, request, browser).code < 500)
                }
            }
        }
    }

    private static func full(_ request: EdgeRequest, bytes: Int) -> HeavyFiles.File? {
        guard environment["ZVONOK_FULL_FILES"]?.split(separator: ",").contains(where: { request.route.contains($0) }) == true else {
            return nil
        }
        let example = request.values.filter { $0.place == .cell }.map { ($0.name, $0.text) }
        let pupil = [("Номер", "N#"), ("ФИО", "Лосев Фёдор Ильич"), ("Класс", "7Б"), ("Дата рождения", "14.05.2013")]
        return HeavyFiles.full(example.isEmpty ? pupil : example, bytes: bytes)
    }

    /// Sends a file, opens its preview if there is one, and holds the peak of memory to the limit.
    private func bring(_ file: HeavyFiles.File, _ request: EdgeRequest, _ browser: Browser) async throws -> HTTPResponse.Status {
        let fields = Dictionary(request.values.filter { $0.place == .field && $0.name != "text" }.map { ($0.name, $0.text) }) { $1 }
        let began = ContinuousClock.now
        var seen = try await browser.post(request.address, fields, file: request.file ?? "", named: file.name, file.content)
        if let preview = seen.location { seen = try await browser.get(preview) }
        let unit = URL(filePath: #filePath).appending(path: "../../../../deploy/units/zvonok@.service").standardized
        let (peak, limit) = try (Self.number("VmHWM:", in: "/proc/self/status") >> 10, Self.number("MemoryMax=", in: unit.path))
        let seconds = (ContinuousClock.now - began).components.seconds
        print("\(request.route), \(file.name): \(seen.status.code) in \(seconds) s, at most \(peak) MB so far")
        #expect(peak < limit, "\(request.route), \(file.name)")
        return seen.status
    }

    private static func number(_ label: String, in path: String) throws -> Int {
        let lines = try String(contentsOfFile: path, encoding: .utf8).split(separator: "\n")
        let line = try #require(lines.first { $0.hasPrefix(label) })
        let digits = line.filter(\.isNumber)
        return try #require(Int(digits))
    }
}
