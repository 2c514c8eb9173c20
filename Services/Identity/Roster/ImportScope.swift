import Events
import Foundation
import Kernel
import Postgres

/// How far an import reaches that somebody makes on a page: his own school, and what he might do there by hand. The command at the server
/// has no such limits.
struct ImportScope: Sendable {
    let school: UUID
    let by: UUID
    /// Whether pupils whom the list has under other numbers than before are the same ones.
    var renumbers = false

    /// What is known of the school, read once for each transaction.
    struct Known {
        let code: String
        let name: String
        /// Codes and names of the others.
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
            ownNumber: try transaction.first("select roster_number from person where id = \(by)", as: String?.self) ?? nil)
    }

    /// People whom the numbers of a list mean and who have to do with other schools only: their data are not this one's to change.
    func strangers(among numbers: [String], in transaction: borrowing Transaction) throws -> Set<String> {
        Set(
            try transaction.rows(
                """
                select p.roster_number from person p
                where p.roster_number = any(\(numbers)) and not p.ended
                  and not exists (
                    select from pupil u where u.person_id = p.id and u.school_id = \(school)
                    union all select from role_held r where r.person_id = p.id and r.school_id = \(school)
                    union all select from guardianship g join pupil u on u.person_id = g.child_id
                        where g.guardian_id = p.id and u.school_id = \(school) and not g.ended)
                  and exists (
                    select from pupil u where u.person_id = p.id and not u.ended
                    union all select from role_held r where r.person_id = p.id and not r.ended
                    union all select from guardianship g where g.guardian_id = p.id and not g.ended)
                """, as: String.self))
    }
}
