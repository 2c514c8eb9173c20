import Events
import Foundation
import Kernel
import Postgres
import Tables

/// People of one kind, written with one statement however many they are.
struct UpsertPeople {
    struct Entry {
        let number: String
        var name: PersonName
        var gender: Gender
        var birthDate: Day?
        var room = ""
        var fingerprint: String
        /// What the list has no column for.
        var lacking: Set<Detail> = []
    }

    /// Who came and who changed; everybody else was as the line says.
    struct Result {
        var ids: [String: UUID] = [:]
        var added: Set<UUID> = []
        var changed: Set<UUID> = []
        /// By number, the accounts that became part of another (ID-29); what their lines say of name and contact is not the other's.
        var merged: [String: UUID] = [:]
        /// What the report says of names that were left as they are.
        var notes: [Sentence] = []
        var touched: Set<UUID> { added.union(changed) }
    }

    let kind: String
    /// Whose numbers the entries have.
    let school: UUID
    let entries: [Entry]
    /// Of a list that is brought on a page: it leaves the name of whoever has to do with another school too.
    var scope: ImportScope?

    func run(in transaction: borrowing Transaction) throws -> Result {
        try UpsertPeople(kind: kind, school: school, entries: completedEntries(in: transaction), scope: scope).write(in: transaction)
    }

    private func write(in transaction: borrowing Transaction) throws -> Result {
        let proposed = entries.map { _ in UUID.v7() }
        try transaction.execute(
            """
            insert into list_number (school_id, person_id, number)
            select \(school), * from unnest(\(proposed)::uuid[], \(entries.map(\.number))::text[]) on conflict do nothing
            """)
        let spared = scope == nil ? [] : try sharedUnderOtherLines(in: transaction)
        let written = try transaction.rows(
            """
            insert into person as p (id, kind, roster_number, surname, given_name, patronymic, gender, birth_on, room,
                                     accent, roster_line)
            select n.person_id, \(kind), t.number, t.surname, t.given, nullif(t.patronymic, ''), t.gender,
                   nullif(t.birth, '')::date, nullif(t.room, ''), t.accent, t.line
            from unnest(\(entries.map(\.number))::text[], \(entries.map(\.name.surname))::text[],
                        \(entries.map(\.name.given))::text[], \(entries.map { $0.name.patronymic ?? "" })::text[],
                        \(entries.map(\.gender.rawValue))::text[], \(entries.map { $0.birthDate?.iso ?? "" })::text[],
                        \(entries.map(\.room))::text[],
                        \(entries.map { Accents.first(for: $0.number).rawValue })::text[],
                        \(entries.map(\.fingerprint))::text[])
                 as t (number, surname, given, patronymic, gender, birth, room, accent, line)
                 join list_number n on n.school_id = \(school) and n.number = t.number
            where t.number <> all(\(spared.map(\.number))::text[])
            on conflict (id) do update set
                surname = excluded.surname, given_name = excluded.given_name, patronymic = excluded.patronymic,
                gender = excluded.gender, birth_on = excluded.birth_on, room = excluded.room,
                roster_line = excluded.roster_line, version = p.version + 1,
                rights_number = p.rights_number + p.ended::int, ended = false, ended_at = null, ended_by = null
            where (p.roster_line is distinct from excluded.roster_line or p.ended and p.ended_by is distinct from 'page')
                and p.merged_into is null
            returning p.id
            """,
            as: UUID.self)
        var result = Result()
        let fresh = Set(proposed)
        for id in written {
            if fresh.contains(id) { result.added.insert(id) } else { result.changed.insert(id) }
        }
        let known = try RosterKnown.people(entries.map(\.number), at: school, in: transaction)
        result.ids = known.mapValues(\.id)
        result.merged = known.compactMapValues(\.mergedID)
        let renamed = spared.filter { owner in entries.contains { $0.number == owner.number && $0.name.withoutDash != owner.name } }
        result.notes = renamed.map { Sentence("%@ has to do with another school too: a list does not change this person's name.", $0.name.full) }
        return result
    }

    private func sharedUnderOtherLines(in transaction: borrowing Transaction) throws -> [NumberOwner] {
        let listed = Dictionary(entries.map { ($0.number, $0) }) { first, _ in first }
        let changed = try transaction.records(
            """
            select \(NumberOwner.columns) from list_number n join person p on p.id = n.person_id
            where n.school_id = \(school) and n.number = any(\(entries.map(\.number))) order by n.number
            """, as: NumberOwner.self
        ).filter { listed[$0.number]?.fingerprint != $0.lastLine }
        let shared = try SchoolsOf.shared(changed.map(\.id), beyond: [school], in: transaction)
        return changed.filter { shared.contains($0.id) }
    }
}

