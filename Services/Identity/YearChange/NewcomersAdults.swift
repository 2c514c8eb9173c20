import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Adds the parents of newcomers through the list importer, so that the same rules and events apply.
enum NewcomersAdults {
    private struct Link: Hashable {
        let child: UUID
        let guardian: UUID
        let number: String?
        let name: PersonName
    }

    /// Imports the newcomers' parents. Call it once the children are awaited or in their classes.
    static func enter(of newcomers: [ExpectedPupil], _ change: YearChange, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard let by = change.confirmedBy, newcomers.contains(where: { !$0.adults.isEmpty }) else { return }
        let children = newcomers.compactMap(\.personID)
        let numbers = Dictionary(
            try tx.rows(
                "select id, roster_number from person where id = any(\(children)) and roster_number is not null", as: UUID.self, String.self
            )
        ) { first, _ in first }
        var lines: [Roster.Line<GuardianLine>] = []
        for (place, pupil) in newcomers.enumerated() {
            guard let number = pupil.personID.flatMap({ numbers[$0] }) else { continue }
            lines += pupil.adults.map { adult in
                let line = GuardianLine(
                    child: .number(number, nil), person: RosterPerson(number: adult.number, name: adult.name, gender: adult.gender),
                    relation: adult.relation, contact: RosterContact(phone: adult.phone, email: adult.email))
                return Roster.Line(content: line, file: "", number: place)
            }
        }
        let before = Set(try links(of: children, in: tx).map { [$0.child, $0.guardian] })
        let scope = ImportScope(school: change.schoolID, by: by, trustsNumbers: true)
        try FreeNumbers(school: change.schoolID, claims: lines.map { NumberClaim($0.content) }).run(in: tx, outbox)
        let meant = try WhoIsMeant(scope: scope).guardians(lines, beside: [], in: tx)
        let imported = try ImportGuardians(lines: sparingKnownParents(meant.lines, at: change, in: tx), scope: scope)
            .run(in: tx, outbox)
        let refused = meant.bad + imported.report.badLines
        let after = try links(of: children, in: tx)

        // With the numbers that they have got, the same adults come again after an undo.
        var entered = newcomers
        for place in entered.indices {
            let own = after.filter { $0.child == entered[place].personID }
            entered[place].refusal = refused.first { $0.line == place }?.why
            entered[place].adults = entered[place].adults.map { adult in
                var adult = adult
                if adult.number.isEmpty {
                    adult.number = own.first { $0.name.listed.foldedLine == adult.name.listed.foldedLine }?.number ?? ""
                }
                return adult
            }
        }
        try ExpectedPupil.save(entered, of: change, in: tx)
        let granted = after.filter { !before.contains([$0.child, $0.guardian]) }
        try tx.execute(
            """
            update year_change_newcomer n set is_entered = true, granted = n.granted || array(
                select guardian from unnest(\(granted.map(\.child))::uuid[], \(granted.map(\.guardian))::uuid[]) as t (child, guardian)
                where t.child = n.person_id)
            where n.id = any(\(newcomers.map(\.id)))
            """)
    }

    /// Ends the access that the change gave to parents of newcomers who are neither enrolled nor awaited any more.
    ///
    /// - Parameter only: the newcomers whom it concerns; nil for all.
    /// - Returns: the people whose rights have changed.
    static func takeBack(of change: YearChange, only: [UUID]? = nil, in tx: borrowing Transaction) throws -> Set<UUID> {
        let meant: SQL = "n.change_id = \(change.id) and (\(only == nil) or n.id = any(\(only ?? [])::uuid[]))"
        let ended = try tx.rows(
            """
            update guardianship g set ended = true, ended_by = 'roster', is_primary = false
            from year_change_newcomer n join pupil u on u.person_id = n.person_id and u.ended
            where \(meant) and g.child_id = n.person_id and g.guardian_id = any(n.granted) and not g.ended
            returning g.guardian_id, g.child_id
            """, as: UUID.self, UUID.self)
        try tx.execute(
            "update year_change_newcomer n set granted = '{}', refusal = null, is_entered = false where \(meant)")
        let letIn = try EndGrantsWithGiver(ended: ended.map { ($0.0, $0.1) }).run(in: tx)
        return Set(try ended.map(\.0) + EndMissing.nameFirst(of: ended.map(\.1), in: tx)).union(letIn)
    }

    /// Returns the lines with existing parents' stored names and no contacts, so that the import changes neither.
    ///
    /// What was typed in spring for a younger child is older and often less complete. A parent whom only this change has
    /// brought can be corrected until he registers.
    private static func sparingKnownParents(
        _ lines: [Roster.Line<GuardianLine>], at change: YearChange, in tx: borrowing Transaction
    ) throws -> [Roster.Line<GuardianLine>] {
        let school: UUID = change.schoolID
        let parents = try tx.records(
            """
            select n.number, p.surname, p.given_name, p.patronymic, p.gender from list_number n join person p on p.id = n.person_id
            where n.school_id = \(school) and n.number = any(\(lines.map(\.content.person.number)))
                and (exists (select from login l where l.person_id = p.id) or exists (
                    select from guardianship g where g.guardian_id = p.id and not g.ended and not exists (
                        select from year_change_newcomer w
                        where w.change_id = \(change.id) and w.person_id = g.child_id and p.id = any(w.granted))))
            """
        ) { try RosterPerson(number: $0["number"], name: $0.name(), gender: Gender(rawValue: $0["gender"]) ?? .female) }
        let known = Dictionary(parents.map { ($0.number, $0) }) { first, _ in first }
        return lines.map { line in
            guard let parent = known[line.content.person.number] else { return line }
            var line = line
            (line.content.person, line.content.contact) = (parent, RosterContact())
            return line
        }
    }

    private static func links(of children: [UUID], in tx: borrowing Transaction) throws -> [Link] {
        try tx.records(
            """
            select g.child_id, p.id, n.number, p.surname, p.given_name, p.patronymic
            from guardianship g join person p on p.id = g.guardian_id join pupil u on u.person_id = g.child_id
                left join list_number n on n.person_id = p.id and n.school_id = u.school_id
            where g.child_id = any(\(children)) and not g.ended
            """
        ) { try Link(child: $0["child_id"], guardian: $0["id"], number: $0["number"], name: $0.name()) }
    }
}
