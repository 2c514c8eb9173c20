import Events
import Foundation
import Postgres

/// Why a user may not reset or add a way of signing in to a person's account, which would let them take it over.
enum OutOfReach: Sendable {
    case notHisCurator
    /// The person also belongs to a school where the user is not a curator.
    case shared
    /// The person is an operator, or holds a role that the user could not give.
    case above

    /// Returns why `helper` may not change how the person signs in, or nil if it is allowed.
    static func of(_ personID: UUID, for helper: UUID, in transaction: borrowing Transaction) throws -> OutOfReach? {
        let curated = try SchoolsOf.keeper(helper, [.curator], in: transaction)
        guard try SchoolsOf.person(personID, in: transaction).contains(where: curated.contains) else { return .notHisCurator }
        guard try SchoolsOf.shared([personID], beyond: curated, in: transaction).isEmpty else { return .shared }
        for held in try HeldRole.of(personID, in: transaction) {
            guard held.role != .operatorOfSystem,
                try Appointment.of(helper, at: held.schoolID, about: nil, in: transaction).reaches([held.role])
            else { return .above }
        }
        return nil
    }

    /// Whether no other curator could give a member of staff a new password, as with a school's first curator.
    static func isOfEveryCurator(_ personID: UUID, in transaction: borrowing Transaction) throws -> Bool {
        let held: [(UUID, UUID, String)] = try transaction.rows(
            """
            select person_id, school_id, role from role_held where not ended
                and school_id = any(array(select school_id from role_held where person_id = \(personID) and not ended))
                and (person_id = \(personID) or role = any(\(Role.administering.map(\.rawValue))))
            """, as: UUID.self, UUID.self, String.self)
        func roles(of person: UUID, at school: UUID) -> [Role] {
            held.filter { $0.0 == person && $0.1 == school }.compactMap { Role(rawValue: $0.2) }
        }
        let schools: Set<UUID> = Set(held.map { $0.1 })
        let others: Set<UUID> = Set(held.map { $0.0 }).subtracting([personID])
        func helps(_ helper: UUID, at school: UUID) -> Bool {
            let own: [Role] = roles(of: personID, at: school)
            let helpers: Set<Role> = Set(roles(of: helper, at: school))
            return helpers.contains(.curator) && !own.contains(.operatorOfSystem)
                && Appointment(own: helpers, isOneself: false).reaches(own)
        }
        return !schools.isEmpty && !others.contains { helper in schools.allSatisfy { helps(helper, at: $0) } }
    }
}
