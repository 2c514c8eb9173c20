import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A link to a new message, which a family gets in place of the reply field when a teacher has left.
struct PresentTeacher: Encodable, Sendable {
    let title: String
    let address: String

    /// Returns links to whoever teaches the former teacher's subjects now, and to the class teacher.
    static func all(after former: UUID, in message: Message, for visit: Visit, in tx: borrowing Transaction) throws -> [PresentTeacher] {
        let wasStaff: SQL = "select is_staff from message_copy where message_id = \(message.id) and person_id = \(former)"
        guard try tx.first(wasStaff, as: Bool.self) ?? false else { return [] }
        let children: [ChildRecord] = try AddressBook.children(of: visit.viewer, at: visit.now, in: tx)
            .filter { !$0.hasLeft && $0.classID != nil && message.schools.contains($0.schoolID) }
        var subjects: [UUID: [String]] = [:]
        for child in children { subjects[child.id] = try Directory.subjects(everTaughtBy: former, to: child.id, in: tx) }
        let taught: [ChildRecord] = children.filter { subjects[$0.id]?.isEmpty == false }
        return try (taught.isEmpty ? children : taught).flatMap { child -> [PresentTeacher] in
            let suffix: String = children.count > 1 ? child.name.map { " (\($0.given))" } ?? "" : ""
            let own: [String] = subjects[child.id] ?? []
            // Whoever taught so many subjects was the class teacher of a primary class.
            let present: [String] =
                try own.count > 2 ? [] : own.filter { try !WantedTeacher.teachers(of: $0, to: child, visit, in: tx).isEmpty }
            let bySubject: [PresentTeacher] = present.map { subject in
                PresentTeacher(
                    title: visit.tr("Write to the teacher: %@", subject) + suffix,
                    address: Routes.address("/notifier/messages/new", query: ["child": child.id, "taught": subject]))
            }
            let home: String = Routes.address("/notifier/messages/new", query: ["child": child.id, "classTeacher": "yes"])
            return bySubject + [PresentTeacher(title: visit.tr("Write to the class teacher") + suffix, address: home)]
        }
    }
}
