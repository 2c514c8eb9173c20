import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// A roster that was called complete: whoever is not in it any more has left.
///
/// Only what the files can speak of ends: pupils of the schools that `pupils.csv` names, guardians the roster had
/// named of children who are in `guardians.csv`, roles at the schools that `staff.csv` names. A bad line protects
/// its file: where something could not be read, nobody is ended by its absence.
struct EndMissing: Sendable {
    let roster: Roster
    var scope: ImportScope?

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> ImportStep {
        var step = ImportStep()
        var touched = TouchedPeople()
        let schools = try RosterKnown.schools(in: transaction)
        let spared: [RosterKind] = spared
        step.report.spared = spared.isEmpty ? nil : spared

        if !roster.pupils.isEmpty, !spared.contains(.pupils) {
            let named = Set(roster.pupils.map(\.content.school)).compactMap { schools[$0] }
            // A list with numbers cannot miss whom it has never named; one without them knows people by their names.
            let unnumbered = Set(roster.pupils.filter { MadeNumber.isOne($0.content.person.number) }.compactMap { schools[$0.content.school] })
            let missing = try transaction.rows(
                """
                select u.person_id from pupil u join person p on p.id = u.person_id
                where not u.ended and u.class_id is not null and u.school_id = any(\(named))
                  and (u.school_id = any(\(Array(unnumbered))) or p.roster_number not like '0-%') and p.roster_number is not null
                  and not exists (
                      select from unnest(\(roster.pupils.map { schools[$0.content.school] })::uuid[],
                                         \(roster.pupils.map(\.content.person.number))::text[]) as t (school, number)
                      where t.school = u.school_id and t.number = p.roster_number)
                """,
                as: UUID.self)
            let movements = try Movements(of: missing, in: transaction)
            let left = try PupilsLeave(pupils: missing, source: .roster, now: Date()).run(&touched, outbox, in: transaction)
            try movements.note(outbox, in: transaction)
            step.report.pupils.ended = left.count
            step.trace.ended = left
        }
        if !roster.guardians.isEmpty, !spared.contains(.guardians) {
            let left = try transaction.rows(
                """
                with listed as (
                    select coalesce(p.merged_into, p.id) as guardian_id, c.person_id as child_id
                    from unnest(\(roster.guardians.map { schools[$0.content.school] })::uuid[],
                                \(roster.guardians.map(\.content.person.number))::text[],
                                \(roster.guardians.map(\.content.pupilNumber))::text[]) as t (school, guardian, child)
                        join list_number c on c.school_id = t.school and c.number = t.child
                        join pupil u on u.person_id = c.person_id and u.school_id = t.school
                        left join list_number n on n.school_id = t.school and n.number = t.guardian left join person p on p.id = n.person_id)
                update guardianship g set ended = true, ended_by = 'roster', is_primary = false
                where g.child_id in (select child_id from listed) and not g.ended and g.source = 'roster' and not g.by_hand
                  and (g.guardian_id, g.child_id) not in (select guardian_id, child_id from listed where guardian_id is not null)
                returning g.guardian_id, g.child_id
                """,
                as: UUID.self, UUID.self)
            touched.rights.formUnion(left.map(\.0))
            touched.rights.formUnion(try EndGrantsWithGiver(ended: left.map { ($0.0, $0.1) }).run(in: transaction))
            touched.rights.formUnion(try Self.nameFirst(of: left.map(\.1), in: transaction))
            step.report.guardians.ended = Set(left.map(\.0)).count
        }
        if !roster.staff.isEmpty, !spared.contains(.staff) {
            let named = Set(roster.staff.map(\.content.school)).compactMap { schools[$0] }
            // Nobody takes by a list what he could not take by hand, and nobody takes his own.
            let givable = try scope?.known(in: transaction).appointment.roles ?? Role.ofSchools
            let kept: [(school: String, number: String, role: String)] = rolesOfAnyClass
            let left = try transaction.rows(
                """
                update role_held r set ended = true, ended_by = 'roster'
                from role_held h join list_number n on n.person_id = h.person_id and n.school_id = h.school_id
                    join school s on s.id = h.school_id left join class c on c.id = h.class_id
                where h.id = r.id and not h.ended and h.source = 'roster' and h.school_id = any(\(named))
                  and h.role = any(\(givable.map(\.rawValue))) and h.person_id is distinct from \(scope?.by)
                  and (s.code, n.number, h.role, coalesce(c.grade || c.letter, '')) not in (
                      select * from unnest(\(roster.staff.map(\.content.school))::text[],
                                           \(roster.staff.map(\.content.person.number))::text[],
                                           \(roster.staff.map(\.content.role.rawValue))::text[],
                                           \(roster.staff.map(classOf))::text[]))
                  and (s.code, n.number, h.role) not in (
                      select * from unnest(\(kept.map(\.school))::text[], \(kept.map(\.number))::text[], \(kept.map(\.role))::text[]))
                returning r.person_id
                """,
                as: UUID.self)
            touched.rights.formUnion(left)
            try OwnPhone.review(of: Set(left), in: transaction, outbox)
            step.report.staff.ended = Set(left).count
        }
        try transaction.execute(
            "update person set rights_number = rights_number + 1 where id = any(\(Array(touched.rights)))")
        try touched.publish(to: outbox, in: transaction)
        return step
    }

    /// Where the first guardian has gone, whom the school has named the longest comes first: lists and contracts name somebody
    /// first.
    static func nameFirst(of children: [UUID], in transaction: borrowing Transaction) throws -> [UUID] {
        guard !children.isEmpty else { return [] }
        return try transaction.rows(
            """
            update guardianship g set is_primary = true
            from (
                select distinct on (x.child_id) x.guardian_id, x.child_id
                from guardianship x join person p on p.id = x.guardian_id and not p.ended
                where x.child_id = any(\(children)) and not x.ended and x.source <> 'family'
                  and not exists (select from guardianship y where y.child_id = x.child_id and y.is_primary and not y.ended)
                order by x.child_id, x.granted_at, x.guardian_id) as next
            where g.guardian_id = next.guardian_id and g.child_id = next.child_id
            returning g.guardian_id
            """, as: UUID.self)
    }

    /// The kinds of people who have a file with a bad line, be it a file without any good one.
    private var spared: [RosterKind] {
        let damaged: Set<String> = Set(roster.bad.map(\.file))
        let tables: [RosterKind] = roster.tables.filter { damaged.contains($0.name) }.compactMap { RosterKind(rawValue: $0.kind.name) }
        let files: [RosterKind: [String]] = [
            .pupils: roster.pupils.map(\.file), .guardians: roster.guardians.map(\.file), .staff: roster.staff.map(\.file),
        ]
        return RosterKind.allCases.filter { kind in
            guard let own = files[kind] else { return false }
            return !damaged.isDisjoint(with: own) || tables.contains(kind) || (kind != .staff && tables.contains(.families))
        }
    }

    /// The roles of listed people that stay whatever their class, because the list has no column for it.
    private var rolesOfAnyClass: [(school: String, number: String, role: String)] {
        var roles: [(school: String, number: String, role: String)] = []
        for line in roster.staff.map(\.content) {
            if line.lacksClass { roles.append((line.school, line.person.number, line.role.rawValue)) }
            if line.lacksLedClass { roles.append((line.school, line.person.number, Role.classTeacher.rawValue)) }
        }
        return roles
    }

    private func classOf(_ line: Roster.Line<StaffLine>) -> String {
        line.content.className.map { "\($0.grade)\($0.letter)" } ?? ""
    }
}
