import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Lists

@Suite("Lists on pages", .database([.web, ListTables.migrations])) struct ListsTests {
    let database = TestDatabase.current.database

    private struct Late: Error {}

    private func loading(_ id: UUID) async throws -> [String] {
        try await database.rows(
            "select rows_done || ' of ' || rows_in_all || coalesce(' ' || failure, '') from list_loading where list_id = \(id)",
            as: String.self)
    }

    @Test("A long list goes on without whoever has sent it and says how far it is; what goes wrong later waits for him")
    func long() async throws {
        let id = UUID.v7()
        let (gate, open) = AsyncStream.makeStream(of: Void.self)
        var long = LongLoading(id, rows: 10, for: nil, database)
        long.patience = .zero
        try await long.run(failure: { _ in "Не вышло" }) { done in
            done.add(4)
            for await _ in gate { break }
            throw Late()
        }
        try await eventually { try await loading(id) == ["4 of 10"] }
        open.yield()
        try await eventually { try await loading(id) == ["4 of 10 Не вышло"] }
    }

    @Test("A short one is waited for, and what it throws is thrown")
    func short() async throws {
        let short = LongLoading(.v7(), rows: 1, for: nil, database)
        try await short.run(failure: { _ in "" }) { $0.add(1) }
        await #expect(throws: Late.self) { try await short.run(failure: { _ in "" }) { _ in throw Late() } }
        try await expectEqual(database.rows("select count(*) from list_loading", as: Int.self), [0])
    }

    @Test("An upload is deleted after a day, unless its endpoint keeps it longer") func forgotten() async throws {
        let now = Date()
        let uploads: [(name: String, age: TimeInterval, until: Date?)] = [
            ("fresh", 3600, nil), ("old", 90_000, nil), ("waiting", 90_000, now + 3600), ("over", 90_000, now - 60),
        ]
        try await database.transaction { tx in
            for upload in uploads {
                _ = try ImportedList.keep(
                    FormFile(name: upload.name, content: Data()), at: "/", .v7(), about: "", by: .v7(),
                    now: now - upload.age, until: upload.until, in: tx)
            }
        }
        try await expectEqual(DeleteOldLists(context: JobContext(database, Outbox(service: "test"))).round(), 2)
        let kept = try await database.rows("select file_name from brought_list order by 1", as: String.self)
        expectEqual(kept, ["fresh", "waiting"])
    }

    @Test("every text of the pages has its Russian") func catalogue() throws {
        let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        try expectEqual(CatalogueCheck.missing(in: root.appending(path: "Shared/Lists").path), [])
    }
}
