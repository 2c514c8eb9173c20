import Events
import Foundation
import Messaging
import Postgres

/// Ends the push subscriptions of an ended session, and tells their owner unless he has signed out himself.
struct WhenSessionEnds: Sendable {
    let lost: LostDevices

    var hearing: Hearing {
        Hearing(queue: "notifier.sessions", [.each(SessionEnded.self) { heard, tx, _ in try react(to: heard.event, at: Date(), in: tx) }])
    }

    func react(to ended: SessionEnded, at now: Date, in tx: borrowing Transaction) throws {
        guard ended.isUnwanted == true else {
            try tx.execute("delete from push_device where session_id = \(ended.sessionID)")
            return
        }
        let devices: [(String, String)] = try tx.rows(
            "update push_device set gone_at = \(now) where session_id = \(ended.sessionID) and gone_at is null returning address, name",
            as: String.self, String.self)
        for (address, name) in devices {
            try lost.write(to: ended.personID, about: address, called: name, isSignedOut: true, at: now, in: tx)
        }
    }
}
