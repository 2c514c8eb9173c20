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
}
