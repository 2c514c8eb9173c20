import Events
import Foundation
import Kernel

/// People who are spoken to together: the parents of a class, the teachers of a child, the specialists of a school.
///
/// Who they are is asked when it matters: whoever comes to the class tomorrow belongs to it then, whoever left does not.
struct Audience: Sendable, Hashable, Codable {
    enum People: String, Sendable, Codable, CaseIterable {
        case guardians, pupils
        /// By what they are at a school or in a class.
        case classTeachers, subjectTeachers, staff
        /// Of a class or another group: whoever answers for it or teaches it.
        case teachers
        case administration, specialists
        /// Everybody who works at a school.
        case colleagues

        /// The roles that belong to it; none for families and for teachers, who are found by what they teach.
        var roles: Set<Role> {
            let teachers: Set<Role> = [.classTeacher, .tutor, .subjectTeacher]
            let heads: Set<Role> = [.director, .deputyHead]
            return switch self {
            case .guardians, .pupils, .teachers: []
            case .classTeachers: [.classTeacher, .tutor]
            case .subjectTeachers: [.subjectTeacher]
            case .staff: Set(Role.ofSchools).subtracting(teachers)
            case .administration: heads
            case .specialists: [.socialPedagogue, .psychologist, .nurse, .librarian, .secretary]
            case .colleagues: Set(Role.ofSchools)
            }
        }
    }

    let people: People
    /// A school, a class or another group; of a pupil's own parents himself.
    let place: UUID

    init(_ people: People, _ place: UUID) {
        self.people = people
        self.place = place
    }

    /// As it is kept, and asked for in a form.
    var key: String { "\(people.rawValue) \(place.text)" }

    init?(key: String) {
        let parts = key.split(separator: " ")
        guard parts.count == 2, let people = People(rawValue: String(parts[0])), let place = UUID(uuidString: String(parts[1])) else {
            return nil
        }
        self.init(people, place)
    }
}
