import Foundation
import Kernel
import Postgres

/// Tells the open pages of a child that something happened, whichever copy of the service heard of it.
enum LiveFeed {
    static let changes = CommittedChanges(channel: "notifier_feed")

    /// Remembers whose pages must look again once the batch is committed.
    ///
    /// They are noted only after the commit, or another queue's batch could wake the pages before there is anything to read.
    static func touch(_ children: [UUID], in tx: borrowing Transaction) { tx.afterCommit { changes.note(children) } }

    /// Returns the identifier under which a change of a reader's rights is told.
    static func rights(of reader: UUID) -> UUID { .derived(from: reader, "rights") }

    /// Returns the identifier under which remarks are told. They have their own, or a redrawn page would betray them to the pupil (JR-15).
    static func remarks(about child: UUID) -> UUID { .derived(from: child, "remarks") }

    /// Returns the identifiers whose changes redraw a child's article for a reader.
    static func keys(of child: UUID, for reader: UUID) -> [UUID] {
        [child, rights(of: reader)] + (reader == child ? [] : [remarks(about: child)])
    }
}
