import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Updates the local copy of Ledger's certificates, and records Ledger's answers to the keepers' decisions.
enum WhenCertificateChanges {
    static let hearing = Hearing(
        queue: "identity.certificates",
        [
            .batch(CertificateAccountChanged.self) { received, tx, outbox in try remember(received, in: tx, outbox) }.kept(
                in: "certificate_account")
        ])

    static func remember(_ received: [Received<CertificateAccountChanged>], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let newest = Dictionary(received.map { ($0.event.personID, $0) }) { $0.version < $1.version ? $1 : $0 }.values
        let versions = newest.map(\.version)
        let accounts = newest.map { $0.event.ended ? blank($0.event) : $0.event }
        // Nothing is stored again about somebody who has been erased.
        let changed = try tx.rows(
            """
            insert into certificate_account as known (
                child_id, version, number, state, last_day, requested_number, requested_on, declined_reason, declined_on, claims, is_number_shared)
            select s.* from unnest(
                \(accounts.map(\.personID)), \(versions), \(accounts.map(\.number)), \(accounts.map(\.state.rawValue)), \(accounts.map(\.lastDay)),
                \(accounts.map(\.request?.number)), \(accounts.map(\.request?.day)), \(accounts.map(\.declined?.reason)),
                \(accounts.map(\.declined?.day)), \(accounts.map { JSON($0.claims) }), \(accounts.map(\.isNumberShared))
            ) as s (child_id) join person p on p.id = s.child_id
            where not (p.ended and p.surname = \(ErasedName.surname))
            order by s.child_id
            on conflict (child_id) do update set
                version = excluded.version, number = excluded.number, state = excluded.state, last_day = excluded.last_day,
                requested_number = excluded.requested_number, requested_on = excluded.requested_on,
                declined_reason = excluded.declined_reason, declined_on = excluded.declined_on, claims = excluded.claims,
                is_number_shared = excluded.is_number_shared,
                last_day_sent = case when excluded.last_day is distinct from known.last_day_sent then known.last_day_sent end
            where excluded.version > known.version
            returning child_id
            """, as: UUID.self)
        try note(received.compactMap { one in one.event.answer.map { (one.event.personID, $0) } }, in: tx)
        try LastDays.correct(of: changed, in: tx, outbox)
    }

    /// Marks decisions as answered, even when the event with the answer is older than the stored state.
    private static func note(_ answers: [(child: UUID, answer: CertificateAnswer)], in tx: borrowing Transaction) throws {
        guard !answers.isEmpty else { return }
        try tx.execute(
            """
            update certificate_decision d set is_answered = true, refusal = a.refusal
            from unnest(\(answers.map(\.child)), \(answers.map(\.answer.commandID)), \(answers.map(\.answer.refusal?.rawValue)))
                as a (child_id, command_id, refusal)
            where d.child_id = a.child_id and d.command_id = a.command_id and not d.is_answered
            """)
    }

    private static func blank(_ ended: CertificateAccountChanged) -> CertificateAccountChanged {
        CertificateAccountChanged(
            personID: ended.personID, version: ended.version, registerID: ended.registerID, state: .notIssued, ended: true)
    }
}
