import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A batch of `staff.csv`: people and the roles they hold, one line per role.
struct ImportStaff: Sendable {
    /// Of one school.
    let lines: [Roster.Line<StaffLine>]
    var scope: ImportScope?

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> ImportStep {
        var step = ImportStep()
        guard let school = try RosterKnown.schools(in: transaction)[lines.first?.content.school ?? ""] else {
            step.report.badLines = lines.map { $0.refused("there is no school «%@»", $0.content.school) }
            return step
        }
        let classes = try RosterKnown.classes(in: transaction)
        let known = try RosterKnown.people(lines.map(\.content.person.number), at: school, in: transaction)
        let both = ParentsOnStaff(school: school)
        let parents = try both.named(by: lines.map { NumberClaim($0.content) }, kind: "guardian", in: transaction)
        let employable = try both.employable(Array(parents.values), in: transaction)
        var good: [(line: StaffLine, school: UUID, schoolClass: UUID?)] = []
        for line in lines {
            let number = line.content.person.number
            var schoolClass: UUID?
            if let name = line.content.className {
                schoolClass = classes[.init(school: school, name: name)]
                guard schoolClass != nil else {
                    step.report.badLines.append(line.refused("the school has no class %@", "\(name)"))
                    continue
                }
            }
            if let parent = parents[number], !employable.contains(parent) {
                step.report.badLines.append(
                    line.refused(
                        "%@ has an account as a parent: give the first role on the person's page, then load the list again",
                        line.content.person.name.full))
                continue
            }
            if let other = known[number], other.kind != "staff", parents[number] == nil {
                step.report.badLines.append(line.refused(taken: other, number))
                continue
            }
            good.append((line.content, school, schoolClass))
        }
        let alike = try GiveNumbers.askAbout(staff: good.map(\.line), at: school, in: transaction)
        good.removeAll { alike[$0.line.person.number] != nil }
        for line in lines {
            guard let made = alike[line.content.person.number] else { continue }
            step.report.badLines.append(
                line.refused(
                    "%@ was entered on a page and has the number %@: if this is the same person, write %@ there; if not, any other",
                    line.content.person.name.full, made, line.content.person.number))
        }
        var seen: Set<String> = []
        let firsts = good.map(\.line).filter { seen.insert($0.person.number).inserted }
        guard !firsts.isEmpty else { return step }
        if scope == nil { step.guesses = try JoinAcrossSchools(school: school, claims: firsts.map(NumberClaim.init)).run(in: transaction) }
        let cleared = try both.employ(firsts.compactMap { parents[$0.person.number] }, in: transaction)
        step.guesses += firsts.filter { parents[$0.person.number] != nil }.map { ParentsOnStaff.note($0.person.name) }
        let people = try UpsertPeople(
            kind: "staff", school: school,
            entries: firsts.map {
                UpsertPeople.Entry(
                    number: $0.person.number, name: $0.person.name, gender: $0.person.gender, room: $0.room,
                    fingerprint: $0.fingerprint, lacking: $0.person.lacking)
            }, scope: scope
        ).run(in: transaction)
        step.guesses += people.notes

        var touched = TouchedPeople()
        touched.people = people.touched
        let listed = firsts.compactMap { line in people.ids[line.person.number].map { (person: $0, contact: line.contact) } }
        let contacts = try UpsertContacts(entries: ParentsOnStaff.keepingPhones(listed, in: transaction), scope: scope).run(in: transaction)
        touched.contacts = contacts.changed.union(cleared)
        step.report.noteSkippedContacts(
            of: firsts.filter { people.ids[$0.person.number].map(contacts.skipped.contains) ?? false }.map(\.person.name.full))

        let grown = try appoint(good, people.ids, in: transaction).subtracting(people.added)
        try transaction.execute(
            "update person set rights_number = rights_number + 1 where id = any(\(Array(grown)))")
        touched.rights = people.touched.union(grown)

        step.report.staff.added = people.added.count
        let changed = people.changed.union(grown).union(touched.contacts).subtracting(people.added)
        step.report.staff.changed = changed.count
        step.report.staff.unchanged = firsts.count - people.added.count - changed.count
        step.trace = ImportTrace(added: Array(people.added), changed: Array(changed))
        try touched.publish(to: outbox, in: transaction)
        try OwnPhone.review(of: touched.rights, in: transaction, outbox)
        return step
    }

    /// A line whose list lacks the class or the subject adds nothing to a role that is held with one, or was taken away on a page.
    ///
    /// - Returns: who got or got back a role.
    private func appoint(
        _ good: [(line: StaffLine, school: UUID, schoolClass: UUID?)], _ ids: [String: UUID],
        in transaction: borrowing Transaction
    ) throws -> Set<UUID> {
        let rows = good.compactMap { entry in ids[entry.line.person.number].map { (id: $0, entry: entry) } }
        let lacksClass: [Bool] = rows.map(\.entry.line.lacksClass)
        let lacksSubject: [Bool] = rows.map(\.entry.line.lacksSubject)
        return Set(
            try transaction.rows(
                """
                insert into role_held as r (id, person_id, school_id, role, class_id, subject)
                select distinct on (t.person, t.role, t.class, t.subject)
                    t.id, t.person, t.school, t.role, nullif(t.class, '')::uuid, nullif(t.subject, '')
                from unnest(\(rows.map { _ in UUID.v7() })::uuid[], \(rows.map(\.id))::uuid[],
                            \(rows.map(\.entry.school))::uuid[], \(rows.map(\.entry.line.role.rawValue))::text[],
                            \(rows.map { $0.entry.schoolClass?.text ?? "" })::text[],
                            \(rows.map(\.entry.line.subject))::text[], \(lacksClass)::boolean[], \(lacksSubject)::boolean[])
                     as t (id, person, school, role, class, subject, lacks_class, lacks_subject)
                where not (t.lacks_class or t.lacks_subject) or not exists (
                    select from role_held h
                    where h.person_id = t.person and h.school_id = t.school and h.role = t.role
                        and (not h.ended or h.ended_by = 'appointment')
                        and (t.lacks_class or h.class_id is not distinct from nullif(t.class, '')::uuid)
                        and (t.lacks_subject or h.subject is not distinct from nullif(t.subject, '')))
                on conflict (person_id, school_id, role, class_id, subject) do update set ended = false, ended_by = null
                where r.ended and r.ended_by is distinct from 'appointment'
                returning r.person_id
                """,
                as: UUID.self))
    }
}
