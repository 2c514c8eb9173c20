import Foundation
import Kernel

/// The lessons of a curriculum that begin at one hour of the week.
struct LessonBundle: Sendable {
    let items: [CurriculumItem]
    /// 1 for a lesson in every second week, 2 for a weekly one, and 4 for a double.
    let halfHours: Int

    var length: Int { max(1, halfHours / 2) }
    var isWeekly: Bool { halfHours > 1 }

    /// Cuts items into the lessons of a week.
    ///
    /// The subgroups of a subject learn at one hour, and so do the items of a block, unless they need the same teacher or pupils.
    ///
    /// - Parameter mayCombine: whether one teacher can lead two sets of classes at once, as a класс-комплект.
    static func all(of items: [CurriculumItem], mayCombine: ([UUID], [UUID]) -> Bool) -> [LessonBundle] {
        func fit(_ one: CurriculumItem, _ other: CurriculumItem) -> Bool {
            let isWhole: Bool = one.groupTitle.isEmpty || other.groupTitle.isEmpty
            if isWhole ? one.classes.contains(where: other.classes.contains) : one.groups.contains(where: other.groups.contains) {
                return false
            }
            return !one.teachers.contains(where: other.teachers.contains) || mayCombine(one.classes, other.classes)
        }
        let alone: [CurriculumItem] = items.filter { $0.block.isEmpty && $0.groupTitle.isEmpty }
        return (alone.map { [$0] } + linked(items)).flatMap { cut($0, fit) }
    }

    /// Returns the items of each block, and the subgroups of each subject that have classes in common.
    static func linked(_ items: [CurriculumItem]) -> [[CurriculumItem]] {
        let blocks: [[Int]] = items.indices.filter { !items[$0].block.isEmpty }.grouped { items[$0].block.folded }
        let subjects: [[Int]] = items.indices.filter { items[$0].block.isEmpty && !items[$0].groupTitle.isEmpty }.grouped {
            items[$0].subject
        }
        let divisions: [[Int]] = subjects.flatMap { same in
            same.grouped { items[$0].classes }
                .connectedComponents { items[$0[0]].classes.contains(where: items[$1[0]].classes.contains) }.map { $0.joined().sorted() }
        }
        return (blocks + divisions).sorted { $0[$0.count - 1] < $1[$1.count - 1] }.map { $0.map { items[$0] } }
    }

    private static func cut(_ items: [CurriculumItem], _ fit: (CurriculumItem, CurriculumItem) -> Bool) -> [LessonBundle] {
        var left: [Int] = items.map(\.halfHours)
        var doubles: [Int] = items.map(\.doubles)
        var bundles: [LessonBundle] = []
        for size in [4, 2, 1] {
            while let first = items.indices.first(where: { left[$0] >= size && (size < 4 || doubles[$0] > 0) }) {
                var chosen: [Int] = [first]
                for other in items.indices where other != first && left[other] >= size {
                    if chosen.allSatisfy({ fit(items[$0], items[other]) }) { chosen.append(other) }
                }
                for index in chosen {
                    left[index] -= size
                    doubles[index] -= 1
                }
                bundles.append(LessonBundle(items: chosen.map { items[$0] }, halfHours: size))
            }
        }
        return bundles
    }
}

extension Array {
    /// Groups the elements that a symmetric relation links directly or through others.
    func connectedComponents(by areLinked: (Element, Element) -> Bool) -> [[Element]] {
        var components: [[Element]] = []
        for element in self {
            let linked: [Int] = components.indices.filter { components[$0].contains { areLinked($0, element) } }
            let merged: [Element] = linked.flatMap { components[$0] } + [element]
            for index in linked.reversed() { components.remove(at: index) }
            components.append(merged)
        }
        return components
    }
}
