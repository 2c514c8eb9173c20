import Directory
import Events
import Foundation
import Messaging
import Postgres
import Service

/// Applies again, after a restore, an act that has ended or narrowed a program's key.
struct ReapplyEndedKeys: Sendable {
    private struct Details: Decodable {
        let key: UUID
        /// Nil if the whole key, or its admission, has ended.
        let scope: APIScope?
    }

    let act: ProtectiveAct
    let outbox: Outbox

    func apply(in tx: borrowing Transaction) throws {
        let details: Details = try act.details(as: Details.self)
        // The backup may be older than the key, or than its admission.
        guard let id: UUID = act.schoolID, let school: SchoolRecord = try Directory.school(id, in: tx),
            try APIKey.one(details.key, at: id, in: tx) != nil
        else { return }
        let changes: ChangeAPIKeys = ChangeAPIKeys(school: school, by: nil, now: act.at, outbox: outbox)
        if let scope: APIScope = details.scope {
            try changes.withdraw(scope, of: details.key, in: tx)
        } else {
            try changes.end(details.key, in: tx)
        }
    }
}
