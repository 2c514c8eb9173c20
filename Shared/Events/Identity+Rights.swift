public import Foundation

/// A person's complete roles and guardianships, which replace all earlier ones.
///
/// Its version is the rights number that the person’s tokens carry.
public struct RightsChanged: VersionedEvent {
    public static let name = "identity.rights.changed.v1"

    /// The roles that every release knows.
    ///
    /// A consumer refuses the whole message for another value among them, so this list never grows.
    private enum CommonRole: String, DescribedEnum {
        case classTeacher, subjectTeacher, deputyHead, director, socialPedagogue, psychologist, nurse, librarian, secretary, curator
        case tutor, cashier, kitchen
        case gateGuard = "guard"
        case accountant
        case operatorOfSystem = "operator"
    }

    private struct CommonRoleHeld: Codable, Hashable, Sendable {
        let schoolID: UUID
        let role: CommonRole
        let classID: UUID?
    }

    /// A role outside `CommonRole`; it is never limited to one class.
    private struct FurtherRoleHeld: Codable, Hashable, Sendable {
        let schoolID: UUID
        let role: String
    }

    private enum CodingKeys: String, CodingKey {
        case personID, version
        case commonRoles = "roles"
        case furtherRoles, children, formerChildren, pickupRestrictions, ended
    }

    public let personID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    private let commonRoles: [CommonRoleHeld]
    /// The roles outside `CommonRole`; a consumer skips those that it does not know. Nil when there are none.
    private let furtherRoles: [FurtherRoleHeld]?
    public let children: [Guardianship]
    /// The children to whom the person has lost his rights; nil from a publisher that keeps no such dates.
    ///
    /// An account that was merged into another one has lost nothing, so what it has ordered still holds.
    public let formerChildren: [FormerGuardianship]?
    /// The days on which the person may not take a child from school; nil if there are none, and from an older Identity.
    public let pickupRestrictions: [PickupRestriction]?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        personID: UUID, version: Int64, roles: [RoleHeld], children: [Guardianship], formerChildren: [FormerGuardianship]? = nil,
        pickupRestrictions: [PickupRestriction]? = nil, ended: Bool = false
    ) {
        self.personID = personID
        self.version = version
        commonRoles = roles.compactMap { held in
            CommonRole(rawValue: held.role.rawValue).map { CommonRoleHeld(schoolID: held.schoolID, role: $0, classID: held.classID) }
        }
        let further = roles.filter { CommonRole(rawValue: $0.role.rawValue) == nil }
        furtherRoles = further.isEmpty ? nil : further.map { FurtherRoleHeld(schoolID: $0.schoolID, role: $0.role.rawValue) }
        self.children = children
        self.formerChildren = formerChildren
        self.pickupRestrictions = pickupRestrictions
        self.ended = ended
    }

    /// The person's roles, without those that this release does not know.
    public var roles: [RoleHeld] {
        let common = commonRoles.compactMap { held in
            Role(rawValue: held.role.rawValue).map { RoleHeld(schoolID: held.schoolID, role: $0, classID: held.classID) }
        }
        let further = (furtherRoles ?? []).compactMap { held in
            Role(rawValue: held.role).map { RoleHeld(schoolID: held.schoolID, role: $0) }
        }
        return common + further
    }

    public var aggregate: UUID { personID }

    public static var example: RightsChanged {
        RightsChanged(
            personID: Example.guardian, version: 12,
            roles: [
                RoleHeld(schoolID: Example.school, role: .classTeacher, classID: Example.schoolClass),
                RoleHeld(schoolID: Example.municipality, role: .registerKeeper),
            ],
            children: [
                Guardianship(
                    childID: Example.child, topics: [.diary, .meals, .money, .remarks], isPrimary: true,
                    until: Example.lastDay, isLegal: true)
            ],
            formerChildren: [FormerGuardianship(childID: Example.otherChild, until: Example.day)],
            pickupRestrictions: [PickupRestriction(childID: Example.child, from: Example.lastDay, until: Example.lastDay)], ended: false)
    }
}
