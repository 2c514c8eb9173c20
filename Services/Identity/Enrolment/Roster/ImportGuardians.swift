import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A batch of `guardians.csv`: people who answer for children, how to reach them, and whose children they are.
///
/// The school names the legal representatives, so what the roster says holds at once, before anybody has registered.
/// The first guardian named of a child becomes the primary one.
struct ImportGuardians: Sendable {
    /// Of one school.
    let lines: [Roster.Line<GuardianLine>]
    var scope: ImportScope?

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> ImportStep {
        var step = ImportStep()
        guard let school = try RosterKnown.schools(in: transaction)[lines.first?.content.school ?? ""] else {
            step.report.badLines = lines.map { $0.refused("there is no pupil %@", $0.content.pupilNumber) }
            return step
        }
        let renumbered = try GiveNumbers.to(lines.map(\.content), at: school, in: transaction)
        let known = try RosterKnown.people(
            lines.map(\.content.person.number) + lines.map(\.content.pupilNumber), at: school, in: transaction)
        let forgotten = try ForgottenNumbers.among(lines.map(\.content.person.number), at: school, in: transaction)
        let staff = try ParentsOnStaff(school: school).named(by: lines.map { NumberClaim($0.content) }, kind: "staff", in: transaction)
        let ended = try EndedRights(about: known.values.filter { $0.kind == "pupil" }.map(\.id), in: transaction)
        var good: [(line: GuardianLine, child: UUID)] = []
        for line in lines {
            let number = line.content.person.number
            guard !forgotten.contains(number) else {
                step.report.badLines.append(
                    line.refused("%@ has asked to be forgotten; who wants to come back gets an invitation", number))
                continue
            }
            guard let child = known[line.content.pupilNumber], child.kind == "pupil" else {
                step.report.badLines.append(line.refused("there is no pupil %@", line.content.pupilNumber))
                continue
            }
            if let other = known[number], other.kind != "guardian", staff[number] == nil {
                step.report.badLines.append(line.refused(taken: other, number))
                continue
            }
            if ended.bar(known[number]?.id, called: line.content.person.name, from: child.id) {
                step.report.badLines.append(
                    line.refused("%@: the school has ended this parent's rights to the child, and a list does not give them back", line.content.person.name.full))
                continue
            }
            good.append((line.content, child.id))
        }
        var seen: Set<String> = []
        let firsts = good.map(\.line).filter { seen.insert($0.person.number).inserted }
        guard !firsts.isEmpty else { return step }
        if scope == nil { step.guesses = try JoinAcrossSchools(school: school, claims: firsts.map(NumberClaim.init)).run(in: transaction) }
        let people = try UpsertPeople(
            kind: "guardian", school: school,
            entries: firsts.filter { staff[$0.person.number] == nil }.map {
                UpsertPeople.Entry(
                    number: $0.person.number, name: $0.person.name, gender: $0.person.gender,
                    fingerprint: $0.person.fingerprint, lacking: $0.person.lacking)
            }, scope: scope
        ).run(in: transaction)
        step.guesses += people.notes

        var touched = TouchedPeople()
        touched.people = people.touched.union(renumbered)
        // A parent who was given a role by hand: a page's list of parents does not say where his letters go.
        var appointed = scope == nil ? [] : try ParentsOnStaff.staff(among: Array(people.ids.values), in: transaction)
        // Whom another school knows too is skipped below, and named for that.
        appointed.subtract(try SchoolsOf.shared(Array(appointed), beyond: [school], in: transaction))
        let onStaff = Set(staff.keys).union(people.ids.filter { appointed.contains($0.value) }.keys)
        step.guesses += firsts.filter { onStaff.contains($0.person.number) }.map { ParentsOnStaff.note($0.person.name) }
        let contacts = try writeContacts(firsts.filter { !onStaff.contains($0.person.number) }, of: people, in: transaction)
        touched.contacts = contacts.rows
        step.report.noteSkippedContacts(
            of: firsts.filter { people.ids[$0.person.number].map(contacts.skipped.contains) ?? false }.map(\.person.name.full))

        let children = Array(Set(good.map(\.child)))
        let hadGuardian: [UUID] = try transaction.rows(
            "select distinct child_id from guardianship where child_id = any(\(children))", as: UUID.self)
        let granted = try grant(good, people.ids.merging(staff) { $1 }, in: transaction)
        let repainted = try Accents.repaint(Set(children).subtracting(hadGuardian), in: transaction)

        // Somebody who is new has his first number anyway; for him nothing has changed yet.
        let grown = granted.subtracting(people.added)
        try transaction.execute(
            "update person set rights_number = rights_number + 1 where id = any(\(Array(grown)))")
        touched.rights = people.touched.union(grown)
        touched.people.formUnion(repainted)

        step.report.guardians.added = people.added.count
        let changed = people.changed.union(grown).union(contacts.changed).subtracting(people.added)
        step.report.guardians.changed = changed.count
        step.report.guardians.unchanged = firsts.count - people.added.count - changed.count
        step.trace = ImportTrace(added: Array(people.added), changed: Array(changed))
        try touched.publish(to: outbox, in: transaction)
        return step
    }

