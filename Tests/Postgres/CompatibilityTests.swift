import Postgres
import Support
import Testing

@Suite("An older program on a newer schema") struct CompatibilityTests {
    private static let declaration: String = "-- compatible with 1.9.0\n"
    private static let first: (name: String, text: String) = ("001-one", "create table one ()")

    private static func view(_ name: String, revision: Int, heading: String = "") -> (name: String, text: String) {
        (name, "-- revision \(revision)\n\(heading)create or replace view \(name) as select \(revision) as revision")
    }

    @Test("it accepts only what is declared compatible with its release, and undoes nothing", .database([]))
    func declarations() async throws {
        let database: Database = TestDatabase.current.database
        let older = Migrations("a", files: [Self.first], functions: [Self.view("seen", revision: 1)])
        try await Migrations.apply([older], to: database)
        try await database.transaction {
            try $0.script("alter table migration drop compatible_with; alter table living_text drop compatible_with")
        }
        try await Migrations.verify([older], in: database)

        var files: [(name: String, text: String)] = [Self.first, ("002-two", Self.declaration + "create table two ()")]
        var views: [(name: String, text: String)] = ["seen", "added"].map { Self.view($0, revision: 2, heading: Self.declaration) }
        try await Migrations.apply([Migrations("a", files: files, functions: views)], to: database)
        for release in ["1.9.0", "1.10.0"] {
            try await Migrations.verify([older.ofRelease(release)], in: database)
            try await expectEqual(Migrations.apply([older.ofRelease(release)], to: database), [])
        }
        try await expectEqual(database.rows("select revision from seen", as: Int.self), [2])
        for program in [older, older.ofRelease("1.8.9")] {
            await #expect(throws: Migrations.Refused.unknown("a/002-two")) { try await Migrations.verify([program], in: database) }
        }

        let covered: [Migrations] = [older.ofRelease("1.9.0")]
        views[0] = Self.view("seen", revision: 3)
        try await Migrations.apply([Migrations("a", files: files, functions: views)], to: database)
        await #expect(throws: Migrations.Refused.olderFunction("a/seen", has: 3, brings: 1)) {
            try await Migrations.verify(covered, in: database)
        }
        files.append(("003-three", "create table three ()"))
        try await Migrations.apply([Migrations("a", files: files, functions: views)], to: database)
        await #expect(throws: Migrations.Refused.unknown("a/003-three")) { try await Migrations.verify(covered, in: database) }
    }

    @Test("a whole series that it does not know needs the declaration too", .database([]))
    func otherSeries() async throws {
        let database: Database = TestDatabase.current.database
        let own: [Migrations] = [Migrations("a", files: [Self.first])]
        try await Migrations.apply(own + [Migrations("b", files: [("001-two", Self.declaration + "create table two ()")])], to: database)
        try await Migrations.refuseOtherSeries(than: own, release: "1.9.0", in: database)
        await #expect(throws: Migrations.Refused.unknown("b/001-two")) {
            try await Migrations.refuseOtherSeries(than: own, release: "1.8.0", in: database)
        }
    }
}
