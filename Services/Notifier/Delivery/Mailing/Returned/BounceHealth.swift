import Foundation
import Mail
import Postgres
import Service

/// The non-vital readiness check that reports bounces caused by our sending rather than by the address.
enum BounceHealth {
    /// The number of such bounces in a day from which the check fails; one strict server stays below it.
    static let tooMany = 5

    /// The letters of the last 24 hours that came back for spam, a limit or the sender's records, with the last answer.
    static func ourFault(at now: Date, in tx: borrowing Transaction) throws -> (count: Int, reason: String)? {
        try tx.first(
            """
            select count(*) over (), last_error from letter
            where returned_at > \(now.addingTimeInterval(-86_400)) and diagnosis = any(\([MailDiagnosis.spam, .limit, .sender].map(\.rawValue)))
            order by returned_at desc limit 1
            """, as: Int.self, String.self)
    }

    static func check(_ parts: Parts) -> ReadinessCheck {
        let isRead = MailSettings(parts.configuration)?.returns != nil
        return ReadinessCheck("bounces", isVital: false) {
            guard isRead else { return "none are read: mail.returnsBox is not given" }
            let (ours, unclear) = try await parts.database.read { (try ourFault(at: Date(), in: $0), try UnclearReturn.count(in: $0)) }
            if let ours, ours.count >= tooMany {
                throw NotReady("\(ours.count) letters came back in 24 hours because of the sender, the last with: \(ours.reason)")
            }
            return unclear == 0 ? "all were understood" : "\(unclear) were not understood: notifier unclear-returns shows them"
        }
    }
}
