import Foundation
import Kernel
import Web

/// The lines of a plan with the days that they fall on, for the partial `plans/lines`.
struct PlanRows: Encodable, Sendable, Equatable {
    struct Row: Encodable, Sendable, Equatable {
        let number: Int
        /// The section's title; set only on its first line.
        let section: String?
        let topic: String
        let work: String?
        /// The homework, followed by its expected minutes.
        let homework: String?
        /// The date of the line's lesson; nil for a line without a lesson.
        let day: String?
        let tag: Tag?
        let isHeld: Bool
        let isCurrent: Bool
        /// The address of the page that edits the line; nil for a user who may only read.
        let address: String?
    }

    let rows: [Row]

    /// - Parameter current: the line that is marked; nil for that of the next lesson.
    init(_ lines: [PlanLine], _ course: PlanCourse, held: Set<PlanLesson>, current: Int? = nil, _ visit: Visit, address: (Int) -> String?) {
        let next = course.lessons.first { $0.day >= visit.today }.flatMap(course.lines)?.lowerBound
        rows = lines.enumerated().map { index, line in
            let number = index + 1
            let lesson = course.lesson(of: index + 1)
            let tag: Tag? =
                if course.lessonOfLine[number] == nil {
                    .alarm(visit.tr("no lesson is left"))
                } else if lesson == nil {
                    .plain(visit.tr("passed over"))
                } else if course.use.joined.contains(number), course.lesson(of: number - 1) == lesson {
                    .wait(visit.tr("in one lesson with № %@", number - 1))
                } else {
                    nil
                }
            return Row(
                number: number, section: index > 0 && lines[index - 1].section == line.section ? nil : line.section, topic: line.topic,
                work: line.work,
                homework: line.homework.map { text in line.minutes.map { "\(text) · \(visit.tr("%@ min", $0))" } ?? text },
                day: lesson.map { visit.format.date($0.day) }, tag: tag, isHeld: lesson.map(held.contains) ?? false,
                isCurrent: number == current ?? next, address: address(number))
        }
    }
}
