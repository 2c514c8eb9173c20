import Foundation
import Kernel

/// Where a gradebook stands in a plan that it takes within the year: by the topics that are written down, else by the
/// count of lessons.
struct PlanStart: Sendable {
    /// How many of the last topics are looked for in the plan.
    private static let compared = 5

    /// The plan by the order of lessons alone.
    private let plain: PlanCourse
    /// The index of the lesson after the last one with a topic.
    private let firstOpen: Int
    /// The index of the next lesson to be held; the count of lessons once the year is over.
    let next: Int
    /// The recorded topic that was found in the plan, and by how many lines it shifts the position from the count.
    private(set) var match: (topic: String, shift: Int)?

    var nextLesson: PlanLesson? { plain.lessons.dropFirst(next).first }
    /// The line of the next lesson, which may lie beyond the plan.
    var line: Int { next + 1 + (match?.shift ?? 0) }

    /// - Parameter topics: the recorded topics of the lessons up to today.
    init(_ plan: UUID, _ lines: [PlanLine], _ lessons: [PlanLesson], topics: [PlanLesson: String], today: Day) {
        plain = PlanCourse(PlanUse(plan: plan, count: lines.count), lessons)
        let named = lessons.indices.filter { topics[lessons[$0]] != nil }
        next = max(lessons.count { $0.day < today }, named.last.map { $0 + 1 } ?? 0)
        firstOpen = named.last.map { $0 + 1 } ?? next
        let planned = lines.map(\.topic.foldedWords)
        for index in named.suffix(Self.compared).reversed() {
            let topic = topics[lessons[index]] ?? ""
            let words = topic.foldedWords
            let found = planned.indices.filter { planned[$0] == words }
            // «Решение задач» stands all over a plan, and says nothing of the place.
            guard let first = found.first, found.last == first + found.count - 1 else { continue }
            let hours = lessons[...index].reversed().prefix { topics[$0]?.foldedWords == words }.count
            match = (topic, found.contains(index) ? 0 : first + min(hours, found.count) - 1 - index)
            return
        }
    }

    /// Returns the course that gives the next lesson a line; past lessons without a topic get the lines before it.
    ///
    /// - Parameter chosen: the next lesson's line; nil for ``line``.
    func course(with chosen: Int? = nil) -> PlanCourse {
        let line = chosen ?? line
        let first = line - (next - firstOpen) >= 1 ? firstOpen : next
        guard line != next + 1, first < plain.lessons.count else { return plain }
        return PlanCourse(plain.placing(line - (next - first), at: plain.lessons[first]), plain.lessons)
    }
}
