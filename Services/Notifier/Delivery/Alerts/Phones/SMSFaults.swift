import Foundation
import Postgres

/// The latest troubles of Kannel or SMS.RU that the operator must see, although the pings that met them have ended (TX-5).
enum SMSFaults {
    private enum Kind: String {
        case account, lost, unlisted
    }

    /// Stores a fault. An accepted message ends the earlier faults of the account and of the connection.
    static func note(_ answer: SMSAnswer, askedAt: Date, in tx: borrowing Transaction) throws {
        let fault: (kind: Kind, reason: String)
        switch answer {
        case .busy, .refused: return
        case .accepted:
            try tx.execute("delete from sms_fault where kind <> \(Kind.unlisted.rawValue) and seen_at <= \(askedAt)")
            return
        case .accountFault(let reason): fault = (.account, "the sender takes no SMS: \(reason); look at the account and the settings")
        case .lost(let reason): fault = (.lost, "an SMS got no usable answer: \(reason)")
        case .unlisted(let reason): fault = (.unlisted, "an SMS was dropped for an unlisted reason: \(reason)")
        }
        try tx.execute(
            """
            insert into sms_fault as known (kind, reason, seen_at) values (\(fault.kind.rawValue), \(fault.reason), \(askedAt))
            on conflict (kind) do update set reason = excluded.reason, seen_at = excluded.seen_at where excluded.seen_at >= known.seen_at
            """)
    }

    /// Returns the account's fault however old it is, and the others of the last day.
    static func current(in database: Database) async throws -> [String] {
        try await database.rows(
            "select reason from sms_fault where kind = \(Kind.account.rawValue) or seen_at > now() - interval '1 day' order by kind",
            as: String.self)
    }
}
