import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Publishes the numbers of personal files that are new or have changed, for the class journal.
///
/// Whoever gives a row of the book to another pupil clears its `told_version`.
struct PublishPersonalFiles: ScheduledJob {
    static let name = "personal files told"
    private static let portion = 500
    private static let fileID: SQL = "md5(school_id::text || person_id::text)::uuid"
    private static let columns: SQL = "\(fileID), told_version, school_id, person_id, letter || '-' || number"

    let context: JobContext

    var pause: Duration { .seconds(20) }

    func round(at _: Date) async throws -> Int {
        var total = 0
        while true {
            let told: Int = try await database.transaction { tx in
                let files: [PersonalFileChanged] = try Self.files(
                    """
                    update book_entry set told_version = nextval('personal_file_version')
                    where (school_id, letter, number) in (
                        select school_id, letter, number from book_entry
                        where told_version is null and person_id is not null
                        limit \(Self.portion) for update skip locked)
                    returning \(Self.columns)
                    """, in: tx)
                try outbox.publish(files, in: tx)
                return files.count
            }
            total += told
            guard told == Self.portion else { return total }
        }
    }

    /// Returns one page of the published numbers, for republishing.
    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [PersonalFileChanged] {
        try files(
            """
            select \(columns) from book_entry
            where told_version is not null and person_id is not null and \(page.rows(by: fileID))
            """, in: tx)
    }

    private static func files(_ query: SQL, in tx: borrowing Transaction) throws -> [PersonalFileChanged] {
        try tx.rows(query, as: UUID.self, Int64.self, UUID.self, UUID.self, String.self).map {
            PersonalFileChanged(fileID: $0, version: $1, schoolID: $2, personID: $3, number: $4)
        }
    }
}
