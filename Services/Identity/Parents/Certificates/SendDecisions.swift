import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Sends a keeper's decisions to Ledger, which owns the certificates and answers each.
struct SendDecisions: Sendable {
    struct Decision: Sendable {
        let child: RegisteredChild
        let action: CertificateAction
        var number: String?
        var reason: String?
    }

    let registerID: UUID
    let by: UUID
    let now: Date

    /// Sends the decisions to Ledger, skipping those already pending, so that a second click changes nothing.
    @discardableResult
    func run(_ decisions: [Decision], in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let commands = decisions.map {
            RegisterCertificate(
                commandID: .v7(at: now), personID: $0.child.id, registerID: registerID, action: $0.action, number: $0.number,
                lastDay: $0.child.lastDay, reason: $0.reason, by: by)
        }
        let fresh = try tx.rows(
            """
            insert into certificate_decision as known (child_id, command_id, action, number, sent_at)
            select s.*, \(now) from unnest(
                \(commands.map(\.personID)), \(commands.map(\.commandID)), \(commands.map(\.action.rawValue)), \(commands.map(\.number))
            ) as s (child_id) order by s.child_id
            on conflict (child_id) do update set command_id = excluded.command_id, action = excluded.action, number = excluded.number,
                sent_at = excluded.sent_at, is_answered = false, refusal = null
            where known.is_answered or known.sent_at <= \(now - RegisteredChild.Decision.patience)
                or (known.action, known.number) is distinct from (excluded.action, excluded.number)
            returning child_id
            """, as: UUID.self)
        let children = Set(fresh)
        try outbox.publish(commands.filter { children.contains($0.personID) }, in: tx)
        return children.count
    }
}
