import Foundation
import Postgres

/// Somebody whom an operator's command names by a number.
struct NumberedPerson: Sendable {
    let number: String
    /// The school's code or name; needed only if several schools use the number.
    var school: String?

    struct Ambiguous: Error, Equatable, CustomStringConvertible {
        let number: String
        let schools: [String]

        var description: String { "Several schools have the number \(number): name one by --school (\(schools.joined(separator: ", ")))." }
    }

    /// - Throws: ``Ambiguous``.
    func find(in tx: borrowing Transaction) throws -> UUID? {
        let owners = try tx.rows(
            """
            select p.id, s.code from list_number n join person p on p.id = n.person_id join school s on s.id = n.school_id
            where lower(n.number) = lower(\(number)) and n.number = \(number) and not p.ended
                and (\(school)::text is null or \(school)::text in (s.code, s.name))
            order by s.code
            """, as: UUID.self, String.self)
        guard Set(owners.map(\.0)).count < 2 else { throw Ambiguous(number: number, schools: owners.map(\.1)) }
        return owners.first?.0
    }
}
