public import Events
public import Foundation

extension APIScope {
    /// The permissions that a grantor of this scope must hold over the whole school, all through one role.
    public var permissions: [Permission] {
        switch self {
        case .roster: [.issueAPIKeys, .seeClassList]
        case .passages: [.issueAPIKeys, .seeWhoIsInside, .seeAttendance]
        case .money: [.seeMoney, .seePurchases]
        case .meals: [.issueAPIKeys, .seeMeals, .seeMealSheets]
        case .journal: [.issueAPIKeys, .seeMarks, .seeAttendance]
        // The authorised body decides who reads the town's figures: it appoints the officers.
        case .town: [.issueAPIKeys, .keepMunicipalStaff]
        }
    }

    /// Returns whether a person with these roles may grant this scope at a school or municipality. A grant holds only while this is true.
    public func mayBeGranted(by roles: [RoleHeld], at schoolID: UUID) -> Bool {
        roles.contains { (held: RoleHeld) -> Bool in
            held.schoolID == schoolID && held.classID == nil && permissions.allSatisfy { $0.roles[held.role] == .wholeSchool }
        }
    }
}