/// Phones and e-mail addresses as the roster has them; what people changed themselves since stays (ID-24).
///
/// A cell that repeats what the office has corrected since changes nothing. For a person who has signed in, the list writes only
/// what the school holds, and ``FollowListedContacts`` decides the rest.
struct UpsertContacts {
    let entries: [(person: UUID, contact: RosterContact)]
    /// Of a list that is brought on a page: it leaves the contacts of whoever has to do with another school too.
    var scope: ImportScope?

    /// - Returns: whose contact is another now, and whose was skipped because he keeps it himself.
    func run(in transaction: borrowing Transaction) throws -> (changed: Set<UUID>, skipped: Set<UUID>) {
        let given = entries.filter { $0.contact.phone != nil || $0.contact.email != nil }
        let skipped = try scope.map { try $0.keepingOwnContacts(among: given.map(\.person), in: transaction) } ?? []
        let entries = given.filter { !skipped.contains($0.person) }
        guard !entries.isEmpty else { return ([], skipped) }
        let before: [UUID: RosterContact] = try Self.lockedOfSignedIn(among: entries.map(\.person), in: transaction)
        let signedIn: [UUID] = Array(before.keys)
        let written: [(UUID, String)] = try transaction.rows(
            """
            insert into contact as c (person_id, phone, email, email_from_school, roster_line)
            select t.id, case when kept.phone or t.id = any(\(signedIn)) then known.phone else nullif(t.phone, '') end,
                case when kept.email or t.id = any(\(signedIn)) then known.email else nullif(t.email, '') end,
                case when kept.email or t.id = any(\(signedIn)) then coalesce(known.email_from_school, false) else t.email <> '' end,
                concat(case when kept.phone then split_part(known.roster_line, '|', 1) else t.phone end, '|',
                    case when kept.email then split_part(known.roster_line, '|', 2) else t.email end)
            from unnest(\(entries.map(\.person))::uuid[], \(entries.map { $0.contact.phone ?? "" })::text[],
                        \(entries.map { $0.contact.email ?? "" })::text[],
                        \(entries.map(\.contact.lacksPhone))::boolean[], \(entries.map(\.contact.lacksEmail))::boolean[])
                as t (id, phone, email, lacks_phone, lacks_email)
            left join lateral (select * from contact where person_id = t.id offset 0) known on true
            cross join lateral (
                select t.lacks_phone or t.phone is not distinct from known.replaced_phone as phone,
                    t.lacks_email or t.email is not distinct from known.replaced_email as email) kept
            on conflict (person_id) do update set phone = excluded.phone, email = excluded.email,
                email_from_school = excluded.email_from_school,
                email_confirmed = c.email_confirmed and c.email is not distinct from excluded.email,
                phone_is_own = c.phone_is_own and c.phone is not distinct from excluded.phone,
                replaced_phone = case when split_part(c.roster_line, '|', 1) = split_part(excluded.roster_line, '|', 1)
                    then c.replaced_phone end,
                replaced_email = case when split_part(c.roster_line, '|', 2) = split_part(excluded.roster_line, '|', 2)
                    then c.replaced_email end,
                roster_line = excluded.roster_line, version = c.version + 1
            where c.roster_line is distinct from excluded.roster_line
            returning c.person_id, c.roster_line
            """,
            as: UUID.self, String.self)
        let changes: [FollowListedContacts.Change] = written.compactMap { person, line in
            before[person].map { FollowListedContacts.Change(person: person, old: $0, new: RosterContact(fingerprint: line)) }
        }
        try FollowListedContacts(changes: changes).run(in: transaction)
        return (Set(written.map(\.0)), skipped)
    }

    /// Locks the contacts of some people, and returns what the school holds for those of them who have signed in.
    private static func lockedOfSignedIn(among people: [UUID], in tx: borrowing Transaction) throws -> [UUID: RosterContact] {
        try tx.execute("select from contact where person_id = any(\(people)) order by person_id for no key update")
        let lines: [(UUID, String)] = try tx.rows(
            """
            select p.id, coalesce((select roster_line from contact where person_id = p.id), '') from person p
            where p.id = any(\(people)) and \(FollowListedContacts.hasSignedIn)
            """, as: UUID.self, String.self)
        return Dictionary(uniqueKeysWithValues: lines).mapValues(RosterContact.init(fingerprint:))
    }
}
