import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What a merging changed, as far as it can be taken back.
struct MergingTrace: Codable, Sendable, Equatable {
    struct Contact: Codable, Sendable, Equatable {
        let phone: String?
        let email: String?
        let isConfirmed: Bool
        let isFromSchool: Bool
    }

    struct Given: Codable, Sendable, Equatable {
        let guardian: UUID
        let child: UUID
    }

    /// Of the account that stays, about the children of the other one.
    let keptBefore: [GuardianshipState]
    let extraBefore: [GuardianshipState]
    let after: [GuardianshipState]
    /// Adults whom the ended account had let in, and its unused invitations.
    let given: [Given]
    let invitations: [UUID]
    /// Accounts that had become part of the ended one before.
    let earlier: [UUID]
    /// What the account that stays had for a contact, if it got something of the other's; with the version that this made.
    let contact: Contact?
    let contactVersion: Int64?
    /// When the СНИЛС was entered that came to the account that stays.
    var snilsEnteredAt: Date?
}

/// Stores the merging of two accounts. The caller has locked both people, and has checked that they may become one.
struct JoinAccounts: Sendable {
    let keptID: UUID
    let extraID: UUID
    /// A curator of all these schools sees the merging and can take it back.
    let schools: [UUID]
    /// Whether the account that stays gets the contacts and the СНИЛС that it lacks.
    let movesContacts: Bool
    let by: UUID
    let now: Date
    /// How long it can be taken back.
    static let undoDays = 7

    /// Gives the account that stays the rows `after`, ends the other account, and returns the merging.
    @discardableResult
    func run(
        kept: [GuardianshipState], extra: [GuardianshipState], after: [GuardianshipState], in transaction: borrowing Transaction,
        _ outbox: Outbox
    ) throws -> UUID {
        let children = Set(extra.map(\.childID))

        try transaction.execute(
            """
            update guardianship set ended_by = case when ended then ended_by else 'merged' end, ended = true, is_primary = false
            where guardian_id = \(extraID)
            """)
        try GuardianshipState.write(after, of: keptID, about: children, in: transaction)
        let given = try transaction.rows(
            """
            update guardianship set granted_by = \(keptID)
            where granted_by = \(extraID) and guardian_id not in (\(keptID), \(extraID)) returning guardian_id, child_id
            """, as: UUID.self, UUID.self
        ).map { MergingTrace.Given(guardian: $0, child: $1) }
        let invitations = try transaction.rows(
            """
            update invitation set issued_by = \(keptID)
            where issued_by = \(extraID) and kind = 'family' and used_at is null and revoked_at is null returning id
            """, as: UUID.self)
        let earlier = try transaction.rows(
            "update person set merged_into = \(keptID) where merged_into = \(extraID) returning id", as: UUID.self)
        let (contact, contactVersion) = movesContacts ? try fillContact(in: transaction) : (nil, nil)

        // Who came in through Gosuslugi comes in to the account that stays; a number of its own stays its own.
        let snils = try transaction.first(
            """
            update snils set person_id = \(keptID)
            where person_id = \(extraID) and \(movesContacts) and not exists (select from snils where person_id = \(keptID))
            returning entered_at
            """, as: Date.self)
        try transaction.execute(
            "update person set ended = true, merged_into = \(keptID), version = version + 1 where id = \(extraID)")
        try transaction.execute(
            "update person set rights_number = rights_number + 1 where id = any(\([keptID, extraID]))")
        // `ListedPhoneChanged` names the new owner, also of accounts that were merged earlier. It needs a row, even an empty one.
        try transaction.execute(
            """
            insert into contact as c (person_id) select unnest(\([extraID] + earlier)::uuid[])
            on conflict (person_id) do update set version = c.version + 1
            """)
        // Ways in that are under way belong to nobody any more.
        try transaction.execute("delete from letter_token where person_id = \(extraID)")
        try transaction.execute("delete from password_ticket where person_id = \(extraID)")
        try transaction.execute("delete from device where person_id = \(extraID)")
        try EndSessions.of([extraID], because: "merged", now: now, in: transaction, outbox)

        let id = UUID.v7(at: now)
        let trace = MergingTrace(
            keptBefore: kept.filter { children.contains($0.childID) }, extraBefore: extra, after: after, given: given,
            invitations: invitations, earlier: earlier, contact: contact, contactVersion: contactVersion,
            snilsEnteredAt: snils)
        try transaction.execute(
            """
            insert into merging (id, kept_id, extra_id, schools, merged_at, merged_by, undo_until, trace)
            values (\(id), \(keptID), \(extraID), \(schools), \(now), \(by),
                    \(now.addingTimeInterval(Double(Self.undoDays) * 86_400)), \(JSON(trace)))
            """)
        try Audit.note(.merged, by: by, about: keptID, at: now, in: transaction)
        try TouchedPeople(people: [extraID], rights: [keptID, extraID], contacts: Set([keptID, extraID] + earlier))
            .publish(to: outbox, in: transaction)
        return id
    }

    /// What the account that stays lacks comes from the other one; what it has stays. Only an address that the school gave
    /// comes along, and unconfirmed: nobody recovers this account by a mailbox that was not proven for it (ID-15).
    private func fillContact(in transaction: borrowing Transaction) throws -> (MergingTrace.Contact?, Int64?) {
        let before = try transaction.record(
            "select phone, email, email_confirmed, email_from_school from contact where person_id = \(keptID) for update"
        ) { row in
            try MergingTrace.Contact(
                phone: row["phone"], email: row["email"], isConfirmed: row["email_confirmed"], isFromSchool: row["email_from_school"])
        }
        let version = try transaction.first(
            """
            insert into contact as k (person_id, phone, email, email_confirmed, email_from_school, language, email_needs_proof)
            select \(keptID), e.phone, case when e.email_from_school then e.email end, false, e.email_from_school, e.language, true
            from contact e where e.person_id = \(extraID) and (e.phone is not null or e.email_from_school and e.email is not null)
            on conflict (person_id) do update set
                phone = coalesce(k.phone, excluded.phone),
                email = case when k.email is null and k.new_email is null then excluded.email else k.email end,
                email_from_school = case when k.email is null and k.new_email is null then excluded.email_from_school
                    else k.email_from_school end,
                email_needs_proof = k.email_needs_proof or k.email is null and k.new_email is null,
                version = k.version + 1
            where k.phone is null and excluded.phone is not null
               or k.email is null and k.new_email is null and excluded.email is not null
            returning version
            """, as: Int64.self)
        guard let version else { return (nil, nil) }
        return (before ?? MergingTrace.Contact(phone: nil, email: nil, isConfirmed: false, isFromSchool: false), version)
    }
}
