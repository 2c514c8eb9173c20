public import Foundation
public import Postgres
public import Tables

/// A school's own column titles that the importer would not recognize: explained once on a page, then remembered.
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

    /// Returns, by title, the column keys that the school has chosen for a kind of list; an empty key skips a column.
    public func said(of kind: TableKind) -> [String: String] { said[kind.name] ?? [:] }

    /// Returns the kind of table with this school's own column titles added.
    public func callsColumns(of kind: TableKind) -> TableKind { kind.calling(said[kind.name] ?? [:]) }

    /// Stores the user's answer about a file's columns, replacing earlier answers for the same titles.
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

/// A user's answer about what a file's columns mean.
struct ColumnAnswer: Sendable {
    /// The kind of table, without the school's own titles for its columns.
    let kind: TableKind
    /// The titles of all columns that the form asked about.
    let titles: [String]
    /// Column keys by title, for the answers that differ from what the title means by itself.
    let names: [String: String]
}
