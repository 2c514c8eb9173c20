import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Merges a school's record of a parent into the account of that same parent, who has entered the record's code (ID-25).
///
/// The merging opens no child that the codes have not opened, and moves no contact, so one school's address never gets e-mails
/// about another school's child. If there is any doubt, the record stays, and a curator decides (ID-29).
struct JoinListedParent: Sendable {
    let accountID: UUID
    let now: Date

    /// Merges those records for which the invitations were made that are surely the account owner's. The invitations are used already.
    func run(after invitations: [Invitation], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let records: Set<UUID> = Set(invitations.filter { $0.kind == .guardian }.compactMap(\.personID)).subtracting([accountID])
        for record in records.sorted() {
            try tx.execute("select 1 from person where id = any(\([accountID, record])) order by id for update")
            let kept: [GuardianshipState] = try GuardianshipState.of(accountID, in: tx)
            let extra: [GuardianshipState] = try GuardianshipState.of(record, in: tx)
            let own: [UUID] = kept.filter { !$0.ended && $0.source != "family" }.map(\.childID)
            guard extra.allSatisfy({ !$0.ended && $0.source == "roster" && own.contains($0.childID) }),
                try isSamePerson(record, in: tx), let schools = try schoolsWithCodes(of: record, in: tx),
                try EndedRights.children(of: record, in: tx).isEmpty,
                try EndedRights.children(of: accountID, in: tx).isDisjoint(with: extra.map(\.childID))
            else { continue }
            // A parent's rows have no last day, so the time zone changes nothing.
            let today: Day = SchoolZone.moscow.day(of: now)
            let after: [GuardianshipState] = try JoinedGuardianships.joined(kept: kept, extra: extra) { _ in today }
            try JoinAccounts(keptID: accountID, extraID: record, schools: schools, movesContacts: false, by: accountID, now: now)
                .run(kept: kept, extra: extra, after: after, in: tx, outbox)
        }
    }

    /// Returns whether the record has the account's name, and its phone or address if it has either.
    ///
    /// Neither may be one of staff. The record must have no way to sign in, and no merging that a curator has taken back.
    private func isSamePerson(_ record: UUID, in tx: borrowing Transaction) throws -> Bool {
        let isSame: Bool? = try tx.record(
            """
            select a.surname, a.given_name, a.patronymic,
                r.surname as listed_surname, r.given_name as listed_given, r.patronymic as listed_patronymic
            from person a join person r on r.id = \(record)
                left join contact own on own.person_id = a.id left join contact listed on listed.person_id = r.id
            where a.id = \(accountID) and a.kind = 'guardian' and r.kind = 'guardian' and not a.ended and not r.ended
                and not exists (select from role_held where person_id = a.id and not ended)
                and not exists (select from role_held where person_id = r.id)
                and not exists (select from login where person_id = r.id)
                and not exists (select from snils where person_id = r.id)
                and not exists (select from session where person_id = r.id)
                and not exists (select from merging where extra_id = r.id)
                and (listed.phone = own.phone or lower(listed.email) in (lower(own.email), lower(own.new_email))
                    or listed.phone is null and listed.email is null)
            """
        ) { row in try EndedRights.agree(row.name(), row.name("listed_surname", "listed_given", "listed_patronymic")) }
        return isSame == true
    }

    /// Returns the schools of the record's children; nil unless the account has used a code that each of them made for the record.
    private func schoolsWithCodes(of record: UUID, in tx: borrowing Transaction) throws -> [UUID]? {
        let schools: [UUID] = try SchoolsOf.person(record, in: tx)
        let issuers: [UUID] = try tx.rows(
            "select school_id from invitation where person_id = \(record) and used_by = \(accountID)", as: UUID.self)
        return !schools.isEmpty && Set(schools).isSubset(of: issuers) ? schools : nil
    }
}
