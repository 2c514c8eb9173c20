import Foundation
import Postgres

/// The latest troubles of Kannel or SMS.RU that the operator must see, although the pings that met them have ended (TX-5).
enum SMSFaults {
    private enum Kind: String {
        case account, limit, link, lost, unlisted
    }

    /// Stores a fault. A message that the provider takes ends the earlier faults of the account and of the connection.
    static func note(_ answer: SMSAnswer, askedAt: Date, in tx: borrowing Transaction) throws {
        if answer == .accepted || answer == .queued {
            let ended: [String] = [Kind.account, .link, .lost].map(\.rawValue)
            try tx.execute("delete from sms_fault where kind = any(\(ended)) and seen_at <= \(askedAt)")
        }
        let fault: (kind: Kind, reason: String)
        switch answer {
        case .accepted, .busy, .refused: return
        case .queued: fault = (.link, "Kannel has only queued the last SMS: look at its link to the SMS centre")
        case .overLimit(let reason): fault = (.limit, "an SMS was dropped at a limit of SMS.RU: \(reason)")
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

    /// Returns the faults of the account and of Kannel's link however old they are, and the others of the last day.
    static func current(in database: Database) async throws -> [String] {
        let lasting: [String] = [Kind.account, .link].map(\.rawValue)
        return try await database.rows(
            "select reason from sms_fault where kind = any(\(lasting)) or seen_at > now() - interval '1 day' order by kind",
            as: String.self)
    }
}
