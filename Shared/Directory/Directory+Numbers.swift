import Events
public import Foundation
import Kernel
public import Postgres

/// Roster numbers, by which a school's imported lists identify people. Each is valid within one school only.
extension Directory {
    /// Returns the people who have these roster numbers at a school, by number.
    ///
    /// Without a school, it finds the numbers that only one person of the installation has.
    public static func people(rosterNumbers: Set<String>, school: UUID? = nil, in tx: borrowing Transaction) throws -> [String: UUID] {
        guard !rosterNumbers.isEmpty else { return [:] }
        guard let school else {
            let rows = try tx.rows(
                """
                select roster_number, (array_agg(id))[1] from directory_person
                where roster_number = any(\(Array(rosterNumbers))) and not ended group by roster_number having count(*) = 1
                """, as: String.self, UUID.self)
            return Dictionary(rows) { first, _ in first }
        }
        let present = try owners(of: Array(rosterNumbers), at: school, in: tx).filter { !$0.hasEnded }
        return Dictionary(present.map { ($0.number, $0.id) }) { first, _ in first }
    }

    /// The numbers by which the lists of a school name these people.
    public static func numbers(of people: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [UUID: String] {
        let rows = try tx.rows(
            "select id, coalesce(list_numbers ->> \(school.text)::text, roster_number) from directory_person where id = any(\(people))",
            as: UUID.self, String?.self)
        return Dictionary(rows) { first, _ in first }.compactMapValues(\.self)
    }

    /// Returns everybody who has one of these roster numbers at a school, the best match first.
    ///
    /// A school's number no longer finds a pupil who has gone to another school.
    static func owners(
        of numbers: [String], at school: UUID, in tx: borrowing Transaction
    ) throws -> [(number: String, id: UUID, hasEnded: Bool)] {
        try tx.rows(
            """
            select number, id, ended from (
                select p.list_numbers ->> \(school.text)::text as number, p.id, p.school_id, p.ended, true as is_listed
                from directory_person p where p.list_numbers @> any(\(numbers.map { JSON([school.text: $0]) })::jsonb[])
                union all
                select p.roster_number, p.id, p.school_id, p.ended, false from directory_person p
                where p.roster_number = any(\(numbers)) and p.list_numbers ->> \(school.text)::text is null
            ) p
            where p.school_id = \(school) or p.school_id is null and is_listed
                or exists (select from directory_role r where r.person_id = p.id and r.school_id = \(school))
                or exists (
                    select from directory_guardianship g join directory_pupil u on u.id = g.child_id
                    where g.guardian_id = p.id and u.school_id = \(school))
            order by ended, is_listed desc, id
            """, as: String.self, UUID.self, Bool.self)
    }
}

extension PersonChanged {
    var numbersBySchool: [String: String] { Dictionary((listNumbers ?? []).map { ($0.schoolID.text, $0.number) }) { first, _ in first } }
}
