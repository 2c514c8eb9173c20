import Directory
import Foundation
import Messaging
import Postgres

/// Applies again, after a restore, an act that has closed a way into somebody's account.
struct ReapplySignInChange: Sendable {
    /// Stands for a password's hash, and matches no password.
    private static let blockedHash: String = "blocked"

    let act: ProtectiveAct
    let outbox: Outbox

    /// The new password is lost with the data, so none works until the owner recovers his access or the school gives him a password.
    func blockPassword(in tx: borrowing Transaction) throws {
        let person: UUID = try act.person()
        try SetPassword(personID: person, hash: Self.blockedHash, now: act.at).run(in: tx)
        try EndSessions.of([person], because: "restore", in: tx, outbox)
        try tx.pipeline([
            "delete from password_ticket where person_id = \(person)",
            "delete from letter_token where person_id = \(person) and purpose = 'recover'",
        ])
    }

    func endSession(in tx: borrowing Transaction) throws {
        let session: UUID = try act.subjectID()
        try EndSessions.one(session, of: act.person(), because: "restore", in: tx, outbox)
        // Whoever ends a session from elsewhere also stops trusting its browser.
        try tx.execute(
            """
            delete from device d using session s, protective_act a
            where s.id = \(session) and a.id = \(act.id) and a.details ->> 'end_reason' <> 'out' and d.token_hash = s.device_hash
            """)
    }

    /// Stores the sealed secret that the person's authenticator has now. The backup's recovery codes belong to an earlier one.
    func setUpSecondStep(in tx: borrowing Transaction) throws {
        try tx.pipeline([
            "delete from recovery_code where person_id = \(act.personID)",
            """
            insert into second_factor (person_id, secret, begun_at, confirmed_at, last_step)
            select later.person_id, later.secret, later.begun_at, later.confirmed_at, later.last_step
            from protective_act a cross join jsonb_populate_record(null::second_factor, a.details) later
            join person p on p.id = later.person_id where a.id = \(act.id)
            on conflict (person_id) do update set secret = excluded.secret, begun_at = excluded.begun_at,
                confirmed_at = excluded.confirmed_at, last_step = excluded.last_step, codes_key = null
            """,
        ])
    }

    func spendRecoveryCode(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update recovery_code set used_at = \(act.at)
            where person_id = \(act.personID) and encode(sha256(code_hash), 'hex') = \(act.subject) and used_at is null
            """)
    }

    /// Removes a confirmed address that has been replaced since, because whoever reads it could reset the password.
    func removeAddress(in tx: borrowing Transaction) throws {
        let changed: [UUID] = try tx.rows(
            """
            update contact c set email = null, email_confirmed = false, email_from_school = false, version = c.version + 1
            from protective_act a
            where a.id = \(act.id) and c.person_id = a.person_id and c.email_confirmed
                and md5(c.email) is distinct from a.details ->> 'digest'
            returning c.person_id
            """, as: UUID.self)
        try tx.execute("delete from letter_token where person_id = any(\(changed))")
        try TouchedPeople(contacts: Set(changed)).publish(to: outbox, in: tx)
    }

    func removePin(in tx: borrowing Transaction) throws {
        try tx.pipeline([
            "delete from pin where child_id = \(act.personID)",
            "update terminal_visit set ended_at = \(act.at) where child_id = \(act.personID) and ended_at is null",
        ])
    }
}
