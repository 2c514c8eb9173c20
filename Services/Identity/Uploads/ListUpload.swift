import Foundation
import Kernel
import Lists
import Postgres

/// A list of people that somebody has uploaded for his school.
typealias ListUpload = ImportedFile<ImportRoster.Report>

extension ListUpload {
    /// The kinds of list that may be uploaded. Schools themselves are founded at the server.
    static var kinds: [RosterKind] { [.pupils, .guardians, .staff, .classes, .contacts, .families] }
    /// The `about` of a list whose pupils wait for the change of year instead of coming at once.
    static var ofNewcomers: String { "newcomers" }

    var isOfNewcomers: Bool { about == Self.ofNewcomers }

    /// Returns the statement that moves an upload out of `list_upload`, where versions before 0.4.0 put it.
    static func adoption(of id: UUID, at door: String, _ school: UUID) -> SQL {
        """
        with earlier as (delete from list_upload where id = \(id) and school_id = \(school) returning *)
        insert into brought_list
            (id, door, school_id, brought_by, brought_at, file_name, content, taken_at, outcome, about)
        select id, \(door)::text, school_id, uploaded_by, uploaded_at, file_name, content, taken_at, report,
            case when is_of_newcomers then \(ofNewcomers)::text else '' end
        from earlier
        """
    }

    /// Deletes the uploads of earlier versions that nobody has opened within their day.
    static func sweep(now: Date, in database: Database) async throws {
        try await Batches(size: 100).delete(
            from: "list_upload", where: "uploaded_at < \(now - ImportEndpoint.usualLife)", orderedBy: "uploaded_at", in: database)
    }
}
