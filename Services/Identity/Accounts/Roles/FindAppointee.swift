import Foundation
import Kernel
import Postgres

/// Finds the person to appoint by list number: one of the school's own people, or an adult of another school.
struct FindAppointee: Sendable {
    let number: String
    /// The code or name of the school whose number it is, or a part of its name. Empty means the school that gives the role;
    /// nil, from a program that sends no such field, means any school.
    let from: String?
    /// The school that gives the role.
    let school: UUID

    /// - Returns: the person, and the full name of his school where `from` named it.
    /// - Throws: ``AppointmentRefused``.
    func run(in transaction: borrowing Transaction) throws -> (id: UUID, schoolName: String?) {
        let named = try namedSchool(in: transaction)
        let within: UUID? = from == nil ? nil : named?.id ?? school
        let found = try transaction.rows(
            """
            select p.id, bool_or(n.school_id = \(school)) as is_own from list_number n join person p on p.id = n.person_id
            where lower(n.number) = lower(\(number)) and not p.ended and (\(within == nil) or n.school_id = \(within))
                and (n.school_id = \(school) or p.kind <> 'pupil')
            group by p.id order by is_own desc, bool_or(n.number = \(number)) desc limit 2
            """, as: UUID.self, Bool.self)
        guard let (person, isOwn) = found.first else { throw from == "" ? AppointmentRefused.needsSchool : .nobody }
        guard found.count == 1 || isOwn else { throw AppointmentRefused.ambiguous }
        return (person, named?.name)
    }

    /// Finds the school that `from` names, by whole words: «школа 5» matches «Школа № 5» but not «Школа № 57».
    private func namedSchool(in transaction: borrowing Transaction) throws -> (id: UUID, name: String)? {
        guard let from, !from.isEmpty else { return nil }
        let name = Self.words("name")
        let typed = Self.words("\(from)::text")
        let found = try transaction.rows(
            """
            select id, name, case when code = \(from) then 0 when \(name) = \(typed) then 1 else 2 end as distance from school
            where not ended and (code = \(from) or \(name) @> \(typed) and cardinality(\(typed)) > 0) order by distance limit 2
            """, as: UUID.self, String.self, Int.self)
        guard let (id, fullName, distance) = found.first else { throw AppointmentRefused.noSuchSchool }
        guard found.count == 1 || distance < found[1].2 else { throw AppointmentRefused.severalSchools }
        return (id, fullName)
    }

    private static func words(_ text: SQL) -> SQL { "array(select (regexp_matches(\(SQL.folded(text)), '[[:alpha:]]+|[0-9]+', 'g'))[1])" }
}
