import Postgres
import Support
import Testing

private let notes: [Migrations] = [Migrations("batches", files: [("001-notes", "create table note (n integer primary key, body text)")])]

@Suite("Batches", .database(notes)) struct BatchesTests {
    private let database: Database = TestDatabase.current.database
    private let batches: Batches = Batches(size: 10)

    private func fill() async throws {
        try await database.execute("insert into note select n, 'text' from generate_series(1, 30) as n")
    }

    private func numbers(where condition: SQL = "true") async throws -> [Int] {
        try await database.rows("select n from note where \(condition) order by n", as: Int.self)
    }

    @Test("an update changes all due rows, each batch in a transaction of its own") func update() async throws {
        try await fill()
        try await expectEqual(
            batches.update("note", set: "body = ''", where: "body <> '' and n <= \(25)", orderedBy: "n", in: database), 25)
        try await expectEqual(numbers(where: "body <> ''"), Array(26...30))
        try await expectEqual(
            database.rows("select count(*) from note where body = '' group by xmin::text order by min(n)", as: Int.self), [10, 10, 5])
    }

    @Test("two replicas at once delete each due row once") func twoAtOnce() async throws {
        try await fill()
        async let first: Int = batches.delete(from: "note", where: "n < 5 or n > 6", in: database)
        async let second: Int = batches.delete(from: "note", where: "n < 5 or n > 6", in: database)
        let total: Int = try await first + second
        expectEqual(total, 28)
        try await expectEqual(numbers(), [5, 6])
    }

    @Test("a batch that fails leaves the earlier ones done, and the next run goes on") func interrupted() async throws {
        try await fill()
        try await database.execute("alter table note add constraint keeps_text check (n <> 15 or body <> '')")
        await #expect(throws: PostgresError.self) {
            try await batches.update("note", set: "body = ''", where: "body <> ''", orderedBy: "n", in: database)
        }
        try await expectEqual(numbers(where: "body = ''"), Array(1...10))
        try await database.execute("alter table note drop constraint keeps_text")
        try await expectEqual(batches.update("note", set: "body = ''", where: "body <> ''", orderedBy: "n", in: database), 20)
    }
}
