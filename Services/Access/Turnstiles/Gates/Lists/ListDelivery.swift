import Foundation
import Postgres

/// How far a gate has got with its list, and the rule of when it is sent what.
///
/// A change goes out at once, counted from what was sent last. Until the gate confirms it, everything that it lacks is repeated, counted
/// from what it holds, at ever longer pauses.
struct ListDelivery: Sendable, Equatable {
    /// The version that the gate last reported.
    var held: Int64?
    var confirmedAt: Date?
    var sent: Int64?
    /// The count of unconfirmed repeats, which sets the pause before the next one.
    var attempts = 0
    /// How often the gate has reported an old version since it last held the present one.
    var requests = 0
    var repeatedAt: Date?
    /// When the next repeat is due; nil while the gate is up to date.
    var dueAt: Date?

    /// Whether the gate has ignored five repeats, for over a minute. It then gets only repeats until it answers.
    var isAway: Bool { attempts >= 5 }

    /// The pause before the next repeat: 5 seconds, doubling each time, an hour at most.
    private var pause: TimeInterval { min(3600, TimeInterval(5 << min(attempts, 10))) }

    /// Which changes of the list to send.
    struct Sending: Sendable, Hashable {
        /// The version after which changes are sent; nil for the whole list.
        let since: Int64?
    }

    /// Records a gate's status, and schedules a repeat if the gate is behind.
    ///
    /// `named` is the version in the status, if any; `present` is the current version of the gate's list.
    mutating func hear(_ named: Int64?, present: Int64, at now: Date) {
        if let named, named != held { (held, confirmedAt) = (named, now) }
        if held == present {
            (sent, attempts, requests, dueAt) = (present, 0, 0, nil)
        } else if named != nil || isAway {
            // A gate that cannot take its list asks again at once: it is answered after 0, 1, 3 … 31 seconds.
            let earliest = (repeatedAt ?? now) + TimeInterval((1 << min(requests, 5)) - 1)
            dueAt = min(dueAt ?? .distantFuture, max(now, earliest))
            attempts = min(requests, 3)
            requests = min(requests + 1, 5)
        }
    }

    /// What is to be sent now, if anything; it counts as sent.
    mutating func next(present: Int64, at now: Date) -> Sending? {
        if let dueAt, dueAt <= now {
            (sent, repeatedAt, self.dueAt) = (present, now, now + pause)
            attempts = min(attempts + 1, 10)
            return Sending(since: held)
        }
        guard let last = sent, last != present, !isAway else { return nil }
        (sent, dueAt) = (present, dueAt ?? now + pause)
        return Sending(since: last)
    }
}

extension ListDelivery: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            held: row["held"], confirmedAt: row["confirmed_at"], sent: row["sent"], attempts: row["attempts"], requests: row["requests"],
            repeatedAt: row["repeated_at"], dueAt: row["due_at"])
    }
}

/// A gate that keeps a list.
struct ListKeeper: Sendable, Equatable {
    let id: UUID
    let name: String
    let list: AllowList
    var delivery: ListDelivery

    /// Returns the list-keeping gates of some schools. The caller has locked those schools' rows of `list_school`.
    static func all(of schools: [UUID], in tx: borrowing Transaction) throws -> [ListKeeper] {
        try tx.records(
            """
            select d.device_id, (select name from device where id = d.device_id) as name, d.list_id, l.version, d.held, d.confirmed_at, d.sent,
                d.attempts, d.requests, d.repeated_at, d.due_at
            from list_delivery d join allow_list l on l.id = d.list_id where d.school_id = any(\(schools)) order by d.device_id
            """
        ) { row in
            try ListKeeper(
                id: row["device_id"], name: row["name"], list: AllowList(id: row["list_id"], version: row["version"]),
                delivery: ListDelivery(row: row))
        }
    }

    static func save(_ keepers: [ListKeeper], in tx: borrowing Transaction) throws {
        guard !keepers.isEmpty else { return }
        let all = keepers.map(\.delivery)
        try tx.execute(
            """
            update list_delivery d set held = s.held, confirmed_at = s.confirmed_at, sent = s.sent, attempts = s.attempts,
                requests = s.requests, repeated_at = s.repeated_at, due_at = s.due_at
            from unnest(\(keepers.map(\.id)), \(all.map(\.held)), \(all.map(\.confirmedAt)), \(all.map(\.sent)), \(all.map(\.attempts)),
                \(all.map(\.requests)), \(all.map(\.repeatedAt)), \(all.map(\.dueAt)))
                as s (device_id, held, confirmed_at, sent, attempts, requests, repeated_at, due_at)
            where d.device_id = s.device_id
            """)
    }
}
