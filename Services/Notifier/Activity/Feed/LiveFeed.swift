import Foundation
import Postgres

/// Tells the open pages of a child that something happened, whichever copy of the service heard of it.
enum LiveFeed {
    static let changes = CommittedChanges(channel: "notifier_feed")

    /// Remembers whose pages must look again once the batch is committed.
    static func touch(_ children: [UUID]) { changes.note(children) }
}
