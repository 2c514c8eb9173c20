import Events
import Foundation
import Kernel

/// A group of addressees, such as the parents of a class, a child's teachers or a school's specialists.
///
/// Membership is resolved on use: whoever joins the class tomorrow belongs to it then, and whoever left does not.
struct Audience: Sendable, Hashable, Codable {
    enum People: String, Sendable, Codable, CaseIterable {
        case guardians, pupils
        /// Staff selected by the role that they hold at a school or in a class.
        case classTeachers, subjectTeachers, staff
        /// Everybody who leads or teaches a class or another group.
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
    /// The ID of a school, a class or another group; or of a pupil, to address that pupil's own family.
    let place: UUID

    init(_ people: People, _ place: UUID) {
        self.people = people
        self.place = place
    }

    /// The audience as a string, for storage and for form values.
    var key: String { "\(people.rawValue) \(place.text)" }

    init?(key: String) {
        let parts = key.split(separator: " ")
        guard parts.count == 2, let people = People(rawValue: String(parts[0])), let place = UUID(uuidString: String(parts[1])) else {
            return nil
        }
        self.init(people, place)
    }
}