    /// Writes the lines' contacts. Those of a merged number go to the merged record, never to the account that stays.
    ///
    /// - Returns: the accounts whose rows were written, the people whom those belong to, and the people who were skipped.
    private func writeContacts(
        _ lines: [GuardianLine], of people: UpsertPeople.Result, in transaction: borrowing Transaction
    ) throws -> (rows: Set<UUID>, changed: Set<UUID>, skipped: Set<UUID>) {
        // What a page's list may change depends on the account that stays, which has the children and the roles.
        let heirs: [UUID] = people.merged.keys.compactMap { people.ids[$0] }
        let spared: Set<UUID> = try heirs.isEmpty ? [] : scope?.keepingOwnContacts(among: heirs, in: transaction) ?? []
        var owners: [UUID: UUID] = [:]
        var skipped: Set<UUID> = []
        var entries: [(person: UUID, contact: RosterContact)] = []
        for line in lines where line.contact.phone != nil || line.contact.email != nil {
            guard let owner = people.ids[line.person.number] else { continue }
            if spared.contains(owner) {
                skipped.insert(owner)
                continue
            }
            let account: UUID = people.merged[line.person.number] ?? owner
            owners[account] = owner
            entries.append((account, line.contact))
        }
        let written = try UpsertContacts(entries: entries, scope: scope).run(in: transaction)
        return (written.changed, Set(written.changed.compactMap { owners[$0] }), skipped.union(written.skipped))
    }

    /// - Returns: the guardians who got or got back a child.
    private func grant(
        _ good: [(line: GuardianLine, child: UUID)], _ ids: [String: UUID], in transaction: borrowing Transaction
    ) throws -> Set<UUID> {
        let withPrimary: [UUID] = try transaction.rows(
            """
            select child_id from guardianship
            where child_id = any(\(good.map(\.child))) and is_primary and not ended
            """,
            as: UUID.self)
        var primaried = Set(withPrimary)
        var rows: [(guardian: UUID, child: UUID, relation: String?, isPrimary: Bool)] = []
        var seen: Set<[UUID]> = []
        for (line, child) in good {
            // Two numbers may mean one account since it was merged (ID-29).
            guard let guardian = ids[line.person.number], seen.insert([guardian, child]).inserted else { continue }
            rows.append((guardian, child, line.lacksRelation ? nil : line.relation, primaried.insert(child).inserted))
        }
        let granted = try transaction.rows(
            """
            insert into guardianship as g (guardian_id, child_id, relation, is_primary, topics, source)
            select t.guardian, t.child,
                   nullif(coalesce(t.relation, (
                       select relation from guardianship where guardian_id = t.guardian and child_id = t.child)), ''),
                   t.is_primary, \(Topic.allCases.map(\.rawValue))::text[], 'roster'
            from unnest(\(rows.map(\.guardian))::uuid[], \(rows.map(\.child))::uuid[],
                        \(rows.map(\.relation))::text[], \(rows.map(\.isPrimary))::boolean[])
                 as t (guardian, child, relation, is_primary)
            on conflict (guardian_id, child_id) do update set relation = excluded.relation, ended = false,
                by_hand = false, ended_by = null, is_primary = case when g.ended or g.source = 'family' then excluded.is_primary else g.is_primary end,
                -- Whom a family had let in and the school now names has all that its guardians have.
                source = case when g.source = 'family' then 'roster' else g.source end, until_on = null, granted_by = null,
                topics = case when g.source = 'family' then excluded.topics else g.topics end
            where (g.relation is distinct from excluded.relation or g.source = 'family' or g.by_hand) and not g.ended
               or g.ended and (g.ended_by = 'roster' or g.source = 'family')
            returning g.guardian_id
            """,
            as: UUID.self)
        return Set(granted)
    }
}
