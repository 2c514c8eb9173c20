import Foundation
import Kernel
import Postgres

/// A few words on their way to a telephone: to one browser by web push, or through the operator's gateway.
struct Ping: Sendable, Equatable {
    /// The same however often it is tried: telephones and gateways know a repeat by it.
    var id: UUID
    let personID: UUID
    let channel: AlertChannel
    /// The browser that is told by push.
    var deviceID: UUID?
    let kind: AlertKind
    /// The message or announcement of which it tells.
    var about: UUID?
    let title: String
    let text: String
    /// What opens when it is pressed.
    let path: String
    let expiresAt: Date
    /// The end of the reader's quiet hours.
    var notBefore: Date?
    /// How often it was begun, this time included.
    var attempts = 0
    /// The school that it concerns. A number from an application gets only that school's pings.
    var schoolID: UUID?
}

/// How an attempt to hand over a ping ended.
enum PingOutcome: Sendable, Equatable {
    case sent
    /// The browser's subscription was cancelled or has expired.
    case gone
    /// It will never be taken.
    case refused(String)
    /// Not now; after so many seconds at least, where the other side has said how many.
    case later(String, after: TimeInterval? = nil)
}

/// Pings wait here until they are taken or nobody needs them any more.
///
/// Copies of the service share it: a claim keeps the others from a ping for its term, and a copy that dies leaves it to the next one,
/// under the same identifier. When a ping has ended, its words are forgotten.
enum PingQueue {
    /// Longer than any attempt takes.
    static let term: TimeInterval = 60

    static func add(_ pings: [Ping], at now: Date, in tx: borrowing Transaction) throws {
        guard !pings.isEmpty else { return }
        try tx.execute(
            """
            insert into ping
                (id, person_id, channel, device_id, kind, about, title, body, path, queued_at, try_after, expires_at, school_id)
            select id, person, channel, device, kind, about, title, body, path, \(now), coalesce(not_before, \(now)), expires, school
            from unnest(\(pings.map(\.id)), \(pings.map(\.personID)), \(pings.map(\.channel.rawValue)), \(pings.map(\.deviceID)),
                \(pings.map(\.kind.rawValue)), \(pings.map(\.about)), \(pings.map(\.title)), \(pings.map(\.text)), \(pings.map(\.path)),
                \(pings.map(\.notBefore)), \(pings.map(\.expiresAt)), \(pings.map(\.schoolID)))
                as t (id, person, channel, device, kind, about, title, body, path, not_before, expires, school)
            on conflict (id) do nothing
            """)
        if pings.contains(where: { ($0.notBefore ?? now) <= now }) { tx.afterCommit(SendPings.asked) }
    }

    /// Takes pings to send, those first that somebody waits for; other copies pass them by.
    static func claim(at now: Date, limit: Int, in tx: borrowing Transaction) throws -> [Ping] {
        try tx.records(
            """
            update ping set state = 'sending', attempts = attempts + 1, claimed_until = \(now.addingTimeInterval(term))
            where id in (
                select id from ping
                where ended_at is null and try_after <= \(now) and expires_at > \(now) and (claimed_until is null or claimed_until <= \(now))
                order by kind <> 'passages', try_after limit \(limit) for update skip locked)
            returning id, person_id, channel, device_id, kind, about, title, body, path, expires_at, attempts, school_id
            """
        ) { row -> Ping? in
            guard let channel = AlertChannel(rawValue: try row["channel"]), let kind = AlertKind(rawValue: try row["kind"]) else {
                return nil
            }
            return try Ping(
                id: row["id"], personID: row["person_id"], channel: channel, deviceID: row["device_id"], kind: kind, about: row["about"],
                title: row["title"], text: row["body"], path: row["path"], expiresAt: row["expires_at"], attempts: row["attempts"],
                schoolID: row["school_id"])
        }.compactMap(\.self)
    }

    /// Writes down how an attempt ended.
    static func settle(_ ping: Ping, _ outcome: PingOutcome, at now: Date, in tx: borrowing Transaction) throws {
        func end(_ state: String, _ reason: String?, _ tx: borrowing Transaction) throws {
            try tx.execute(
                """
                update ping set state = \(state), last_error = \(reason), title = '', body = '', claimed_until = null, ended_at = \(now)
                where id = \(ping.id) and ended_at is null
                """)
        }
        switch outcome {
        case .sent: try end("sent", nil, tx)
        case .refused(let reason): try end("refused", reason, tx)
        // What else was on its way there goes with it.
        case .gone: try tx.execute("delete from push_device where id = \(ping.deviceID)")
        case .later(let reason, let pause):
            let next = now.addingTimeInterval(max(pause ?? 0, Self.pause(after: ping.attempts)))
            try tx.execute(
                """
                update ping set state = 'waiting', last_error = \(reason), claimed_until = null, try_after = \(next)
                where id = \(ping.id) and ended_at is null
                """)
        }
    }

    /// 2, 4, 8 … seconds, and at most ten minutes.
    static func pause(after attempts: Int) -> TimeInterval { min(600, Double(1 << min(max(attempts, 1), 10))) }

    /// Deletes the unsent pings to these people about these messages and announcements.
    static func withdraw(_ said: [UUID], from people: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute("delete from ping where about = any(\(said)) and person_id = any(\(people)) and state = 'waiting'")
    }

    /// Gives up what could be told to nobody in time, and forgets what ended a week ago.
    static func sweep(at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update ping set state = 'late', title = '', body = '', claimed_until = null, ended_at = \(now)
            where ended_at is null and expires_at <= \(now)
            """)
        try tx.execute("delete from ping where ended_at < \(now.addingTimeInterval(-7 * 86_400))")
    }
}
