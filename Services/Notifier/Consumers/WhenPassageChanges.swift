import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A passage is corrected or taken back: its notice follows, and with it the home page, the letters and the alerts that still wait.
enum WhenPassageChanges {
    /// Whoever was alerted of an entry that turns out to be an exit, or the other way round, is alerted again while it is still news.
    static func react(to changes: [Received<PassageChanged>], in tx: borrowing Transaction) throws {
        let standing = changes.map { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }.filter { !$0.isEnded }
        try tx.execute(
            """
            delete from alert a using notice n, unnest(\(standing.map(\.id)), \(standing.map(\.kind.rawValue)), \(standing.map(\.version)))
                as told (id, kind, version)
            where n.id = told.id and a.notice_id = told.id and told.version > n.version and told.kind <> n.kind and a.state <> 'waiting'
            """)
        try NotifierHearings.tell(changes, in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
    }
}
