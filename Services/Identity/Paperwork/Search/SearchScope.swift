import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The school of a search, and what its reader may find there.
struct SearchScope: Sendable {
    let visit: Visit
    let school: SchoolRecord
    /// The reader's other open schools at which he may search.
    let otherSchools: [SchoolRecord]
    let classes: [ClassRecord]
    let sections: [StaffSearch.Section]
    private let roles: [RoleHeld]

    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        let held: [RoleHeld] = try Directory.roles(of: visit.viewer.personID, in: tx).filter { $0.holds(.searchSchool) }
        let schools: [SchoolRecord] = try Directory.schools(held.map(\.schoolID).withoutRepeats, in: tx)
        let school: SchoolRecord = try visit.school(among: schools)
        otherSchools = schools.filter { $0.id != school.id && $0.closedOn == nil }
        self.visit = visit
        self.school = school
        classes = try Directory.classes(ofSchool: school.id, in: tx)
        sections = visit.staffSections(at: school)
        roles = held.filter { $0.schoolID == school.id }
    }

    /// The classes that the reader leads.
    var ownClasses: [ClassRecord] { classes.filter { record in roles.contains { $0.classID == record.id } } }

    /// Whether the reader finds some of the school's pupils, but not all.
    var findsOnlyOwnPupils: Bool { holds(.seePupilPage) && !holdsEverywhere(.seePupilPage) }

    /// Returns whether the reader holds a permission over anything at the school.
    func holds(_ permission: Permission) -> Bool { roles.contains { $0.holds(permission) } }

    /// Returns whether the reader holds a permission over the whole school.
    func holdsEverywhere(_ permission: Permission) -> Bool {
        roles.contains { $0.classID == nil && permission.roles[$0.role] == .wholeSchool }
    }

    /// Returns whether the reader's menu has one of some sections, or none is asked for.
    ///
    /// A teacher of a school without marks has no gradebook in her menu, and still finds what is meant for teachers.
    func hasAny(of wanted: Set<String>?) -> Bool {
        guard let wanted else { return true }
        return sections.contains { wanted.contains($0.key) } || (!school.keepsMarks && wanted.contains("gradebook") && holds(.enterLessons))
    }

    /// Returns whether an entry of the catalogue suits the place where the school keeps its marks (BS-2).
    func suits(needsMarks: Bool?) -> Bool { school.keepsMarks || needsMarks != true }

    /// Returns whether the school has a module, or none is asked for. A school that names no modules has all.
    func has(module: String?) -> Bool { module.map { school.modules.isEmpty || school.modules.contains($0) } ?? true }
}
