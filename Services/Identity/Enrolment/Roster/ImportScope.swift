import Events
import Foundation
import Kernel
import Postgres

/// The limits of an import from a page: the user's own school, and what the user could do there by hand.
///
/// The command-line import has no such limits.
struct ImportScope: Sendable {
    let school: UUID
    let by: UUID
    /// Whether pupils whom the list has under other numbers than before are the same ones.
    var renumbers = false
    /// Whether parents are taken whom ``DoubtfulParents`` would hold back.
    var trustsNumbers = false

    /// What is known of the school, read once for each transaction.
    struct Known {
        let code: String
        let name: String
        /// The codes and names of all other schools.
        let others: Set<String>
        let appointment: Appointment
        /// The roster number of the person who uploads the list.
        let ownNumber: String?
    }

    func known(in transaction: borrowing Transaction) throws -> Known {
        let schools: [(id: UUID, code: String, name: String)] = try transaction.rows(
            "select id, code, name from school where not ended", as: UUID.self, String.self, String.self)
        let own = schools.first { $0.id == school }
        return Known(
            code: own?.code ?? "", name: own?.name ?? "", others: Set(schools.filter { $0.id != school }.flatMap { [$0.code, $0.name] }),
            appointment: try Appointment.of(by, at: school, about: nil, in: transaction),
            ownNumber: try transaction.first(
                "select number from list_number where person_id = \(by) and school_id = \(school)", as: String.self))
    }

    /// Returns the people whose contacts the import must not change, since an e-mail address can reset a password.
    ///
    /// They are people shared with another school, and registered administrators whom the uploader could not appoint.
    func keepingOwnContacts(among people: [UUID], in transaction: borrowing Transaction) throws -> Set<UUID> {
        let appointment = try Appointment.of(by, at: school, about: nil, in: transaction)
        let higher = Role.administering.filter { !appointment.reaches([$0]) }.map(\.rawValue)
        let above = try transaction.rows(
            """
            select person_id from role_held join login using (person_id)
            where school_id = \(school) and role = any(\(higher)) and not ended and person_id = any(\(people))
            """, as: UUID.self)
        return try SchoolsOf.shared(people, beyond: [school], in: transaction).union(above)
    }

    /// Returns this school's numbers of people who have moved to another school; it may no longer change their data.
    func strangers(in transaction: borrowing Transaction) throws -> Set<String> {
        Set(
            try transaction.rows(
                """
                select n.number from list_number n join person o on o.id = n.person_id join person p on p.id = coalesce(o.merged_into, o.id)
                where n.school_id = \(school)
                  and exists (select from list_number k where k.person_id = p.id and k.school_id <> \(school))
                  and not \(ListNumbers.isPresent(at: school))
                  and exists (
                    select from pupil u where u.person_id = p.id and u.school_id <> \(school)
                    union all select from role_held r where r.person_id = p.id and not r.ended
                    union all select from guardianship g join pupil u on u.person_id = g.child_id
                        where g.guardian_id = p.id and u.school_id <> \(school) and not g.ended)
                """, as: String.self))
    }
}
