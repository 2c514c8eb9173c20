public import Foundation
import Kernel
public import Postgres
import Tables
public import Web

/// An uploaded table whose result is shown by ``ImportedListPage``.
public typealias ImportedList = ImportedFile<ListOutcome>

/// A file that somebody has uploaded for his school, kept for its preview and with the result of loading it.
public struct ImportedFile<Outcome: Codable & Sendable>: Sendable {
    public let id: UUID
    public let fileName: String
    public let content: Data
    /// The option chosen with the file, such as whose register it is; empty where the file needs none.
    public let about: String
    /// The result of loading it; nil while it is only previewed.
    public let outcome: Outcome?
    /// The unused and guessed cells of the original file, where only its known columns are stored.
    let account: CellAccount?
    /// The answers to the preview's questions, by their keys.
    public internal(set) var answers: [String: String] = [:]
    /// Whether `content` is the JSON of one of the endpoint's ``ListDocuments``.
    var isDocument: Bool = false

    /// Stores a file for its preview and returns its identifier.
    ///
    /// - Parameters:
    ///   - door: the route at which it is uploaded; it is found again only there.
    ///   - until: when it is deleted; nil for after a day.
    ///   - isLong: whether its steps are answered in the background, one long list at a time.
    public static func keep(
        _ file: FormFile, at door: String, _ school: UUID, about: String, by: UUID, now: Date, until: Date? = nil,
        isLong: Bool = false, isDocument: Bool = false, in transaction: borrowing Transaction
    ) throws -> UUID {
        let id = UUID.v7(at: now)
        try transaction.execute(
            """
            insert into brought_list
                (id, door, school_id, brought_by, brought_at, file_name, content, about, kept_until, is_long, is_document)
            values (\(id), \(door), \(school), \(by), \(now), \(file.name), \(file.content), \(about), \(until), \(isLong),
                \(isDocument))
            """)
        return id
    }

    /// Returns the file that was uploaded at this route for this school; nil when there is none, or it has expired.
    ///
    /// - Parameter author: who must have uploaded it; nil for anybody.
    public static func read(
        _ id: UUID, at door: String, _ school: UUID, by author: UUID? = nil, in transaction: borrowing Transaction
    ) throws -> Self? {
        try transaction.record(
            """
            select file_name, content, about, outcome, account, answers, is_document from brought_list
            where id = \(id) and door = \(door) and school_id = \(school)
                and brought_by = coalesce(\(author), brought_by)
            """
        ) { row in
            try Self(
                id: id, fileName: row["file_name"], content: row["content"], about: row["about"],
                outcome: row["outcome", as: JSON<Outcome>?.self]?.value,
                account: row["account", as: JSON<CellAccount>?.self]?.value,
                answers: row["answers", as: JSON<[String: String]>?.self]?.value ?? [:], isDocument: row["is_document"])
        }
    }

    /// Returns the result of the last file that a person has loaded at a route.
    public static func latestOutcome(
        at door: String, _ school: UUID, by: UUID, in transaction: borrowing Transaction
    ) throws -> Outcome? {
        try transaction.record(
            """
            select outcome from brought_list
            where school_id = \(school) and door = \(door) and brought_by = \(by) and outcome is not null
            order by brought_at desc, id desc limit 1
            """
        ) { try $0["outcome", as: JSON<Outcome>.self].value }
    }

    /// Runs `load` unless the file has been loaded already, and stores its result.
    public func loadOnce(at now: Date, in transaction: borrowing Transaction, _ load: () throws -> Outcome) throws {
        let isOpen = try transaction.first(
            "select taken_at is null from brought_list where id = \(id) for update", as: Bool.self)
        guard isOpen ?? false else { return }
        let outcome = try load()
        try transaction.execute(
            "update brought_list set taken_at = \(now), outcome = \(JSON(outcome)) where id = \(id)")
    }

    /// Replaces what was chosen beside the file, and locks the file until the transaction ends.
    ///
    /// - Throws: `Problem.notFound` when the file has been deleted meanwhile.
    public func change(about: String, in transaction: borrowing Transaction) throws {
        let changed = try transaction.execute("update brought_list set about = \(about) where id = \(id)")
        guard changed == 1 else { throw Problem.notFound }
    }

    /// Adds answers to those that are stored, unless the file has been loaded.
    func keep(answers: [String: String], in transaction: borrowing Transaction) throws {
        try transaction.execute(
            "update brought_list set answers = coalesce(answers, '{}') || \(JSON(answers))::jsonb where id = \(id) and taken_at is null")
    }

    /// Deletes the file, for an importer that shows no result.
    public func delete(in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from brought_list where id = \(id)")
    }

    /// Replaces a stored file by its known columns.
    static func keepOnlyKnown(of table: Table, as id: UUID, in transaction: borrowing Transaction) throws {
        let account = JSON(table.account.withoutExcerpts)
        try transaction.execute(
            """
            update brought_list set content = \(Data(table.bare.utf8)), account = coalesce(account, \(account))
            where id = \(id)
            """)
    }
}
