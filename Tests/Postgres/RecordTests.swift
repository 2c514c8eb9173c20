import Foundation
import Kernel
import Postgres
import Support
import Testing

private struct Loan: Equatable, Sendable {
    let reader: Int
    let copy: Int
    let note: String?
}

extension Loan: Record {
    init(row: DatabaseRow) throws { try self.init(reader: row["reader_id"], copy: row["copy_id"], note: row["note"]) }
}

private let noTables = [Migrations("records", files: [("001-nothing", "select 1")])]

@Suite("Rows by name", .database(noTables)) struct RecordTests {
    let database = TestDatabase.current.database

    private func mismatch(_ sql: SQL) async -> String? {
        await #expect(throws: RowMismatch.self) { try await database.records(sql, as: Loan.self) }?.description
    }

    @Test("the order of columns does not matter, nor do columns that nobody asks for") func anyOrder() async throws {
        let sql: SQL = "select nullif(n, 2)::text as note, n * 10 as copy_id, true, n as reader_id from generate_series(1, 3) n"
        let loans = [Loan(reader: 1, copy: 10, note: "1"), Loan(reader: 2, copy: 20, note: nil), Loan(reader: 3, copy: 30, note: "3")]
        try await expectEqual(database.records(sql, as: Loan.self), loans)
        try await expectEqual(database.read { try $0.records(sql, as: Loan.self) }, loans)
        try await expectEqual(database.read { try $0.record(sql, as: Loan.self) }, loans[0])
        try await expect(database.read { try $0.record("\(sql) where false", as: Loan.self) } == nil)
    }

    @Test("rows may be asked for different columns, and for one column twice") func changingQuestions() async throws {
        let sums = try await database.records("select n, n * 10 as a, n * 100 as b from generate_series(1, 4) n") { row in
            try row["n", as: Int.self].isMultiple(of: 2) ? row["b", as: Int.self] + row["n"] : row["a"]
        }
        expectEqual(sums, [10, 202, 30, 404])
    }

    @Test("a column that is missing, doubled, null or of another type is named") func mismatches() async throws {
        await expectEqual(mismatch("select 1 as reader_id"), "column «copy_id» read as Int: the statement has no such column")
        await expectEqual(
            mismatch("select 1 as reader_id, 2 as reader_id"),
            "column «reader_id» read as Int: the statement has 2 columns of this name")
        await expectEqual(mismatch("select null::int as reader_id"), "column «reader_id» read as Int: is null")
        await expectEqual(mismatch("select 'one'::text as reader_id"), "column «reader_id» read as Int: the server's type is text")
    }

    @Test("a row that is kept after its statement cannot be read") func keptRow() async throws {
        await #expect(throws: RowMismatch.self) {
            try await database.read { transaction in try transaction.record("select 1 as n") { $0 }?["n", as: Int.self] }
        }
    }

    @Test("another statement may run while rows are read") func nested() async throws {
        let doubled = try await database.read { transaction in
            try transaction.records("select n from generate_series(1, 3) n") { row in
                try transaction.first("select \(row["n", as: Int.self]) * 2", as: Int.self)
            }
        }
        expectEqual(doubled, [2, 4, 6])
    }
}
