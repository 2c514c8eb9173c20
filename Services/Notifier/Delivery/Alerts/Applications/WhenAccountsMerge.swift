import Events
import Foundation
import Messaging
import Postgres

/// Moves a merged account's applications and the alerts that it has switched on to the account that stays (AX-07, ID-29).
///
/// What the account that stays has of its own outranks them. A moved row names its first account in `made_for`, and returns there
/// when the merging is undone. No rights move, so alerts are still planned and sent by the rights of their reader.
enum WhenAccountsMerge {
    /// Reads from the events whose account each one is now. Their telephones are not stored.
    static func follow(_ received: [Received<ListedPhoneChanged>], in tx: borrowing Transaction) throws {
        let accounts: [UUID] = received.map(\.event.accountID)
        let owners: [UUID?] = received.map { $0.event.personID == $0.event.accountID ? nil : $0.event.personID }
        try addContacts(of: accounts, in: tx)
        let before: [(UUID, UUID?)] = try tx.rows(
            "select person_id, merged_into from contact where person_id = any(\(accounts)) order by person_id for no key update",
            as: UUID.self, UUID?.self)
        let after: [(UUID, UUID?)] = try tx.rows(
            """
            update contact c set merged_into = t.owner_id, merging_version = t.version
            from (
                select distinct on (account_id) *
                from unnest(\(accounts)::uuid[], \(owners)::uuid[], \(received.map(\.version))::bigint[])
                    as t (account_id, owner_id, version)
                order by account_id, version desc) t
            where c.person_id = t.account_id and t.version > c.merging_version
            returning c.person_id, c.merged_into
            """, as: UUID.self, UUID?.self)
        let formerOwners: [UUID: UUID] = Dictionary(uniqueKeysWithValues: before).compactMapValues(\.self)
        for (account, owner) in after where owner != formerOwners[account] {
            try giveBack(to: account, in: tx)
            try passOn(from: account, in: tx)
        }
    }

    /// Moves what is recorded for an account to the one into which it was merged, if there is one.
    static func passOn(from account: UUID, in tx: borrowing Transaction) throws {
        let owners: [UUID?] = try tx.rows("select merged_into from contact where person_id = \(account) for no key update", as: UUID?.self)
        guard let owner = owners.compactMap(\.self).first else { return }
        try addContacts(of: [owner], in: tx)
        try tx.execute(
            """
            update information_application a set person_id = \(owner), made_for = \(account)
            where a.person_id = \(account) and a.made_for is null
                and not exists (select from information_application own where own.person_id = \(owner) and own.school_id = a.school_id)
            """)
        let about: SQL = "case when a.child_id = a.person_id then \(owner) else a.child_id end"
        try tx.execute(
            """
            update alert_choice a set person_id = \(owner), child_id = \(about), made_for = \(account)
            where a.person_id = \(account) and a.made_for is null and a.is_on and not exists (
                select from alert_choice own
                where own.person_id = \(owner) and own.child_id = \(about) and own.kind = a.kind and own.channel = a.channel)
            """)
    }

    private static func giveBack(to account: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with moved as (delete from information_application where made_for = \(account) returning *)
            insert into information_application (person_id, school_id, email, phone, applied_on, recorded_by)
            select made_for, school_id, email, phone, applied_on, recorded_by from moved on conflict do nothing
            """)
        try tx.execute(
            """
            with moved as (delete from alert_choice where made_for = \(account) returning *)
            insert into alert_choice (person_id, child_id, kind, channel, is_on)
            select made_for, case when child_id = person_id then made_for else child_id end, kind, channel, is_on from moved
            on conflict do nothing
            """)
    }

    private static func addContacts(of people: [UUID], in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into contact (person_id, email_confirmed, language, version)
            select id, false, 'ru', 0 from unnest(\(people)::uuid[]) as t (id) order by id on conflict (person_id) do nothing
            """)
    }
}
