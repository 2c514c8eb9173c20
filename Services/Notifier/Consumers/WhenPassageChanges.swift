import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Updates the notice of a corrected or withdrawn entry or exit, and so the home page, digests and waiting alerts.
enum WhenPassageChanges {
    /// Updates the notices. If an entry becomes an exit or the reverse, its alert is sent again while still recent.
    /// The alert of a passage that was not the child's is withdrawn.
    static func react(to changes: [Received<PassageChanged>], at now: Date = Date(), in tx: borrowing Transaction) throws {
        let standing = changes.map { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }.filter { !$0.isEnded }
        try tx.execute(
            """
            delete from alert a using notice n, unnest(\(standing.map(\.id)), \(standing.map(\.kind.rawValue)), \(standing.map(\.version)))
                as told (id, kind, version)
            where n.id = told.id and a.notice_id = told.id and told.version > n.version and told.kind <> n.kind and a.state <> 'waiting'
            """)
        try FalseAlerts.tell(changes, at: now, in: tx, WhenSomethingHappens.notice) { passage in
            guard passage.isRefuted == true else { return nil }
            let time: TimeOfDay = try Directory.zone(of: passage.schoolID, in: tx).timeOfDay(of: passage.occurredAt)
            return .withdrawnPassage(
                WithdrawnPassage(isEntry: passage.direction == .entered, time: passage.isTimeUnknown == true ? nil : time))
        }
    }
}
