import Events
import Foundation
import Postgres

/// How much of a person's account the invitation codes of one registration may unlock.
///
/// Whoever prints a code can register with it, so it covers only the issuer's school and roles that the issuer could
/// give. The operator's code covers everything. A parent's code passes through many hands, so it never covers a role.
enum CodeReach: Sendable {
    case whole
    /// The person has a role or a child at a school for which no code was presented.
    case lacksSchool
    /// The person holds a role that the issuer of that school's code could not give.
    case lacksRole

    /// Returns the reach of the codes, judged by the person's present roles and children, not those at printing.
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
            if code.kind == .staff { own.formUnion([.curator] + PartnerKind.allCases.map(\.appointer)) }
            issuers.append((code.schoolID, Appointment(own: own, isOneself: false)))
        }
        for held in roles {
            let there = issuers.filter { $0.school == held.schoolID }
            if !there.isEmpty, !there.contains(where: { $0.appointment.reaches([held.role]) }) { return .lacksRole }
        }
        return try Set(SchoolsOf.person(personID, in: transaction)).isSubset(of: issuers.map(\.school)) ? .whole : .lacksSchool
    }
}
