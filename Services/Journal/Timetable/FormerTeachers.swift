import Directory
import Events
import Foundation
import Postgres

/// Tells who of some teachers has left a school, or may no longer open lessons there, although its timetable or a group names them.
package struct FormerTeachers: Sendable {
    /// The roles of each of them; none for an account that has ended.
    private let roles: [UUID: [RoleHeld]]

    package init(among people: Set<UUID>, in tx: borrowing Transaction) throws {
        let held: [UUID: [RoleHeld]] = try Directory.roles(of: people, in: tx)
        roles = Dictionary(uniqueKeysWithValues: people.map { ($0, held[$0] ?? []) })
    }

    /// Whether a person holds no role at the school.
    package func includes(_ person: UUID, at school: UUID) -> Bool {
        roles[person]?.allSatisfy { $0.schoolID != school } ?? false
    }

    /// Whether none of a person's roles at the school opens the lessons of a group.
    ///
    /// - Parameter classes: the classes of the group; nil asks whether the person may open no lesson at all.
    func isLockedOut(_ person: UUID, at school: UUID, ofClasses classes: [UUID]? = nil) -> Bool {
        guard let held = roles[person] else { return false }
        return !held.contains { one in
            guard one.schoolID == school, let reach = Permission.enterLessons.roles[one.role] else { return false }
            // A role that names a class reaches no further than that class.
            guard let own = one.classID else { return reach != .ownClass }
            return classes.map { $0 == [own] } ?? true
        }
    }
}
