import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Whom the families of some pupils can meet: class teachers, and teachers of the pupils' own lessons, not of clubs.
struct EveningTeachers: Sendable {
    struct Teaching: Sendable {
        var isClassTeacher = false
        var subjects: Set<String> = []

        /// «классный руководитель, Алгебра».
        func line(_ visit: Visit) -> String {
            let role: [String] = isClassTeacher ? [visit.tr(Role.classTeacher.english)] : []
            return (role + subjects.sorted()).joined(separator: ", ")
        }
    }

    /// By pupil, then by teacher.
    private(set) var ofPupil: [UUID: [UUID: Teaching]] = [:]

    var all: Set<UUID> { Set(ofPupil.values.flatMap(\.keys)) }

    init(of pupils: [ChildRecord], on day: Day, in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let classes: [UUID] = Set(pupils.compactMap(\.classID)).sorted()
        let beside: [UUID: [UUID: String]] = try Directory.groups(beside: pupils.map(\.id), on: day, in: tx)
        let groups: [UUID] = try Directory.groups(Set(beside.values.flatMap(\.keys)).sorted(), in: tx).values
            .filter { !AddressBook.further.contains($0.kind) }.map(\.id)
        let taught: [UUID: [GroupTeacher]] = try Directory.teachers(of: classes + groups.sorted(), on: day, in: tx)
        let leaders: [(UUID, UUID)] = try tx.rows(
            """
            select held.class_id, held.person_id from \(Directory.rolesHeld) held
            where held.school_id = any(\(Set(pupils.map(\.schoolID)).sorted())) and held.class_id = any(\(classes))
                and held.role = \(Role.classTeacher.rawValue)
            """, as: UUID.self, UUID.self)
        for pupil in pupils {
            var own: [UUID: Teaching] = [:]
            for group in [pupil.classID].compactMap(\.self) + (beside[pupil.id] ?? [:]).keys {
                for teacher in taught[group] ?? [] {
                    own[teacher.personID, default: Teaching()].subjects.insert(teacher.subject)
                }
            }
            for (schoolClass, leader) in leaders where schoolClass == pupil.classID {
                own[leader, default: Teaching()].isClassTeacher = true
            }
            ofPupil[pupil.id] = own
        }
    }
}
