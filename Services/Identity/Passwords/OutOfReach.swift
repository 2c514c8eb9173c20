import Events
import Foundation
import Postgres

/// Why somebody may not open another way into a person's account. Whoever may could become its owner.
enum OutOfReach: Sendable {
    case notHisCurator
    /// The person has to do with a school of which he is not the curator.
    case shared
    /// The person is an operator, or holds a role that he could not give.
    case above

    /// - Returns: nil when he may.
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
