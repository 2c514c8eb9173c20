import Directory
import Foundation
import Kernel

/// One teacher's weekly hours by the curriculum (TT-2). Every figure is a number of lessons in two weeks.
///
/// A lesson of several classes counts once, and so do the simultaneous lessons of a класс-комплект.
struct Workload: Sendable {
    let teacher: UUID
    private(set) var items: [CurriculumItem] = []
    private(set) var lessons: Int = 0
    private(set) var extracurricular: Int = 0
    private(set) var individual: Int = 0
    /// The meetings of clubs, courses and other groups, which have any length and are not part of the total.
    private(set) var meetings: Int = 0

    var total: Int { lessons + extracurricular + individual }

    /// Returns the total in hundredths of a full post.
    func posts(_ norms: WeekNorms) -> Int { (total * 100 / max(1, norms.fullPost) + 1) / 2 }

    /// Returns the loads of the staff who have any, by surname.
    static func all(_ context: CurriculumContext) -> [Workload] {
        var loads: [UUID: Workload] = Dictionary(context.staff.map { ($0.id, Workload(teacher: $0.id)) }) { $1 }
        for item in context.itemsByClass {
            for teacher in item.teachers { loads[teacher]?.items.append(item) }
        }
        for bundle in LessonBundle.all(of: context.curriculum.items, mayCombine: context.timetable.mayCombine) {
            let teaching: Set<UUID> = Set(bundle.items.filter { !context.isExtracurricular($0) }.flatMap(\.teachers))
            for teacher in teaching { loads[teacher]?.lessons += bundle.halfHours }
            for teacher in Set(bundle.items.flatMap(\.teachers)).subtracting(teaching) {
                loads[teacher]?.extracurricular += bundle.halfHours
            }
        }
        for group in context.timetable.clubs.groups {
            let count: Int = 2 * context.timetable.clubs.weeklyTimes(of: group, on: context.day).count
            for teacher in group.teacherIDs(on: context.day) {
                switch group.purpose {
                case .individual: loads[teacher]?.individual += count
                case .extracurricular: loads[teacher]?.extracurricular += count
                default: loads[teacher]?.meetings += count
                }
            }
        }
        return context.staff.compactMap { loads[$0.id] }.filter { $0.total + $0.meetings > 0 }
    }
}

extension CurriculumContext {
    /// The curriculum's items in the order of their first classes.
    var itemsByClass: [CurriculumItem] { groups.classes.flatMap { home in curriculum.items.filter { $0.classes.first == home.id } } }
}
