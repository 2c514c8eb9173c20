import Foundation
import Kernel
import Web

/// The reason why a curriculum is too large to become a week. The bounds limit the time that a draft's page takes.
enum CurriculumExcess: Sendable, Equatable {
    case school(lessons: Int)
    case schoolClass(name: String, lessons: Int)
    /// Too many items are to be held at the same hours.
    case linked(name: String, items: Int)

    /// The most weekly lessons of a school. Each group's lesson counts, once for each of its classes.
    static let mostOfSchool: Int = 10_000
    static let mostOfClass: Int = 300
    static let mostLinked: Int = CurriculumItem.maximumCount

    /// Counts the lessons without making them; nil if a week can be made.
    init?(_ items: [CurriculumItem], className: (UUID) -> String) {
        var lessons: [UUID: Int] = [:]
        for item in items {
            for id in item.classes { lessons[id, default: 0] += (item.halfHours + 1) / 2 }
        }
        let all: Int = lessons.values.reduce(0, +)
        if let (id, most) = lessons.max(by: { ($0.value, $0.key) < ($1.value, $1.key) }), most > Self.mostOfClass {
            self = .schoolClass(name: className(id), lessons: most)
        } else if all > Self.mostOfSchool {
            self = .school(lessons: all)
        } else if let same = LessonBundle.linked(items).first(where: { $0.count > Self.mostLinked }) {
            self = .linked(name: same[0].block.isEmpty ? same[0].subject : same[0].block, items: same.count)
        } else {
            return nil
        }
    }

    func sentence(_ visit: Visit) -> String {
        switch self {
        case .school(let lessons):
            visit.tr("The curriculum has too many lessons a week for a draft: %@, where %@ are allowed.", lessons, Self.mostOfSchool)
        case .schoolClass(let name, let lessons):
            visit.tr("%@ has too many lessons a week for a draft: %@, where %@ are allowed.", name, lessons, Self.mostOfClass)
        case .linked(let name, let items):
            visit.tr("«%@» holds too many rows at one hour for a draft: %@, where %@ are allowed.", name, items, Self.mostLinked)
        }
    }
}
