import Support
import Testing

/// The compiler checks neither the positions of a long tuple nor the names of columns.
@Suite("Rows by name") struct RowsByNameTests {
    @Test("no statement is read into a tuple of more than four, and no later position is used") func tuples() throws {
        for file in try SwiftFile.product.get() {
            for line in file.longTuples { Issue.record("\(file.path):\(line) has a tuple of more than four; read a Record") }
        }
    }

    @Test("a long tuple is told from a number, a range and a short tuple") func tupleExamples() {
        let source = """
            let short = try tx.rows(sql, as: (Int, Int, [Int], Int).self).map { $0.3 * 1.5 + (0...4).count }
            let long = try tx.rows(sql, as: (Int, Int, Int, Int, Int).self)
            typealias Long = (a: Int, b: Int, c: Int, d: Int, e: Int)
            let text = "version.5 \\(pair.1.12)"
            """
        expectEqual(SwiftFile("Example.swift", source).longTuples, [2, 3, 4])
    }

    @Test("every column that is read by name is one that its statement gives, and gives once") func columns() throws {
        var reads = 0
        var exact = 0
        for (module, files) in Dictionary(grouping: try SwiftFile.product.get(), by: \.module) {
            let schema = ["Services", "Shared"].flatMap { SourceTree.files(in: "\($0)/\(module)", ending: ".sql") }
            let check = ColumnCheck(files, schema: try schema.map(SourceTree.text))
            for problem in check.problems.sorted() { Issue.record("\(problem)") }
            reads += check.reads.count
            exact += check.exact.count
        }
        #expect(exact * 10 > reads * 9, "only \(exact) of \(reads) reads could be compared with their statement's columns")
    }

    @Test(
        "the columns of a statement have the names that PostgreSQL gives them",
        arguments: [
            ("select a.id, b.name as title, count(*), due::text, a + b, 'x, y' as z from a", ["id", "title", "count", "due", "z"]),
            ("with t as (select x from a) select distinct on (y) y, a is distinct from b as differs from t", ["y", "differs"]),
            ("(select a from t) union all (select b from u)", ["a"]),
            ("insert into t (a) select b from u returning id, (select max(n) from v)", ["id", "max"]),
        ]) func names(statement: String, names: [String])
    {
        expectEqual(ResultColumns(of: statement).names, names)
    }

    @Test("a missing column and two of one name are found, through shared parts of statements and nested records") func columnExamples() {
        let source = #"""
            struct Loan: Record {
                static let columns: SQL = "l.id, l.due_on"
                init(row: DatabaseRow) throws { try self.init(id: row["id"], dueOn: row["due_on"]) }
            }
            func read(at: Int, _ other: SQL) throws {
                try tx.records("select \(Loan.columns) from loan l", as: Loan.self)
                try tx.records("select \(Loan.columns), b.id from loan l, book b", as: Loan.self)
                try tx.record("select l.id, lower(title) from loan l") { row in try (Loan(row: row), row["title"]) }
                try tx.records(other) { try ($0["title"], $0["titel"]) }
            }
            """#
        expectEqual(
            ColumnCheck([SwiftFile("A", source)]).problems,
            [
                "A:3: the statement at A:7 has 2 columns «id»", "A:3: the statement at A:8 has 0 columns «due_on»",
                "A:8: the statement at A:8 has 0 columns «title»", "A:9: no SQL of the module has the word «titel»",
            ])
    }
}
