import Foundation
import Kernel
import Postgres

/// Whom a number means when a role is given by it: the school's own person, or else an adult of another school.
struct FindAppointee: Sendable {
    let number: String
    /// The code or name of the school whose number it is, or a part of its name; empty where none was written.
    let from: String
    /// The school that gives the role.
    let school: UUID

    /// - Throws: ``AppointmentRefused``.
    func run(in transaction: borrowing Transaction) throws -> UUID {
        let named = from.isEmpty ? [] : try namedSchools(in: transaction)
        let found = try transaction.rows(
            """
            select p.id, bool_or(n.school_id = \(school)) as is_own from list_number n join person p on p.id = n.person_id
            where lower(n.number) = lower(\(number)) and not p.ended and (\(named.isEmpty) or n.school_id = any(\(named)))
                and (n.school_id = \(school) or p.kind <> 'pupil')
            group by p.id order by is_own desc, bool_or(n.number = \(number)) desc limit 2
            """, as: UUID.self, Bool.self)
        guard let (person, isOwn) = found.first else { throw AppointmentRefused.nobody }
        guard found.count == 1 || isOwn && named.count <= 1 else { throw AppointmentRefused.ambiguous }
        return person
    }

    /// A whole name goes before a part: «Школа № 5» is not «Школа № 57».
    private func namedSchools(in transaction: borrowing Transaction) throws -> [UUID] {
        let (name, typed) = (SQL.folded("name"), SQL.folded("\(from)::text"))
        let found = try transaction.rows(
            """
            select id, code = \(from) or \(name) = \(typed) from school
            where not ended and (code = \(from) or strpos(\(name), \(typed)) > 0)
            """, as: UUID.self, Bool.self)
        guard !found.isEmpty else { throw AppointmentRefused.noSuchSchool }
        return (found.contains(where: \.1) ? found.filter(\.1) : found).map(\.0)
    }
}
