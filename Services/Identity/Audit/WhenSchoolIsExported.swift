import Events
import Messaging
import Postgres

/// Somebody has taken a file of a school's data from a service: one line in that school's log (EX-3).
enum WhenSchoolIsExported {
    static let hearing = Hearing(
        queue: "identity.exports", exchange: .commands,
        [.batch(RecordExport.self) { received, tx, _ in for one in received { try record(one.event, in: tx) } }])

    static func record(_ export: RecordExport, in tx: borrowing Transaction) throws {
        try Audit.note(
            .schoolExported, by: export.takenBy, school: export.schoolID, detail: ["file": export.fileName], at: export.at,
            id: export.exportID, in: tx)
    }
}
