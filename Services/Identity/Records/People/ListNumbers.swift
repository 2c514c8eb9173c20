import Events
import Foundation
import Postgres

/// The numbers by which each school's lists name people. A number means somebody within one school only.
enum ListNumbers {
    /// The name of the database constraint that a duplicate number within a school violates.
    static let constraint = "list_number_once"

    /// In SQL, whether the number `n` only stands in until a list of the school brings its own.
    static let isProvisional: SQL = "(n.is_borrowed or n.number like '0-%')"

    /// In SQL, the number of the person `p` at the first of these schools that has one for him.
    static func number(at schools: [UUID]) -> SQL {
        """
        (select n.number from list_number n where n.person_id = p.id and n.school_id = any(\(schools))
            order by n.number is distinct from p.roster_number, n.school_id limit 1)
        """
    }

    /// In SQL, whether the person `p` learns, works or has a child at a school.
    static func isPresent(at school: UUID) -> SQL {
        """
        exists (
            select from pupil u where u.person_id = p.id and u.school_id = \(school) and not u.ended
            union all select from role_held r where r.person_id = p.id and r.school_id = \(school) and not r.ended
            union all select from guardianship g join pupil u on u.person_id = g.child_id
                where g.guardian_id = p.id and u.school_id = \(school) and not g.ended and not u.ended)
        """
    }

    static func owner(of number: String, at school: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select person_id from list_number where school_id = \(school) and number = \(number)", as: UUID.self)
    }

    /// Gives people other numbers at one school, or their first. The caller publishes them.
    static func give(_ numbers: [(person: UUID, number: String)], at school: UUID, in tx: borrowing Transaction) throws {
        guard !numbers.isEmpty else { return }
        let people = numbers.map(\.person)
        try tx.execute(
            """
            insert into list_number (school_id, person_id, number)
            select \(school), * from unnest(\(people)::uuid[], \(numbers.map(\.number))::text[])
            on conflict (person_id, school_id) do update set number = excluded.number, is_borrowed = false
            """)
        try tx.execute(
            """
            update person p set roster_number = n.number from list_number n
            where p.id = any(\(people)) and n.person_id = p.id and n.school_id = \(school) and coalesce(
                (select u.school_id = n.school_id from pupil u where u.person_id = p.id),
                not exists (select from list_number k where k.person_id = p.id and k.number = p.roster_number))
            """)
    }

    /// Frees these people's numbers at a school by giving them generated ones.
    static func free(of people: [UUID], at school: UUID, in tx: borrowing Transaction) throws {
        var made: [(person: UUID, number: String)] = []
        for person in people { made.append((person, try MadeNumber.next(in: tx))) }
        try give(made, at: school, in: tx)
    }

    /// Returns the person's school where `keeper` is curator or secretary, and so may correct the list number.
    static func school(of person: UUID, keptBy keeper: UUID, in tx: borrowing Transaction) throws -> UUID? {
        let kept = try SchoolsOf.keeper(keeper, [.curator, .secretary], in: tx)
        return try SchoolsOf.person(person, in: tx).first(where: kept.contains)
    }
}
