import Foundation
import Kernel
import Postgres

/// Gives people with provisional numbers their numbers from the first list that names them, to avoid duplicates.
///
/// Such people were added by hand, or came from another school.
enum GiveNumbers {
    /// Matches lines to pupils by name and birth date, and gives them the list's numbers; ambiguous matches are
    /// skipped.
    ///
    /// - Returns: the IDs of the renumbered pupils.
    static func to(_ pupils: [PupilLine], at school: UUID, in transaction: borrowing Transaction) throws -> [UUID] {
        let people = pupils.map(\.person)
        let found = try give(
            """
            select p.id, t.number
            from unnest(\(people.map(\.number))::text[], \(people.map(\.name.surname))::text[], \(people.map(\.name.given))::text[],
                        \(people.map { $0.name.patronymic ?? "" })::text[], \(pupils.map(\.birthDate))::date[])
                    as t (number, surname, given, patronymic, born)
                join person p on p.birth_on = t.born
                    and \(SQL.folded("p.surname || ' ' || p.given_name")) = \(SQL.folded("t.surname || ' ' || t.given"))
                    and (p.patronymic is null or t.patronymic = ''
                        or lower(p.patronymic collate "und-x-icu") = lower(t.patronymic collate "und-x-icu"))
                join pupil u on u.person_id = p.id and u.school_id = \(school)
            where \(waits(at: school))
            """, at: school, in: transaction)
        // `PupilChanged` carries the number, so it needs a new version.
        try transaction.execute("update pupil set version = version + 1 where person_id = any(\(found))")
        return found
    }

    /// Gives guardians the list's numbers, matching them by name among the existing guardians of the line's child.
    static func to(_ guardians: [GuardianLine], at school: UUID, in transaction: borrowing Transaction) throws -> [UUID] {
        try give(
            """
            select distinct p.id, t.number
            from unnest(\(guardians.map(\.person.number))::text[], \(guardians.map(\.person.name.listed))::text[],
                        \(guardians.map(\.pupilNumber))::text[]) as t (number, name, child)
                join list_number c on c.school_id = \(school) and c.number = t.child
                join guardianship g on g.child_id = c.person_id and not g.ended join person p on p.id = g.guardian_id
            where \(SQL.folded("p.surname || ' ' || p.given_name")) = \(SQL.folded("t.name")) and \(waits(at: school))
                and not (p.kind = 'staff' and exists (select from role_held r where r.person_id = p.id and r.school_id = \(school)))
            """, at: school, in: transaction)
    }

    /// Finds listed staff with an unused number and the name of a person added by hand.
    ///
    /// A name alone proves nothing, so the user is asked.
    ///
    /// - Returns: each person's present number, keyed by the number in the list.
    static func askAbout(staff: [StaffLine], at school: UUID, in transaction: borrowing Transaction) throws -> [String: String] {
        let people = staff.map(\.person)
        let found = try transaction.rows(
            """
            select t.number, \(ListNumbers.number(at: [school]))
            from unnest(\(people.map(\.number))::text[], \(people.map(\.name.full))::text[]) as t (number, name)
                join person p on p.kind = 'staff' and p.search_name = \(SQL.folded("t.name"))
            where exists (select from role_held r where r.person_id = p.id and r.school_id = \(school)) and \(waits(at: school))
            """, as: String.self, String.self)
        return Dictionary(found, uniquingKeysWith: { first, _ in first })
    }

    /// In SQL: the person `p` waits for the school's own number, and that of the line `t` is free.
    private static func waits(at school: UUID) -> SQL {
        """
        p.id = any(array(select n.person_id from list_number n where n.school_id = \(school) and \(ListNumbers.isProvisional)))
            and t.number not like '0-%' and not exists (select from list_number k where k.school_id = \(school) and k.number = t.number)
        """
    }

    /// - Parameter pairs: a statement that gives `id` and `number`.
    private static func give(_ pairs: SQL, at school: UUID, in transaction: borrowing Transaction) throws -> [UUID] {
        let found: [(person: UUID, number: String)] = try transaction.rows(
            """
            select id, number from (
                select id, number, count(*) over (partition by number) as people, count(*) over (partition by id) as lines from (\(pairs)) pair
            ) meant where people = 1 and lines = 1
            """, as: UUID.self, String.self)
        try ListNumbers.give(found, at: school, in: transaction)
        // The last line of somebody whom another school knows too may be that school's.
        let shared = Array(try SchoolsOf.shared(found.map(\.person), beyond: [school], in: transaction))
        return try transaction.rows(
            """
            update person set roster_line = case when id = any(\(shared)) then roster_line else '' end, version = version + 1
            where id = any(\(found.map(\.person))) returning id
            """, as: UUID.self)
    }
}
