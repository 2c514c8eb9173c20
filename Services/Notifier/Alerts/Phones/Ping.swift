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
    /// Who takes it: `gateway`, or the domain of a push service. The queue fills it in.
    var service = ""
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
    /// So many requests one copy has open to one service. One that stalls holds these and no others.
    static let perService = 50

    static func add(_ pings: [Ping], at now: Date, in tx: borrowing Transaction) throws {
        guard !pings.isEmpty else { return }
        // A service is the last two labels of a host: Microsoft's has dozens of hosts, which may stall together.
        try tx.execute(
            """
            insert into ping (id, person_id, channel, device_id, kind, about, title, body, path, queued_at, try_after, expires_at, school_id,
                is_urgent, service)
            select id, person, channel, device, kind, about, title, body, path, \(now), coalesce(not_before, \(now)), expires, school,
                is_urgent, coalesce((
                    select substring(split_part(d.address, '/', 3) from '(?:[^.]+[.])?[^.]+$') from push_device d where d.id = t.device), channel)
            from unnest(\(pings.map(\.id)), \(pings.map(\.personID)), \(pings.map(\.channel.rawValue)), \(pings.map(\.deviceID)),
                \(pings.map(\.kind.rawValue)), \(pings.map(\.about)), \(pings.map(\.title)), \(pings.map(\.text)), \(pings.map(\.path)),
                \(pings.map(\.notBefore)), \(pings.map(\.expiresAt)), \(pings.map(\.schoolID)), \(pings.map(\.kind.isUrgent)))
                as t (id, person, channel, device, kind, about, title, body, path, not_before, expires, school, is_urgent)
            on conflict (id) do nothing
            """)
        if pings.contains(where: { ($0.notBefore ?? now) <= now }) { tx.afterCommit(SendPings.asked) }
    }

    /// Takes as many pings of each service as it has room for, the urgent ones first; other copies pass them by.
    ///
    /// It steps through the index from service to service, so neither a backlog nor what waits for the morning is read.
    ///
    /// - Parameter open: how many requests this copy has open, by service.
    static func claim(at now: Date, open: [String: Int], in tx: borrowing Transaction) throws -> [Ping] {
        let busy = Array(open)
        return try tx.records(
            """
            with recursive waiting (service) as (
                select min(service) from ping where ended_at is null
                union all
                select (select min(service) from ping where ended_at is null and service > w.service) from waiting w where w.service is not null
            ), rooms as (
                select service, greatest(0, \(perService)::bigint - coalesce(busy.requests, 0)) as room
                from waiting left join unnest(\(busy.map(\.key))::text[], \(busy.map(\.value))::bigint[]) as busy (service, requests) using (service)
                where service is not null
            )
            update ping set state = 'sending', attempts = attempts + 1, claimed_until = \(now.addingTimeInterval(term))
            where id = any(array(
                select taken.id from rooms r cross join lateral (
                    select due.id from (values (true), (false)) as u (is_urgent) cross join lateral (
                        select p.id, p.try_after from ping p
                        where p.service = r.service and p.is_urgent = u.is_urgent and p.ended_at is null and p.try_after <= \(now)
                            and p.expires_at > \(now) and (p.claimed_until is null or p.claimed_until <= \(now))
                        order by p.try_after limit r.room for update skip locked) as due
                    order by u.is_urgent desc, due.try_after limit r.room) as taken))
            returning id, person_id, channel, device_id, kind, about, title, body, path, expires_at, attempts, school_id, service
            """
        ) { row -> Ping? in
            guard let channel = AlertChannel(rawValue: try row["channel"]), let kind = AlertKind(rawValue: try row["kind"]) else {
                return nil
            }
            return try Ping(
                id: row["id"], personID: row["person_id"], channel: channel, deviceID: row["device_id"], kind: kind, about: row["about"],
                title: row["title"], text: row["body"], path: row["path"], expiresAt: row["expires_at"], attempts: row["attempts"],
                schoolID: row["school_id"], service: row["service"])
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
        case .gone: try tx.execute("delete from ping where device_id = \(ping.deviceID) and ended_at is null")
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
