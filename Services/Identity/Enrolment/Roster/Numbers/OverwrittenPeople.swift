import Foundation
import Kernel
import Postgres
import Service

/// People whom one school's list took from another by a number alone, while numbers spanned schools.
///
/// Former names and birthdays were not kept, so somebody who really moved stands here too. The letter of a pupil's personal file at his
/// former school may show that the name changed.
enum OverwrittenPeople {
    static func check(_ database: Database) -> ReadinessCheck {
        ReadinessCheck("list numbers", isVital: false) {
            let lines = try await database.read { try all(in: $0) }
            guard !lines.isEmpty else { return "no list has taken another school's person" }
            let heading = "a list may have overwritten these people; ask the former school whom the number meant (numbers.md in the manual)"
            throw NotReady(([heading] + lines).joined(separator: "\n         "))
        }
    }

    /// Returns a line of text for each such person who is still at the school whose list claimed them.
    static func all(in tx: borrowing Transaction) throws -> [String] {
        try tx.records(
            """
            select p.kind, p.surname, p.given_name, p.patronymic, p.birth_on, n.number, s.code, o.code as former_code,
                (select b.letter || '-' || b.number from book_entry b where b.person_id = p.id and b.school_id = o.id
                    and \(SQL.folded("b.letter")) <> left(p.search_name, 1)) as former_file
            from list_number n join person p on p.id = n.person_id join school s on s.id = n.school_id join school o on o.id = n.taken_from
            where not p.ended and exists (
                select from pupil u where u.person_id = p.id
                union all select from role_held r where r.person_id = p.id and r.school_id = s.id and not r.ended
                union all select from guardianship g join pupil u on u.person_id = g.child_id
                    where g.guardian_id = p.id and u.school_id = s.id and not g.ended)
            order by s.code, n.number
            """
        ) { row -> String in
            let kind: String = try row["kind"]
            let number: String = try row["number"]
            let school: String = try row["code"]
            let former: String = try row["former_code"]
            let born = try row["birth_on", as: Day?.self].map { ", born \($0.iso)" } ?? ""
            let file = try row["former_file", as: String?.self].map { " under another surname (personal file \($0))" } ?? ""
            return "\(kind) \(number) of \(school), \(try row.name().full)\(born): was at \(former)\(file)"
        }
    }
}
