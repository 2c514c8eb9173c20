import Events
import Foundation
import Postgres

/// How much of the listed person's account the codes of one registration open. Whoever prints a code can register with it, so it
/// stands only for his school, and for roles that he could give. The operator's code stands for everything.
/// A parent's code goes home through many hands, so it never stands for a role.
enum CodeReach: Sendable {
    case whole
    /// He has a role or a child at a school whose code is not among them.
    case lacksSchool
    /// He holds a role that whoever printed that school's code could not give.
    case lacksRole

    /// By the ties of this moment: the person may have got others since the codes were printed.
    static func of(_ first: Invitation, and others: [Invitation] = [], in transaction: borrowing Transaction) throws -> CodeReach {
        guard let personID = first.personID else { return .whole }
        let roles = try HeldRole.of(personID, in: transaction)
        var issuers: [(school: UUID, appointment: Appointment)] = []
        for code in [first] + others where code.personID == personID {
            guard code.kind == .staff || roles.isEmpty else {
                issuers.append((code.schoolID, Appointment(own: [], isOneself: false)))
                continue
            }
            guard let issuer = code.issuedBy else { return .whole }
            var own = try Appointment.of(issuer, at: code.schoolID, about: nil, in: transaction).own
            // Only these print codes for staff, and their codes stay good when they leave.
            if code.kind == .staff { own.formUnion([.curator, .authorisedBody]) }
            issuers.append((code.schoolID, Appointment(own: own, isOneself: false)))
        }
        for held in roles {
            let there = issuers.filter { $0.school == held.schoolID }
            if !there.isEmpty, !there.contains(where: { $0.appointment.reaches([held.role]) }) { return .lacksRole }
        }
        return try Set(SchoolsOf.person(personID, in: transaction)).isSubset(of: issuers.map(\.school)) ? .whole : .lacksSchool
    }
}
