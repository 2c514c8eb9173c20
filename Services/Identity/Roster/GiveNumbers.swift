import Foundation
import Kernel
import Postgres

/// People who were entered on a page before the school's lists named them: the first list that does gives them its number, so that nobody
/// is there twice.
enum GiveNumbers {
    /// Whom the lines of a list mean, by school, name and birth date; where that could be two people, nobody.
    ///
    /// - Parameter pupils: lines with their schools.
    /// - Returns: who has another number now.
    static func to(_ pupils: [(school: UUID, line: PupilLine)], in transaction: borrowing Transaction) throws -> [UUID] {
        let isAnybodyWaiting = try transaction.first(
            "select exists (select from person where roster_number like '0-%' and kind = 'pupil')", as: Bool.self)
        guard isAnybodyWaiting == true, !pupils.isEmpty else { return [] }
        let people = pupils.map(\.line.person)
        let found = try transaction.rows(
            """
            with meant as (
                select t.number, p.id, count(*) over (partition by t.number) as people, count(*) over (partition by p.id) as lines
                from unnest(\(pupils.map(\.school))::uuid[], \(people.map(\.number))::text[], \(people.map(\.name.surname))::text[],
                            \(people.map(\.name.given))::text[], \(people.map { $0.name.patronymic ?? "" })::text[],
                            \(pupils.map(\.line.birthDate))::date[]) as t (school, number, surname, given, patronymic, born)
                    join person p on p.roster_number like '0-%' and p.kind = 'pupil' and p.birth_on = t.born
                        and \(SQL.folded("p.surname || ' ' || p.given_name")) = \(SQL.folded("t.surname || ' ' || t.given"))
                        and (p.patronymic is null or t.patronymic = ''
                            or lower(p.patronymic collate "und-x-icu") = lower(t.patronymic collate "und-x-icu"))
                    join pupil u on u.person_id = p.id and u.school_id = t.school
                where t.number not like '0-%' and not exists (select from person k where k.roster_number = t.number)
            )
            update person p set roster_number = m.number, roster_line = ''
            from meant m where p.id = m.id and m.people = 1 and m.lines = 1
            returning p.id
            """, as: UUID.self)
        // `PupilChanged` carries the number, so it needs a new version.
        try transaction.execute("update pupil set version = version + 1 where person_id = any(\(found))")
        return found
    }

    /// The same for guardians whom a list without numbers has brought: one of this name answers for this child already.
    static func to(_ guardians: [GuardianLine], in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update person p set roster_number = t.number, roster_line = ''
            from unnest(\(guardians.map(\.person.number))::text[], \(guardians.map(\.person.name.listed))::text[],
                        \(guardians.map(\.pupilNumber))::text[]) as t (number, name, child)
                join person c on c.roster_number = t.child join guardianship g on g.child_id = c.id and not g.ended
            where p.id = g.guardian_id and p.roster_number like '0-%' and t.number not like '0-%'
              and \(SQL.folded("p.surname || ' ' || p.given_name")) = \(SQL.folded("t.name"))
              and not exists (select from person k where k.roster_number = t.number)
            """)
    }

    /// Staff whom a list names by a number that nobody has, and who are called as somebody entered on a page: a name alone proves nothing,
    /// so it is asked.
    ///
    /// - Returns: by the number in the list, the number that was made here.
    static func askAbout(staff: [(school: UUID, line: StaffLine)], in transaction: borrowing Transaction) throws -> [String: String] {
        let people = staff.map(\.line.person)
        let found = try transaction.rows(
            """
            select t.number, p.roster_number
            from unnest(\(staff.map(\.school))::uuid[], \(people.map(\.number))::text[],
                        \(people.map(\.name.full))::text[]) as t (school, number, name)
                join person p on p.roster_number like '0-%' and p.kind = 'staff'
                    and p.search_name = \(SQL.folded("t.name"))
            where t.number not like '0-%' and exists (select from role_held r where r.person_id = p.id and r.school_id = t.school)
              and not exists (select from person k where k.roster_number = t.number)
            """, as: String.self, String.self)
        return Dictionary(found, uniquingKeysWith: { first, _ in first })
    }
}
