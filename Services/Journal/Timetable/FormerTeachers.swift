import Directory
import Events
import Foundation
import Postgres

/// Tells who of some teachers holds no role at a school any more, although its timetable or a group names them.
package struct FormerTeachers: Sendable {
    /// The schools at which each of them holds a role; none for an account that has ended.
    private let workplaces: [UUID: Set<UUID>]

    package init(among people: Set<UUID>, in tx: borrowing Transaction) throws {
        let roles = try Directory.roles(of: people, in: tx)
        workplaces = Dictionary(uniqueKeysWithValues: people.map { ($0, Set((roles[$0] ?? []).map(\.schoolID))) })
    }

    package func includes(_ person: UUID, at school: UUID) -> Bool {
        workplaces[person].map { !$0.contains(school) } ?? false
    }
}
