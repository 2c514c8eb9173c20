import Crypto
import Foundation
import Kernel
import Postgres

/// The codes by which a person proves that the number in his profile is his own (TX-1).
///
/// A code travels as a gateway ping of kind `code` with the code's ID. That ping belongs to no school, ignores quiet hours, and is the
/// only one that may go to an unconfirmed number.
enum PhoneCodes {
    static let length: Int = 6
    static let lifetime: TimeInterval = AlertKind.code.lifetime
    /// The most codes that one person gets within ``day``.
    static let perDay: Int = 3
    static let day: TimeInterval = 86_400
    /// The number of wrong entries after which a code is no longer accepted.
    static let guesses: Int = 5
    /// A request that follows another within this time is a double click, and sends nothing.
    static let pause: TimeInterval = 60

    enum Request: Sendable, Equatable {
        case queued, noNumber, confirmed
        case tooMany(until: Date)
    }

    enum Entry: Sendable, Equatable {
        case confirmed
        case wrong(guessesLeft: Int)
        case noCode
    }

    /// Returns the SQL condition that the row `k` of `phone_code` may be sent and entered.
    static func isLive(at now: Date) -> SQL { "(not k.is_void and k.expires_at > \(now) and k.guesses < \(guesses)::bigint)" }

    /// Queues a new code for the number in the person's profile. It replaces his earlier codes.
    static func request(for person: UUID, _ words: Words, at now: Date, in tx: borrowing Transaction) throws -> Request {
        guard let (phone, isConfirmed) = try lockNumber(of: person, in: tx) else { return .noNumber }
        guard !isConfirmed else { return .confirmed }
        let recent: [(Date, Bool)] = try tx.rows(
            """
            select k.asked_at, \(isLive(at: now)) from phone_code k
            where k.person_id = \(person) and k.asked_at > \(now - day) order by k.asked_at desc
            """, as: Date.self, Bool.self)
        if recent.contains(where: { askedAt, isLive in isLive && now < askedAt + pause }) { return .queued }
        guard recent.count < perDay else { return .tooMany(until: recent[perDay - 1].0 + day) }
        try void(of: person, in: tx)
        let id: UUID = .v7(at: now)
        let code: String = (0..<length).map { _ in String(Int.random(in: 0...9)) }.joined()
        try tx.execute(
            """
            insert into phone_code (id, person_id, phone, digest, asked_at, expires_at)
            values (\(id), \(person), \(phone), \(digest(of: code, id)), \(now), \(now + lifetime))
            """)
        // A stranger may read it, so it names no person and no school.
        let ping: Ping = Ping(
            id: id, personID: person, channel: .gateway, kind: .code, title: words.tr("Zvonok"),
            text: words.tr("Code %@ confirms your number. Tell it to nobody.", code), path: "/notifier/subscription",
            expiresAt: now + lifetime, grounds: .ownAccount)
        try PingQueue.add([ping], at: now, in: tx)
        return .queued
    }

    /// Confirms the number if the code is right. The caller must commit after a wrong code too, so that the guess is counted.
    static func enter(_ code: String, by person: UUID, at now: Date, in tx: borrowing Transaction) throws -> Entry {
        guard let (phone, isConfirmed) = try lockNumber(of: person, in: tx) else { return .noCode }
        guard !isConfirmed else { return .confirmed }
        let live: (UUID, String, Int)? = try tx.first(
            """
            select k.id, k.digest, k.guesses from phone_code k
            where k.person_id = \(person) and k.phone = \(phone) and \(isLive(at: now))
            """, as: UUID.self, String.self, Int.self)
        guard let (id, expected, wrong) = live else { return .noCode }
        guard digest(of: code, id) == expected else {
            try tx.execute("update phone_code set guesses = guesses + 1 where id = \(id)")
            if wrong + 1 == guesses { try void(of: person, in: tx) }
            return .wrong(guessesLeft: guesses - wrong - 1)
        }
        try tx.execute(
            """
            insert into confirmed_phone (person_id, phone, confirmed_at) values (\(person), \(phone), \(now))
            on conflict (person_id) do update set phone = excluded.phone, confirmed_at = excluded.confirmed_at
            """)
        try void(of: person, in: tx)
        return .confirmed
    }

    /// Deletes the codes that no longer count towards anybody's limit.
    static func sweep(at now: Date, in database: Database) async throws {
        try await Batches().delete(from: "phone_code", where: "asked_at < \(now - day)", orderedBy: "asked_at", in: database)
    }

    /// Returns the profile's number and whether a code has confirmed it. Other requests, guesses and changes of the number wait meanwhile.
    private static func lockNumber(of person: UUID, in tx: borrowing Transaction) throws -> (String, Bool)? {
        let phones: [String] = try tx.rows(
            "select phone from contact where person_id = \(person) and phone is not null for no key update", as: String.self)
        guard let phone = phones.first else { return nil }
        // A statement of its own sees what the previous holder of the lock has committed.
        let confirmed: [UUID] = try tx.rows(
            "select person_id from confirmed_phone where person_id = \(person) and phone = \(phone) and confirmed_at is not null",
            as: UUID.self)
        return (phone, !confirmed.isEmpty)
    }

    private static func void(of person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update phone_code set is_void = true where person_id = \(person) and not is_void")
        try tx.execute("delete from ping where person_id = \(person) and kind = \(AlertKind.code.rawValue) and ended_at is null")
    }

    private static func digest(of code: String, _ id: UUID) -> String {
        Data(SHA256.hash(data: Data("\(id.text) \(code)".utf8))).base64EncodedString()
    }
}
