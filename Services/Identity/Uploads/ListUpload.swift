import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// A list that somebody has uploaded for his school.
struct ListUpload: Sendable {
    /// How long one is kept: it names people.
    static let life: TimeInterval = 86_400
    /// The kinds of list that may be uploaded. Schools themselves are founded at the server.
    static let kinds: [RosterKind] = [.pupils, .guardians, .staff, .classes, .contacts, .families]

    let id: UUID
    let fileName: String
    let content: Data
    /// The result of loading it; nil while it is only previewed.
    let report: ImportRoster.Report?
    /// Its pupils wait for the change of year instead of coming at once.
    var isOfNewcomers: Bool = false

    static func keep(
        _ file: FormFile, at school: UUID, by: UUID, now: Date, isOfNewcomers: Bool = false, in transaction: borrowing Transaction
    ) throws -> UUID {
        let id = UUID.v7(at: now)
        try transaction.execute(
            """
            insert into list_upload (id, school_id, uploaded_by, uploaded_at, file_name, content, is_of_newcomers)
            values (\(id), \(school), \(by), \(now), \(file.name), \(file.content), \(isOfNewcomers))
            """)
        return id
    }

    /// The upload of a school; nil when there is none, or no more.
    static func read(_ id: UUID, at school: UUID, in transaction: borrowing Transaction) throws -> ListUpload? {
        try transaction.first(
            "select file_name, content, report, is_of_newcomers from list_upload where id = \(id) and school_id = \(school)",
            as: String.self, Data.self, JSON<ImportRoster.Report>?.self, Bool.self
        ).map { name, content, report, isOfNewcomers in
            ListUpload(id: id, fileName: name, content: content, report: report?.value, isOfNewcomers: isOfNewcomers)
        }
    }

    static func sweep(now: Date, in transaction: borrowing Transaction) throws {
        try transaction.execute("delete from list_upload where uploaded_at < \(now - life)")
    }

    /// What the list says, by what the school calls its columns and knows of its people.
    ///
    /// - Throws: `FileRefused`.
    func roster(of school: UUID, today: Day, _ database: Database) async throws -> Roster {
        if let zip = try await OneRoster.read(content, name: fileName) {
            return try Roster(zip, known: try await database.read { try KnownPeople(of: school, in: $0) }, today: today)
        }
        let names = try await database.read { try ColumnNames.of(school, in: $0) }
        return try Roster(try await TableFile.read(content, name: fileName), as: Self.kinds, names: names)
    }

    /// For the question about columns, which a ZIP of OneRoster does not have.
    func fileWithColumns() async throws -> TableFile {
        do { return try await TableFile.read(content, name: fileName) } catch is FileRefused { throw Problem.notFound }
    }
}
