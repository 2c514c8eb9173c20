public import Foundation
public import Postgres
public import Tables

/// What a school calls the columns of its lists, where the reader of lists would not know it: said once on a page, and remembered.
public struct ColumnNames: Sendable {
    /// By the name of a kind of list, what each title means.
    private var said: [String: [String: String]] = [:]

    public init() {}

    public static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> ColumnNames {
        var names = ColumnNames()
        for (kind, title, means) in try transaction.rows(
            "select kind, title, means from list_column where school_id = \(school)", as: String.self, String.self, String.self)
        {
            names.said[kind, default: [:]][title] = means
        }
        return names
    }

    /// By title, the keys that the school has given to columns of a kind; empty for one that is not needed.
    public func said(of kind: TableKind) -> [String: String] { said[kind.name] ?? [:] }

    /// The kind as this school writes it.
    public func callsColumns(of kind: TableKind) -> TableKind { kind.calling(said[kind.name] ?? [:]) }

    /// Remembers what was said of a file's columns, in the place of what was said of them before.
    func remember(_ answer: ColumnAnswer, of school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            "delete from list_column where school_id = \(school) and kind = \(answer.kind.name) and title = any(\(answer.titles))")
        let titles = answer.names.keys.sorted()
        let means = answer.names.sorted { $0.key < $1.key }.map(\.value)
        try transaction.execute(
            """
            insert into list_column (school_id, kind, title, means)
            select \(school), \(answer.kind.name), title, means from unnest(\(titles), \(means)) as said(title, means)
            """)
    }
}

/// What somebody has said of a file's columns.
struct ColumnAnswer: Sendable {
    /// The kind of table, without the school's own titles for its columns.
    let kind: TableKind
    /// The titles of all columns that the form asked about.
    let titles: [String]
    /// Column keys by title, for the answers that differ from what the title means by itself.
    let names: [String: String]
}
