import Directory
import Events
import Foundation
import Postgres
import Web

/// The addresses of some teachers' pages at a school. Whoever has no role there has no page.
package struct TeacherLinks: Sendable {
    private var addresses: [UUID: String] = [:]

    /// Sends one statement, and none if the reader may open none of the pages.
    package init(_ teachers: [UUID], at school: UUID, _ links: StaffLinks, in tx: borrowing Transaction) throws {
        let allowed: Set<UUID> = Set(teachers.filter { links.teacher($0, at: school) != nil })
        guard !allowed.isEmpty else { return }
        for (teacher, roles) in try Directory.roles(of: allowed, in: tx) where roles.contains(where: { $0.schoolID == school }) {
            addresses[teacher] = links.teacher(teacher, at: school)
        }
    }

    package subscript(teacher: UUID) -> String? { addresses[teacher] }
}
