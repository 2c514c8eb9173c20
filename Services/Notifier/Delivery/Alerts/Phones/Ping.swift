import Foundation
import Kernel
import Postgres

/// A short queued notification: a web push to one browser, or a text through the operator's gateway.
struct Ping: Sendable, Equatable {
    /// The ID, the same in every attempt, by which browsers and gateways recognise a repeat.
    var id: UUID
    let personID: UUID
    let channel: AlertChannel
    /// The push subscription to send to; nil for the gateway.
    var deviceID: UUID?
    let kind: AlertKind
    /// The ID of the message or announcement that the ping is about, if any.
    var about: UUID?
    let title: String
    let text: String
    /// The path of the page that opens when the notification is tapped.
    let path: String
    let expiresAt: Date
    /// The end of the reader's quiet hours.
    var notBefore: Date?
    /// The number of delivery attempts, including the current one.
    var attempts = 0
    /// The school that it concerns. A number from an application gets only that school's pings.
    var schoolID: UUID?
    /// The receiving service: `gateway`, or the domain of a push service. The queue fills it in.
    var service = ""
    /// The rights that the recipient must still have when it is sent.
    var grounds: DeliveryGrounds = .presentRights
    /// The alert as one SMS, for Kannel or SMS.RU.
    var smsText: String?
    /// How many earlier requests to Kannel or SMS.RU may have sent it.
    var maybeSent: Int = 0

    /// Whether it carries the code that confirms a number.
    var isCode: Bool { kind == .code }
}

/// How an attempt to hand over a ping ended.
enum PingOutcome: Sendable, Equatable {
    case sent
    /// The browser's subscription was cancelled or has expired.
    case gone
    /// The service refused the ping permanently.
    case refused(String)
    /// A temporary failure; `after` is the minimum delay in seconds, if the service gave one.
    case later(String, after: TimeInterval? = nil)
}

/// The queue of pings, which all instances share, until each is delivered or expires.
///
/// A claim reserves a ping for ``term``; if its instance dies, another sends it under the same ID. The text of a
/// finished ping is erased.
enum PingQueue {
    /// How long a claim on a ping lasts; longer than any attempt takes.
    static let term: TimeInterval = 60
    /// The maximum of concurrent requests from one instance to one service, so that a stalled one blocks no other.
    static let perService = 50

    static func add(_ pings: [Ping], at now: Date, in tx: borrowing Transaction) throws {
        guard !pings.isEmpty else { return }
        // A service is the last two labels of a host: Microsoft's has dozens of hosts, which may stall together.
        try tx.execute(
            """
            insert into ping (id, person_id, channel, device_id, kind, about, title, body, path, queued_at, try_after, expires_at, school_id,
                is_urgent, service, grounds, sms_text)
            select id, person, channel, device, kind, about, title, body, path, \(now), coalesce(not_before, \(now)), expires, school,
                is_urgent, coalesce((
                    select substring(split_part(d.address, '/', 3) from '(?:[^.]+[.])?[^.]+$')
                    from push_device d where d.id = t.device), channel),
                \(DeliveryGrounds.stored("t.grounds", for: "t.person", at: now)), sms_text
            from unnest(\(pings.map(\.id)), \(pings.map(\.personID)), \(pings.map(\.channel.rawValue)), \(pings.map(\.deviceID)),
                \(pings.map(\.kind.rawValue)), \(pings.map(\.about)), \(pings.map(\.title)), \(pings.map(\.text)), \(pings.map(\.path)),
                \(pings.map(\.notBefore)), \(pings.map(\.expiresAt)), \(pings.map(\.schoolID)), \(pings.map(\.kind.isUrgent)),
                \(pings.map(\.grounds.listed)), \(pings.map(\.smsText))::text[])
                as t (id, person, channel, device, kind, about, title, body, path, not_before, expires, school, is_urgent, grounds,
                    sms_text)
            on conflict (id) do nothing
            """)
        if pings.contains(where: { ($0.notBefore ?? now) <= now }) { tx.afterCommit(SendPings.asked) }
    }

    /// Claims as many due pings for each service as it has room for, urgent ones first; other instances skip them.
    ///
    /// It steps through the index from service to service, so it reads neither a backlog nor pings that wait for the
    /// morning.
    ///
    /// - Parameter open: this instance's open requests, by service.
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
            returning id, person_id, channel, device_id, kind, about, title, body, path, expires_at, attempts, school_id, service,
                sms_text, maybe_sent
            """
        ) { row -> Ping? in
            guard let channel = AlertChannel(rawValue: try row["channel"]), let kind = AlertKind(rawValue: try row["kind"]) else {
                return nil
            }
            return try Ping(
                id: row["id"], personID: row["person_id"], channel: channel, deviceID: row["device_id"], kind: kind, about: row["about"],
                title: row["title"], text: row["body"], path: row["path"], expiresAt: row["expires_at"], attempts: row["attempts"],
                schoolID: row["school_id"], service: row["service"], smsText: row["sms_text"], maybeSent: row["maybe_sent"])
        }.compactMap(\.self)
    }

    /// Returns the claimed pings that may still be sent, and deletes those whose recipients have lost the rights to them.
    static func entitled(_ claimed: [Ping], at now: Date, in tx: borrowing Transaction) throws -> [Ping] {
        guard !claimed.isEmpty else { return [] }
        let lapsed: [UUID] = try tx.rows(
            "delete from ping p where p.id = any(\(claimed.map(\.id))) and \(DeliveryGrounds.areLost(of: "p", at: now)) returning p.id",
            as: UUID.self)
        return claimed.filter { !lapsed.contains($0.id) }
    }

    /// Writes down how an attempt ended.
    static func settle(_ ping: Ping, _ outcome: PingOutcome, at now: Date, in tx: borrowing Transaction) throws {
        func end(_ state: String, _ reason: String?, _ tx: borrowing Transaction) throws {
            try tx.execute(
                """
                update ping set state = \(state), last_error = \(reason), title = '', body = '', sms_text = null, claimed_until = null,
                    ended_at = \(now)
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

    /// Returns the delay before the next attempt: 2, 4, 8 … seconds, and at most ten minutes.
    static func pause(after attempts: Int) -> TimeInterval { min(600, Double(1 << min(max(attempts, 1), 10))) }

    /// Deletes the unsent pings to these people about these messages and announcements.
    static func withdraw(_ said: [UUID], from people: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute(withdrawal(of: said, from: people))
    }

    /// Returns the statement that withdraws these people's waiting pings.
    static func withdrawal(of said: [UUID], from people: [UUID]) -> SQL {
        "delete from ping where about = any(\(said)) and person_id = any(\(people)) and state = 'waiting'"
    }

    /// Marks expired pings as late, and deletes those that ended over a week ago.
    static func sweep(at now: Date, in database: Database) async throws {
        try await Batches().update(
            "ping", set: "state = 'late', title = '', body = '', sms_text = null, claimed_until = null, ended_at = \(now)",
            where: "ended_at is null and expires_at <= \(now)", in: database)
        try await Batches().delete(from: "ping", where: "ended_at < \(now - 7 * 86_400)", orderedBy: "ended_at", in: database)
    }
}
