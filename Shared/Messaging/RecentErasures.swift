import Events
import Foundation
import Kernel
import Postgres

/// A record of one person that can be imported as history, and so can wait in an outbox while the person is erased.
protocol PersonalRecord {
    var person: UUID? { get }
}

extension MarkChanged: PersonalRecord { var person: UUID? { personID } }
extension AttendanceChanged: PersonalRecord { var person: UUID? { personID } }
extension RemarkChanged: PersonalRecord { var person: UUID? { personID } }
extension CommentChanged: PersonalRecord { var person: UUID? { personID } }
extension ResultChanged: PersonalRecord { var person: UUID? { personID } }
extension PassageRecorded: PersonalRecord { var person: UUID? { personID } }
extension PassageChanged: PersonalRecord { var person: UUID? { personID } }

extension AdvisoryLock {
    fileprivate static let erasure: AdvisoryLock = AdvisoryLock("erasure before history")
}

/// Keeps waiting history from bringing back the records of a person who has been erased meanwhile.
///
/// The publisher deletes such history from its outbox, which protects consumers of every version. A consumer also drops what had left
/// before that. Only a digest of the person's identifier is stored.
enum RecentErasures {
    static func digest(ofPersonIn event: some Event) -> UUID? { (event as? any PersonalRecord)?.person.map { digest(of: $0) } }

    private static func digest(of person: UUID) -> UUID { UUID.derived(from: person, "erased") }

    /// Records the erasures among these events, and returns the events without the history of erased people.
    static func screen<E: Event>(_ events: [Received<E>], in transaction: borrowing Transaction) throws -> [Received<E>] {
        if E.self == PersonErased.self { try note(events.map { digest(of: $0.event.aggregate) }, in: transaction) }
        let people: [UUID?] = events.map { $0.isRepublished ? digest(ofPersonIn: $0.event) : nil }
        let asked: [UUID] = Array(Set(people.compactMap { $0 }))
        guard !asked.isEmpty else { return events }
        // An erasure that runs at the same time would not see this transaction's rows.
        try transaction.share(.erasure, of: asked)
        let erased: [UUID] = try transaction.rows("select digest from recent_erasure where digest = any(\(asked))", as: UUID.self)
        return zip(events, people).filter { _, person in person.map { !erased.contains($0) } ?? true }.map { event, _ in event }
    }

    private static func note(_ digests: [UUID], in transaction: borrowing Transaction) throws {
        for digest in digests.sorted() { try transaction.lock(.erasure, of: digest) }
        try transaction.execute(
            "insert into recent_erasure (digest) select distinct unnest(\(digests)) on conflict (digest) do update set seen_at = now()")
        try transaction.execute("delete from outbox where is_backlog and erased_with = any(\(digests))")
    }
}
